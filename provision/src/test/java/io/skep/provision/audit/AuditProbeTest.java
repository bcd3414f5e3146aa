package io.skep.provision.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.fake.FakeHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the audit script in a real shell, with a stub docker CLI that logs its calls. */
@Tag("tools")
class AuditProbeTest {

    @TempDir
    private Path root;

    @BeforeEach
    void installStubs() throws IOException {
        stubProgram("docker", """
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
        stubProgram("auditctl", "echo '-w /usr/sbin/dockerd -p rwxa -k docker'");
        stubProgram("getent", "echo docker:x:998:ann,bob");
    }

    @Test
    void collects_engine_container_and_network_data_in_one_round_trip() throws Exception {
        stubProgram("systemctl", "[ \"$1\" = is-active ] || echo 'Listen=/run/docker.sock (Stream)'");

        AuditFacts facts = collectFacts();

        assertThat(facts.isEngineRunning()).isTrue();
        assertThat(facts.info().logging()).isEqualTo("a<b");
        assertThat(facts.path("root")).hasValue("/");
        assertThat(facts.permissions("root"))
                .hasValueSatisfying(
                        permissions -> assertThat(permissions.owner()).isEqualTo("root:root"));
        assertThat(facts.containers())
                .extracting(ContainerInspection::displayName)
                .containsExactly("one", "two");
        assertThat(facts.networks()).extracting(AuditFacts.Overlay::name).containsExactly("ingress");
        assertThat(facts.auditRules()).containsExactly("-w /usr/sbin/dockerd -p rwxa -k docker");
        assertThat(facts.dockerGroupMembers()).containsExactly("ann", "bob");
        assertThat(facts.sockets()).containsExactly("/run/docker.sock (Stream)");
        // The stub reports the script's shell as the container's process, which inherits this test's privileges.
        boolean canGainPrivileges =
                Files.readString(Path.of("/proc/self/status")).contains("NoNewPrivs:\t0");
        assertThat(facts.escalatableContainerIds()).hasSize(canGainPrivileges ? 1 : 0);
    }

    @Test
    void fails_if_the_engine_is_running_but_does_not_respond() throws Exception {
        stubProgram("systemctl", "exit 0");
        stubProgram("pidof", "echo 7");
        stubProgram("docker", "echo '{\"version\":\"\",\"root\":\"\"}'");

        CommandResult output = run();

        assertThat(output.exitCode()).isEqualTo(1);
        assertThat(output.stderr()).isEqualTo("its engine runs and does not answer\n");
    }

    @Test
    void fails_if_the_engine_cannot_list_its_containers() throws Exception {
        stubProgram("systemctl", "exit 0");
        stubProgram("docker", "[ \"$1\" = info ] && echo '{\"version\":\"28.5.2\"}'");

        assertThat(run().exitCode()).isEqualTo(1);
    }

    @Test
    void handles_a_remapped_data_root_and_the_socket_output_of_older_systemd() throws Exception {
        stubProgram("systemctl", "[ \"$1\" = is-active ] || echo ListenStream=0.0.0.0:2376");
        stubProgram("docker", """
                [ "$1" != info ] || echo '{"version":"28.5.2","root":"%s/1000.1000","security":["name=userns"]}'
                """.formatted(root));

        AuditFacts facts = collectFacts();

        assertThat(facts.path("root")).hasValue(root.toString());
        assertThat(facts.sockets()).containsExactly("0.0.0.0:2376");
    }

    @Test
    void finds_the_programs_of_a_static_engine() throws Exception {
        stubProgram("systemctl", "exit 3");
        stubProgram("runc", "exit 0");
        Path runc = Files.copy(
                root.resolve("bin/runc"),
                Files.createDirectory(root.resolve("static")).resolve("runc"));

        assertThat(collectFacts().path("runc")).hasValue(runc.toString());
    }

    @Test
    void does_not_query_a_stopped_engine() throws Exception {
        stubProgram("systemctl", "exit 3");

        AuditFacts facts = collectFacts();

        assertThat(root.resolve("asked")).doesNotExist();
        assertThat(facts.isEngineRunning()).isFalse();
        assertThat(facts.dockerGroupMembers()).containsExactly("ann", "bob");
    }

    @Test
    void is_read_only_and_does_not_read_container_environments() {
        assertThat(AuditProbe.COMMAND.mutates()).isFalse();
        assertThat(AuditProbe.COMMAND.line()).doesNotContain(".Env", "{{json .}}", "{{json .Config}}");
    }

    @Test
    void throws_if_the_script_fails() {
        FakeHost host = new FakeHost().stub(AuditProbe.COMMAND, 127, "");

        assertThatThrownBy(() -> AuditProbe.collect(host)).isInstanceOf(RemoteException.class);
    }

    private void stubProgram(String name, String script) throws IOException {
        Path file = Files.createDirectories(root.resolve("bin")).resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private AuditFacts collectFacts() throws IOException, InterruptedException {
        CommandResult output = run();
        assertThat(output.stderr()).isEmpty();
        assertThat(output.exitCode()).as(output.stdout()).isZero();
        return AuditFacts.parse(output.stdout());
    }

    /** Runs the script with the systemd marker directory redirected to an existing one, as on a systemd host. */
    private CommandResult run() throws IOException, InterruptedException {
        String line = AuditProbe.COMMAND
                .line()
                .replace("/run/systemd/system", root.toString())
                .replace(EngineFiles.STATIC_BINARIES, root.resolve("static").toString());
        Path errors = root.resolve("errors");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", line).redirectError(errors.toFile());
        builder.environment()
                .merge("PATH", root.resolve("bin").toString(), (path, stubDirectory) -> stubDirectory + ":" + path);
        Process process = builder.start();
        process.getOutputStream().close();
        String stdout = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new CommandResult(process.waitFor(), stdout, Files.readString(errors));
    }
}
