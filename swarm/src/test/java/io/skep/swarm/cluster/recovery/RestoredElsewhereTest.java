package io.skep.swarm.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.membership.RenewAddresses;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a manager that was restored on a host with a different address. It advertises the old address until other nodes
 * join.
 */
class RestoredElsewhereTest {

    private static final Address RESTORED = Fleet.node("n");

    private Fleet fleet;
    private LostFleet lost;

    @BeforeEach
    void restore_b_on_n() throws Exception {
        fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=manager", "c=manager");
        String id =
                Values.textOf(fleet.context.outputs(Fleet.node("b")), "node_id").orElseThrow();
        lost = new LostFleet(fleet);
        Address host = lost.addHost("n", "10.9.0.1");
        lost.stubRestore("n", "now", id);
        fleet.context.run(RecoveryOperations.restoreSteps(
                BackupTest.state(), host, Fleet.spec("manager"), BackupTest.metadata(id), "now"));
        for (String lostHost : List.of("a", "b", "c")) {
            fleet.context.forget(Fleet.node(lostHost));
        }
        lost.addHost("o", "10.9.0.2");
        lost.addHost("p", "10.9.0.3");
    }

    private FakePlanContext planContext(String roleOfO, String roleOfP) throws Exception {
        fleet.readNode(RESTORED, "manager");
        Entries swarm = Entries.NONE.with("manager", Values.text("host.n"));
        FakePlanContext context = new FakePlanContext()
                .withDesired(RESTORED, Fleet.spec("manager"))
                .withObserved(RESTORED, fleet.context.observed(RESTORED))
                .withObserved(Cluster.ADDRESS, new Observed.Present(Entries.NONE, swarm));
        for (String nameAndRole : List.of("o=" + roleOfO, "p=" + roleOfP)) {
            Entries spec = Fleet.spec(nameAndRole.substring(2));
            context.withDesired(Fleet.node(nameAndRole), spec)
                    .withChange(new Change.Create(Fleet.node(nameAndRole), spec, false));
        }
        return context;
    }

    private List<Step> joinSteps(FakePlanContext context) {
        List<Step> steps = new ArrayList<>();
        for (String name : List.of("o", "p")) {
            Address node = Fleet.node(name);
            steps.addAll(fleet.node.createSteps(
                    new Change.Create(node, context.spec(node).orElseThrow(), false), context));
        }
        return steps;
    }

    private List<String> raftAddresses() {
        return lost.swarm().objects("nodes").stream()
                .filter(node -> node.has("ManagerStatus"))
                .map(node -> node.path("ManagerStatus").path("Addr").asString(""))
                .toList();
    }

    private void assertNoRedirects() throws Exception {
        for (String host : List.of("n", "o", "p")) {
            assertThat(fleet.engine(host)
                            .run(Command.readOnly("iptables", "-w", "10", "-t", "nat", "-S", "OUTPUT"))
                            .stdout())
                    .as(host)
                    .doesNotContain("DNAT");
        }
    }

    @Test
    void nodes_join_through_a_redirect_and_the_restored_manager_gets_its_new_address() throws Exception {
        FakePlanContext context = planContext("manager", "manager");
        assertThat(raftAddresses()).containsExactly("10.0.0.11:2377");

        fleet.context.run(joinSteps(context));

        assertThat(raftAddresses()).containsExactlyInAnyOrder("10.9.0.1:2377", "10.9.0.2:2377", "10.9.0.3:2377");
        assertThat(fleet.engine("o").commands()).anyMatch(line -> line.contains("-I OUTPUT -p tcp -d 10.0.0.11"));
        assertThat(fleet.engine("p").commands()).noneMatch(line -> line.contains("-I OUTPUT"));
        assertNoRedirects();
    }

    @Test
    void a_worker_temporarily_replaces_the_only_manager() throws Exception {
        FakePlanContext context = planContext("worker", "worker");

        fleet.context.run(joinSteps(context));

        assertThat(raftAddresses()).containsExactly("10.9.0.1:2377");
        assertThat(lost.swarm().objects("nodes")).hasSize(3);
        assertNoRedirects();
    }

    @Test
    void a_retry_demotes_the_worker_that_stood_in_although_no_address_is_stale_anymore() throws Exception {
        fleet.context.run(joinSteps(planContext("worker", "worker")));
        lost.swarm()
                .byHand(
                        "nodes",
                        fleet.engine("o").member().nodeId(),
                        node -> node.withObject("Spec").put("Role", "manager"));

        fleet.context.run(List.of(new RenewAddresses(Fleet.node("o"))));

        assertThat(raftAddresses()).containsExactly("10.9.0.1:2377");
    }

    @Test
    void next_run_completes_the_address_renewal_after_an_interruption() throws Exception {
        FakePlanContext context = planContext("manager", "manager");
        fleet.context.run(joinSteps(context).subList(0, 2));
        assertThat(raftAddresses()).contains("10.0.0.11:2377", "10.9.0.2:2377");

        FakePlanContext next = planContext("manager", "manager")
                .withObserved(Fleet.node("o"), fleet.readNode(Fleet.node("o"), "manager"))
                .withInterrupted(Fleet.node("o"));
        fleet.context.run(joinSteps(next));

        assertThat(raftAddresses()).containsExactlyInAnyOrder("10.9.0.1:2377", "10.9.0.2:2377", "10.9.0.3:2377");
        assertNoRedirects();
    }

    @Test
    void renews_addresses_through_the_first_joining_manager_and_only_if_one_is_stale() throws Exception {
        FakePlanContext context = planContext("worker", "manager");
        assertThat(joinSteps(context))
                .filteredOn(RenewAddresses.class::isInstance)
                .containsExactly(new RenewAddresses(Fleet.node("p")));

        fleet.context.run(joinSteps(context));

        assertThat(joinSteps(planContext("worker", "manager"))).noneMatch(RenewAddresses.class::isInstance);
    }
}
