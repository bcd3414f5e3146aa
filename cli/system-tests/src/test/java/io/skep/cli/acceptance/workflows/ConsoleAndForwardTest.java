package io.skep.cli.acceptance.workflows;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.cli.tty.TerminalWindow;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Uses {@code exec -tty} from a real terminal, and {@code forward} with psql. The services publish no port, and their
 * overlay is internal and not attachable. The worker has Debian 12's engine.
 */
@Tag("slow")
@Tag("services")
class ConsoleAndForwardTest {
    private static final String TOPOLOGY = """
            skep { name = "console" }
            archive "pg" {
              file  = "images/pg.tar"
              build = ["sh", "-c", <<-END
                server=$(apt-cache depends postgresql | grep -o 'postgresql-[0-9][0-9]*' | head -n 1)
                WITHOUT='llvm|libz3' sh ../images/make-image.sh images/pg.tar pg:1 $server,busybox-static,tzdata
                END
              ]
            }
            host "m" {
              driver "lab" { with_engine = true }
              engine { preload = [archive.pg.file] }
              swarm { role = "manager" }
            }
            host "w" {
              driver "lab" {
                system      = "debian:bookworm"
                with_engine = true
              }
              engine { preload = [archive.pg.file] }
              swarm { role = "worker" }
            }
            network "private" {
              internal   = true
              attachable = false
            }
            service "db" {
              image         = "pg:1"
              resolve_image = "never"
              user          = "65534"
              stop_signal   = "SIGINT"
              endpoint_mode = "dnsrr"
              networks      = [network.private]
              constraints   = ["node.role == worker"]
              args = ["sh", "-c", <<-END
                export PATH=$PATH:$(echo /usr/lib/postgresql/*/bin) PGDATA=/tmp/pg
                initdb --no-locale --no-sync -A trust
                exec postgres -h '*' -k /tmp -c jit=off
                END
              ]
            }
            service "echo" {
              image         = "pg:1"
              resolve_image = "never"
              mode          = "global"
              endpoint_mode = "dnsrr"
              networks      = [network.private]
              args          = ["nc", "-ll", "-p", "7", "-e", "cat"]
            }
            """;

    /** Runs skep as a user's shell would, and saves its process ID and the terminal's settings around it. */
    private static final String SHELL =
            "rm -f after; stty -g > before; sh -c 'echo $$ > pid; exec \"$@\"' sh \"$@\"; code=$?; stty -g > after; exit $code";

    /** More than the eight sessions of one SSH connection. */
    private static final int CLIENTS = 12;

    @TempDir
    private static Path root;

    private static Example example;
    private static Skep skep;
    private static Lab lab;

    private final List<RunningProcess> started = new ArrayList<>();

    @BeforeAll
    static void create() throws Exception {
        example = Example.fromText(TOPOLOGY, "console", root);
        skep = example.skep();
        lab = example.lab();
        skep.succeed("apply", "-auto-approve");
    }

    @AfterEach
    void stopProcesses() {
        started.forEach(running -> running.process().destroyForcibly());
    }

    @AfterAll
    static void remove() throws InterruptedException {
        lab.removeAll();
    }

    @ParameterizedTest
    @ValueSource(strings = {"m", "w"})
    void a_shell_follows_the_window_gets_ctrl_c_and_returns_its_exit_code(String host) throws Exception {
        try (TerminalWindow window = openShell(host)) {
            window.enter("sh -c 'while :; do stty size; sleep 1; done'");
            window.await("30 100");
            window.resize(40, 120);
            window.await("40 120");

            window.press("C-c");
            window.await("the prompt", screen -> screen.endsWith("#"));
            window.enter("clear; echo status=$((6 * 7))");
            window.await("a cleared screen", screen -> screen.startsWith("status=42") && screen.endsWith("#"));
            window.press("C-p");
            window.await("the previous command", screen -> screen.endsWith("$((6 * 7))"));
            window.enter("; exit 23");

            assertEndsAndRestores(window, 23);
        }
    }

    @Test
    void the_terminal_is_restored_when_skep_is_terminated() throws Exception {
        try (TerminalWindow window = openShell("m")) {
            long pid = Long.parseLong(
                    Files.readString(example.directory().resolve("pid")).strip());
            ProcessHandle.of(pid).orElseThrow().destroy();

            assertEndsAndRestores(window, 143);
        }
    }

    @Test
    void the_terminal_is_restored_when_the_connection_is_lost() throws Exception {
        try (TerminalWindow window = openShell("w")) {
            dropSshSessions("w");

            assertEndsAndRestores(window, 1);
        }
    }

    @Test
    void psql_reads_rows_on_many_connections_and_from_a_task_that_has_moved() throws Exception {
        RunningProcess forward = start(skep.start("forward", "db", ":5432"));
        int port = localPort(forward, 5432);
        awaitDatabase(port);
        // This deletes the shell, nc and cat, which are links to BusyBox.
        lab.exec("w", "sh", "-c", "docker exec -u 0 $(docker ps -qf name=^db[.]) rm /bin/busybox");

        query(port, "create table bees as select generate_series(1, 3) as id; create sequence arrivals");
        assertThat(query(port, "select id from bees order by id")).isEqualTo("1\n2\n3\n");

        String waitForAll = "do $$ begin perform nextval('arrivals'); while (select last_value from arrivals) < "
                + CLIENTS + " loop perform pg_sleep(0.2); end loop; end $$; select sum(id) from bees";
        List<RunningProcess> clients = IntStream.range(0, CLIENTS)
                .mapToObj(_ -> psql(port, waitForAll))
                .toList();
        for (RunningProcess client : clients) {
            assertThat(client.await(Duration.ofMinutes(3))).as(forward.text()).isEqualTo(new Result(0, "6\n"));
        }

        dropSshSessions("w");
        assertThat(query(port, "select count(*) from bees")).isEqualTo("3\n");

        example.edit("node.role == worker", "node.role == manager");
        skep.succeed("apply", "-auto-approve");
        awaitDatabase(port);
        assertThat(query(port, "select to_regclass('bees') is null")).isEqualTo("t\n");
        assertThat(forward.text()).containsSubsequence("Connections go to db.1 on w.", "Connections go to db.1 on m.");

        forward.process().destroy();
        assertThat(forward.await().exitCode()).isZero();
        Await.that("no relay is left").untilAsserted(() -> {
            assertThat(lab.exec("m", "ps", "-eww", "-o", "args")).noneMatch(line -> line.contains("skep-forward"));
            assertThat(lab.exec("w", "ps", "-eww", "-o", "args")).noneMatch(line -> line.contains("skep-forward"));
        });
    }

    @Test
    void a_closed_port_is_reported_and_another_carries_bytes_unchanged_past_a_half_close() throws Exception {
        RunningProcess forward = start(skep.start("forward", "echo", "-address=127.0.0.2", ":7", ":9"));
        InetAddress address = InetAddress.ofLiteral("127.0.0.2");
        try (Socket client = new Socket(address, localPort(forward, 9))) {
            assertThat(client.getInputStream().read()).isNegative();
        }
        forward.awaitOutput("A connection to port 9 failed: nothing listens on it in echo.m on m.");

        byte[] bytes = new byte[30_000_000];
        new Random(1).nextBytes(bytes);
        try (Socket client = new Socket(address, localPort(forward, 7))) {
            client.setSoTimeout(120_000);
            FutureTask<byte[]> echoed = new FutureTask<>(client.getInputStream()::readAllBytes);
            Thread.startVirtualThread(echoed);
            client.getOutputStream().write(bytes);
            client.shutdownOutput();

            assertThat(Sha256.hex(echoed.get())).isEqualTo(Sha256.hex(bytes));
        }
    }

    @Test
    void input_waits_for_a_command_that_is_busy_for_longer_than_the_timeout_of_ssh() throws Exception {
        String script = "head -c 20000000 /dev/zero | \"$0\" exec -service=echo -stdin -- sh -c 'sleep 40; wc -c'";

        Result result = new LocalCommand(example.directory(), "sh", "-c", script, Skep.LAUNCHER.toString()).run();

        assertThat(result.text()).endsWith("\n20000000\n");
    }

    private static TerminalWindow openShell(String host) throws IOException, InterruptedException {
        List<String> command = List.of(
                "sh",
                "-c",
                SHELL,
                "sh",
                TerminalWindow.skep(),
                "exec",
                "-service=echo",
                "-host=" + host,
                "-tty",
                "--",
                "sh");
        TerminalWindow window = TerminalWindow.open(example.directory(), 30, 100, Map.of(), command);
        window.await("/ #");
        return window;
    }

    private static void assertEndsAndRestores(TerminalWindow window, int exitCode) throws InterruptedException {
        assertThat(window.awaitExit()).as(window.screen()).isEqualTo(exitCode);
        assertThat(example.directory().resolve("after"))
                .isNotEmptyFile()
                .hasSameTextualContentAs(example.directory().resolve("before"));
    }

    /** Ends the two processes that the lab host's sshd has for each connection. */
    private static void dropSshSessions(String host) throws InterruptedException {
        lab.exec(
                host,
                "sh",
                "-c",
                "sessions=$(pgrep -P $(cat /run/sshd.pid)); kill $sessions $(for id in $sessions; do pgrep -P $id sshd; done)");
    }

    private static int localPort(RunningProcess forward, int remote) throws InterruptedException {
        forward.awaitOutput(" -> " + remote + "\n");
        Matcher line = Pattern.compile("Forwarding from [0-9.]+:(\\d+) -> " + remote + "\n")
                .matcher(forward.text());
        assertThat(line.find()).as(forward.text()).isTrue();
        return Integer.parseInt(line.group(1));
    }

    private void awaitDatabase(int port) throws InterruptedException {
        Await.that("PostgreSQL has started").untilAsserted(() -> query(port, "select 1"));
    }

    private String query(int port, String sql) throws InterruptedException {
        Result result = psql(port, sql).await();
        assertThat(result.exitCode())
                .as("%s%s", result.text(), started.getFirst().text())
                .isZero();
        return result.text();
    }

    private RunningProcess psql(int port, String sql) {
        return start(new LocalCommand(
                        root, "psql", "-XqAt", "-c", sql, "postgresql://nobody@127.0.0.1:" + port + "/postgres")
                .start());
    }

    private RunningProcess start(RunningProcess process) {
        started.add(process);
        return process;
    }
}
