package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.fake.FakeSwarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code skep ps}, {@code logs} and {@code exec}: what is asked of a swarm and its hosts, and what is run there. */
class AskingTest {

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

    @TempDir
    private Path directory;

    private SimulatedWorld context = SimulatedWorld.inMemory(Path.of(""), new FakePace(), Fate.KIND);
    private SimulatedSkep skep = new SimulatedSkep(Path.of(""), new FakePace());

    @BeforeEach
    void a_swarm() throws IOException {
        FakePace pace = new FakePace();
        context = SimulatedWorld.inMemory(directory.resolve(".skep"), pace, Fate.KIND);
        skep = new SimulatedSkep(directory, context, pace);
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY);
        assertThat(skep.type("apply", "-auto-approve").err()).isEmpty();
    }

    @Test
    void all_tasks_are_told_of_with_their_hosts() {
        Left left = skep.type("ps");

        assertThat(left.exit()).as(left.err()).isZero();
        assertThat(left.out())
                .containsPattern("TASK +HOST +STATE +SINCE +WANTED +IMAGE +ERROR\n")
                .containsPattern("every\\.delta +delta +running +running +every:1\n")
                .containsPattern("web\\.1 +\\w+ +running +running +web:1")
                .containsPattern("web\\.3 +\\w+ +running");
        assertThat(left.out().lines()).hasSize(7);
    }

    @Test
    void services_and_hosts_are_named_in_any_order() {
        assertThat(skep.type("ps", "web", "host.worker[\"echo\"]").out().lines().skip(1))
                .singleElement()
                .asString()
                .startsWith("web.");
        assertThat(skep.type("ps", "service.every").out().lines().skip(1))
                .hasSize(3)
                .allMatch(line -> line.startsWith("every."));
        Left wrong = skep.type("ps", "wbe");
        assertThat(wrong.exit()).isEqualTo(1);
        assertThat(wrong.err()).contains("No service and no host is called wbe", "Services: every, web", "host.m,");
    }

    @Test
    void what_broke_is_told_while_nothing_runs_in_its_place_and_found_by_its_state() {
        FakeSwarm swarm = context.swarms().iterator().next();
        swarm.lacks("web:1");
        String service = id(swarm, "services", "web");
        swarm.byHand(
                "services",
                service,
                object -> ((tools.jackson.databind.node.ObjectNode)
                                object.path("Spec").path("TaskTemplate"))
                        .put("ForceUpdate", 1));

        assertThat(skep.type("ps", "web").out())
                .containsPattern("web\\.1 +\\w+ +rejected +shutdown +web:1 +No such image: web:1");
        assertThat(skep.type("ps", "-state=running").out())
                .doesNotContain("web.")
                .contains("every.");
        assertThat(skep.type("ps", "-state", "rejected,failed").out())
                .contains("web.1")
                .doesNotContain("every.");
        assertThat(skep.type("ps", "web", "-all").out()).contains("rejected", "shutdown");
    }

    @Test
    void programs_read_tasks_as_json() {
        Left left = skep.type("ps", "web", "-json");

        assertThat(left.exit()).isZero();
        assertThat(left.out())
                .contains("{\"format_version\":\"1.0\",\"tasks\":[{\"id\":")
                .contains("\"name\":\"web.1\",\"service\":\"web\",\"slot\":1,")
                .contains("\"desired_state\":\"running\",\"since\":null,\"error\":\"\",\"image\":\"web:1\"");
    }

    @Test
    void logs_stand_behind_their_tasks() {
        FakeSwarm swarm = context.swarms().iterator().next();
        swarm.prints(task(swarm, "web", "delta"), 1, "hello\n");
        swarm.prints(task(swarm, "web", "delta"), 2, "trouble\n");
        swarm.prints(task(swarm, "every", "delta"), 1, "not asked for\n");

        Left left = skep.type("logs", "web");
        Left timed = skep.type("logs", "service.web", "-timestamps", "-tail=1");
        Left json = skep.type("logs", "web", "-json");

        assertThat(left.exit()).as(left.err()).isZero();
        assertThat(left.out()).containsPattern("^web\\.\\d@delta \\| hello\n$");
        assertThat(left.err()).containsPattern("^web\\.\\d@delta \\| trouble\n$");
        assertThat(timed.err()).containsPattern("\\| 2026-01-01T00:00:01.000000001Z trouble");
        assertThat(json.out()).contains("\"host\":\"delta\"", "\"stream\":\"stderr\",\"text\":\"trouble\"");
    }

    @Test
    void wrong_words_for_logs_are_told_at_once() {
        assertThat(skep.type("logs", "nobody").err()).contains("There is no service nobody", "skep ps");
        assertThat(skep.type("logs", "web", "-since=yesterday").err())
                .contains("-since=yesterday is no moment", "1h30m", "2026-01-31T12:00:00Z");
        assertThat(skep.type("logs", "web", "-since=1d2h").exit()).isZero();
    }

    @Test
    void a_command_runs_on_several_hosts_and_each_line_tells_its_host() throws Exception {
        Left left = skep.type("exec", "-all", "--", "hostname");
        context.cut("echo", Duration.ofHours(1));
        Left failed =
                skep.type("exec", "-host=echo", "-host=host.worker[\"delta\"]", "-host=m", "--", "hostname", "-f");

        assertThat(left.exit()).as(left.err()).isZero();
        assertThat(left.out().lines()).containsExactlyInAnyOrder("m | m", "delta | delta", "echo | echo");
        assertThat(left.err()).isEqualTo("Done on 3 of 3 hosts.\n");
        assertThat(failed.exit()).isEqualTo(1);
        assertThat(failed.out().lines()).containsExactlyInAnyOrder("m | m", "delta | delta");
        assertThat(failed.err()).contains("Done on 2 of 3 hosts. Not on:\n  echo: echo: connection timed out");
    }

    @Test
    void an_exit_code_is_told_of_for_each_host() {
        Left left = skep.type("exec", "-host=delta", "-json", "--", "no-such-thing");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.out())
                .contains("\"stream\":\"stderr\",\"text\":\"sh: 1: no-such-thing: not found\"")
                .contains(
                        "\"type\":\"ended\",\"host\":\"delta\",\"address\":\"host.worker[\\\"delta\\\"]\",\"exit\":127");
    }

    @Test
    void a_command_runs_in_the_container_of_one_task() {
        for (String host : List.of("m", "delta", "echo")) {
            context.engine(host).containersAnswer(List.of("cat", "/etc/it's"), 3, "one\ntwo\n", "broken\n");
        }

        Left left = skep.type("exec", "-service=web", "-host=delta", "--", "cat", "/etc/it's");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.out()).isEqualTo("one\ntwo\n");
        assertThat(left.err()).containsPattern("^In web\\.\\d on delta:\nbroken\nweb\\.\\d on delta: exit code 3\n$");
        assertThat(skep.type("exec", "-service=wbe", "--", "true").err()).contains("There is no service wbe");
    }

    @Test
    void where_a_command_is_to_run_must_be_said() {
        assertThat(skep.type("exec", "--", "hostname").err()).contains("Where is it to run?", "-host=HOST");
        assertThat(skep.type("exec", "-all", "-host=m", "--", "hostname").exit())
                .isEqualTo(1);
        assertThat(skep.type("exec", "-all", "-service=web", "--", "true").err())
                .contains("in one task");
    }

    private static String id(FakeSwarm swarm, String kind, String name) {
        return swarm.objects(kind).stream()
                .filter(each -> each.path("Spec").path("Name").asString("").equals(name))
                .map(each -> each.path("ID").asString(""))
                .findFirst()
                .orElseThrow();
    }

    private String task(FakeSwarm swarm, String service, String host) {
        String node = context.engine(host).member().nodeId();
        return swarm.objects("tasks").stream()
                .filter(task -> task.path("ServiceID").asString("").equals(id(swarm, "services", service)))
                .filter(task -> task.path("NodeID").asString("").equals(node))
                .map(task -> task.path("ID").asString(""))
                .findFirst()
                .orElseThrow();
    }
}
