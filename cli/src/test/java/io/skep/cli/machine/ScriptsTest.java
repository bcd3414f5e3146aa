package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.machine.host.TlsEngineClient;
import io.skep.cli.machine.store.GoJson;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the command lines that other programs are known to run against docker-machine. */
class ScriptsTest {
    @TempDir
    private Path folder;

    private ShellCloud cloud;
    private Desk desk;
    private String url = "";

    @BeforeEach
    void start_cloud() throws Exception {
        cloud = ShellCloud.in(folder);
        desk = cloud.desk();
        url = cloud.engine().url();
    }

    @AfterEach
    void stop_cloud() {
        cloud.close();
    }

    @Test
    void gitlab_runner_creates_and_removes_a_machine() throws Exception {
        Path machine = folder.resolve("store/machines/web");
        runner("create", "--driver", "shell", "--shell-url=" + url, "web");
        runner("provision", "web");
        assertThat(machine.resolve("config.json")).exists();
        runner("inspect", "web");
        runner("config", "web");
        assertThat(runner("status", "web")).isEqualTo("Running\n");
        assertThat(runner("ip", "web")).isEqualTo("127.0.0.1\n");
        assertThat(runner("url", "web")).isEqualTo(url + "\n");

        String told = runner("inspect", "web", "-f", "{{.HostOptions.AuthOptions.StorePath}}");
        Path certificates = Path.of(told.strip());
        TlsEngineClient client = new TlsEngineClient(
                url.substring("tcp://".length()),
                certificates.resolve("ca.pem"),
                certificates.resolve("cert.pem"),
                certificates.resolve("key.pem"));
        assertThat(client.version()).isEqualTo("28.5.2");

        runner("stop", "web");
        runner("rm", "-y", "web");
        assertThat(machine).doesNotExist();
        runner("rm", "-f", "web");
    }

    @Test
    void ansible_builds_an_inventory_of_running_machines() {
        desk.must("create", "-d", "none", "--url", url, "db");
        assertThat(desk.must("ls", "-q", "--filter", "state=Running")).isEqualTo("db\nfirst\n");
        assertThat(desk.must("ls", "-q")).isEqualTo("db\nfirst\n");
        assertThat(GoJson.read(desk.must("inspect", "db")).get("Driver"))
                .asInstanceOf(InstanceOfAssertFactories.MAP)
                .containsEntry("MachineName", "db")
                .containsKeys("IPAddress", "SSHPort", "SSHUser", "SSHKeyPath");
        assertThat(desk.must("ip", "db")).isEqualTo(url.substring("tcp://".length()) + "\n");
        assertThat(desk.must("env", "--shell=sh", "db").lines())
                .startsWith(
                        "export DOCKER_TLS_VERIFY=\"1\"",
                        "export DOCKER_HOST=\"" + url + "\"",
                        "export DOCKER_CERT_PATH=\"" + folder + "/store/machines/db\"",
                        "export DOCKER_MACHINE_NAME=\"db\"");
    }

    @Test
    void accepts_global_flags_before_the_command() {
        String other = folder.resolve("other").toString();
        desk.must(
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
        assertThat(desk.must("--storage-path=" + other, "ls", "-q")).isEqualTo("there\n");
        assertThat(desk.must("ls", "-q")).isEqualTo("first\n");
    }

    /** Runs a command as GitLab Runner does, with crash reporting disabled. */
    private String runner(String... words) {
        List<String> all = new ArrayList<>(List.of("--bugsnag-api-token=no-report"));
        all.addAll(List.of(words));
        return desk.must(all.toArray(String[]::new));
    }
}
