package io.skep.swarm.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.SwarmTypes;
import io.skep.swarm.cluster.DissolveSwarm;
import io.skep.swarm.cluster.InitSwarm;
import io.skep.swarm.fake.FakePlanContext;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.node.NodeType;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.JoinNode;
import io.skep.swarm.service.ServiceType;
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
    private final NodeType node = new NodeType(_ -> List.of());

    @Test
    void managers_join_one_at_a_time() {
        HandGraph graph = new HandGraph()
                .with(join(A, "manager"))
                .with(join(B, "manager"))
                .with(join(C, "worker"));
        graph.ruledBy(staying(), new KeepQuorum());
        assertThat(graph.ordered("node.a:ApplyNodeSettings", "node.b:JoinNode")).isTrue();
        assertThat(graph.ordered("node.a:ApplyNodeSettings", "node.c:JoinNode")).isFalse();
        assertThat(graph.ordered("node.b:JoinNode", "node.c:JoinNode")).isFalse();
    }

    @Test
    void managers_leave_one_at_a_time_after_all_new_managers_have_joined() {
        HandGraph graph = new HandGraph()
                .with(removal(A, "manager"))
                .with(removal(B, "manager"))
                .with(join(C, "manager"));
        graph.ruledBy(staying(), new KeepQuorum());
        assertThat(graph.oneByOne())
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
        Observed.Present there = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        FakePlanContext planned = staying()
                .saw(A, there)
                .saw(A.as("host"), there)
                .saw(B, there)
                .saw(B.as("host"), new Observed.Unreachable("b does not answer"));
        HandGraph graph = new HandGraph().with(removal(A, "manager")).with(removal(B, "manager"));
        graph.ruledBy(planned, new KeepQuorum());
        assertThat(graph.ordered("node.b:RemoveNode", "node.a:DemoteNode")).isTrue();
    }

    @Test
    void a_promotion_comes_before_a_demotion() {
        HandGraph graph = new HandGraph().with(role(A, "manager", "worker")).with(role(B, "worker", "manager"));
        graph.ruledBy(staying(), new KeepQuorum());
        assertThat(graph.ordered("node.b:ApplyNodeSettings", "node.a:DemoteNode"))
                .isTrue();
    }

    @Test
    void managers_are_replaced_one_at_a_time() {
        HandGraph graph = new HandGraph().with(replacement(A)).with(replacement(B));
        graph.ruledBy(staying(), SwarmTypes.rules().toArray(OrderRule[]::new));
        assertThat(graph.ordered("node.a:ApplyNodeSettings", "node.b:DemoteNode"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, ''", "2, An even number of managers", "3, ''", "4, An even number of managers"})
    void warns_about_an_even_number_of_managers(int managers, String summary) {
        FakePlanContext planned = new FakePlanContext();
        for (int index = 0; index < managers; index++) {
            planned.wants(Address.of("node", "m" + index), Fleet.spec("manager"));
        }
        List<Diagnostic> found = new HandGraph().ruledBy(planned, new KeepQuorum());
        assertThat(found.stream().map(Diagnostic::summary).toList())
                .isEqualTo(summary.isEmpty() ? List.of() : List.of(summary));
        assertThat(found).allMatch(each -> each.severity() == Severity.WARNING);
    }

    @Test
    void rejects_workers_or_services_without_a_manager() {
        for (FakePlanContext planned :
                List.of(new FakePlanContext().wants(A, Fleet.spec("worker")), new FakePlanContext().wants(WEB, Entries.NONE))) {
            assertThat(new HandGraph().ruledBy(planned, new KeepQuorum()))
                    .singleElement()
                    .satisfies(each -> {
                        assertThat(each.severity()).isEqualTo(Severity.ERROR);
                        assertThat(each.hint())
                                .contains("Write swarm { role = \"manager\" } in the block of one host.");
                    });
        }
        assertThat(new HandGraph().ruledBy(new FakePlanContext(), new KeepQuorum())).isEmpty();
    }

    @Test
    void services_and_networks_are_created_after_all_nodes_are_ready() {
        HandGraph graph = new HandGraph()
                .with(new ServiceType().steps(new Change.Create(WEB, Entries.NONE, false), staying()))
                .with(new NetworkType().steps(new Change.Create(NET, Entries.NONE, false), staying()))
                .with(join(B, "worker"))
                .with(role(C, "worker", "worker"));
        graph.ruledBy(staying(), new WorkersBeforeServices());
        assertThat(graph.ordered("node.b:ApplyNodeSettings", "service.web:CreateService"))
                .isTrue();
        assertThat(graph.ordered("node.c:ApplyNodeSettings", "service.web:CreateService"))
                .isTrue();
        assertThat(graph.ordered("node.b:ApplyNodeSettings", "network.net:CreateNetwork"))
                .isTrue();
    }

    @Test
    void destroy_removes_networks_and_services_then_workers_then_managers() {
        FakePlanContext ending = new FakePlanContext();
        HandGraph graph = new HandGraph()
                .with(node.steps(new Change.Delete(A, Fleet.spec("manager"), "destroy"), ending))
                .with(node.steps(new Change.Delete(B, Fleet.spec("worker"), "destroy"), ending))
                .with(new NetworkType().steps(new Change.Delete(NET, Entries.NONE, "destroy"), ending))
                .with(new ServiceType().steps(new Change.Delete(WEB, Entries.NONE, "destroy"), ending));
        assertThat(graph.ruledBy(ending, SwarmTypes.rules().toArray(OrderRule[]::new)))
                .isEmpty();
        assertThat(graph.oneByOne())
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
        FakePlanContext ending = new FakePlanContext();
        HandGraph graph = new HandGraph()
                .with(List.of(new DissolveSwarm(Cluster.ADDRESS)))
                .with(node.steps(new Change.Delete(A, Fleet.spec("manager"), "destroy"), ending))
                .with(new ServiceType().steps(new Change.Delete(WEB, Entries.NONE, "destroy"), ending));
        Address engine = Address.of("engine", "a");
        ending.changes(new Change.Delete(engine, Entries.NONE, "destroy"));
        graph.with(List.of(new Configure(engine)));
        graph.ruledBy(ending, new RemoveServicesBeforeNodes());
        assertThat(graph.oneByOne()).endsWith("node.a:RemoveNode", "swarm.cluster:EndSwarm", "engine.a:Configure");
    }

    @Test
    void replacing_a_service_and_a_node_creates_no_cycle() {
        HandGraph graph = new HandGraph()
                .with(new ServiceType()
                        .steps(new Change.Replace(WEB, Entries.NONE, Entries.NONE, List.of()), staying()))
                .with(replacement(B));
        graph.ruledBy(staying(), SwarmTypes.rules().toArray(OrderRule[]::new));
        assertThat(graph.ordered("service.web:RemoveService", "node.b:DemoteNode"))
                .isTrue();
        assertThat(graph.ordered("node.b:ApplyNodeSettings", "service.web:CreateService"))
                .isTrue();
    }

    @Test
    void manager_engines_change_one_at_a_time_and_worker_engines_concurrently() {
        FakePlanContext planned = staying();
        HandGraph graph = new HandGraph();
        for (String name : List.of("a", "b", "c", "d")) {
            Address engine = Address.of("engine", name);
            planned.wants(engine.as("node"), Fleet.spec(name.compareTo("c") < 0 ? "manager" : "worker"));
            planned.changes(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
            graph.with(List.of(new Configure(engine), new Restart(engine)));
        }
        graph.with(role(B, "manager", "worker"));
        graph.ruledBy(planned, new OneManagerEngineAtATime());
        assertThat(graph.ordered("engine.a:Restart", "engine.b:Configure")).isTrue();
        assertThat(graph.ordered("engine.b:Restart", "node.b:DemoteNode")).isTrue();
        assertThat(graph.ordered("engine.c:Restart", "engine.d:Configure")).isFalse();
        assertThat(graph.ordered("engine.a:Restart", "engine.c:Configure")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"abc, '', ''", "abc, c, ERROR", "a, '', WARNING"})
    void a_manager_engine_changes_only_while_the_other_managers_have_quorum(
            String managers, String silent, String severity) {
        FakePlanContext planned = new FakePlanContext();
        Observed.Present there = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        for (int at = 0; at < managers.length(); at++) {
            String name = managers.substring(at, at + 1);
            planned.wants(Fleet.node(name), Fleet.spec("manager")).saw(Fleet.node(name), there);
            planned.saw(
                    Address.of("host", name), name.equals(silent) ? new Observed.Unreachable("does not answer") : there);
        }
        Address engine = Address.of("engine", "a");
        planned.changes(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
        List<Diagnostic> found =
                new HandGraph().with(List.of(new Restart(engine))).ruledBy(planned, new OneManagerEngineAtATime());
        assertThat(found.stream().map(each -> each.severity().name()).toList())
                .isEqualTo(severity.isEmpty() ? List.of() : List.of(severity));
    }

    @Test
    void managers_rejoin_before_engine_changes_that_need_them_for_quorum() {
        FakePlanContext planned = new FakePlanContext();
        Observed.Present there = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        Observed.Present ghost = new Observed.Present(Fleet.spec("manager").with("joined", Values.bool(false)), Entries.NONE);
        for (String name : List.of("a", "b", "c")) {
            planned.wants(Fleet.node(name), Fleet.spec("manager"))
                    .saw(Fleet.node(name), name.equals("c") ? ghost : there)
                    .saw(Address.of("host", name), name.equals("c") ? new Observed.Absent() : there);
        }
        HandGraph graph = new HandGraph();
        for (String name : List.of("a", "b")) {
            Address engine = Address.of("engine", name);
            planned.changes(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
            graph.with(List.of(new Restart(engine)));
        }
        graph.with(List.of(new DemoteNode(C, DemoteNode.SWARM_STAYS), new JoinNode(C, Fleet.spec("manager"))));

        assertThat(graph.ruledBy(planned, new OneManagerEngineAtATime(), new KeepQuorum()))
                .isEmpty();

        assertThat(graph.ordered("node.c:JoinNode", "engine.a:Restart")).isTrue();
        assertThat(graph.ordered("engine.a:Restart", "engine.b:Restart")).isTrue();
    }

    @Test
    void a_new_manager_changes_its_engine_and_joins_before_other_engines_change() {
        FakePlanContext planned = new FakePlanContext();
        Observed.Present manager = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        HandGraph graph = new HandGraph();
        for (String name : List.of("a", "b", "c")) {
            planned.wants(Fleet.node(name), Fleet.spec("manager"))
                    .saw(Fleet.node(name), name.equals("c") ? new Observed.Absent() : manager)
                    .saw(Address.of("host", name), manager);
            Address engine = Address.of("engine", name);
            planned.changes(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
            graph.with(
                    name.equals("c")
                            ? List.of(new Restart(engine), new JoinNode(C, Fleet.spec("manager")))
                            : List.of(new Restart(engine)));
        }

        assertThat(graph.ruledBy(planned, new OneManagerEngineAtATime())).isEmpty();

        assertThat(graph.ordered("engine.c:Restart", "engine.a:Restart")).isTrue();
        assertThat(graph.ordered("node.c:JoinNode", "engine.a:Restart")).isTrue();
        assertThat(graph.ordered("engine.a:Restart", "engine.b:Restart")).isTrue();
    }

    @Test
    void an_existing_manager_missing_from_the_state_changes_its_engine_after_new_managers_join() {
        FakePlanContext planned = new FakePlanContext();
        Observed.Present manager = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        HandGraph graph = new HandGraph();
        for (String name : List.of("a", "b", "c")) {
            planned.wants(Fleet.node(name), Fleet.spec("manager"))
                    .saw(Fleet.node(name), name.equals("c") ? new Observed.Absent() : manager)
                    .saw(Address.of("host", name), manager);
            Address engine = Address.of("engine", name);
            planned.changes(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
            graph.with(
                    name.equals("a")
                            ? List.of(new Restart(engine))
                            : List.of(new Restart(engine), new JoinNode(Fleet.node(name), Fleet.spec("manager"))));
        }

        assertThat(graph.ruledBy(planned, new KeepQuorum(), new OneManagerEngineAtATime()))
                .isEmpty();

        assertThat(graph.ordered("node.c:JoinNode", "engine.a:Restart")).isTrue();
        assertThat(graph.ordered("node.c:JoinNode", "engine.b:Restart")).isTrue();
        assertThat(graph.ordered("engine.b:Restart", "node.b:JoinNode")).isTrue();
    }

    @Test
    void a_departing_manager_is_demoted_after_engine_changes() {
        FakePlanContext planned = new FakePlanContext();
        Observed.Present there = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        for (String name : List.of("a", "b", "c")) {
            planned.saw(Fleet.node(name), there).saw(Address.of("host", name), there);
        }
        planned.wants(Fleet.node("a"), Fleet.spec("manager")).wants(Fleet.node("b"), Fleet.spec("manager"));
        Address engine = Address.of("engine", "a");
        planned.changes(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
        HandGraph graph = new HandGraph()
                .with(List.of(new Restart(engine)))
                .with(List.of(new DemoteNode(C, DemoteNode.SWARM_STAYS)));

        assertThat(graph.ruledBy(planned, new OneManagerEngineAtATime())).isEmpty();

        assertThat(graph.ordered("engine.a:Restart", "node.c:DemoteNode")).isTrue();
    }

    @Test
    void with_two_managers_the_departing_one_is_demoted_before_the_other_engine_changes() {
        FakePlanContext planned = new FakePlanContext();
        Observed.Present there = new Observed.Present(Fleet.spec("manager"), Entries.NONE);
        for (String name : List.of("a", "b")) {
            planned.saw(Fleet.node(name), there).saw(Address.of("host", name), there);
        }
        planned.wants(Fleet.node("a"), Fleet.spec("manager"));
        Address engine = Address.of("engine", "a");
        planned.changes(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
        HandGraph graph = new HandGraph()
                .with(List.of(new Restart(engine)))
                .with(List.of(new DemoteNode(B, DemoteNode.SWARM_STAYS)));

        assertThat(graph.ruledBy(planned, new OneManagerEngineAtATime()))
                .singleElement()
                .satisfies(each -> assertThat(each.summary()).isEqualTo("The only manager's engine may restart"));

        assertThat(graph.ordered("node.b:DemoteNode", "engine.a:Restart")).isTrue();
    }

    @Test
    void the_swarm_is_initialized_after_the_first_manager_engine_is_ready() {
        Address engine = Address.of("engine", "a");
        HandGraph graph = new HandGraph()
                .with(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), Entries.NONE, Entries.NONE)))
                .with(List.of(new Configure(engine), new Restart(engine)));
        graph.ruledBy(staying(), new EngineBeforeSwarm());
        assertThat(graph.ordered("engine.a:Restart", "swarm.cluster:InitSwarm")).isTrue();
    }

    @Test
    void rejects_replacing_the_swarm() {
        Difference subnet = new Difference("subnet_size", Values.number(24), Values.number(26), true);
        FakePlanContext planned =
                staying().changes(new Change.Replace(Cluster.ADDRESS, Entries.NONE, Entries.NONE, List.of(subnet)));
        assertThat(new HandGraph().ruledBy(planned, new ForbidSwarmReplacement()))
                .singleElement()
                .satisfies(each -> assertThat(each.detail()).contains("subnet_size"));
    }

    private static FakePlanContext staying() {
        return Fleet.staying();
    }

    private List<Step> join(Address address, String role) {
        return node.steps(new Change.Create(address, Fleet.spec(role), false), staying());
    }

    private List<Step> removal(Address address, String role) {
        return node.steps(new Change.Delete(address, Fleet.spec(role), "gone"), staying());
    }

    private List<Step> role(Address address, String from, String to) {
        return node.steps(new Change.Update(address, Fleet.spec(from), Fleet.spec(to), List.of()), staying());
    }

    private List<Step> replacement(Address address) {
        return node.steps(
                new Change.Replace(address, Fleet.spec("manager"), Fleet.spec("manager"), List.of()), staying());
    }

    /** A stand-in for a step from another module. The rules use only its address. */
    private record Configure(Address address) implements Step {
        @Override
        public Address target() {
            return address;
        }

        @Override
        public String title() {
            return "Configure";
        }

        @Override
        public Entries run(ApplyContext world) {
            return Entries.NONE;
        }
    }

    private record Restart(Address address) implements Step {
        @Override
        public Address target() {
            return address;
        }

        @Override
        public String title() {
            return "Restart";
        }

        @Override
        public Entries run(ApplyContext world) {
            return Entries.NONE;
        }
    }
}
