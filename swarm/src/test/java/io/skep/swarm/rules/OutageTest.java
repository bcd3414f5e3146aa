package io.skep.swarm.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.cluster.SwarmType;
import io.skep.swarm.fake.FakePlanContext;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.NodeType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Engines that go for a while without a new version: for their settings, with their hosts, or while their nodes are left out of the plan. */
class OutageTest {

    private static final NodeType TYPE = new NodeType(_ -> List.of());
    private static final Difference LOGS =
            new Difference("log_opts[\"max-size\"]", Values.text("1m"), Values.text("5m"), false);
    private static final Difference MEMORY =
            new Difference("access[\"memory\"]", Values.text("1g"), Values.text("2g"), false);
    private static final Entries RUNS = Entries.NONE.with("restarted_by", Values.texts(List.of("memory")));

    private final HandGraph graph = new HandGraph();
    private final FakePlanContext planned = new FakePlanContext();

    @Test
    void engines_of_workers_whose_nodes_are_left_out_go_in_batches_all_the_same() {
        planned.wants(Cluster.ADDRESS, Entries.NONE.with("upgrade", Entries.NONE.with("batch", Values.number(2))));
        for (String name : List.of("a", "b", "c")) {
            there(name, "worker");
            planned.changes(new Change.Update(engine(name), Entries.NONE, Entries.NONE, List.of(LOGS)));
            graph.with(List.of(new Configure(engine(name))));
        }

        assertThat(graph.ruledBy(planned, new DisruptionBatches())).isEmpty();

        assertThat(graph.ordered("engine.a:Configure", "engine.b:Configure")).isFalse();
        assertThat(graph.ordered("engine.a:Configure", "engine.c:Configure")).isTrue();
        assertThat(graph.ordered("engine.b:Configure", "engine.c:Configure")).isTrue();
    }

    @Test
    void hosts_of_managers_start_again_one_after_the_other_each_drained_before() {
        for (String name : List.of("a", "b", "c")) {
            there(name, "manager");
            Change host = new Change.Update(host(name), RUNS, Entries.NONE, List.of(MEMORY));
            planned.changes(host);
            Change.Update node = update(name);
            assertThat(TYPE.following(Fleet.spec("manager"), host)).hasSize(1);
            List<Step> steps = new ArrayList<>(TYPE.before(node, host, planned));
            steps.addAll(List.of(new CreateHost(host(name)), new ReachHost(host(name))));
            steps.addAll(TYPE.steps(node, planned));
            graph.with(steps);
        }

        assertThat(graph.ruledBy(planned, new DisruptionBatches(), new OneManagerEngineAtATime()))
                .isEmpty();

        assertThat(graph.ordered("node.a:MakeWay", "host.a:CreateHost")).isTrue();
        assertThat(graph.ordered("node.a:CheckUpgraded", "node.b:NoteServices")).isTrue();
        assertThat(graph.ordered("node.b:CheckUpgraded", "node.c:NoteServices")).isTrue();
    }

    @Test
    void hosts_of_several_managers_do_not_start_again_without_their_nodes() {
        for (String name : List.of("a", "b", "c")) {
            there(name, "manager");
            planned.changes(new Change.Update(host(name), Entries.NONE, Entries.NONE, List.of(MEMORY)));
            graph.with(List.of(new CreateHost(host(name)), new ReachHost(host(name))));
        }

        assertThat(graph.ruledBy(planned, new OneManagerEngineAtATime()))
                .singleElement()
                .satisfies(said -> {
                    assertThat(said.detail()).contains("host.a, host.b, host.c");
                    assertThat(said.hint().orElseThrow())
                            .endsWith("-target='node.a' -target='node.b' -target='node.c'");
                });
    }

    @Test
    void a_host_that_was_down_is_missed_by_nobody() {
        Difference down = new Difference("ready", Values.bool(false), Values.bool(true), false);
        for (String name : List.of("a", "b", "c")) {
            there(name, "manager");
            planned.changes(new Change.Update(
                    host(name), RUNS.with("ready", Values.bool(false)), Entries.NONE, List.of(down, MEMORY)));
            graph.with(List.of(new CreateHost(host(name)), new ReachHost(host(name))));
        }

        assertThat(graph.ruledBy(planned, new DisruptionBatches(), new OneManagerEngineAtATime()))
                .isEmpty();

        assertThat(graph.ordered("host.a:ReachHost", "host.b:CreateHost")).isFalse();
    }

    @Test
    void the_swarms_own_settings_change_after_the_nodes_that_return_and_before_those_that_come() {
        there("a", "manager");
        Change engine = new Change.Update(engine("a"), Entries.NONE, Entries.NONE, List.of(LOGS));
        Change swarm = new Change.Update(Cluster.ADDRESS, Entries.NONE, Entries.NONE, List.of());
        planned.changes(engine).changes(swarm);
        graph.with(TYPE.steps(update("a"), planned))
                .with(TYPE.steps(new Change.Create(Fleet.node("b"), Fleet.spec("worker"), false), planned))
                .with(new SwarmType().steps(swarm, planned));

        graph.ruledBy(planned, new SettingsAfterNodes());

        assertThat(TYPE.waitsFor(engine)).isTrue();
        assertThat(TYPE.waitsFor(swarm)).isFalse();
        assertThat(graph.ordered("node.a:CheckUpgraded", "swarm.cluster:UpdateSwarm"))
                .isTrue();
        assertThat(graph.ordered("swarm.cluster:UpdateSwarm", "node.b:JoinNode"))
                .isTrue();
    }

    private void there(String name, String role) {
        Observed.Present there = new Observed.Present(Fleet.spec(role), Entries.NONE);
        planned.wants(Fleet.node(name), Fleet.spec(role))
                .saw(Fleet.node(name), there)
                .saw(host(name), there);
    }

    private static Change.Update update(String name) {
        return new Change.Update(Fleet.node(name), Fleet.spec("manager"), Fleet.spec("manager"), List.of());
    }

    private static Address engine(String name) {
        return Address.of("engine", name);
    }

    private static Address host(String name) {
        return Address.of("host", name);
    }

    /** Steps of other rooms, of which rules know the address and the name only. */
    private interface Elsewhere extends Step {
        @Override
        default Address target() {
            return address();
        }

        @Override
        default String title() {
            return "Elsewhere";
        }

        @Override
        default Entries run(ApplyContext world) {
            return Entries.NONE;
        }
    }

    private record Configure(Address address) implements Elsewhere {}

    private record CreateHost(Address address) implements Elsewhere {}

    private record ReachHost(Address address) implements Elsewhere {}
}
