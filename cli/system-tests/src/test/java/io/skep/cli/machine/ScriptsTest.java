package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.machine.host.engine.TlsEngineClient;
import io.skep.cli.machine.store.GoJson;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the command lines that other programs are known to run against docker-machine. */
@Tag("long")
@Tag("tools")
class ScriptsTest {
    @TempDir
    private Path directory;

    private ShellCloud cloud;
    private MachineCliFixture cli;
    private String url = "";

    @BeforeEach
    void start_cloud() throws Exception {
        cloud = ShellCloud.create(directory);
        cli = cloud.cli();
        url = cloud.engine().url();
    }

    @AfterEach
    void stop_cloud() {
        cloud.close();
    }

    @Test
    void gitlab_runner_creates_and_removes_a_machine() throws Exception {
        Path machine = directory.resolve("store/machines/web");
        runAsGitLabRunner("create", "--driver", "shell", "--shell-url=" + url, "web");
        runAsGitLabRunner("provision", "web");
        assertThat(machine.resolve("config.json")).exists();
        runAsGitLabRunner("inspect", "web");
        runAsGitLabRunner("config", "web");
        assertThat(runAsGitLabRunner("status", "web")).isEqualTo("Running\n");
        assertThat(runAsGitLabRunner("ip", "web")).isEqualTo("127.0.0.1\n");
        assertThat(runAsGitLabRunner("url", "web")).isEqualTo(url + "\n");

        String storePath = runAsGitLabRunner("inspect", "web", "-f", "{{.HostOptions.AuthOptions.StorePath}}");
        Path certificates = Path.of(storePath.strip());
        TlsEngineClient client = new TlsEngineClient(
                url.substring("tcp://".length()),
                certificates.resolve("ca.pem"),
                certificates.resolve("cert.pem"),
                certificates.resolve("key.pem"));
        assertThat(client.version()).isEqualTo("28.5.2");

        runAsGitLabRunner("stop", "web");
        runAsGitLabRunner("rm", "-y", "web");
        assertThat(machine).doesNotExist();
        runAsGitLabRunner("rm", "-f", "web");
    }

    @Test
    void ansible_builds_an_inventory_of_running_machines() {
        cli.runSuccessfully("create", "-d", "none", "--url", url, "db");
        assertThat(cli.runSuccessfully("ls", "-q", "--filter", "state=Running")).isEqualTo("db\nfirst\n");
        assertThat(cli.runSuccessfully("ls", "-q")).isEqualTo("db\nfirst\n");
        assertThat(GoJson.parseObject(cli.runSuccessfully("inspect", "db")).get("Driver"))
                .asInstanceOf(InstanceOfAssertFactories.MAP)
                .containsEntry("MachineName", "db")
                .containsKeys("IPAddress", "SSHPort", "SSHUser", "SSHKeyPath");
        assertThat(cli.runSuccessfully("ip", "db")).isEqualTo(url.substring("tcp://".length()) + "\n");
        assertThat(cli.runSuccessfully("env", "--shell=sh", "db").lines())
                .startsWith(
                        "export DOCKER_TLS_VERIFY=\"1\"",
                        "export DOCKER_HOST=\"" + url + "\"",
                        "export DOCKER_CERT_PATH=\"" + directory + "/store/machines/db\"",
                        "export DOCKER_MACHINE_NAME=\"db\"");
    }

    @Test
    void accepts_global_flags_before_the_command() {
        String other = directory.resolve("other").toString();
        cli.runSuccessfully(
                "-s",
                other,
                "-D",
                "--native-ssh",
                "--github-api-token",
                "one",
                "--bugsnag-api-token=two",
                "create",
                "-d",
                "none",
                "--url",
                url,
                "there");
        assertThat(cli.runSuccessfully("--storage-path=" + other, "ls", "-q")).isEqualTo("there\n");
        assertThat(cli.runSuccessfully("ls", "-q")).isEqualTo("first\n");
    }

    /** Runs a command as GitLab Runner does, with crash reporting disabled. */
    private String runAsGitLabRunner(String... args) {
        List<String> allArgs = new ArrayList<>(List.of("--bugsnag-api-token=no-report"));
        allArgs.addAll(List.of(args));
        return cli.runSuccessfully(allArgs.toArray(String[]::new));
    }
}
