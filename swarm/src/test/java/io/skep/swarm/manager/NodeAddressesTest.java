package io.skep.swarm.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.network.HostLinks;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.HostAddresses;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.cluster.InitSwarm;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakeSwarmContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAddressesTest {

    private static final Address A = Address.of("host", "a");

    private static final String IP_ADDR_OUTPUT = """
            1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever
            2: eth0    inet 10.0.0.10/24 brd 10.0.0.255 scope global eth0\\       valid_lft forever
            3: eth1@if7    inet 10.9.0.100/32 scope global floating\\       valid_lft forever
            3: eth1@if7    inet6 fd00:9::100/128 scope global nodad deprecated \\       valid_lft forever
            3: eth1@if7    inet 10.9.0.4/16 brd 10.9.255.255 scope global eth1\\       valid_lft forever
            3: eth1@if7    inet6 fe80::42:acff/64 scope link \\       valid_lft forever
            3: eth1@if7    inet6 fd00:9::4/64 scope global \\       valid_lft forever
            """;

    @ParameterizedTest
    @CsvSource({
        "advertise_addr, eth1, AdvertiseAddr, 10.9.0.4",
        "advertise_addr, 10.9.0.0/16, AdvertiseAddr, 10.9.0.4",
        "advertise_addr, 192.0.2.7, AdvertiseAddr, 192.0.2.7",
        "advertise_addr, fd00:9::4, AdvertiseAddr, fd00:9::4",
        "data_path_addr, eth1, DataPathAddr, 10.9.0.4",
        "data_path_addr, 10.0.0.0/8, DataPathAddr, 10.0.0.10",
        "data_path_addr, 0.0.0.0/0, DataPathAddr, 10.0.0.10",
        "listen_addr, eth1, ListenAddr, 10.9.0.4:2377",
        "listen_addr, eth1:4000, ListenAddr, 10.9.0.4:4000",
        "listen_addr, 10.9.0.0/16:4000, ListenAddr, 10.9.0.4:4000",
        "listen_addr, 0.0.0.0:4000, ListenAddr, 0.0.0.0:4000",
        "listen_addr, '[fd00:9::4]:4000', ListenAddr, '[fd00:9::4]:4000'"
    })
    void resolves_an_address_an_interface_or_a_subnet_to_a_host_address(
            String attribute, String configured, String field, String expected) throws Exception {
        assertThat(document(Entries.NONE.with(attribute, Values.text(configured)))
                        .path(field)
                        .asString(""))
                .isEqualTo(expected);
    }

    @Test
    void uses_defaults_for_unset_addresses() throws Exception {
        assertThat(EngineJson.write(document(Entries.NONE)))
                .isEqualTo("{\"ListenAddr\":\"0.0.0.0:2377\",\"AdvertiseAddr\":\"10.0.0.10\"}");
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.7, eth1 inet 10.9.0.4/16, 10.0.0.10:2377",
        "192.0.2.7, eth0 inet 10.0.0.11/24, 10.0.0.10:2377",
        "192.0.2.7, eth0 inet6 fd00:9::4/64, 0.0.0.0:2377",
        "192.0.2.7, docker0 inet 172.17.0.1/16, 0.0.0.0:2377",
        "10.9.0.4, eth1 inet 10.9.0.4/16, 0.0.0.0:2377"
    })
    void behind_nat_a_host_with_several_addresses_listens_towards_its_default_route(
            String advertised, String otherAddress, String expected) {
        HostLinks links = HostLinks.parse("""
                1: lo    inet 127.0.0.1/8 scope host lo
                2: eth0    inet 10.0.0.10/24 scope global
                3: %s scope global
                2: eth0    inet6 fe80::42:acff/64 scope link
                default via 10.0.0.1 dev eth0
                """.formatted(otherAddress));

        assertThat(new NodeAddresses("0.0.0.0:2377", advertised, Optional.empty())
                        .forInit(links)
                        .listen())
                .isEqualTo(expected);
        assertThat(new NodeAddresses("10.9.0.4:4000", advertised, Optional.empty())
                        .forInit(links)
                        .listen())
                .isEqualTo("10.9.0.4:4000");
    }

    @Test
    void sends_a_subnet_size_with_every_address_pool() {
        NodeAddresses addresses = new NodeAddresses("0.0.0.0:2377", "10.0.0.10", Optional.empty());
        Entries pool = Entries.NONE.with("default_addr_pool", Values.texts(List.of("10.200.0.0/16")));

        assertThat(EngineJson.write(addresses.toInitRequest(pool))).contains("\"SubnetSize\":24");
        assertThat(EngineJson.write(addresses.toInitRequest(pool.with("subnet_size", Values.number(26)))))
                .contains("\"SubnetSize\":26");
        assertThat(EngineJson.write(addresses.toInitRequest(Entries.NONE))).doesNotContain("SubnetSize");
    }

    @Test
    void an_unmatched_value_is_reported_with_the_available_addresses() {
        assertThatThrownBy(() -> document(Entries.NONE.with("data_path_addr", Values.text("eth9"))))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("a: data_path_addr = \"eth9\" does not match any address of the host")
                .hasMessageContaining("10.0.0.10 (eth0), 10.9.0.4 (eth1)");
    }

    @Test
    void rejects_a_pool_that_overlaps_a_host_route_before_initializing_the_swarm() {
        Fleet fleet = new Fleet("a");
        fleet.engine("a")
                .answers(
                        HostLinks.READ,
                        new CommandResult(0, "default via 10.0.0.1 dev eth0\n10.20.0.0/24 dev vpn scope link\n", ""));
        Entries spec = Entries.NONE.with("default_addr_pool", Values.texts(List.of("10.20.0.0/16")));

        assertThatThrownBy(() -> fleet.context.run(List.of(new InitSwarm(Cluster.ADDRESS, A, spec, Entries.NONE))))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("a: default_addr_pool 10.20.0.0/16 overlaps the host's route to 10.20.0.0/24")
                .hasMessageContaining("Choose another pool");
        assertThat(fleet.engine("a").writes()).isEmpty();
    }

    @Test
    void a_joining_node_uses_the_addresses_in_its_spec() throws Exception {
        Fleet fleet = new Fleet("a", "b");
        fleet.engine("b")
                .answers(Command.readOnly("ip", "-o", "addr", "show"), new CommandResult(0, IP_ADDR_OUTPUT, ""));
        Entries spec = Fleet.spec("worker").overlaidWith(Values.textEntries(Map.of("data_path_addr", "eth1")));
        fleet.formSwarm("a=manager");
        fleet.context.run(
                fleet.node.createSteps(new Change.Create(Fleet.node("b"), spec, false), Fleet.planKeepingSwarm()));
        assertThat(fleet.engine("b").requests()).anyMatch(request -> request.contains("\"DataPathAddr\":\"10.9.0.4\""));
        assertThat(fleet.context.connectReadOnly(fleet.node, Fleet.node("b"), Optional.of(spec)))
                .isInstanceOfSatisfying(
                        Observed.Present.class,
                        observed -> assertThat(observed.values()).isEqualTo(spec));
    }

    @Test
    void waits_for_a_private_interface_that_comes_late() throws Exception {
        FakeSwarmContext context = withPrivateInterfaceAfter(3);

        String advertised = NodeAddresses.of(context, A, Entries.NONE).advertise();

        assertThat(advertised).isEqualTo("10.9.0.4");
        assertThat(HostAddresses.read(context.connectReadOnly(A), A.label()).contains(advertised))
                .isTrue();
    }

    @Test
    void does_not_advertise_a_private_address_that_the_host_never_gets() throws Exception {
        FakeSwarmContext context = withPrivateInterfaceAfter(Integer.MAX_VALUE);

        assertThatThrownBy(() -> NodeAddresses.of(context, A, Entries.NONE))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("a: no interface has got the private address 10.9.0.4");
        assertThat(NodeAddresses.of(context, A, Entries.NONE.with("advertise_addr", Values.text("10.9.0.4")))
                        .advertise())
                .isEqualTo("10.9.0.4");
    }

    @Test
    void advertises_the_private_address_that_is_stated_for_a_providers_machine() throws Exception {
        FakeSwarmContext context = withPrivateInterfaceAfter(Integer.MAX_VALUE, "provider");

        assertThat(NodeAddresses.of(context, A, Entries.NONE).advertise()).isEqualTo("10.9.0.4");
    }

    private static FakeSwarmContext withPrivateInterfaceAfter(int pauses) {
        return withPrivateInterfaceAfter(pauses, "hetzner");
    }

    private static FakeSwarmContext withPrivateInterfaceAfter(int pauses, String driver) {
        FakeEngine engine = new FakeEngine("a", "198.51.100.7");
        engine.answers(
                Command.readOnly("ip", "-o", "addr", "show"),
                new CommandResult(0, "2: eth0    inet 198.51.100.7/32 scope global eth0\n", ""));
        FakeSwarmContext context = new FakeSwarmContext(Fleet.OWNERSHIP) {
            private int paused;

            @Override
            public Entries outputs(Address address) {
                return super.outputs(address)
                        .with("driver", Values.text(driver))
                        .with("private_address", Values.text("10.9.0.4"));
            }

            @Override
            public void sleep(Duration duration) throws InterruptedException {
                super.sleep(duration);
                if (++paused == pauses) {
                    engine.answers(
                            Command.readOnly("ip", "-o", "addr", "show"), new CommandResult(0, IP_ADDR_OUTPUT, ""));
                }
            }
        };
        return context.withHost("a", "198.51.100.7", engine);
    }

    private static tools.jackson.databind.JsonNode document(Entries nodeSpec) throws Exception {
        Fleet fleet = new Fleet("a");
        fleet.engine("a")
                .answers(Command.readOnly("ip", "-o", "addr", "show"), new CommandResult(0, IP_ADDR_OUTPUT, ""));
        return NodeAddresses.of(fleet.context, A, nodeSpec).toRequestBody();
    }
}
