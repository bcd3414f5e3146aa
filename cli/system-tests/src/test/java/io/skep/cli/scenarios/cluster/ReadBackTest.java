package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.SwarmService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests what an apply reads back, and what the impact says of the containers on its hosts. */
@Tag("long")
class ReadBackTest extends FleetFixture {

    private static final String WITHIN = "What happened:";
    private static final String BEYOND = "Happened during this apply, although the plan did not say so:";
    private static final String UNRELATED = "Changed meanwhile, with no sign that this apply caused it:";
    private static final String OUT_OF_SERVICE = "Still out of service:";
    private static final String NEW_LOG_DRIVER = "engine { log_driver = \"local\" }";

    private static final String TOPOLOGY = """
            host "a" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "b" {
              driver "simulated" {}
              engine { } # b
              swarm { role = "worker" }
            }
            host "c" {
              driver "simulated" {}
              engine { } # c
            }
            swarm {}
            service "web" {
              image       = "nginx:1.27"
              replicas    = 2
              constraints = ["node.role==manager"]
            }
            service "db" {
              image       = "postgres:17"
              constraints = ["node.role==worker"]
            }
            """;

    private volatile BiConsumer<String, String> onCall = (_, _) -> {};
    private volatile BiPredicate<String, String> refused = (_, _) -> false;

    @Override
    public Fate fate() {
        return new Fate() {
            @Override
            public void before(String host, String operation) throws RemoteException {
                onCall.accept(host, operation);
                if (refused.test(host, operation)) {
                    throw new RemoteException(host + ": permission denied", false);
                }
            }

            @Override
            public void after(String host, String operation) {}
        };
    }

    @BeforeEach
    void create_the_swarm() throws IOException {
        writeTopology(TOPOLOGY);
        assertThat(succeed("apply", "-auto-approve")).doesNotContain(WITHIN, "read back");
    }

    @Test
    void an_apply_ends_with_what_restarted_and_the_history_keeps_it() throws IOException {
        edit("engine { } # b", NEW_LOG_DRIVER);

        assertThat(succeed("apply", "-auto-approve"))
                .containsSubsequence(
                        WITHIN, "engine on b restarted", "service db: 1 task restarted on b", "Apply complete!")
                .doesNotContain(BEYOND, OUT_OF_SERVICE, "service web:");
        assertThat(succeed("history", "2")).containsSubsequence(WITHIN, "engine on b restarted");
        assertThat(succeed("history", "-json", "2"))
                .contains("{\"verdict\":\"planned\",\"kind\":\"engine\",\"name\":\"b\",\"event\":\"restarted\"");
    }

    @Test
    void a_task_that_starts_on_a_further_host_is_not_said_to_have_restarted_in_place() throws IOException {
        edit("constraints = [\"node.role==manager\"]", "max_per_node = 1");
        edit("nginx:1.27", "nginx:1.28");

        assertThat(succeed("apply", "-auto-approve")).contains("service web: 2 tasks stopped on a, and 2 started on a");
    }

    @Test
    void a_task_that_moves_away_and_back_names_the_host_in_between() throws IOException {
        edit("swarm {}", "swarm {}\nservice \"free\" { image = \"free:1\" }");
        succeed("apply", "-auto-approve");
        edit("engine { } # b", NEW_LOG_DRIVER);
        edit("engine {}", NEW_LOG_DRIVER);

        assertThat(succeed("apply", "-auto-approve"))
                .containsPattern("service free: 1 task restarted on (a|b) \\(2 times, by way of (?!\\1)[ab]\\)");
    }

    @Test
    void a_restart_whose_declaration_is_taken_out_exceeds_the_impact() throws IOException {
        edit("engine { } # c", NEW_LOG_DRIVER);
        savePlanWithout(Effect.RestartsEngine.class);

        assertThat(succeed("apply", "next.plan")).containsSubsequence(BEYOND, "engine on c restarted");
    }

    @Test
    void a_rolling_update_whose_declaration_is_taken_out_exceeds_the_impact() throws IOException {
        edit("nginx:1.27", "nginx:1.28");
        savePlanWithout(Effect.StopsTasks.class);

        assertThat(succeed("apply", "-json", "next.plan"))
                .containsSubsequence(
                        "\"type\":\"read_back\"", "\"verdict\":\"unplanned\",\"kind\":\"service\",\"name\":\"web\"");
    }

    @Test
    void a_task_that_a_removed_label_evicts_is_the_doing_of_the_apply() throws IOException {
        edit("swarm { role = \"worker\" }", "swarm {\n role = \"worker\"\n labels = { tier = \"db\" }\n}");
        edit("node.role==worker", "node.labels.tier==db");
        succeed("apply", "-auto-approve");
        edit("tier = \"db\"", "tier = \"web\"");

        assertThat(succeed("apply", "-auto-approve"))
                .containsSubsequence(
                        WITHIN, "service db: 1 task stopped on b", OUT_OF_SERVICE, "service db runs 0 of 1")
                .doesNotContain(UNRELATED);
    }

    @Test
    void a_volume_that_follows_its_replaced_host_has_moved() throws IOException {
        edit("swarm {}", "swarm {}\nvolume \"data\" { host = host.b }");
        succeed("apply", "-auto-approve");

        assertThat(succeed("apply", "-auto-approve", "-replace=host.b"))
                .containsSubsequence(WITHIN, "volume data moved from b to its successor")
                .doesNotContain("is gone");
    }

    @Test
    void an_autoscaler_is_not_blamed_on_the_apply() throws IOException {
        edit("engine { } # c", NEW_LOG_DRIVER);
        String web = swarm().objects("services").stream()
                .map(SwarmService::new)
                .filter(service -> service.name().equals("web"))
                .findFirst()
                .orElseThrow()
                .id();
        onCall = (_, operation) -> {
            if (operation.contains("systemctl restart docker")) {
                swarm().byHand(
                                "services",
                                web,
                                service -> service.withObject("/Spec/Mode/Replicated")
                                        .put("Replicas", 1));
                swarm().reconcile();
            }
        };

        assertThat(succeed("apply", "-auto-approve"))
                .containsSubsequence(UNRELATED, "service web: 1 task stopped on a")
                .doesNotContain(BEYOND, OUT_OF_SERVICE);
    }

    @Test
    void a_failure_names_what_is_still_drained_or_down() throws IOException {
        edit("engine { } # b", NEW_LOG_DRIVER);
        refused = (_, operation) -> operation.contains("systemctl restart docker");

        assertThat(afterPlan(output(ExitCode.PARTIAL.number(), "apply", "-auto-approve")))
                .containsSubsequence(
                        OUT_OF_SERVICE,
                        "node b is still drained",
                        "service db runs 0 of 1 task",
                        "Next step:",
                        " apply")
                .doesNotContain(BEYOND);

        refused = (_, _) -> false;
        assertThat(afterPlan(succeed("apply", "-auto-approve"))).doesNotContain(BEYOND, OUT_OF_SERVICE);
    }

    @Test
    void a_failure_names_the_losses_that_it_held_back() throws IOException {
        edit("engine { } # c", NEW_LOG_DRIVER);
        refused = (_, operation) -> operation.contains("systemctl restart docker");

        assertThat(afterPlan(output(
                        ExitCode.PARTIAL.number(), "apply", "-auto-approve", "-parallelism=1", "-replace=host.b")))
                .containsSubsequence("Not deleted, because", "host.b");

        refused = (_, _) -> false;
        assertThat(afterPlan(succeed("apply", "-auto-approve", "-full", "-replace=host.b")))
                .contains("machine b was deleted");
    }

    @Test
    void a_host_that_cannot_be_read_back_does_not_fail_the_apply() throws IOException {
        edit("nginx:1.27", "nginx:1.28");
        edit("engine { } # c", "engine { labels = { site = \"north\" } }");
        refused = (host, operation) -> host.equals("c") && operation.startsWith("dial");

        assertThat(afterPlan(succeed("apply", "-auto-approve")))
                .containsSubsequence(
                        WITHIN,
                        "service web: 2 tasks restarted on a",
                        "Could not be checked afterward:",
                        "engine on c");
    }

    @Test
    void the_impact_names_the_containers_that_a_restart_stops_and_those_that_it_removes() throws IOException {
        run("b", "ledger", false);
        run("b", "scratch", true);
        run("a", "bystander", false);
        edit("engine { } # b", NEW_LOG_DRIVER);

        assertThat(succeed("plan"))
                .containsSubsequence(
                        "host.b: ledger (stopped with the engine", "cannot be undone:", "host.b: container scratch")
                .doesNotContain("bystander");
        assertThat(succeed("plan", "-json"))
                .contains("{\"name\":\"scratch\",\"effect\":\"auto_remove\"}", "\"kind\":\"containers\"");
        assertThat(succeed("plan", "-refresh=false"))
                .containsSubsequence("Hosts that were not read:", "host.b")
                .doesNotContain("No data is deleted");
    }

    @Test
    void the_containers_on_a_deleted_machine_are_lost() {
        run("c", "ledger", false);

        assertThat(succeed("plan", "-destroy")).containsSubsequence("cannot be undone:", "host.c: container ledger");
    }

    private static String afterPlan(String output) {
        return output.substring(output.indexOf("\nPlan: "));
    }

    private void run(String host, String name, boolean autoRemove) {
        ObjectNode body = EngineJson.object().put("Image", "nap:1");
        body.putObject("HostConfig").put("AutoRemove", autoRemove);
        world.engine(host).containers().runExternally(name, body);
    }

    /** Saves the plan that a step without this declaration would give. Without forecasts, the impact follows from the effects. */
    private void savePlanWithout(Class<? extends Effect> declaration) {
        succeed("plan", "-out=next.plan");
        Path file = directory.resolve("next.plan");
        Plan plan = PlanFile.read(file, Components.real().types(), StateEncryption.NONE);
        List<PlannedStep> steps = plan.steps().stream()
                .map(step -> new PlannedStep(
                        step.id(),
                        step.step(),
                        step.predecessors(),
                        step.completesChange(),
                        step.status(),
                        step.effects().stream()
                                .filter(effect -> !declaration.isInstance(effect))
                                .toList()))
                .toList();
        PlanFile.write(
                file,
                new Plan(
                        plan.topology(),
                        plan.digest(),
                        plan.lineage(),
                        plan.serial(),
                        plan.desired(),
                        plan.drift(),
                        plan.changes(),
                        steps,
                        plan.fingerprints(),
                        plan.outputs(),
                        plan.sources(),
                        plan.variables(),
                        plan.warnings(),
                        List.of(),
                        PlanMetadata.NONE),
                Components.real().types(),
                StateEncryption.NONE);
    }
}
