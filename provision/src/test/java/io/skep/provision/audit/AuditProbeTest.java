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

/** The look as a shell runs it, with a client of the engine that notes what it was asked. */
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
    void one_round_trip_brings_the_engine_its_containers_and_its_networks() throws Exception {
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
        // The container's process is the look's own shell here, which may do what this test may.
        boolean free = Files.readString(Path.of("/proc/self/status")).contains("NoNewPrivs:\t0");
        assertThat(sight.free()).hasSize(free ? 1 : 0);
    }

    @Test
    void an_engine_that_runs_and_does_not_answer_is_not_taken_for_none() throws Exception {
        program("systemctl", "exit 0");
        program("pidof", "echo 7");
        program("docker", "echo '{\"version\":\"\",\"root\":\"\"}'");

        CommandResult output = run();

        assertThat(output.exit()).isEqualTo(1);
        assertThat(output.err()).isEqualTo("its engine runs and does not answer\n");
    }

    @Test
    void an_engine_that_does_not_list_its_containers_is_not_taken_for_one_without() throws Exception {
        program("systemctl", "exit 0");
        program("docker", "[ \"$1\" = info ] && echo '{\"version\":\"28.5.2\"}'");

        assertThat(run().exit()).isEqualTo(1);
    }

    @Test
    void mapped_users_have_a_folder_in_the_engines_own_and_older_systems_name_the_kind_of_a_socket() throws Exception {
        program("systemctl", "[ \"$1\" = is-active ] || echo ListenStream=0.0.0.0:2376");
        program("docker", """
                [ "$1" != info ] || echo '{"version":"28.5.2","root":"%s/1000.1000","security":["name=userns"]}'
                """.formatted(root));

        AuditFacts sight = look();

        assertThat(sight.path("root")).hasValue(root.toString());
        assertThat(sight.sockets()).containsExactly("0.0.0.0:2376");
    }

    @Test
    void an_engine_that_does_not_run_is_not_asked() throws Exception {
        program("systemctl", "exit 3");

        AuditFacts sight = look();

        assertThat(root.resolve("asked")).doesNotExist();
        assertThat(sight.runs()).isFalse();
        assertThat(sight.trusted()).containsExactly("ann", "bob");
    }

    @Test
    void nothing_is_changed_and_no_environment_of_a_container_is_read() {
        assertThat(AuditProbe.COMMAND.changes()).isFalse();
        assertThat(AuditProbe.COMMAND.line()).doesNotContain(".Env", "{{json .}}", "{{json .Config}}");
    }

    @Test
    void a_look_that_fails_is_no_host_without_anything() {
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

    /** The folder is there where systemd is process 1. */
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
