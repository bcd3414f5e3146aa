package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.digitalocean.FakeDigitalOcean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class DigitalOceanMachineTest extends CloudMachineContract<FakeDigitalOcean> {

    @Override
    String driverName() {
        return "digitalocean";
    }

    @Override
    FakeDigitalOcean startCloud() throws IOException {
        FakeDigitalOcean mock = new FakeDigitalOcean();
        useDriver(mock.driver());
        mock.environment().forEach(cli::withEnv);
        cli.withEnv("DIGITALOCEAN_TOKEN", "token-of-another-team");
        return mock;
    }

    @Override
    List<String> createFlags() {
        return List.of("--digitalocean-access-token=" + FakeDigitalOcean.TOKEN, "--digitalocean-size=s-1vcpu-2gb");
    }

    @Override
    String unavailableFlag() {
        return "--digitalocean-region=fra2";
    }

    @Override
    String addDockerMachine() {
        return addDockerMachine("");
    }

    private String addDockerMachine(String fingerprint) {
        FakeDigitalOcean.ExternalIds ids = cloud.addExternalMachine("web", ADDRESS);
        return """
                "IPAddress": "%s", "AccessToken": "%s", "DropletID": %s, "DropletName": "", "Image": "ubuntu-16-04-x64",
                "Region": "nyc3", "SSHKeyID": %s, "SSHKeyFingerprint": "%s", "SSHKey": "", "Size": "s-1vcpu-1gb",
                "IPv6": false, "Backups": false, "PrivateNetworking": false, "UserDataFile": "/gone/user-data",
                "Monitoring": false, "Tags": ""
                """.formatted(ADDRESS, FakeDigitalOcean.TOKEN, ids.dropletId(), ids.keyId(), fingerprint);
    }

    @Test
    void removes_the_key_that_docker_machine_registered_but_not_the_users_own() throws IOException {
        writeConfig(addDockerMachine());
        cli.runSuccessfully("rm", "-y", "web");
        assertThat(cloud.externalObjects()).isZero();

        writeConfig(addDockerMachine("3b:16:bf:e4"));
        cli.runSuccessfully("rm", "-y", "web");
        assertThat(cloud.externalObjects()).isOne();
    }

    @Test
    void keeps_a_machine_whose_token_is_rejected() throws IOException {
        Path machine = writeConfig(addDockerMachine().replace(FakeDigitalOcean.TOKEN, "revoked-token"));
        assertThat(cli.run("rm", "-y", "web").err())
                .contains("DigitalOcean rejected")
                .doesNotContain("revoked-token");
        assertThat(machine).exists();
    }

    @Test
    void resumes_a_creation_that_the_cloud_refused() {
        cloud.limitDroplets(0);
        var failed = create();
        assertThat(failed.exitCode()).isOne();
        assertThat(failed.err()).containsOnlyOnce("provision web").contains("may already be running", "rm web");
        assertThat(cli.run("status", "web").err()).contains("not fully created", "provision web");

        cloud.limitDroplets(1);
        cli.runSuccessfully("provision", "web");
        assertThat(cli.runSuccessfully("url", "web")).isEqualTo(URL + "\n");
    }

    @Test
    void delivers_user_data_replaces_the_host_key_and_outlives_the_file() throws IOException {
        Path script = Files.writeString(directory.resolve("boot.sh"), "#!/bin/sh\necho from-the-user\n");
        cli.withEnv("DIGITALOCEAN_USERDATA", script.toString());
        createSuccessfully();
        Files.delete(script);

        assertThat(guests.get("machine-web")).contains("echo from-the-user");
        assertThat(directory.resolve("store/machines/web/known_hosts")).hasContent(ADDRESS + " " + sshd.presented());
        assertThat(inspect("DropletID")).matches("[1-9][0-9]*");
        cli.runSuccessfully("restart", "web");
    }
}
