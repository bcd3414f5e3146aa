package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.takeover.HostLogin;
import io.skep.cli.takeover.NodeMatch;
import io.skep.cli.takeover.VmHostBlocks;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.provider.object.ObjectAddress;
import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.cluster.adopt.SwarmMember;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The host block that a takeover writes for the VMs of several providers. Their attributes follow the providers' documentation. */
class VmAddressesTest {

    private static final HostLogin LOGIN =
            new HostLogin("root", Optional.empty(), 22, Optional.empty(), Optional.empty());

    private static State with(State state, String address, String attributes) {
        return state.with(ResourceState.settled(
                Address.parse(address), Entries.NONE, (Entries) JsonDecoder.decode(attributes), new TreeSet<>()));
    }

    private static VmHostBlocks blocks(State state, String vm) {
        SwarmMember node = new SwarmMember("a", "10.0.0.5", "id", false, Optional.empty());
        return new VmHostBlocks(
                List.of(new NodeMatch(node, List.of("192.0.2.5"), Optional.of(Address.parse(vm)))), state, LOGIN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            aws_instance.a[0]                     | {"public_ip": "192.0.2.5", "private_ip": "10.0.0.5"} | private_address = aws_instance.a[count.index].private_ip
            module.n["x"].hcloud_server.this      | {"ipv4_address": "192.0.2.5"}                        | address = module.n[each.key].hcloud_server.this.ipv4_address
            proxmox_virtual_environment_vm.a      | {"ipv4_addresses": [["127.0.0.1"], ["192.0.2.5"]]}   | .ipv4_addresses[1][0]
            proxmox_vm_qemu.a                     | {"ipconfig0": "ip=192.0.2.5/24,gw=192.0.2.1"}        | , proxmox_vm_qemu.a.ipconfig0)[0]
            module.n[0].libvirt_domain.a[1]       | {"name": "a"}                                        | address = "192.0.2.5"
            """)
    void the_address_follows_the_vm(String vm, String attributes, String expected) {
        State state = with(State.empty("", "shop"), vm, attributes);

        assertThat(ObjectAddress.vmsIn(state)).containsExactly(Address.parse(vm));
        assertThat(blocks(state, vm).text().replaceAll(" +", " ")).contains(expected);
    }

    @Test
    void an_elastic_address_is_named() {
        State state = with(
                State.empty("", "shop"),
                "aws_instance.a",
                "{\"public_ip\": \"192.0.2.5\", \"private_ip\": \"10.0.0.5\"}");

        assertThat(blocks(with(state, "aws_eip.a", "{\"public_ip\": \"192.0.2.5\"}"), "aws_instance.a")
                        .notes())
                .singleElement()
                .asString()
                .endsWith("to aws_eip.a.public_ip.");
    }
}
