package io.skep.provision.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Values;
import io.skep.provision.fake.FakeHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the audit script in a real shell, with a stub docker CLI that logs its calls. */
class AuditProbeTest {

    @TempDir
    private Path root;

    @BeforeEach
    void programs() throws IOException {
        program("docker", """
                echo "$1 $2" >> %s
                case "$1 $2" in
                'info --format') printf '%%s\\n' '{"version":"28.5.2","root":"/","logging":"a\\u003cb"}' ;;
                'ps -q') echo one; echo two ;;
                'inspect --type')
                  case $5 in
                  *State.Pid*) echo "one $PPID" ;;
                  *) shift 5; for name; do echo "container {\\"name\\":\\"/$name\\"}"; done ;;
                  esac ;;
                'network ls') echo ingress ;;
                'network inspect') echo 'network {"name":"ingress","options":{}}' ;;
                esac
                """.formatted(root.resolve("asked")));
        program("auditctl", "echo '-w /usr/sbin/dockerd -p rwxa -k docker'");
        program("getent", "echo docker:x:998:ann,bob");
    }

    @Test
    void collects_engine_container_and_network_data_in_one_round_trip() throws Exception {
        program("systemctl", "[ \"$1\" = is-active ] || echo 'Listen=/run/docker.sock (Stream)'");

        AuditFacts sight = look();

        assertThat(sight.runs()).isTrue();
        assertThat(Values.textOf(sight.info(), "logging")).hasValue("a<b");
        assertThat(sight.path("root")).hasValue("/");
        assertThat(sight.owned("root"))
                .hasValueSatisfying(owned -> assertThat(owned.owner()).isEqualTo("root:root"));
        assertThat(sight.containers()).extracting(ContainerInspection::name).containsExactly("one", "two");
        assertThat(sight.networks()).extracting(ContainerInspection::name).containsExactly("ingress");
        assertThat(sight.rules()).containsExactly("-w /usr/sbin/dockerd -p rwxa -k docker");
        assertThat(sight.trusted()).containsExactly("ann", "bob");
        assertThat(sight.sockets()).containsExactly("/run/docker.sock (Stream)");
        // The stub reports the script's shell as the container's process, which inherits this test's privileges.
        boolean free = Files.readString(Path.of("/proc/self/status")).contains("NoNewPrivs:\t0");
        assertThat(sight.free()).hasSize(free ? 1 : 0);
    }

    @Test
    void fails_if_the_engine_is_running_but_does_not_respond() throws Exception {
        program("systemctl", "exit 0");
        program("pidof", "echo 7");
        program("docker", "echo '{\"version\":\"\",\"root\":\"\"}'");

        CommandResult output = run();

        assertThat(output.exit()).isEqualTo(1);
        assertThat(output.err()).isEqualTo("its engine runs and does not answer\n");
    }

    @Test
    void fails_if_the_engine_cannot_list_its_containers() throws Exception {
        program("systemctl", "exit 0");
        program("docker", "[ \"$1\" = info ] && echo '{\"version\":\"28.5.2\"}'");

        assertThat(run().exit()).isEqualTo(1);
    }

    @Test
    void handles_a_remapped_data_root_and_the_socket_output_of_older_systemd() throws Exception {
        program("systemctl", "[ \"$1\" = is-active ] || echo ListenStream=0.0.0.0:2376");
        program("docker", """
                [ "$1" != info ] || echo '{"version":"28.5.2","root":"%s/1000.1000","security":["name=userns"]}'
                """.formatted(root));

        AuditFacts sight = look();

        assertThat(sight.path("root")).hasValue(root.toString());
        assertThat(sight.sockets()).containsExactly("0.0.0.0:2376");
    }

    @Test
    void does_not_query_a_stopped_engine() throws Exception {
        program("systemctl", "exit 3");

        AuditFacts sight = look();

        assertThat(root.resolve("asked")).doesNotExist();
        assertThat(sight.runs()).isFalse();
        assertThat(sight.trusted()).containsExactly("ann", "bob");
    }

    @Test
    void is_read_only_and_does_not_read_container_environments() {
        assertThat(AuditProbe.COMMAND.changes()).isFalse();
        assertThat(AuditProbe.COMMAND.line()).doesNotContain(".Env", "{{json .}}", "{{json .Config}}");
    }

    @Test
    void throws_if_the_script_fails() {
        FakeHost host = new FakeHost().answers(AuditProbe.COMMAND, 127, "");

        assertThatThrownBy(() -> AuditProbe.at(host)).isInstanceOf(RemoteException.class);
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.createDirectories(root.resolve("bin")).resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private AuditFacts look() throws IOException, InterruptedException {
        CommandResult output = run();
        assertThat(output.err()).isEmpty();
        assertThat(output.exit()).as(output.out()).isZero();
        return AuditFacts.parse(output.out());
    }

    /** Runs the script with the systemd marker directory redirected to an existing one, as on a systemd host. */
    private CommandResult run() throws IOException, InterruptedException {
        String line = AuditProbe.COMMAND.line().replace("/run/systemd/system", root.toString());
        Path errors = root.resolve("errors");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", line).redirectError(errors.toFile());
        builder.environment().merge("PATH", root.resolve("bin").toString(), (path, own) -> own + ":" + path);
        Process process = builder.start();
        process.getOutputStream().close();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new CommandResult(process.waitFor(), printed, Files.readString(errors));
    }
}
