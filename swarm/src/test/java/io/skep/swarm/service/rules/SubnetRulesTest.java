package io.skep.swarm.service.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.fake.TestStepGraph;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.network.rules.DistinctSubnets;
import io.skep.swarm.service.ServiceType;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubnetRulesTest {

    private static final Address FRONT = Address.of("network", "front");
    private static final Address BACK = Address.of("network", "back");
    private static final Address WEB = Address.of("service", "web");

    @ParameterizedTest
    @CsvSource({
        "10.7.0.0/24, 180, OK",
        "10.7.0.0/24, 187, Subnet nearly full",
        "10.7.0.0/24, 249, Subnet nearly full",
        "10.7.0.0/24, 250, Subnet too small",
        "10.7.0.0/23, 250, OK",
        "'',          187, Subnet nearly full",
        "'',          400, Subnet too small"
    })
    void warns_about_a_nearly_full_subnet_and_rejects_one_that_is_too_small(
            String subnet, long replicas, String summary) {
        FakePlanContext context = planContext(replicas).withDesired(FRONT, network(subnet));

        List<Diagnostic> diagnostics = new TestStepGraph().applyRules(context, new SubnetCapacity());

        assertThat(diagnostics.stream().map(Diagnostic::summary))
                .isEqualTo(summary.equals("OK") ? List.of() : List.of(summary));
        assertThat(diagnostics)
                .allMatch(diagnostic -> (diagnostic.severity() == Severity.ERROR) == summary.endsWith("small"));
        if (summary.endsWith("full")) {
            ExpectedWarnings.assertRaised(ClusterWarnings.SUBNET_NEARLY_FULL, diagnostics);
        }
    }

    @Test
    void message_itemizes_the_addresses_and_suggests_a_subnet_size() {
        FakePlanContext context = planContext(250).withDesired(FRONT, network("10.7.0.0/24"));
        Entries update = Entries.NONE.with("order", Values.text("start-first")).with("parallelism", Values.number(20));
        context.withDesired(WEB, service(250).with("update", update));

        assertThat(new TestStepGraph().applyRules(context, new SubnetCapacity()))
                .singleElement()
                .satisfies(diagnostic -> {
                    assertThat(diagnostic.detail())
                            .isEqualTo(
                                    "network.front needs 274 addresses, and its subnet 10.7.0.0/24 has 254 usable addresses. "
                                            + "Required: 250 tasks, 20 extra tasks during start-first updates, 1 virtual IPs, "
                                            + "2 load balancers (one per node), 1 gateway.");
                    assertThat(diagnostic.hint().orElseThrow()).startsWith("Use a subnet of /23 or larger");
                });
    }

    @Test
    void checks_subnets_that_the_swarm_allocates() {
        Entries swarm = Entries.NONE.with("subnet_size", Values.number(28));
        FakePlanContext context =
                planContext(13).withDesired(FRONT, network("")).withDesired(Cluster.ADDRESS, swarm);
        assertThat(new TestStepGraph().applyRules(context, new SubnetCapacity()))
                .singleElement()
                .satisfies(diagnostic ->
                        assertThat(diagnostic.detail()).contains("the /28 subnet that the swarm allocates"));

        context.withObserved(FRONT, new Observed.Present(network("10.0.1.0/24"), Entries.NONE));
        assertThat(new TestStepGraph().applyRules(context, new SubnetCapacity()))
                .isEmpty();
    }

    @Test
    void counts_one_task_per_node_and_no_virtual_ip_for_a_global_dnsrr_service() {
        Entries globalService = Entries.NONE
                .with("mode", Values.text("global"))
                .with("endpoint_mode", Values.text("dnsrr"))
                .with("networks", Values.texts(List.of("front")));
        FakePlanContext context =
                planContext(1).withDesired(WEB, globalService).withDesired(FRONT, network("10.7.0.0/29"));

        assertThat(new TestStepGraph().applyRules(context, new SubnetCapacity()))
                .singleElement()
                .satisfies(diagnostic -> assertThat(diagnostic.detail())
                        .contains("needs 5 addresses", "has 6 usable addresses. Required: 2 tasks"));
    }

    @Test
    void counts_the_ip_range_instead_of_the_subnet_and_sums_multiple_pools() {
        Entries ranged = network("10.7.0.0/24").with("ip_range", Values.text("10.7.0.128/25"));
        assertThat(new TestStepGraph().applyRules(planContext(120).withDesired(FRONT, ranged), new SubnetCapacity()))
                .singleElement()
                .satisfies(diagnostic -> assertThat(diagnostic.detail()).contains("has 127 usable addresses"));
        Entries twoPools = network("")
                .with(
                        "pool",
                        new Items(List.of(
                                Values.textEntries(Map.of("subnet", "10.7.0.0/24")),
                                Values.textEntries(Map.of("subnet", "10.8.0.0/24")))));
        assertThat(new TestStepGraph().applyRules(planContext(250).withDesired(FRONT, twoPools), new SubnetCapacity()))
                .isEmpty();
    }

    @Test
    void rejects_overlapping_subnets() {
        FakePlanContext context = planContext(1)
                .withDesired(FRONT, network("10.7.0.0/16"))
                .withDesired(BACK, network("10.7.3.0/24"))
                .withDesired(Address.of("network", "other"), network("10.8.0.0/24"));

        assertThat(new TestStepGraph().applyRules(context, new DistinctSubnets()))
                .singleElement()
                .satisfies(diagnostic -> assertThat(diagnostic.detail())
                        .isEqualTo("network.front and network.back have overlapping subnets: "
                                + "10.7.0.0/16 and 10.7.3.0/24."));
    }

    @Test
    void rejects_a_subnet_that_the_swarm_allocated_to_another_network() {
        FakePlanContext context =
                planContext(1).withDesired(FRONT, network("")).withDesired(BACK, network("10.0.1.0/24"));
        assertThat(new TestStepGraph().applyRules(context, new DistinctSubnets()))
                .isEmpty();

        context.withObserved(FRONT, new Observed.Present(network("10.0.1.0/24"), Entries.NONE));
        assertThat(new TestStepGraph().applyRules(context, new DistinctSubnets()))
                .hasSize(1);
    }

    @Test
    void warns_about_a_subnet_inside_the_default_address_pool() {
        Entries swarm = Entries.NONE.with("default_addr_pool", Values.texts(List.of("10.0.0.0/8")));
        FakePlanContext context =
                planContext(1).withDesired(FRONT, network("10.7.0.0/24")).withDesired(Cluster.ADDRESS, swarm);

        List<Diagnostic> diagnostics = new TestStepGraph().applyRules(context, new DistinctSubnets());

        ExpectedWarnings.assertRaised(ClusterWarnings.SUBNET_IN_ADDRESS_POOL, diagnostics);
        assertThat(diagnostics)
                .singleElement()
                .asString()
                .contains("The swarm may allocate it to a network without a subnet first");
    }

    @Test
    void creates_the_ingress_network_before_services_and_rejects_changes_while_in_use() {
        Entries ingress = network("").with("ingress", Values.bool(true));
        Entries published = service(1).with("port", new Items(List.of(Values.textEntries(Map.of("target", "80")))));
        Change.Create create = new Change.Create(FRONT, ingress, false);
        FakePlanContext context = planContext(1)
                .withDesired(FRONT, ingress)
                .withDesired(WEB, published)
                .withChange(create);
        context.withChange(new Change.Create(WEB, published, false));
        TestStepGraph graph = new TestStepGraph()
                .with(new NetworkType().createSteps(create, context))
                .with(new ServiceType().createSteps(new Change.Create(WEB, published, false), context));

        assertThat(graph.applyRules(context, new ProtectIngress())).isEmpty();
        assertThat(graph.isOrdered("network.front:CreateNetwork", "service.web:CreateService"))
                .isTrue();

        FakePlanContext withRunningService = planContext(1)
                .withDesired(FRONT, ingress)
                .withDesired(WEB, published)
                .withChange(create);
        withRunningService.withObserved(WEB, new Observed.Present(published, Entries.NONE));
        assertThat(graph.applyRules(withRunningService, new ProtectIngress()))
                .singleElement()
                .satisfies(diagnostic ->
                        assertThat(diagnostic.detail()).endsWith("while service.web publishes ports through it."));
    }

    private static FakePlanContext planContext(long replicas) {
        return new FakePlanContext()
                .withDesired(Fleet.node("a"), Fleet.spec("manager"))
                .withDesired(Fleet.node("b"), Fleet.spec("worker"))
                .withDesired(WEB, service(replicas));
    }

    private static Entries service(long replicas) {
        return Entries.NONE.with("replicas", Values.number(replicas)).with("networks", Values.texts(List.of("front")));
    }

    private static Entries network(String subnet) {
        Entries spec = Entries.NONE.with("driver", Values.text("overlay"));
        return subnet.isEmpty() ? spec : spec.with("subnet", Values.text(subnet));
    }
}
