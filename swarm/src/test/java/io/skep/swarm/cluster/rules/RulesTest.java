package io.skep.swarm.cluster.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.SwarmTypes;
import io.skep.swarm.cluster.DissolveSwarm;
import io.skep.swarm.cluster.InitSwarm;
import io.skep.swarm.fake.TestStepGraph;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.SwarmTeardown;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.node.NodeType;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.JoinNode;
import io.skep.swarm.node.outage.OutageOrder;
import io.skep.swarm.service.ServiceType;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RulesTest {

    private static final Address A = Fleet.node("a");
    private static final Address B = Fleet.node("b");
    private static final Address C = Fleet.node("c");
    private static final Address WEB = Address.of("service", "web");
    private static final Address NET = Address.of("network", "net");
    private final NodeType node = new NodeType(_ -> List.of(), SwarmTeardown.NEVER);

    @Test
    void managers_join_one_at_a_time() {
        TestStepGraph graph = new TestStepGraph()
                .with(joinSteps(A, "manager"))
                .with(joinSteps(B, "manager"))
                .with(joinSteps(C, "worker"));
        graph.applyRules(planKeepingSwarm(), new OutageOrder());
        assertThat(graph.isOrdered("node.a:ApplyNodeSettings", "node.b:JoinNode"))
                .isTrue();
        assertThat(graph.isOrdered("node.a:ApplyNodeSettings", "node.c:JoinNode"))
                .isFalse();
        assertThat(graph.isOrdered("node.b:JoinNode", "node.c:JoinNode")).isFalse();
    }

    @Test
    void managers_leave_one_at_a_time_after_all_new_managers_have_joined() {
        TestStepGraph graph = new TestStepGraph()
                .with(removalSteps(A, "manager"))
                .with(removalSteps(B, "manager"))
                .with(joinSteps(C, "manager"));
        graph.applyRules(planKeepingSwarm(), new OutageOrder());
        assertThat(graph.sequentialOrder())
                .containsExactly(
                        "node.c:JoinNode",
                        "node.c:ApplyNodeSettings",
                        "node.a:DemoteNode",
                        "node.a:DrainNode",
                        "node.a:LeaveSwarm",
                        "node.a:RemoveNode",
                        "node.b:DemoteNode",
                        "node.b:DrainNode",
                        "node.b:LeaveSwarm",
                        "node.b:RemoveNode");
    }

    @Test
    void unreachable_managers_are_removed_first() {
        Observed.Present present = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        FakePlanContext plan = planKeepingSwarm()
                .withObserved(A, present)
                .withObserved(A.as("host"), present)
                .withObserved(A.engine(), present)
                .withObserved(B, present)
                .withObserved(B.as("host"), new Observed.Unreachable("b does not answer"));
        TestStepGraph graph =
                new TestStepGraph().with(removalSteps(A, "manager")).with(removalSteps(B, "manager"));
        graph.applyRules(plan, new OutageOrder());
        assertThat(graph.isOrdered("node.b:RemoveNode", "node.a:DemoteNode")).isTrue();
    }

    @Test
    void a_promotion_comes_before_a_demotion() {
        TestStepGraph graph = new TestStepGraph()
                .with(roleChangeSteps(A, "manager", "worker"))
                .with(roleChangeSteps(B, "worker", "manager"));
        graph.applyRules(planKeepingSwarm(), new OutageOrder());
        assertThat(graph.isOrdered("node.b:ApplyNodeSettings", "node.a:DemoteNode"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, ''", "2, Even number of managers", "3, ''", "4, Even number of managers"})
    void warns_about_an_even_number_of_managers(int managers, String summary) {
        FakePlanContext plan = new FakePlanContext();
        for (int index = 0; index < managers; index++) {
            plan.withDesired(Address.of("node", "m" + index), Fleet.spec("manager"));
        }

        List<Diagnostic> diagnostics = new ManagerCountCheck().check(plan);
        assertThat(diagnostics.stream().map(Diagnostic::summary).toList())
                .isEqualTo(summary.isEmpty() ? List.of() : List.of(summary));
        if (!summary.isEmpty()) {
            ExpectedWarnings.assertRaised(ClusterWarnings.EVEN_MANAGER_COUNT, diagnostics);
        }
    }

    @Test
    void rejects_workers_or_services_without_a_manager() {
        for (FakePlanContext plan : List.of(
                new FakePlanContext().withDesired(A, Fleet.spec("worker")),
                new FakePlanContext().withDesired(WEB, Entries.NONE))) {
            assertThat(new ManagerCountCheck().check(plan)).singleElement().satisfies(each -> {
                assertThat(each.severity()).isEqualTo(Severity.ERROR);
                assertThat(each.hint())
                        .contains("Add swarm { role = \"manager\" } to a host block."
                                + " If -target or -exclude leaves out the managers of a new swarm, apply without it.");
            });
        }
        assertThat(new ManagerCountCheck().check(new FakePlanContext())).isEmpty();
    }

    @Test
    void services_and_networks_are_created_after_all_nodes_are_ready() {
        Change.Create web = new Change.Create(WEB, Entries.NONE, false);
        Change.Create net = new Change.Create(NET, Entries.NONE, false);
        FakePlanContext plan = planKeepingSwarm().withChange(web).withChange(net);
        TestStepGraph graph = new TestStepGraph()
                .with(new ServiceType().createSteps(web, plan))
                .with(new NetworkType().createSteps(net, plan))
                .with(joinSteps(B, "worker"))
                .with(roleChangeSteps(C, "worker", "worker"));
        graph.applyRules(plan, new ServicesAroundNodes());
        assertThat(graph.isOrdered("node.b:ApplyNodeSettings", "service.web:CreateService"))
                .isTrue();
        assertThat(graph.isOrdered("node.c:ApplyNodeSettings", "service.web:CreateService"))
                .isTrue();
        assertThat(graph.isOrdered("node.b:ApplyNodeSettings", "network.net:CreateNetwork"))
                .isTrue();
    }

    @Test
    void destroy_removes_networks_and_services_then_workers_then_managers() {
        FakePlanContext destroyPlan = new FakePlanContext();
        TestStepGraph graph = new TestStepGraph()
                .with(node.deleteSteps(new Change.Delete(A, Fleet.spec("manager"), "destroy"), destroyPlan))
                .with(node.deleteSteps(new Change.Delete(B, Fleet.spec("worker"), "destroy"), destroyPlan))
                .with(new NetworkType().deleteSteps(new Change.Delete(NET, Entries.NONE, "destroy"), destroyPlan))
                .with(new ServiceType().deleteSteps(new Change.Delete(WEB, Entries.NONE, "destroy"), destroyPlan));
        assertThat(graph.applyRules(destroyPlan, SwarmTypes.rules().toArray(OrderRule[]::new)))
                .isEmpty();
        assertThat(graph.sequentialOrder())
                .containsExactly(
                        "network.net:RemoveNetwork",
                        "service.web:RemoveService",
                        "node.b:DrainNode",
                        "node.b:LeaveSwarm",
                        "node.b:RemoveNode",
                        "node.a:DemoteNode",
                        "node.a:DrainNode",
                        "node.a:LeaveSwarm",
                        "node.a:RemoveNode");
    }

    @Test
    void the_swarm_is_dissolved_after_all_nodes_are_removed() {
        FakePlanContext destroyPlan = new FakePlanContext();
        TestStepGraph graph = new TestStepGraph()
                .with(List.of(new DissolveSwarm(Cluster.ADDRESS)))
                .with(node.deleteSteps(new Change.Delete(A, Fleet.spec("manager"), "destroy"), destroyPlan))
                .with(new ServiceType().deleteSteps(new Change.Delete(WEB, Entries.NONE, "destroy"), destroyPlan));
        Address engine = Address.of("engine", "a");
        destroyPlan.withChange(new Change.Delete(engine, Entries.NONE, "destroy"));
        graph.with(List.of(new Configure(engine)));
        graph.applyRules(destroyPlan, new ServicesAroundNodes());
        assertThat(graph.sequentialOrder())
                .endsWith("node.a:RemoveNode", "swarm.cluster:DissolveSwarm", "engine.a:Configure");
    }

    @Test
    void manager_engines_restart_one_at_a_time_and_those_outside_the_swarm_concurrently() {
        FakePlanContext plan = new FakePlanContext();
        TestStepGraph graph = new TestStepGraph();
        Observed.Present manager = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        for (String name : List.of("a", "b", "c", "d", "e")) {
            Address engine = Address.of("engine", name);
            if (name.compareTo("d") < 0) {
                plan.withDesired(engine.node(), Fleet.spec("manager"))
                        .withObserved(engine.node(), manager)
                        .withObserved(engine.host(), manager);
            }
            plan.withChange(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
            graph.with(List.of(new Configure(engine), new Restart(engine)));
        }
        graph.with(roleChangeSteps(B, "manager", "worker"));

        assertThat(graph.applyRules(plan, new OutageOrder())).isEmpty();

        assertThat(graph.isOrdered("engine.a:Restart", "engine.b:Restart")).isTrue();
        assertThat(graph.isOrdered("engine.c:Restart", "node.b:DemoteNode")).isTrue();
        assertThat(graph.isOrdered("engine.d:Restart", "engine.e:Restart")).isFalse();
        assertThat(graph.isOrdered("engine.a:Restart", "engine.d:Restart")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"abc, '', ''", "abc, c, ERROR", "a, '', ''"})
    void a_manager_engine_changes_only_while_the_other_managers_have_quorum(
            String managers, String unreachable, String severity) {
        FakePlanContext plan = new FakePlanContext();
        Observed.Present present = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        for (int index = 0; index < managers.length(); index++) {
            String name = managers.substring(index, index + 1);
            plan.withDesired(Fleet.node(name), Fleet.spec("manager")).withObserved(Fleet.node(name), present);
            plan.withObserved(
                    Address.of("host", name),
                    name.equals(unreachable) ? new Observed.Unreachable("does not answer") : present);
        }
        Address engine = Address.of("engine", "a");
        plan.withChange(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
        List<Diagnostic> diagnostics =
                new TestStepGraph().with(List.of(new Restart(engine))).applyRules(plan, new OutageOrder());
        assertThat(diagnostics.stream().map(each -> each.severity().name()).toList())
                .isEqualTo(severity.isEmpty() ? List.of() : List.of(severity));
    }

    @Test
    void managers_rejoin_before_engine_changes_that_need_them_for_quorum() {
        FakePlanContext plan = new FakePlanContext();
        Observed.Present present = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        Observed.Present staleNode =
                new Observed.Present(Fleet.spec("manager").with("joined", Values.bool(false)), Entries.NONE);
        for (String name : List.of("a", "b", "c")) {
            plan.withDesired(Fleet.node(name), Fleet.spec("manager"))
                    .withObserved(Fleet.node(name), name.equals("c") ? staleNode : present)
                    .withObserved(Address.of("host", name), name.equals("c") ? new Observed.Absent() : present);
        }
        TestStepGraph graph = new TestStepGraph();
        for (String name : List.of("a", "b")) {
            Address engine = Address.of("engine", name);
            plan.withChange(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
            graph.with(List.of(new Restart(engine)));
        }
        graph.with(List.of(new DemoteNode(C, DemoteNode.SWARM_STAYS), new JoinNode(C, Fleet.spec("manager"))));

        assertThat(graph.applyRules(plan, new OutageOrder())).isEmpty();

        assertThat(graph.isOrdered("node.c:JoinNode", "engine.a:Restart")).isTrue();
        assertThat(graph.isOrdered("engine.a:Restart", "engine.b:Restart")).isTrue();
    }

    @Test
    void a_new_manager_changes_its_engine_and_joins_before_other_engines_change() {
        FakePlanContext plan = new FakePlanContext();
        Observed.Present manager = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        TestStepGraph graph = new TestStepGraph();
        for (String name : List.of("a", "b", "c")) {
            plan.withDesired(Fleet.node(name), Fleet.spec("manager"))
                    .withObserved(Fleet.node(name), name.equals("c") ? new Observed.Absent() : manager)
                    .withObserved(Address.of("host", name), manager);
            Address engine = Address.of("engine", name);
            plan.withChange(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
            graph.with(
                    name.equals("c")
                            ? List.of(new Restart(engine), new JoinNode(C, Fleet.spec("manager")))
                            : List.of(new Restart(engine)));
        }

        assertThat(graph.applyRules(plan, new OutageOrder())).isEmpty();

        assertThat(graph.isOrdered("engine.c:Restart", "engine.a:Restart")).isTrue();
        assertThat(graph.isOrdered("node.c:JoinNode", "engine.a:Restart")).isTrue();
        assertThat(graph.isOrdered("engine.a:Restart", "engine.b:Restart")).isTrue();
    }

    @Test
    void an_existing_manager_missing_from_the_state_changes_its_engine_after_new_managers_join() {
        FakePlanContext plan = new FakePlanContext();
        Observed.Present manager = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        TestStepGraph graph = new TestStepGraph();
        for (String name : List.of("a", "b", "c")) {
            plan.withDesired(Fleet.node(name), Fleet.spec("manager"))
                    .withObserved(Fleet.node(name), name.equals("c") ? new Observed.Absent() : manager)
                    .withObserved(Address.of("host", name), manager);
            Address engine = Address.of("engine", name);
            plan.withChange(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
            graph.with(
                    name.equals("a")
                            ? List.of(new Restart(engine))
                            : List.of(new Restart(engine), new JoinNode(Fleet.node(name), Fleet.spec("manager"))));
        }

        assertThat(graph.applyRules(plan, new OutageOrder())).isEmpty();

        assertThat(graph.isOrdered("node.c:JoinNode", "engine.a:Restart")).isTrue();
        assertThat(graph.isOrdered("node.c:JoinNode", "engine.b:Restart")).isTrue();
        assertThat(graph.isOrdered("engine.b:Restart", "node.b:JoinNode")).isTrue();
    }

    @Test
    void a_departing_manager_is_demoted_after_engine_changes() {
        FakePlanContext plan = new FakePlanContext();
        Observed.Present present = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        for (String name : List.of("a", "b", "c")) {
            plan.withObserved(Fleet.node(name), present).withObserved(Address.of("host", name), present);
        }
        plan.withDesired(Fleet.node("a"), Fleet.spec("manager")).withDesired(Fleet.node("b"), Fleet.spec("manager"));
        Address engine = Address.of("engine", "a");
        plan.withChange(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
        TestStepGraph graph = new TestStepGraph()
                .with(List.of(new Restart(engine)))
                .with(List.of(new DemoteNode(C, DemoteNode.SWARM_STAYS)));

        assertThat(graph.applyRules(plan, new OutageOrder())).isEmpty();

        assertThat(graph.isOrdered("engine.a:Restart", "node.c:DemoteNode")).isTrue();
    }

    @Test
    void with_two_managers_the_departing_one_is_demoted_before_the_other_engine_changes() {
        FakePlanContext plan = new FakePlanContext();
        Observed.Present present = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        for (String name : List.of("a", "b")) {
            plan.withObserved(Fleet.node(name), present).withObserved(Address.of("host", name), present);
        }
        plan.withDesired(Fleet.node("a"), Fleet.spec("manager"));
        Address engine = Address.of("engine", "a");
        plan.withChange(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
        TestStepGraph graph = new TestStepGraph()
                .with(List.of(new Restart(engine)))
                .with(List.of(new DemoteNode(B, DemoteNode.SWARM_STAYS)));

        assertThat(graph.applyRules(plan, new OutageOrder())).isEmpty();

        assertThat(graph.isOrdered("node.b:DemoteNode", "engine.a:Restart")).isTrue();
    }

    @Test
    void the_swarm_is_initialized_after_the_first_manager_engine_is_ready() {
        Address engine = Address.of("engine", "a");
        TestStepGraph graph = new TestStepGraph()
                .with(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), Entries.NONE, Entries.NONE)))
                .with(List.of(new Configure(engine), new Restart(engine)));
        graph.applyRules(planKeepingSwarm(), new EngineBeforeSwarm());
        assertThat(graph.isOrdered("engine.a:Restart", "swarm.cluster:InitSwarm"))
                .isTrue();
    }

    @Test
    void warns_of_a_restart_that_leaves_one_of_two_managers() {
        FakePlanContext plan = new FakePlanContext();
        Observed.Present present = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        for (String name : List.of("a", "b")) {
            plan.withObserved(Fleet.node(name), present)
                    .withObserved(Address.of("host", name), present)
                    .withDesired(Fleet.node(name), Fleet.spec("manager"));
        }
        TestStepGraph graph = new TestStepGraph().with(List.of(new Restart(Address.of("engine", "a"))));

        ExpectedWarnings.assertRaised(
                ClusterWarnings.QUORUM_LOST_IN_RESTART, graph.applyRules(plan, new OutageOrder()));
    }

    @Test
    void warns_of_a_new_swarm_in_place_of_an_unreachable_one() {
        FakePlanContext plan = planKeepingSwarm()
                .withObserved(Cluster.ADDRESS, new Observed.Unreachable("no route to host"))
                .withChange(new Change.Create(Cluster.ADDRESS, Entries.NONE, false));

        ExpectedWarnings.assertRaised(ClusterWarnings.SWARM_RECREATED, new ForbidSwarmReplacement().check(plan));
    }

    @Test
    void rejects_replacing_the_swarm() {
        Difference subnet = new Difference("subnet_size", Values.number(24), Values.number(26), true);
        FakePlanContext plan = planKeepingSwarm()
                .withChange(new Change.Replace(
                        Cluster.ADDRESS, Entries.NONE, Entries.NONE, List.of(subnet), false, Change.Cause.DIFFERENCES));
        assertThat(new TestStepGraph().applyRules(plan, new ForbidSwarmReplacement()))
                .singleElement()
                .satisfies(each -> assertThat(each.detail()).contains("subnet_size"));
    }

    private static FakePlanContext planKeepingSwarm() {
        return Fleet.planKeepingSwarm();
    }

    private List<Step> joinSteps(Address address, String role) {
        return node.createSteps(new Change.Create(address, Fleet.spec(role), false), planKeepingSwarm());
    }

    private List<Step> removalSteps(Address address, String role) {
        return node.deleteSteps(new Change.Delete(address, Fleet.spec(role), "gone"), planKeepingSwarm());
    }

    private List<Step> roleChangeSteps(Address address, String from, String to) {
        return node.updateSteps(
                new Change.Update(address, Fleet.spec(from), Fleet.spec(to), List.of()), planKeepingSwarm());
    }

    /** A stand-in for a step from another module. The rules use only its address. */
    private record Configure(Address address) implements Step.Harmless {
        @Override
        public Address target() {
            return address;
        }

        @Override
        public String title() {
            return "Configure";
        }

        @Override
        public Entries run(ApplyContext context) {
            return Entries.NONE;
        }
    }

    private record Restart(Address address) implements Step {

        @Override
        public List<Effect> effects(PlanContext context) {
            return List.of(new Effect.RestartsEngine(address.host()));
        }

        @Override
        public Address target() {
            return address;
        }

        @Override
        public String title() {
            return "Restart";
        }

        @Override
        public Entries run(ApplyContext context) {
            return Entries.NONE;
        }
    }
}
