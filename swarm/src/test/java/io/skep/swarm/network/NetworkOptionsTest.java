package io.skep.swarm.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests that network options survive the round trip to the engine. */
class NetworkOptionsTest {

    private static final Address NET = Address.of("network", "mesh");
    private static final Entries OVERLAY = Entries.NONE.with("driver", Values.text("overlay"));
    private final NetworkType type = new NetworkType();

    @Test
    void sends_multiple_pools_in_order_and_reads_them_back() throws Exception {
        Entries spec = OVERLAY.with("ipv6", Values.bool(true))
                .with(
                        "pool",
                        new Items(List.of(
                                pool("10.8.0.0/24").with("gateway", Values.text("10.8.0.1")),
                                pool("10.7.0.0/24").with("gateway", Values.text("10.7.0.9")),
                                pool("fd00:7::/64"))));

        JsonNode document = NetworkDocument.createRequest(NET, spec, Fleet.OWNERSHIP);

        assertThat(document.path("EnableIPv6").asBoolean(false)).isTrue();
        assertThat(EngineJson.write(document.path("IPAM").path("Config")))
                .isEqualTo("[{\"Subnet\":\"10.8.0.0/24\",\"Gateway\":\"10.8.0.1\"},"
                        + "{\"Subnet\":\"10.7.0.0/24\",\"Gateway\":\"10.7.0.9\"},{\"Subnet\":\"fd00:7::/64\"}]");
        assertThat(createAndRead(spec).get("pool")).isEqualTo(spec.get("pool"));
    }

    @Test
    void normalizes_a_single_pool_to_top_level_attributes() {
        Entries block = OVERLAY.with("pool", new Items(List.of(pool("10.8.0.0/24"))));
        Entries normalized = NetworkDocument.normalize(block);

        assertThat(normalized).isEqualTo(OVERLAY.with("subnet", Values.text("10.8.0.0/24")));
        assertThat(NetworkDocument.normalize(normalized)).isEqualTo(normalized);
        assertThat(NetworkDocument.normalize(OVERLAY.with("pool", new Items(List.of()))))
                .isEqualTo(OVERLAY);
    }

    @Test
    void normalizes_the_mtu_option_to_the_mtu_attribute() throws Exception {
        Entries option =
                OVERLAY.with("options", Values.textEntries(Map.of(NetworkValidator.MTU_OPTION, "1400", "x", "y")));
        Entries normalized = NetworkDocument.normalize(option);

        assertThat(normalized.get("mtu")).isEqualTo(Values.number(1400));
        assertThat(normalized.get("options")).isEqualTo(Values.textEntries(Map.of("x", "y")));
        assertThat(createAndRead(normalized)).satisfies(observed -> {
            assertThat(observed.get("mtu")).isEqualTo(Values.number(1400));
            assertThat(observed.get("options")).isEqualTo(Values.textEntries(Map.of("x", "y")));
        });
    }

    @Test
    void requests_swarm_scope_for_drivers_other_than_overlay() {
        Entries spec = Entries.NONE.with("driver", Values.text("macvlan")).with("config_from", Values.text("eth1"));
        JsonNode document = NetworkDocument.createRequest(NET, spec, Fleet.OWNERSHIP);

        assertThat(document.path("Scope").asString("")).isEqualTo("swarm");
        assertThat(document.path("ConfigFrom").path("Network").asString("")).isEqualTo("eth1");
        assertThat(NetworkDocument.observedValues(document).get("config_from")).isEqualTo(Values.text("eth1"));
        assertThat(NetworkDocument.createRequest(NET, OVERLAY, Fleet.OWNERSHIP).has("Scope"))
                .isFalse();
    }

    @Test
    void uses_the_configured_ipam_driver() throws Exception {
        Entries spec = OVERLAY.with("ipam_driver", Values.text("dhcp"))
                .with("ipam_options", Values.textEntries(Map.of("pool", "a")));

        assertThat(createAndRead(spec)).satisfies(observed -> {
            assertThat(observed.get("ipam_driver")).isEqualTo(Values.text("dhcp"));
            assertThat(observed.get("ipam_options")).isEqualTo(spec.get("ipam_options"));
        });
    }

    @Test
    void replaces_and_restores_the_default_ingress_network() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        Entries spec = OVERLAY.with("ingress", Values.bool(true)).with("mtu", Values.number(1300));
        fleet.context.run(create(spec));
        fleet.context.run(create(spec));

        assertThat(fleet.swarmOf("a").ingress().orElseThrow().path("Name").asString(""))
                .isEqualTo("mesh");
        Entries observed = ((Observed.Present) fleet.context.connectReadOnly(type, NET, Optional.of(spec))).values();
        assertThat(observed.get("ingress")).isEqualTo(Values.bool(true));

        List<Step> removal = type.deleteSteps(new Change.Delete(NET, observed, "gone"), new FakePlanContext());
        fleet.context.run(removal);
        fleet.context.run(removal);
        assertThat(fleet.swarmOf("a").ingress().orElseThrow().path("Name").asString(""))
                .isEqualTo("ingress");
    }

    @Test
    void keeps_the_ingress_network_while_a_service_publishes_a_port() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        new EngineApi("a", fleet.engine("a"))
                .post(
                        ApiPath.to("/services/create"),
                        EngineJson.parse("{\"Name\":\"web\",\"EndpointSpec\":{\"Ports\":[{\"TargetPort\":80}]}}"));

        assertThatThrownBy(() -> fleet.context.run(create(OVERLAY.with("ingress", Values.bool(true)))))
                .hasMessageContaining("ingress network cannot be removed because service web depends on it");
        assertThat(fleet.swarmOf("a").ingress()).isPresent();
    }

    private Entries createAndRead(Entries spec) throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.context.run(create(spec));
        return ((Observed.Present) fleet.context.connectReadOnly(type, NET, Optional.of(spec))).values();
    }

    private List<Step> create(Entries spec) {
        return type.createSteps(new Change.Create(NET, spec, false), new FakePlanContext());
    }

    private static Entries pool(String subnet) {
        return Entries.NONE.with("subnet", (Value) Values.text(subnet));
    }
}
