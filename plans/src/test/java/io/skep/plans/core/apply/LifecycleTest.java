package io.skep.plans.core.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.failure.StalePlanException;
import io.skep.plans.failure.UserError;
import io.skep.plans.fake.FakeFleet.FakeObject;
import io.skep.plans.fake.FakeValueResolver;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests plan and apply across the lifecycle of resources. */
class LifecycleTest {
    @TempDir
    Path directory;

    CoreFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new CoreFixture(directory);
    }

    @Test
    void creates_a_declared_resource_and_the_next_plan_is_empty() {
        FakeTopologyBuilder desired =
                new FakeTopologyBuilder().resource("service.redis", "size", "big", "color", "red");

        assertThat(CoreFixture.changeSummaries(fixture.plan(desired))).containsExactly("+ service.redis");
        fixture.apply(desired);

        assertThat(fixture.fleet.objects()).extracting(FakeObject::address).containsExactly("service.redis");
        assertThat(fixture.plan(desired).isEmpty()).isTrue();
        assertThat(fixture.plan(desired).steps()).isEmpty();
    }

    @Test
    void applying_an_empty_plan_writes_nothing_anywhere() throws Exception {
        FakeTopologyBuilder desired = new FakeTopologyBuilder().resource("service.redis", "color", "red");
        fixture.apply(desired);
        List<String> operations = fixture.fleet.operations();
        List<String> before = stateFiles();

        fixture.apply(desired);

        assertThat(fixture.fleet.operations()).isEqualTo(operations);
        assertThat(stateFiles()).isEqualTo(before).contains("state-1.json", "journal-1.jsonl");
        assertThat(fixture.state().serial()).isEqualTo(1);
    }

    /** Returns the names of the state files. Names suffice because these files are never overwritten. */
    private List<String> stateFiles() throws Exception {
        try (var files = Files.list(directory.resolve(".skep/state"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".json") || name.endsWith(".jsonl"))
                    .filter(name -> !name.startsWith("lock-"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void updates_only_the_changed_attribute() {
        fixture.apply(
                new FakeTopologyBuilder().resource("service.a", "color", "red").resource("service.b", "color", "red"));
        FakeTopologyBuilder changed =
                new FakeTopologyBuilder().resource("service.a", "color", "blue").resource("service.b", "color", "red");

        Plan plan = fixture.plan(changed);

        assertThat(CoreFixture.changeSummaries(plan)).containsExactly("~ service.a");
        assertThat(CoreFixture.differences(plan.changes())).containsExactly("service.a color");
        assertThat(plan.steps()).extracting(PlannedStep::id).containsExactly("service.a/1-dress");
        fixture.apply(changed);
        assertThat(fixture.plan(changed).isEmpty()).isTrue();
    }

    @Test
    void unsets_a_removed_attribute_once() {
        fixture.apply(new FakeTopologyBuilder()
                .resource("service.a", "color", "red")
                .with("labels", Values.textEntries(Map.of("x", "1"))));
        FakeTopologyBuilder changed = new FakeTopologyBuilder().resource("service.a");

        assertThat(CoreFixture.differences(fixture.plan(changed).changes()))
                .containsExactly("service.a color", "service.a labels[\"x\"]");
        fixture.apply(changed);

        assertThat(fixture.fleet.objects().getFirst().values().get("color")).isEqualTo(Value.NOTHING);
        assertThat(fixture.plan(changed).isEmpty()).isTrue();
    }

    @Test
    void ignores_unmanaged_labels() {
        FakeTopologyBuilder desired =
                new FakeTopologyBuilder().resource("service.a").with("labels", Values.textEntries(Map.of("x", "1")));
        fixture.apply(desired);
        fixture.fleet.changeExternally("service.a", "labels", Values.textEntries(Map.of("x", "1", "theirs", "2")));

        assertThat(fixture.plan(desired).isEmpty()).isTrue();
        assertThat(fixture.plan(desired).drift()).isEmpty();
    }

    @Test
    void replaces_a_resource_and_its_dependents_if_it_cannot_be_updated_in_place() {
        fixture.apply(new FakeTopologyBuilder()
                .resource("host.h", "size", "small")
                .resource("net.n")
                .dependsOn("host.h")
                .resource("service.s")
                .dependsOn("net.n")
                .resource("service.other"));
        FakeTopologyBuilder changed = new FakeTopologyBuilder()
                .resource("host.h", "size", "large")
                .resource("net.n")
                .dependsOn("host.h")
                .resource("service.s")
                .dependsOn("net.n")
                .resource("service.other");

        Plan plan = fixture.plan(changed);
        assertThat(CoreFixture.changeSummaries(plan)).containsExactly("-/+ host.h", "-/+ net.n", "-/+ service.s");
        List<String> before = fixture.fleet.operations();
        fixture.apply(changed);

        assertThat(fixture.fleet
                        .operations()
                        .subList(before.size(), fixture.fleet.operations().size()))
                .containsExactly(
                        "strip service.s",
                        "remove service.s",
                        "strip net.n",
                        "remove net.n",
                        "strip host.h",
                        "remove host.h",
                        "make host.h",
                        "dress host.h",
                        "make net.n",
                        "dress net.n",
                        "make service.s",
                        "dress service.s");
        assertThat(fixture.plan(changed).isEmpty()).isTrue();
    }

    @Test
    void destroys_a_removed_resource_before_its_dependencies() {
        fixture.apply(new FakeTopologyBuilder()
                .resource("net.n")
                .resource("service.s")
                .dependsOn("net.n"));

        assertThat(CoreFixture.changeSummaries(fixture.plan(new FakeTopologyBuilder())))
                .containsExactly("- net.n", "- service.s");
        fixture.apply(new FakeTopologyBuilder());

        assertThat(fixture.fleet.objects()).isEmpty();
        assertThat(fixture.fleet.operations()).containsSubsequence("remove service.s", "strip net.n", "remove net.n");
        assertThat(fixture.state().resources()).isEmpty();
    }

    @Test
    void updates_a_resource_before_destroying_its_previous_dependency() {
        fixture.apply(new FakeTopologyBuilder()
                .resource("net.n")
                .resource("service.s", "color", "red")
                .dependsOn("net.n"));

        fixture.apply(new FakeTopologyBuilder().resource("service.s", "color", "blue"));

        assertThat(fixture.fleet.operations()).endsWith("dress service.s", "strip net.n", "remove net.n");
    }

    @Test
    void reports_and_corrects_drift() {
        FakeTopologyBuilder desired = new FakeTopologyBuilder()
                .resource("service.a", "color", "red")
                .resource("service.b")
                .resource("service.c");
        fixture.apply(desired);
        fixture.fleet.changeExternally("service.a", "color", Values.text("green"));
        fixture.fleet.deleteExternally("service.b");

        Plan plan = fixture.plan(desired);

        assertThat(plan.drift())
                .extracting(change -> change.symbol() + change.address())
                .containsExactly("~service.a", "-service.b");
        assertThat(CoreFixture.changeSummaries(plan)).containsExactly("~ service.a", "+ service.b");
        fixture.apply(desired);
        assertThat(fixture.plan(desired).isEmpty()).isTrue();
        assertThat(fixture.plan(desired).drift()).isEmpty();
    }

    @Test
    void forgets_a_removed_resource_that_no_longer_exists() {
        fixture.apply(new FakeTopologyBuilder().resource("service.a"));
        fixture.fleet.deleteExternally("service.a");
        List<String> operations = fixture.fleet.operations();

        assertThat(CoreFixture.changeSummaries(fixture.plan(new FakeTopologyBuilder())))
                .containsExactly(". service.a");
        fixture.apply(new FakeTopologyBuilder());

        assertThat(fixture.fleet.operations()).isEqualTo(operations);
        assertThat(fixture.state().resources()).isEmpty();
    }

    @Test
    void destroy_removes_all_managed_resources_and_keeps_foreign_ones() {
        fixture.fleet.addForeign("service.theirs", Entries.NONE);
        fixture.apply(new FakeTopologyBuilder()
                .resource("net.n")
                .resource("service.s")
                .dependsOn("net.n"));

        assertThat(fixture.destroy().isComplete()).isTrue();

        assertThat(fixture.fleet.objects()).extracting(FakeObject::owner).containsExactly("somebody");
        assertThat(fixture.plan(new FakeTopologyBuilder()).isEmpty()).isTrue();
    }

    @Test
    void never_modifies_a_foreign_resource() {
        fixture.fleet.addForeign("service.s", Entries.NONE);

        var planResult =
                fixture.tryPlan(new FakeTopologyBuilder().resource("service.s").topology(), PlanOptions.DEFAULT);

        assertThat(planResult.plan()).isEmpty();
        assertThat(planResult.diagnostics().list().toString()).contains("service.s", "main.hcl:1:1", "somebody");
        assertThat(fixture.fleet.operations()).isEmpty();
    }

    @Test
    void resolves_an_unknown_value_during_apply_and_the_next_plan_is_empty() {
        FakeTopologyBuilder desired = new FakeTopologyBuilder()
                .resource("host.h")
                .resource("service.s")
                .with("from", FakeValueResolver.output("host.h", "id"))
                .dependsOn("host.h")
                .output("id", FakeValueResolver.output("host.h", "id"));

        fixture.apply(desired);

        assertThat(fixture.fleet.objects().getLast().values().get("from")).isEqualTo(Values.text("id1"));
        assertThat(fixture.state().outputs()).containsEntry("id", Values.text("id1"));
        assertThat(fixture.plan(desired).isEmpty()).isTrue();
    }

    @Test
    void updates_a_reference_when_its_source_is_recreated() {
        FakeTopologyBuilder desired = new FakeTopologyBuilder()
                .resource("host.h")
                .resource("service.s")
                .with("from", FakeValueResolver.output("host.h", "id"));
        fixture.apply(desired.dependsOn("host.h"));
        fixture.fleet.deleteExternally("host.h");

        Plan plan = fixture.plan(desired);

        assertThat(CoreFixture.changeSummaries(plan)).containsExactly("+ host.h", "~ service.s");
        fixture.apply(plan);
        assertThat(fixture.fleet.objects().getFirst().values().get("from")).isEqualTo(Values.text("id3"));
        assertThat(fixture.plan(desired).isEmpty()).isTrue();
    }

    @Test
    void targets_include_their_dependencies_and_nothing_else() {
        FakeTopologyBuilder desired = new FakeTopologyBuilder()
                .resource("net.n")
                .resource("service.a")
                .dependsOn("net.n")
                .resource("service.b")
                .dependsOn("net.n");

        fixture.apply(fixture.plan(
                desired.topology(),
                new PlanOptions(
                        List.of("service.a"),
                        List.of(),
                        List.of(),
                        PlanOptions.Mode.NORMAL,
                        /* forgetUnreachable= */ false,
                        /* refresh= */ true)));

        assertThat(fixture.fleet.objects()).extracting(FakeObject::address).containsExactly("net.n", "service.a");
        assertThat(CoreFixture.changeSummaries(fixture.plan(desired))).containsExactly("+ service.b");
        fixture.apply(desired);
        fixture.apply(fixture.plan(
                new FakeTopologyBuilder().topology(),
                new PlanOptions(
                        List.of("net.n"),
                        List.of(),
                        List.of(),
                        PlanOptions.Mode.DESTROY,
                        /* forgetUnreachable= */ false,
                        /* refresh= */ true)));
        assertThat(fixture.fleet.objects()).isEmpty();
    }

    @Test
    void an_unknown_target_is_an_error() {
        var planResult = fixture.tryPlan(
                new FakeTopologyBuilder().resource("net.n").topology(),
                new PlanOptions(
                        List.of("net.m"),
                        List.of(),
                        List.of(),
                        PlanOptions.Mode.NORMAL,
                        /* forgetUnreachable= */ false,
                        /* refresh= */ true));

        assertThat(planResult.plan()).isEmpty();
        assertThat(planResult.diagnostics().list().toString()).contains("net.m");
    }

    @Test
    void reports_a_dependency_cycle_with_its_path() {
        var planResult = fixture.tryPlan(
                new FakeTopologyBuilder()
                        .resource("net.a")
                        .dependsOn("net.b")
                        .resource("net.b")
                        .dependsOn("net.a")
                        .topology(),
                PlanOptions.DEFAULT);

        assertThat(planResult.plan()).isEmpty();
        assertThat(planResult.diagnostics().list().toString())
                .contains("net.a depends on net.b depends on net.a", "main.hcl:1:1");
    }

    @Test
    void a_plan_is_stale_once_a_resource_has_changed() {
        FakeTopologyBuilder desired = new FakeTopologyBuilder().resource("service.a", "color", "red");
        fixture.apply(desired);
        Plan plan = fixture.plan(new FakeTopologyBuilder().resource("service.a", "color", "blue"));
        fixture.fleet.changeExternally("service.a", "color", Values.text("green"));

        assertThatThrownBy(() -> fixture.apply(plan))
                .isInstanceOf(StalePlanException.class)
                .hasMessageContaining("service.a");
    }

    @Test
    void a_plan_is_stale_once_another_was_applied() {
        Plan plan = fixture.plan(new FakeTopologyBuilder().resource("service.a"));
        fixture.apply(new FakeTopologyBuilder().resource("service.b"));

        assertThatThrownBy(() -> fixture.apply(plan))
                .isInstanceOf(StalePlanException.class)
                .hasMessageContaining("serial");
    }

    @Test
    void stores_changed_dependencies_without_running_a_step() {
        fixture.apply(new FakeTopologyBuilder().resource("net.n").resource("service.s"));

        FakeTopologyBuilder changed = new FakeTopologyBuilder()
                .resource("net.n")
                .resource("service.s")
                .dependsOn("net.n");
        assertThat(fixture.plan(changed).isEmpty()).isTrue();
        fixture.apply(changed);

        assertThat(fixture.state()
                        .resource(Address.of("service", "s"))
                        .orElseThrow()
                        .dependencies())
                .containsExactly(Address.of("net", "n"));
    }

    @Test
    void the_same_inputs_give_the_same_plan() {
        fixture.apply(new FakeTopologyBuilder()
                .resource("net.n")
                .resource("service.s", "size", "1")
                .dependsOn("net.n"));
        FakeTopologyBuilder changed = new FakeTopologyBuilder()
                .resource("net.n", "color", "red")
                .resource("service.s", "size", "2")
                .dependsOn("net.n");

        assertThat(fixture.plan(changed)).isEqualTo(fixture.plan(changed));
        assertThat(fixture.plan(changed).changes()).hasOnlyElementsOfTypes(Change.Update.class, Change.Replace.class);
    }

    @Test
    void rejects_a_renamed_topology_before_refreshing() {
        FakeTopologyBuilder desired = new FakeTopologyBuilder().resource("service.a", "color", "red");
        fixture.apply(desired);
        fixture.events.clear();

        for (PlanOptions options : List.of(PlanOptions.DEFAULT, PlanOptions.DESTROY)) {
            assertThatThrownBy(() -> fixture.tryPlan(renamed(desired.topology(), "store"), options))
                    .isInstanceOf(UserError.class)
                    .hasMessageContainingAll(
                            "\"store\"", "skep { name = \"" + desired.topology().name() + "\" }", "destroy");
        }

        assertThat(fixture.events).isEmpty();
        fixture.destroy();
        fixture.apply(fixture.plan(renamed(desired.topology(), "store"), PlanOptions.DEFAULT));
        assertThat(fixture.state().topology()).isEqualTo("store");
    }

    private static Topology renamed(Topology original, String name) {
        return new Topology(
                name,
                original.resources(),
                original.outputs(),
                original.sources(),
                original.variables(),
                original.digest(),
                Directives.NONE);
    }
}
