package io.skep.cli.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.plans.resource.Address;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.engineapi.EngineJson;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Breaks a cluster in many ways, and compares what {@code status}, {@code doctor}, the metrics and the page say. */
@Tag("long")
class HealthAgreementTest {

    private static final String TOPOLOGY = """
        skep { name = "shop" }
        host "m" {
          count = 3
          driver "simulated" {}
          engine {}
          swarm { role = "manager" }
        }
        host "w" {
          driver "simulated" {}
          engine {}
          swarm { role = "worker" }
        }
        swarm {}
        service "web" { image = "web:1" }
        """;

    private static final String AUTOLOCKED = TOPOLOGY.replace("swarm {}", "swarm { autolock = true }");

    @TempDir
    private Path directory;

    /**
     * A way to break the cluster.
     *
     * @param expected the severity, check and subject of the first problem
     * @param steps its next steps, by their kind or command
     */
    record Fault(String name, String topology, Consumer<ServedFleet> inject, String expected, String steps) {
        Fault(String name, Consumer<ServedFleet> inject, String expected, String steps) {
            this(name, TOPOLOGY, inject, expected, steps);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Fault> faults() {
        return Stream.of(
                new Fault("a host is off", ui -> cut(ui, "w"), "error reach w", "manual"),
                new Fault("a host is gone", ui -> ui.world.vanish("w"), "error reach w", "apply"),
                new Fault(
                        "a manager is stopped",
                        ui -> ui.run("stop", "m-2", "-auto-approve"),
                        "error reach m-2",
                        "start m-2"),
                new Fault(
                        "all are stopped", ui -> ui.run("stop", "-all", "-auto-approve"), "error swarm ", "start -all"),
                new Fault("an engine is dead", ui -> ui.world.stopEngine("w"), "error engine w", "apply"),
                new Fault(
                        "the rules are flushed",
                        ui -> ui.world.flushFirewall("w"),
                        "error networking w",
                        "manual, run_on_host"),
                new Fault("a node is drained", ui -> ui.run("drain", "w"), "warning node w", "activate w"),
                new Fault(
                        "a manager is locked",
                        AUTOLOCKED,
                        ui -> ui.world.reboot("m-2", Duration.ZERO),
                        "error swarm m-2",
                        "apply"),
                new Fault(
                        "quorum is lost",
                        ui -> List.of("m-1", "m-2").forEach(ui.world::vanish),
                        "error swarm ",
                        "manual, swarm recover"),
                new Fault(
                        "quorum is lost, and recover would refuse",
                        AUTOLOCKED,
                        ui -> cut(ui, "m-1", "m-2"),
                        "error swarm ",
                        "manual"),
                new Fault(
                        "a service was changed by hand",
                        ui -> ui.swarm()
                                .byHand(
                                        "services",
                                        ui.swarm()
                                                .objects("services")
                                                .getFirst()
                                                .path("ID")
                                                .asString(),
                                        service -> service.withObject("/Spec/TaskTemplate/ContainerSpec")
                                                .put("Image", "web:2")),
                        "warning drift service.web",
                        "apply"),
                new Fault(
                        "a task fits nowhere",
                        ui -> {
                            ObjectNode service = EngineJson.object().put("Name", "stuck");
                            service.withObject("/TaskTemplate/ContainerSpec").put("Image", "other:1");
                            service.withObject("/TaskTemplate/Placement")
                                    .putArray("Constraints")
                                    .add("node.labels.gpu==yes");
                            ui.swarm().makeByHand("services", service);
                        },
                        "warning service stuck",
                        "ps stuck -all"));
    }

    private static void cut(ServedFleet ui, String... hosts) {
        List.of(hosts).forEach(host -> ui.world.cut(host, Duration.ofDays(1)));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void all_four_report_the_same_problems_and_their_commands_work(Fault fault) throws Exception {
        try (ServedFleet ui = new ServedFleet(directory, fault.topology(), Fate.NONE, "-interval=100ms")) {
            fault.inject().accept(ui);

            JsonNode findings = findings(ui.skep.run("status", "-json"));
            List<String> summaries = findings.valueStream()
                    .map(finding -> text(finding, "/severity") + " " + text(finding, "/check") + " "
                            + text(finding, "/subject/name"))
                    .toList();
            List<JsonNode> steps = findings.at("/0/next_steps").valueStream().toList();
            assertThat(summaries).as(findings.toString()).first().isEqualTo(fault.expected());
            assertThat(String.join(
                            ", ",
                            steps.stream().map(HealthAgreementTest::describe).toList()))
                    .isEqualTo(fault.steps());
            assertThat(ui.skep.run("status").out()).contains(text(findings, "/0/what"));

            SimulatedSkep.RunResult doctor = ui.skep.run("doctor", "-no-ports", "-no-latency", "-json");
            assertThat(findings(doctor)).isEqualTo(findings);
            assertThat(doctor.exit()).isEqualTo(fault.expected().startsWith("error") ? 1 : 0);

            String metrics = ui.skep.run("status", "-prometheus").out();
            assertThat(metrics).containsPattern("skep_problems\\{.*} " + summaries.size() + "\n");
            assertThat(metrics.lines()
                            .filter(line -> line.startsWith("skep_problem{"))
                            .map(line -> line.replaceFirst(
                                    ".*severity=\"(.*)\",check=\"(.*)\",subject=\"(.*)\"} 1", "$1 $2 $3")))
                    .containsExactlyElementsOf(summaries);

            assertThat(ui.awaitFleet(_ -> true)
                            .path("problems")
                            .valueStream()
                            .flatMap(problem -> problem.path("subjects")
                                    .valueStream()
                                    .map(subject -> text(problem, "/tone") + " " + text(problem, "/check") + " "
                                            + label(subject.asString()))))
                    .containsExactlyInAnyOrderElementsOf(summaries);

            if (steps.stream().allMatch(step -> step.has("arguments"))
                    && !fault.steps().startsWith("ps")) {
                steps.forEach(
                        step -> ui.run((describe(step) + (fault.steps().startsWith("activate") ? "" : " -auto-approve"))
                                .split(" ", -1)));
                assertThat(findings(ui.skep.run("status", "-json"))).isEmpty();
            }
        }
    }

    private static JsonNode findings(SimulatedSkep.RunResult result) {
        return EngineJson.parse(result.out().lines().toList().getLast()).path("findings");
    }

    private static String describe(JsonNode step) {
        return step.has("arguments")
                ? String.join(
                        " ",
                        step.path("arguments")
                                .valueStream()
                                .map(JsonNode::asString)
                                .toList())
                : text(step, "/type");
    }

    private static String label(String subject) {
        return subject.startsWith("host.") ? Address.parse(subject).label() : subject;
    }

    private static String text(JsonNode node, String pointer) {
        return node.at(pointer).asString();
    }
}
