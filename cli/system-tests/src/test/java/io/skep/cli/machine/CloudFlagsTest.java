package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.machine.MachineCliFixture.Result;
import io.skep.cli.machine.args.MachineUsageException;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.cloud.MachineCloud;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the {@code create} flags of the cloud drivers, up to the point where a cloud would be asked. */
class CloudFlagsTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            amazonec2    | 32 | --amazonec2-region "us-east-1"     | [$AWS_DEFAULT_REGION]
            digitalocean | 14 | --digitalocean-size "s-1vcpu-1gb"  | [$DIGITALOCEAN_ACCESS_TOKEN]
            google       | 18 | --google-username "docker-user"    | [$GOOGLE_PROJECT]
            openstack    | 30 | --openstack-ssh-user "root"        | [$OS_FLOATINGIP_POOL]
            """)
    void help_lists_all_of_docker_machines_flags(String driver, int count, String flag, String variable) {
        String help = cli().runSuccessfully("create", "--driver", driver, "--help");
        assertThat(help).contains(flag, variable, "Not supported: ");
        assertThat(help.lines().filter(line -> line.strip().startsWith("--" + driver + "-")))
                .hasSize(count);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            amazonec2 --amazonec2-ssh-port=2222 --amazonec2-retries=1 | always 22. --amazonec2-retries is not supported
            amazonec2 --amazonec2-keypair-name=mine                   | --amazonec2-keypair-name is not supported
            amazonec2 --amazonec2-tags=team                           | --amazonec2-tags needs a value for each key
            amazonec2 --amazonec2-access-key=AKIA                     | must be set together
            amazonec2 --amazonec2-insecure-transport                  | requires --amazonec2-endpoint
            amazonec2 --amazonec2-ssh-keypath=no-such-key             | --amazonec2-ssh-keypath: cannot read
            digitalocean --digitalocean-ssh-key-path=mine             | --digitalocean-ssh-key-path is not supported
            digitalocean --digitalocean-ssh-port=22                   | requires the --digitalocean-access-token option
            digitalocean --digitalocean-userdata=no-such-file         | --digitalocean-userdata: cannot read no-such-file
            digitalocean --digitalocean-userdata=pom.xml              | must start with #cloud-config or #!
            google --google-project=acme --google-use-existing        | --google-use-existing is not supported
            google --google-use-existing=false                        | (--google-project)
            openstack --openstack-nova-network                        | --openstack-nova-network is not supported
            openstack --openstack-flavor-id=1 --openstack-flavor-name=a | either --openstack-flavor-name or
            openstack --openstack-flavor-id=1 --openstack-image-id=2  | Set --openstack-auth-url
            """)
    void refuses_a_flag_by_name_before_it_creates_anything(String arguments, String message) {
        Result result = cli().run(("create -d " + arguments + " web").split(" "));
        assertThat(result.exitCode()).isOne();
        assertThat(result.err()).contains(message);
        assertThat(directory.resolve("store")).doesNotExist();
    }

    @Test
    void names_the_variable_that_sets_an_unsupported_flag() {
        assertThat(cli().withEnv("OS_INSECURE", "true")
                        .run("create", "-d", "openstack", "web")
                        .err())
                .contains("--openstack-insecure (set by $OS_INSECURE) is not supported");
    }

    @Test
    void an_installed_plugin_takes_precedence() throws IOException {
        Path plugin =
                Files.writeString(directory.resolve("docker-machine-driver-google"), "#!/bin/sh\necho I was run\n");
        assertThat(plugin.toFile().setExecutable(true)).isTrue();
        assertThat(cli().run("create", "-d", "google", "web").err()).contains("I was run");

        Files.writeString(
                Files.createDirectories(directory.resolve("store/machines/old")).resolve("config.json"),
                "{\"ConfigVersion\": 3, \"DriverName\": \"google\", \"Driver\": {}, \"Name\": \"old\"}");
        assertThat(cli().run("status", "old").err()).contains("I was run");
    }

    @Test
    void translates_amazonec2_flags() throws MachineUsageException {
        Entries settings = settings(
                "amazonec2",
                "--amazonec2-zone=b --amazonec2-vpc-id=vpc-1 --amazonec2-root-size=30 --amazonec2-tags=team,ops"
                        + " --amazonec2-security-group=ci --amazonec2-open-port=53/udp --amazonec2-request-spot-instance"
                        + " --amazonec2-private-address-only --amazonec2-endpoint=ec2.test --amazonec2-insecure-transport");
        assertThat(settings.entries())
                .containsEntry("zones", texts("us-east-1b"))
                .containsEntry("vpc", Values.text("vpc-1"))
                .containsEntry("disk_size", Values.number(30L << 30))
                .containsEntry("tags", Values.textEntries(Map.of("team", "ops")))
                .containsEntry("extra_security_groups", texts("ci"))
                .containsEntry("open_ports", texts("53/udp"))
                .containsEntry("engine_from", texts("0.0.0.0/0"))
                .containsEntry("spot_price", Values.text("0.50"))
                .containsEntry("public_address", Values.bool(false))
                .containsEntry("reached_by", Values.text("private"))
                .containsEntry("endpoint", Values.text("http://ec2.test"));

        assertThat(settings(
                                "amazonec2",
                                "--amazonec2-subnet-id=subnet-1 --amazonec2-vpc-id=vpc-1 --amazonec2-security-group-readonly")
                        .entries())
                .containsEntry("security_groups", texts("docker-machine"))
                .doesNotContainKeys("zones", "vpc", "ssh_from", "engine_from", "spot_price", "image");
    }

    @Test
    void stores_aws_credentials_unless_they_are_temporary_and_inherited() throws MachineUsageException {
        Map<String, String> keys = Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret");
        Map<String, String> session = new LinkedHashMap<>(keys);
        session.put("AWS_SESSION_TOKEN", "token");
        MachineConfig stored = configure("amazonec2", "--amazonec2-zone=a", keys);

        assertThat(cloud("amazonec2").environment(stored, Map.of("AWS_SESSION_TOKEN", "other")))
                .containsAllEntriesOf(keys)
                .containsEntry("AWS_SESSION_TOKEN", "");
        assertThat(cloud("amazonec2").environment(configure("amazonec2", "--amazonec2-zone=a", session), Map.of()))
                .isEmpty();
    }

    @Test
    void translates_the_other_clouds_flags() throws MachineUsageException {
        assertThat(settings(
                                "google",
                                "--google-project=acme --google-tags=a,b --google-use-internal-ip-only"
                                        + " --google-machine-image=https://www.googleapis.com/compute/v1/projects/p/global/images/i")
                        .entries())
                .containsEntry("image", Values.text("p/global/images/i"))
                .containsEntry("tags", texts("a", "b", "docker-machine"))
                .containsEntry("private_only", Values.bool(true))
                .containsEntry("default_deny", Values.bool(false));
        assertThat(settings("digitalocean", "--digitalocean-access-token=t --digitalocean-ssh-key-fingerprint=3b:16")
                        .entries())
                .containsEntry("ssh_keys", texts("3b:16"))
                .containsEntry("open_ports", texts("0", "0/udp"));
        String openStack =
                "--openstack-auth-url=https://keystone.test --openstack-flavor-id=1 --openstack-image-name=debian";
        assertThat(settings("openstack", openStack).entries()).containsEntry("open_ports", texts("2376"));
        assertThat(settings("openstack", openStack + " --openstack-sec-groups=a,b")
                        .entries())
                .containsEntry("security_groups", texts("a", "b"))
                .doesNotContainKeys("ssh_from", "open_ports");
    }

    private MachineCliFixture cli() {
        return new MachineCliFixture(directory.resolve("store")).withEnv("PATH", directory.toString());
    }

    private Entries settings(String driver, String flags) throws MachineUsageException {
        MachineConfig machine = configure(driver, flags, Map.of());
        return cloud(driver).settings(machine, cloud(driver).flags().settings(machine), directory);
    }

    private static MachineConfig configure(String driver, String flags, Map<String, String> environment)
            throws MachineUsageException {
        MachineConfig machine = MachineConfig.of("web", driver, new LinkedHashMap<>(), new LinkedHashMap<>());
        MachineCloud cloud = cloud(driver);
        cloud.flags()
                .store(
                        machine,
                        ParsedArguments.parse(cloud.flags().all(), List.of(flags.split(" ")), environment, true));
        cloud.complete(machine, environment);
        return machine;
    }

    private static MachineCloud cloud(String driver) {
        return MachineCloud.named(driver).orElseThrow();
    }

    private static Value texts(String... texts) {
        return Values.texts(List.of(texts));
    }
}
