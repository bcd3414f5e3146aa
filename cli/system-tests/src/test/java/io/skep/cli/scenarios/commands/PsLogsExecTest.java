package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.context.StandardOutput;
import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.cli.terminal.Terminal;
import io.skep.swarm.fake.FakeSwarm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code skep ps}, {@code skep logs} and {@code skep exec}, which query a swarm and run commands on its hosts.
 */
class PsLogsExecTest extends FleetFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "worker" {
              for_each = toset(["delta", "echo"])
              name     = each.key
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            swarm {}
            service "web" {
              image    = "web:1"
              replicas = 3
            }
            service "every" {
              image = "every:1"
              mode  = "global"
            }
            """;

    @BeforeEach
    void createSwarm() throws IOException {
        writeTopology(TOPOLOGY);
        assertThat(skep.run("apply", "-auto-approve").err()).isEmpty();
    }

    @Test
    void ps_lists_all_tasks_with_their_hosts() {
        RunResult result = expect(0, "ps");
        assertThat(result.out())
                .containsPattern("TASK +HOST +STATE +SINCE +DESIRED +IMAGE +ERROR\n")
                .containsPattern("every\\.delta +delta +running +running +every:1\n")
                .containsPattern("web\\.1 +\\w+ +running +running +web:1")
                .containsPattern("web\\.3 +\\w+ +running");
        assertThat(result.out().lines()).hasSize(7);
    }

    @Test
    void ps_filters_by_service_and_host_names() {
        assertThat(skep.run("ps", "web", "host.worker[\"echo\"]").out().lines().skip(1))
                .singleElement()
                .asString()
                .startsWith("web.");
        assertThat(skep.run("ps", "service.every").out().lines().skip(1))
                .hasSize(3)
                .allMatch(line -> line.startsWith("every."));
        RunResult misspelled = expect(1, "ps", "wbe");
        assertThat(misspelled.err()).contains("No service or host is named wbe", "Services: every, web", "host.m,");
    }

    @Test
    void ps_shows_a_failed_task_until_it_is_replaced_and_filters_by_state() {
        FakeSwarm swarm = swarm();
        swarm.lacks("web:1");
        String service = findId(swarm, "services", "web");
        swarm.byHand(
                "services",
                service,
                object -> ((tools.jackson.databind.node.ObjectNode)
                                object.path("Spec").path("TaskTemplate"))
                        .put("ForceUpdate", 1));

        assertThat(skep.run("ps", "web").out())
                .containsPattern("web\\.1 +\\w+ +rejected +shutdown +web:1 +No such image: web:1");
        assertThat(skep.run("ps", "-state=running").out())
                .doesNotContain("web.1")
                .contains("web.2", "every.");
        assertThat(skep.run("ps", "-state", "rejected,failed").out())
                .contains("web.1")
                .doesNotContain("every.");
        assertThat(skep.run("ps", "web", "-all").out()).contains("rejected", "shutdown");
    }

    @Test
    void ps_prints_tasks_as_json() {
        RunResult result = expect(0, "ps", "web", "-json");
        assertThat(result.out())
                .contains("{\"format_version\":\"1.0\",\"tasks\":[{\"id\":")
                .contains("\"name\":\"web.1\",\"service\":\"web\",\"slot\":1,")
                .contains("\"desired_state\":\"running\",\"since\":null,\"error\":\"\",\"image\":\"web:1\"");
    }

    @Test
    void logs_prefixes_each_line_with_its_task() {
        FakeSwarm swarm = swarm();
        swarm.prints(findTaskId(swarm, "web", "delta"), 1, "hello\n");
        swarm.prints(findTaskId(swarm, "web", "delta"), 2, "trouble\n");
        swarm.prints(findTaskId(swarm, "every", "delta"), 1, "not asked for\n");

        RunResult result = skep.run("logs", "web");
        RunResult timestamped = skep.run("logs", "service.web", "-timestamps", "-tail=1");
        RunResult json = skep.run("logs", "web", "-json");

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out()).containsPattern("^web\\.\\d@delta \\| hello\n$");
        assertThat(result.err()).containsPattern("^web\\.\\d@delta \\| trouble\n$");
        assertThat(timestamped.err()).containsPattern("\\| 2026-01-01T00:00:01.000000001Z trouble");
        assertThat(json.out()).contains("\"host\":\"delta\"", "\"stream\":\"stderr\",\"text\":\"trouble\"");
    }

    @Test
    void logs_rejects_invalid_arguments() {
        assertThat(skep.run("logs", "nobody").err()).contains("Service nobody does not exist", "skep ps");
        assertThat(skep.run("logs", "web", "-since=yesterday").err())
                .contains("Invalid value -since=yesterday", "1h30m", "2026-01-31T12:00:00Z");
        succeed("logs", "web", "-since=1d2h");
    }

    @Test
    void an_argument_that_starts_with_an_at_sign_is_not_replaced_by_a_file(@TempDir Path local) throws Exception {
        String argument = "@" + Files.writeString(local.resolve("body.json"), "hostname");

        RunResult result = skep.run("exec", "-host=m", "--", argument);

        assertThat(result.exit()).as(result.out()).isNotZero();
    }

    @Test
    void exec_runs_on_several_hosts_and_prefixes_each_line_with_its_host() throws Exception {
        RunResult result = skep.run("exec", "-all", "--", "hostname");
        world.cut("echo", Duration.ofHours(1));
        RunResult failed =
                skep.run("exec", "-host=echo", "-host=host.worker[\"delta\"]", "-host=m", "--", "hostname", "-f");

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out().lines()).containsExactlyInAnyOrder("m | m", "delta | delta", "echo | echo");
        assertThat(result.err()).isEqualTo("Succeeded on 3 of 3 hosts.\n");
        assertThat(failed.exit()).isEqualTo(1);
        assertThat(failed.out().lines()).containsExactlyInAnyOrder("m | m", "delta | delta");
        assertThat(failed.err()).contains("Succeeded on 2 of 3 hosts. Failed on:\n  echo: echo: connection timed out");
    }

    @Test
    void exec_reports_the_exit_code_of_each_host() {
        RunResult result = expect(1, "exec", "-host=delta", "-json", "--", "no-such-thing");
        assertThat(result.out())
                .contains("\"stream\":\"stderr\",\"text\":\"sh: 1: no-such-thing: not found\"")
                .contains(
                        "\"type\":\"ended\",\"host\":\"delta\",\"address\":\"host.worker[\\\"delta\\\"]\",\"exit\":127");
    }

    @Test
    void exec_runs_in_the_container_of_one_task() {
        for (String host : List.of("m", "delta", "echo")) {
            world.engine(host).containersAnswer(List.of("cat", "/etc/it's"), 3, "one\ntwo\n", "broken\n");
        }

        RunResult result = expect(1, "exec", "-service=web", "-host=delta", "--", "cat", "/etc/it's");
        assertThat(result.out()).isEqualTo("one\ntwo\n");
        assertThat(result.err())
                .containsPattern("^Running in web\\.\\d on delta:\nbroken\nweb\\.\\d on delta: exit code 3\n$");
        assertThat(skep.run("exec", "-service=wbe", "--", "true").err()).contains("Service wbe does not exist");
    }

    @Test
    void exec_gives_a_file_the_exact_output_or_fails() {
        world.engine("delta").containersAnswer(List.of("dump"), 0, "one\r\n\0two", "progress\n");
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(file);

        assertThat(dumpTo(out)).isZero();
        assertThat(file.toString(StandardCharsets.UTF_8)).isEqualTo("one\r\n\0two");

        out.close();
        assertThat(dumpTo(out)).isEqualTo(1);
    }

    @Test
    void a_warning_about_the_topology_stays_out_of_a_dump() throws IOException {
        write("compose.yaml", "services: { agent: { image: 'agent:1', privileged: true } }");
        writeTopology(TOPOLOGY + "stack \"tools\" { compose = \"compose.yaml\" }");
        world.engine("delta").containersAnswer(List.of("dump"), 0, "rows\n", "");

        RunResult dump = expect(0, "exec", "-service=web", "-host=delta", "--", "dump");

        assertThat(dump.out()).isEqualTo("rows\n");
        assertThat(dump.err()).contains("compose-host-access-ignored");
        assertThat(expect(0, "logs", "web").out()).doesNotContain("Warning");
        assertThat(expect(0, "ps").out()).startsWith("TASK");
    }

    private int dumpTo(PrintStream out) {
        CommandContext context = new CommandContext(
                InputStream.nullInputStream(),
                new StandardOutput(out),
                new PrintWriter(Writer.nullWriter()),
                Map.of(),
                _ -> Terminal.NONE,
                clock,
                () -> Components.real().simulateAllHosts(world));
        return Main.run(List.of("-chdir=" + directory, "exec", "-service=web", "-host=delta", "--", "dump"), context);
    }

    @Test
    void exec_passes_over_a_task_on_a_node_that_is_down() {
        world.cut("delta", Duration.ofHours(1));
        world.engine("echo").containersAnswer(List.of("true"), 0, "", "");

        assertThat(skep.run("exec", "-service=every", "--", "true").err()).contains("Running in every.echo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-tty", "-t", "-it"})
    void exec_with_tty_runs_without_a_terminal_on_a_pipe_and_returns_the_commands_exit_code(String flag) {
        world.engine("delta").containersAnswer(List.of("sh"), 42, "one\n", "");

        RunResult result = expect(42, "exec", "-service=web", "-host=delta", flag, "--", "sh");

        assertThat(result.out()).isEqualTo("one\n");
        assertThat(result.err()).contains("Standard input is not a terminal");
    }

    @Test
    void exec_has_a_terminal_only_for_a_task_and_without_json() {
        assertThat(expect(1, "exec", "-tty", "-host=m", "--", "sh").err()).contains("skep ssh HOST");
        assertThat(expect(1, "exec", "-tty", "-service=web", "-json", "--", "sh")
                        .toString())
                .contains("cannot be combined with -json");
    }

    @Test
    void forward_fails_before_it_announces_a_port() throws IOException {
        assertThat(expect(1, "forward", "wbe", ":80").err()).contains("Service wbe does not exist");
        assertThat(expect(1, "forward", "web", ":80", "-address=office").err())
                .contains("Invalid value -address=office");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            RunResult result = expect(1, "forward", "svc/every", "-host=echo", ":81", taken.getLocalPort() + ":80");

            assertThat(result.out()).isEmpty();
            assertThat(result.err())
                    .contains("every.echo on echo", "Cannot listen on 127.0.0.1:" + taken.getLocalPort());
        }
    }

    @Test
    void exec_requires_an_unambiguous_target() {
        assertThat(skep.run("exec", "--", "hostname").err()).contains("Specify where to run the command", "-host=HOST");
        assertThat(skep.run("exec", "-all", "-host=m", "--", "hostname").exit()).isEqualTo(1);
        assertThat(skep.run("exec", "-all", "-service=web", "--", "true").err()).contains("in a single task");
    }

    private static String findId(FakeSwarm swarm, String kind, String name) {
        return swarm.objects(kind).stream()
                .filter(object -> object.path("Spec").path("Name").asString("").equals(name))
                .map(object -> object.path("ID").asString(""))
                .findFirst()
                .orElseThrow();
    }

    private String findTaskId(FakeSwarm swarm, String service, String host) {
        String node = world.engine(host).member().nodeId();
        return swarm.objects("tasks").stream()
                .filter(task -> task.path("ServiceID").asString("").equals(findId(swarm, "services", service)))
                .filter(task -> task.path("NodeID").asString("").equals(node))
                .map(task -> task.path("ID").asString(""))
                .findFirst()
                .orElseThrow();
    }
}
