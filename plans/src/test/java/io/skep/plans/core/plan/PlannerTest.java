package io.skep.plans.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.apply.CoreFixture;
import io.skep.plans.core.apply.FakeTopologyBuilder;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.core.state.State;
import io.skep.plans.core.survey.PlanRules;
import io.skep.plans.fake.FakeValueResolver;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observations;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.PlanWarnings;
import io.skep.plans.warning.WarningType;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests the planner's changes and step order on given observations, without any infrastructure. */
class PlannerTest {
    private static final Address HOST = Address.of("host", "h");
    private static final Address NET = Address.of("net", "n");
    private static final Observed ABSENT = new Observed.Absent();
    private static final Observed UNREACHABLE = new Observed.Unreachable("no route to h");
    private static final Entries RED = Entries.NONE.with("color", Values.text("red"));

    private List<OrderRule> rules = List.of();
    private final SortedMap<Address, ResourceState> storedResources = new TreeMap<>();
    private final SortedMap<Address, Observed> observed = new TreeMap<>();

    private PlanResult tryPlan(FakeTopologyBuilder desired) {
        State state = new State("lineage", 3, "test", storedResources, new TreeMap<>());
        return new Planner(
                        CoreFixture.TYPES,
                        new PlanRules(rules, List.of(), List.of(), List.of()),
                        new FakeValueResolver(Map.of()),
                        new SecretDigest("lineage"))
                .plan(desired.topology(), state, Observations.withoutSilence(observed), PlanOptions.DEFAULT);
    }

    private Plan plan(FakeTopologyBuilder desired) {
        PlanResult result = tryPlan(desired);
        assertThat(result.diagnostics().hasErrors())
                .as("%s", result.diagnostics().list())
                .isFalse();
        return result.plan().orElseThrow();
    }

    private void addToState(Address address, ResourceStatus status, Address... dependencies) {
        storedResources.put(
                address,
                new ResourceState(address, RED, Entries.NONE, new TreeSet<>(List.of(dependencies)), status, 2));
    }

    private static Observed present(Entries values) {
        return new Observed.Present(values, Entries.NONE);
    }

    private static FakeTopologyBuilder hostAndNet() {
        return new FakeTopologyBuilder()
                .resource("host.h", "color", "red")
                .resource("net.n", "color", "red")
                .dependsOn("host.h");
    }

    @Test
    void resumes_an_interrupted_create_and_repeats_an_interrupted_update() {
        addToState(HOST, ResourceStatus.CREATING);
        addToState(NET, ResourceStatus.CHANGING, HOST);
        observed.put(HOST, present(RED));
        observed.put(NET, present(RED));

        assertThat(plan(hostAndNet()).steps())
                .extracting(PlannedStep::id)
                .containsExactly("host.h/1-make", "host.h/2-dress", "net.n/1-dress");
    }

    @Test
    void resumes_creating_a_partially_destroyed_resource_that_is_desired_again() {
        addToState(HOST, ResourceStatus.REMOVING);
        observed.put(HOST, present(RED));

        assertThat(CoreFixture.changeSummaries(plan(new FakeTopologyBuilder().resource("host.h", "color", "red"))))
                .containsExactly("+ host.h");
    }

    @Test
    void adopts_a_labeled_resource_that_is_not_in_the_state() {
        observed.put(HOST, present(RED));

        assertThat(CoreFixture.changeSummaries(plan(new FakeTopologyBuilder().resource("host.h", "color", "red"))))
                .containsExactly("+ host.h");
    }

    @Test
    void creates_an_unreachable_resource_together_with_its_host() {
        addToState(HOST, ResourceStatus.CREATING);
        observed.put(HOST, present(RED));
        observed.put(NET, UNREACHABLE);

        assertThat(CoreFixture.changeSummaries(plan(hostAndNet()))).containsExactly("+ host.h", "+ net.n");
    }

    @Test
    void the_create_of_an_unreachable_resource_is_resumed_only_if_it_is_in_the_state() {
        observed.put(HOST, UNREACHABLE);
        assertThat(plan(new FakeTopologyBuilder().resource("host.h")).changes())
                .singleElement()
                .isInstanceOfSatisfying(
                        Change.Create.class,
                        create -> assertThat(create.resumed()).isFalse());

        addToState(HOST, ResourceStatus.CREATING);
        assertThat(plan(new FakeTopologyBuilder().resource("host.h")).changes())
                .singleElement()
                .isInstanceOfSatisfying(
                        Change.Create.class,
                        create -> assertThat(create.resumed()).isTrue());
    }

    @Test
    void defers_an_unreachable_resource_while_its_host_is_updated() {
        addToState(HOST, ResourceStatus.CHANGING);
        addToState(NET, ResourceStatus.SETTLED, HOST);
        observed.put(HOST, present(RED));
        observed.put(NET, UNREACHABLE);

        Plan plan = plan(hostAndNet());

        assertThat(CoreFixture.changeSummaries(plan)).containsExactly("~ host.h");
        assertThat(plan.warnings()).hasSize(1);
        ExpectedWarnings.assertRaised(PlanWarnings.RESOURCE_NOT_REFRESHED, plan.warnings());
    }

    @Test
    void an_absent_resource_with_leftovers_is_recreated_or_destroyed_but_not_forgotten() {
        addToState(HOST, ResourceStatus.SETTLED);
        addToState(NET, ResourceStatus.SETTLED, HOST);
        observed.put(HOST, new Observed.Absent("its network"));
        observed.put(NET, ABSENT);

        assertThat(CoreFixture.changeSummaries(plan(hostAndNet()))).containsExactly("+ host.h", "+ net.n");

        Plan emptyTopologyPlan = plan(new FakeTopologyBuilder());
        assertThat(CoreFixture.changeSummaries(emptyTopologyPlan)).containsExactly("- host.h", ". net.n");
        assertThat(emptyTopologyPlan.changes())
                .anySatisfy(change ->
                        assertThat(change.toString()).contains("it no longer exists, but its network remains"));
    }

    @Test
    void an_unreachable_resource_on_an_unchanged_host_is_an_error() {
        addToState(HOST, ResourceStatus.SETTLED);
        addToState(NET, ResourceStatus.SETTLED, HOST);
        observed.put(HOST, present(RED));
        observed.put(NET, UNREACHABLE);

        assertThat(tryPlan(hostAndNet()).plan()).isEmpty();
    }

    @Test
    void never_recreates_a_resource_because_a_read_failed() {
        addToState(HOST, ResourceStatus.SETTLED);
        observed.put(HOST, UNREACHABLE);

        PlanResult result = tryPlan(new FakeTopologyBuilder().resource("host.h", "color", "red"));

        assertThat(result.plan()).isEmpty();
        assertThat(result.diagnostics().list().toString()).contains("host.h", "no route to h");
    }

    @Test
    void a_rule_can_add_edges_and_diagnostics() {
        observed.put(HOST, ABSENT);
        rules = List.of(new NetFirst());

        Plan plan = plan(new FakeTopologyBuilder().resource("host.h").resource("net.n"));

        assertThat(plan.steps())
                .extracting(PlannedStep::id)
                .containsExactly("net.n/1-make", "net.n/2-dress", "host.h/1-make", "host.h/2-dress");
        assertThat(plan.warnings()).extracting(Diagnostic::summary).containsExactly("Nets go first");
        assertThat(plan.steps().get(2).predecessors()).containsExactly("net.n/2-dress");
    }

    @Test
    void preparation_steps_run_before_the_dependency_changes_and_the_rest_after() {
        addToState(HOST, ResourceStatus.SETTLED);
        addToState(NET, ResourceStatus.SETTLED, HOST);
        Entries shy = Entries.NONE.with("color", Values.text("shy")).with("from", Values.text("host.h"));
        observed.put(HOST, present(RED));
        observed.put(NET, present(shy));

        Plan plan = plan(new FakeTopologyBuilder()
                .resource("host.h", "color", "blue")
                .resource("net.n", "color", "shy", "from", "host.h")
                .dependsOn("host.h"));

        assertThat(plan.steps())
                .extracting(PlannedStep::id)
                .containsExactly("net.n/1-strip", "host.h/1-dress", "net.n/2-dress");
        assertThat(plan.steps().get(1).predecessors()).containsExactly("net.n/1-strip");
        assertThat(plan.steps().get(2).predecessors()).containsExactlyInAnyOrder("net.n/1-strip", "host.h/1-dress");
        assertThat(plan.steps()).extracting(PlannedStep::completesChange).containsExactly(false, true, true);
    }

    @Test
    void a_required_edge_that_would_form_a_cycle_refuses_the_plan() {
        rules = List.of(new NetFirst());

        assertThat(tryPlan(hostAndNet()).plan()).isEmpty();
        assertThat(tryPlan(hostAndNet()).diagnostics().list())
                .filteredOn(Diagnostic::isError)
                .singleElement()
                .satisfies(error -> assertThat(error.detail()).contains("host.h", "must come after", "net.n"));
    }

    @Test
    void each_step_has_a_status_and_only_the_last_completes_the_change() {
        addToState(HOST, ResourceStatus.SETTLED);
        observed.put(HOST, present(RED.with("size", Values.text("small"))));

        Plan plan = plan(new FakeTopologyBuilder().resource("host.h", "color", "red", "size", "large"));

        assertThat(plan.steps()).extracting(PlannedStep::completesChange).containsExactly(false, false, false, true);
        assertThat(plan.steps())
                .extracting(PlannedStep::status)
                .containsExactly(
                        ResourceStatus.REMOVING,
                        ResourceStatus.REMOVING,
                        ResourceStatus.CREATING,
                        ResourceStatus.CREATING);
    }

    private static final class NetFirst implements OrderRule {
        @Override
        public Stage stage() {
            return Stage.PRECAUTIONS;
        }

        @Override
        public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
            assertThat(context.desiredAddresses("net")).containsExactly(NET);
            graph.require(graph.steps(HOST).getFirst(), graph.steps(NET).getLast());
            return List.of(WarningType.notice("nets-first", "Nets go first", "They do.", "Nothing.")
                    .at(new SourceFile("main.hcl", "").range(0, 0), "Always."));
        }
    }
}
