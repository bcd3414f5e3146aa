package io.skep.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.log.DebugLog;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.lab.LabHost;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands that outlive the client that started them, on a real host. */
@Tag("slow")
@Tag("hosts")
@Timeout(120)
class DetachedTest {

    @TempDir
    static Path directory;

    private static LabHost host;
    private static SshConnections connections;
    private static Path key;

    @BeforeAll
    static void start() throws IOException {
        host = LabHost.start("detached", directory);
        key = host.newAuthorizedKey("key", "-t", "ed25519");
        connections = TestConnections.open(Optional.empty());
    }

    @AfterAll
    static void stop() {
        connections.close();
        host.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "admin"})
    void streams_lines_while_running_and_stores_the_result(String user) throws Exception {
        List<String> lines = new CopyOnWriteArrayList<>();
        Command command = script("echo one; sleep 1; echo two >&2; printf three; date +%N");

        CommandResult first = connect(user).runDetached("kept-" + user, command, lines::add);
        CommandResult second = connect(user).runDetached("kept-" + user, command, line -> {});

        assertThat(first.stdout()).startsWith("one\ntwo\nthree");
        assertThat(lines).hasSize(3).startsWith("one", "two");
        assertThat(second).isEqualTo(first);
    }

    @Test
    void a_successful_command_takes_one_session() throws Exception {
        Connection connection = connect("root");
        List<DebugLog.Entry> calls = new CopyOnWriteArrayList<>();
        DebugLog.setSink(calls::add);
        try {
            connection.runDetached("counted", script("echo counted; sleep 0.3; echo once"), line -> {});
        } finally {
            DebugLog.setSink(null);
        }

        assertThat(calls).filteredOn(call -> call.peer().equals("detached")).hasSize(1);
    }

    @Test
    void reports_why_a_command_cannot_start() throws Exception {
        host.exec("mkdir -p /var/lib/skep/steps; touch /var/lib/skep/steps/taken");

        assertThatThrownBy(() -> connect("root").runDetached("taken", script("true"), line -> {}))
                .hasMessageContainingAll("cannot start a command on detached", "File exists");
    }

    @Test
    void reruns_a_command_whose_failure_was_reported() throws Exception {
        Command command = script("[ -e /var/tmp/fixed ] && exit 0; touch /var/tmp/fixed; printf broken; exit 7");

        CommandResult first = connect("root").runDetached("failed", command, line -> {});
        CommandResult second = connect("root").runDetached("failed", command, line -> {});

        assertThat(first).isEqualTo(new CommandResult(7, "broken", ""));
        assertThat(second).isEqualTo(new CommandResult(0, "", ""));
    }

    @Test
    void survives_a_killed_client_and_allows_reattaching() throws Exception {
        String script = "echo run >> /var/tmp/runs; for i in 1 2 3 4 5 6 7 8; do echo $i; sleep 0.5; done";
        Process client = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        DetachedClient.class.getName(),
                        host.address(),
                        key.toString(),
                        host.hostKey("ed25519"),
                        "killed",
                        script)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader stdout = client.inputReader(StandardCharsets.UTF_8)) {
            assertThat(stdout.readLine()).isEqualTo("1");
            client.destroyForcibly().waitFor();
        }

        CommandResult output = connect("root").runDetached("killed", script(script), line -> {});

        assertThat(output.stdout()).isEqualTo("1\n2\n3\n4\n5\n6\n7\n8\n");
        assertThat(host.exec("cat /var/tmp/runs")).isEqualTo("run");
    }

    @Test
    void concurrent_starts_with_one_id_run_the_command_once() throws Exception {
        Command command = script("echo run >> /var/tmp/once; sleep 0.5; echo done");
        List<Future<CommandResult>> outputs = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int index = 0; index < 6; index++) {
                outputs.add(threads.submit(() -> connect("root").runDetached("once", command, line -> {})));
            }
        }

        for (Future<CommandResult> output : outputs) {
            assertThat(output.get().stdout()).isEqualTo("done\n");
        }
        assertThat(host.exec("cat /var/tmp/once")).isEqualTo("run");
    }

    @Test
    void loses_no_output_when_the_connection_drops() throws Exception {
        List<String> lines = new CopyOnWriteArrayList<>();
        String dropConnection =
                "for i in 1 2 3 4 5 6; do echo $i; [ $i = 3 ] && pkill -9 -f 'sshd: roo[t]@'; sleep 0.4; done";

        CommandResult output = connect("root").runDetached("cut", script(dropConnection), lines::add);

        assertThat(output.stdout()).isEqualTo("1\n2\n3\n4\n5\n6\n");
        assertThat(lines).containsExactly("1", "2", "3", "4", "5", "6");
    }

    @Test
    void reports_a_command_that_died_and_allows_a_rerun() throws Exception {
        Command command =
                script("[ -e /var/tmp/died ] && exit 0; touch /var/tmp/died; kill -9 $(ps -o ppid= -p $PPID) $PPID $$");

        assertThatThrownBy(() -> connect("root").runDetached("died", command, line -> {}))
                .isInstanceOfSatisfying(
                        RemoteException.class,
                        error -> assertThat(error.retryable()).isTrue())
                .hasMessageContaining("on detached was interrupted");
        assertThat(connect("root").runDetached("died", command, line -> {}).isSuccess())
                .isTrue();
    }

    @Test
    void runs_in_its_own_session_without_systemd() throws Exception {
        String start = new DetachedScripts("no-systemd")
                .start(script("echo alone; ps -o sid= -p $PPID"))
                .replace("/run/systemd/system", "/none");
        host.exec("sh -c '" + start.replace("'", "'\\''") + "'");

        CommandResult output = connect("root").runDetached("no-systemd", script("echo another"), line -> {});

        assertThat(output.stdout()).startsWith("alone\n");
    }

    @Test
    void results_older_than_a_day_are_cleaned_at_the_next_start() throws Exception {
        Connection connection = connect("root");
        connection.runDetached("old", script("true"), line -> {});
        connection.runDetached("young", script("true"), line -> {});
        host.exec("touch -d '2 days ago' /var/lib/skep/steps/old/rc");

        connection.runDetached("next", script("true"), line -> {});

        assertThat(host.exec("ls /var/lib/skep/steps").lines())
                .contains("young", "next")
                .doesNotContain("old");
    }

    private static Command script(String script) {
        return Command.mutating("sh", "-c", script);
    }

    private static Connection connect(String user) throws RemoteException, InterruptedException {
        return connections.connect("detached", host.endpoint(user, key), Duration.ofSeconds(30), _ -> {});
    }
}
