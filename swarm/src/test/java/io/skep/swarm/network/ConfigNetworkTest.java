package io.skep.swarm.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.network.ConfigNetworkType.RemoveConfigNetwork;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests config-only networks and the swarm networks that refer to them with {@code config_from}. */
class ConfigNetworkTest {

    private static final Address LAN = Address.of("config_network", "lan");
    private static final Address NET = Address.of("network", "front");
    private static final Entries SPEC = Entries.NONE
            .with("hosts", Values.texts(List.of("a", "b")))
            .with("subnet", Values.text("192.168.7.0/24"))
            .with("options", Values.textEntries(Map.of("parent", "eth1")))
            .with("ipam_options", Entries.NONE)
            .with("labels", Entries.NONE);
    private static final Entries CONFIG_FROM_SPEC =
            Entries.NONE.with("driver", Values.text("macvlan")).with("config_from", Values.text("lan"));

    private final ConfigNetworkType type = new ConfigNetworkType();
    private final NetworkType networks = new NetworkType();
    private final Fleet fleet = new Fleet("a", "b", "c");

    @BeforeEach
    void form_swarm() throws Exception {
        fleet.formSwarm("a=manager", "b=worker", "c=worker");
    }

    @Test
    void is_created_once_on_each_host_with_ownership_labels() throws Exception {
        run(new Change.Create(LAN, SPEC, false));
        run(new Change.Create(LAN, SPEC, true));

        assertThat(createRequests("a"))
                .containsExactly(
                        "{\"Name\":\"lan\",\"CheckDuplicate\":true,\"ConfigOnly\":true,\"IPAM\":{\"Driver\":\"default\",\"Config\":"
                                + "[{\"Subnet\":\"192.168.7.0/24\"}]},\"Options\":{\"parent\":\"eth1\"},\"Labels\":{"
                                + "\"io.skep.topology\":\"shop\",\"io.skep.lineage\":\"3f0c6f3e-0000-4000-8000-000000000001\","
                                + "\"io.skep.address\":\"config_network.lan\","
                                + "\"io.skep.pools\":\"[{\\\"Subnet\\\":\\\"192.168.7.0/24\\\"}]\"}}");
        assertThat(createRequests("b")).hasSize(1);
        assertThat(createRequests("c")).isEmpty();
        assertThat(refresh()).isInstanceOfSatisfying(Observed.Present.class, observed -> {
            assertThat(observed.values().get("hosts")).isEqualTo(SPEC.get("hosts"));
            assertThat(observed.values().get("subnet")).isEqualTo(SPEC.get("subnet"));
            assertThat(observed.values().get("options")).isEqualTo(SPEC.get("options"));
            assertThat(observed.outputs().get("name")).isEqualTo(Values.text("lan"));
        });
    }

    @Test
    void one_from_an_earlier_release_keeps_its_subnet_on_an_engine_that_does_not_report_it() throws Exception {
        ObjectNode request = ConfigNetworks.createRequest(LAN, SPEC, Fleet.OWNERSHIP);
        request.withObjectProperty("Labels").remove("io.skep.pools");
        engine("a").post(ApiPath.to("/networks/create"), request);

        run(new Change.Create(LAN, SPEC, true));

        assertThat(createRequests("a")).hasSize(1);
        assertThat(observedHosts()).isEqualTo(SPEC.get("hosts"));
    }

    @Test
    void a_range_is_sent_without_its_host_bits_and_counts_as_unchanged() throws Exception {
        Entries spec = SPEC.with("ip_range", Values.text("192.168.7.130/25"));

        run(new Change.Create(LAN, spec, false));
        run(new Change.Create(LAN, spec, true));

        assertThat(createRequests("a")).singleElement().asString().contains("\"IPRange\":\"192.168.7.128/25\"");
    }

    @Test
    void an_engine_may_list_the_ipv4_pools_first_but_not_in_another_order() {
        Entries spec = withPools("fd00:7::/64", "10.7.0.0/24", "10.8.0.0/24");

        assertThat(observedPools(withPools("10.7.0.0/24", "10.8.0.0/24", "fd00:7::/64"), spec))
                .isEqualTo(spec.get("pool"));
        assertThat(observedPools(withPools("10.8.0.0/24", "10.7.0.0/24", "fd00:7::/64", "10.9.0.0/24"), spec))
                .isEqualTo(withPools("fd00:7::/64", "10.8.0.0/24", "10.7.0.0/24", "10.9.0.0/24")
                        .get("pool"));
    }

    private static Entries withPools(String... subnets) {
        return Entries.NONE.with(
                "pool",
                new Value.Items(Stream.of(subnets)
                        .<Value>map(subnet -> Values.textEntries(Map.of("subnet", subnet)))
                        .toList()));
    }

    private static Value observedPools(Entries reported, Entries spec) {
        SwarmNetwork network = new SwarmNetwork(ConfigNetworks.createRequest(LAN, reported, Fleet.OWNERSHIP));
        return ConfigNetworks.observedValues(network, spec, spec).get("pool");
    }

    @Test
    void only_config_networks_support_auxiliary_addresses() throws Exception {
        Entries spec = SPEC.with("aux_addresses", Values.textEntries(Map.of("router", "192.168.7.2")));
        run(new Change.Create(LAN, spec, false));

        assertThat(createRequests("a").getFirst()).contains("\"AuxiliaryAddresses\":{\"router\":\"192.168.7.2\"}");
        assertThat(((Observed.Present) refresh()).values().get("aux_addresses")).isEqualTo(spec.get("aux_addresses"));
        assertThat(new NetworkType().schema().attribute("aux_addresses")).isEmpty();
    }

    @Test
    void is_recreated_on_a_host_where_it_is_missing_or_different() throws Exception {
        run(new Change.Create(LAN, SPEC, false));
        engine("b").delete(ApiPath.to("/networks", "local-lan"));
        assertThat(observedHosts()).isEqualTo(Values.texts(List.of("a")));

        engine("b")
                .post(
                        ApiPath.to("/networks/create"),
                        ConfigNetworks.createRequest(
                                LAN, SPEC.with("subnet", Values.text("10.1.0.0/24")), Fleet.OWNERSHIP));
        assertThat(observedHosts()).isEqualTo(Values.texts(List.of("a")));

        run(new Change.Update(LAN, SPEC.with("hosts", Values.texts(List.of("a"))), SPEC, List.of()));
        assertThat(observedHosts()).isEqualTo(SPEC.get("hosts"));
    }

    @Test
    void updates_hosts_in_place_and_skips_removal_from_a_destroyed_host() throws Exception {
        run(new Change.Create(LAN, SPEC, false));
        Entries moved = SPEC.with("hosts", Values.texts(List.of("b", "c")));
        Change.Update update = new Change.Update(LAN, SPEC, moved, List.of());

        FakePlanContext destroyingHost =
                new FakePlanContext().withChange(new Change.Delete(Address.of("host", "a"), Entries.NONE, "gone"));
        assertThat(type.updateSteps(update, destroyingHost)).noneMatch(RemoveConfigNetwork.class::isInstance);
        List<Step> steps = type.updateSteps(update, new FakePlanContext());
        assertThat(steps)
                .extracting(Step::title)
                .containsExactly(
                        "Remove config network lan from a",
                        "Create config network lan on b",
                        "Create config network lan on c");
        fleet.context.run(steps);

        assertThat(findOnHost("a")).isEmpty();
        assertThat(findOnHost("c")).isPresent();
        run(new Change.Delete(LAN, moved, "gone"));
        assertThat(findOnHost("b")).isEmpty();
        assertThat(findOnHost("c")).isEmpty();
    }

    @Test
    void leaves_an_unmanaged_network_with_the_same_name_alone() throws Exception {
        engine("b")
                .post(
                        ApiPath.to("/networks/create"),
                        EngineJson.object().put("Name", "lan").put("ConfigOnly", true));

        assertThat(refresh())
                .isEqualTo(new Observed.Foreign("network lan exists on b, but it was not created by skep"));
        assertThatThrownBy(() -> run(new Change.Create(LAN, SPEC, false)))
                .hasMessageContaining("b: network lan already exists, but it was not created by skep");
        fleet.context.run(List.of(new RemoveConfigNetwork(LAN, "host.b", "lan")));
        assertThat(findOnHost("b")).isPresent();
    }

    @Test
    void a_config_from_network_has_no_labels_and_is_identified_by_the_state() throws Exception {
        assertThat(EngineJson.write(NetworkDocument.createRequest(NET, CONFIG_FROM_SPEC, Fleet.OWNERSHIP)))
                .isEqualTo("{\"Name\":\"front\",\"CheckDuplicate\":true,\"Driver\":\"macvlan\",\"Scope\":\"swarm\","
                        + "\"ConfigFrom\":{\"Network\":\"lan\"}}");
        fleet.context.addOutputs(NET, Entries.NONE);
        List<Step> create =
                networks.createSteps(new Change.Create(NET, CONFIG_FROM_SPEC, false), new FakePlanContext());
        fleet.context.run(create);

        assertThat(fleet.context.connectReadOnly(networks, NET, Optional.of(CONFIG_FROM_SPEC)))
                .isInstanceOf(Observed.Present.class);
        fleet.context.run(create);
        assertThat(fleet.swarmOf("a").objects("networks")).hasSize(1);
        fleet.context.run(
                networks.deleteSteps(new Change.Delete(NET, CONFIG_FROM_SPEC, "gone"), new FakePlanContext()));
        assertThat(fleet.swarmOf("a").objects("networks")).isEmpty();
    }

    @Test
    void an_unlabeled_network_is_managed_only_if_its_creation_was_started() throws Exception {
        engine("a")
                .post(
                        ApiPath.to("/networks/create"),
                        NetworkDocument.createRequest(NET, CONFIG_FROM_SPEC, Fleet.OWNERSHIP));

        assertThat(fleet.context.connectReadOnly(networks, NET, Optional.of(CONFIG_FROM_SPEC)))
                .isEqualTo(new Observed.Foreign("network front exists, but it was not created by skep"));
        fleet.context.addOutputs(NET, Entries.NONE);
        assertThat(fleet.context.connectReadOnly(networks, NET, Optional.of(CONFIG_FROM_SPEC)))
                .isInstanceOf(Observed.Present.class);
        fleet.context.run(
                networks.deleteSteps(new Change.Delete(NET, CONFIG_FROM_SPEC, "gone"), new FakePlanContext()));
        assertThat(fleet.swarmOf("a").objects("networks")).isEmpty();
    }

    @Test
    void defaults_to_every_node_and_is_a_dependency_of_networks_that_refer_to_it() {
        TreeMap<Address, Resource> resources = new TreeMap<>();
        for (String address : List.of("node.a", "node.b", "engine.a", "engine.b", "host.a", "host.b")) {
            resources.put(Address.parse(address), resource(address, Entries.NONE.with("role", Values.text("worker"))));
        }
        resources.put(LAN, resource("config_network.lan", Entries.NONE));
        resources.put(NET, resource("network.front", CONFIG_FROM_SPEC));
        Address other = Address.of("network", "other");
        resources.put(other, resource("network.other", CONFIG_FROM_SPEC.with("config_from", Values.text("elsewhere"))));

        Map<Address, Resource> completed = new TreeMap<>(resources);
        ConfigNetworks.applyDefaults(completed);

        assertThat(completed).containsKeys(LAN, NET, other);
        Resource lan = Objects.requireNonNull(completed.get(LAN));
        assertThat(lan.spec().get("hosts")).isEqualTo(Values.texts(List.of("a", "b")));
        assertThat(lan.dependencies()).contains(Address.of("engine", "a"), Address.of("engine", "b"));
        assertThat(Objects.requireNonNull(completed.get(NET)).dependencies()).contains(LAN);
        assertThat(Objects.requireNonNull(completed.get(other)).dependencies()).doesNotContain(LAN);
    }

    private static Resource resource(String address, Entries spec) {
        return new Resource(Address.parse(address), spec, new TreeSet<>(), "main.hcl:1:1");
    }

    private void run(Change.Create change) throws Exception {
        fleet.context.run(type.createSteps(change, new FakePlanContext()));
    }

    private void run(Change.Update change) throws Exception {
        fleet.context.run(type.updateSteps(change, new FakePlanContext()));
    }

    private void run(Change.Delete change) throws Exception {
        fleet.context.run(type.deleteSteps(change, new FakePlanContext()));
    }

    private Observed refresh() throws Exception {
        return fleet.context.connectReadOnly(type, LAN, Optional.of(SPEC));
    }

    private Object observedHosts() throws Exception {
        return ((Observed.Present) refresh()).values().get("hosts");
    }

    private EngineApi engine(String name) {
        return new EngineApi(name, fleet.engine(name));
    }

    private Optional<? extends JsonNode> findOnHost(String name) throws Exception {
        return SwarmNetwork.local(HostEngines.reader(fleet.context, Address.of("host", name)), "lan")
                .map(network -> (ObjectNode) network.json());
    }

    private List<String> createRequests(String name) {
        return fleet.engine(name).requests().stream()
                .filter(request -> request.startsWith("POST ") && request.contains("/networks/create"))
                .map(request -> request.split(" ", 3)[2])
                .toList();
    }
}
