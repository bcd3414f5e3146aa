package io.skep.provision.wireguard;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.AttributeConversion;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.setting.HostSettings;
import io.skep.provision.setting.core.SettingControls;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The {@code wireguard} block. Like a host setting, it becomes one resource for each host that it selects. */
public final class WireGuardBlock implements BlockType {

    static final String ADDRESSES = "addresses";
    static final String ENDPOINTS = "endpoints";

    static final Attribute INTERFACE = Attribute.required(
                    "interface",
                    new Type.Text(),
                    "An existing WireGuard interface. The module skep/wireguard creates one.")
            .replacing();

    private static final Type BY_HOST = new Type.MapOf(new Type.Text(), false);
    private static final Schema SCHEMA = Schema.of(
            SettingControls.hosts("The hosts to connect, as for any host setting. Default: all."),
            INTERFACE,
            Attribute.defaulted(
                    "subnet",
                    new Type.Text(),
                    Values.text("172.16.88.0/24"),
                    "The IPv4 subnet of the tunnel addresses."),
            Attribute.defaulted(
                    "port", new Type.Number(true), Values.number(51820), "The UDP port on which each host listens."),
            Attribute.defaulted("mtu", new Type.Number(true), Values.number(1380), "The interface's MTU."),
            Attribute.optional(
                    ADDRESSES, BY_HOST, "By host name: a tunnel address. Default: a free one, which the host keeps."),
            Attribute.optional(
                    ENDPOINTS,
                    BY_HOST,
                    "By host name: where the others reach it, or \"\" if they cannot. Default: its address."));

    private record Fields(
            List<String> hosts,
            @Named("interface") String device,
            String subnet,
            long port,
            long mtu,
            SortedMap<String, String> addresses,
            Entries endpoints) {
        static final SpecReader<Fields> READER = SpecReader.of(Fields.class);
    }

    @Override
    public String name() {
        return Kinds.WIREGUARD;
    }

    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public Optional<Address> instanceOf(DeclaredBlock block, Address resource, Entries spec) {
        return Optional.of(HostSettings.blockInstanceOf(resource)).filter(_ -> resource.is(kind()));
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        block.body().entries().forEach((field, value) -> {
            if (FutureSecrets.usesSecret(value)) {
                block.diagnostics().add(AttributeConversion.sensitiveNotAllowed(field, block.rangeOf(field)));
            }
        });
        if (!block.diagnostics().hasErrors()) {
            problems(Fields.READER.read(block.body()))
                    .forEach((field, problem) -> block.error(field, "Invalid wireguard", problem));
        }
        return List.of(block.toResource(block.body()));
    }

    private static SortedMap<String, String> problems(Fields fields) {
        SortedMap<String, String> problems = new TreeMap<>();
        HostSettings.findInvalidSelector(fields.hosts())
                .ifPresent(problem -> problems.put(SettingControls.HOSTS, problem));
        if (!fields.device().matches("[a-zA-Z][\\w-]{0,14}")) {
            problems.put(INTERFACE.name(), "The interface must be a name of up to 15 letters, digits, - and _.");
        } else if (fields.device().equals(DataPathTunnels.DEVICE)) {
            problems.put(INTERFACE.name(), "That is the interface of encrypt_data_path. Choose another name.");
        }
        if (fields.port() < 1 || fields.port() > 65535) {
            problems.put("port", "The port must be from 1 to 65535.");
        }
        if (fields.mtu() < 576 || fields.mtu() > 65000) {
            problems.put("mtu", "The MTU must be from 576 to 65000.");
        }
        Cidr.parseIpv4(fields.subnet())
                .filter(subnet -> subnet.prefixLength() >= 8 && subnet.prefixLength() <= 30)
                .ifPresentOrElse(
                        subnet -> checkAddresses(fields.addresses(), subnet, problems),
                        () -> problems.put(
                                "subnet",
                                "The subnet must be an IPv4 block from /8 to /30, such as \"172.16.88.0/24\"."));
        checkEndpoints(fields.endpoints(), problems);
        return problems;
    }

    private static void checkAddresses(Map<String, String> addresses, Cidr subnet, Map<String, String> problems) {
        Set<String> taken = new HashSet<>();
        addresses.forEach((host, address) -> {
            if (!TunnelAddresses.isUsable(address, subnet)) {
                problems.put(ADDRESSES, "The address of " + host + " must be a host address in " + subnet + ".");
            } else if (!taken.add(address)) {
                problems.put(ADDRESSES, "Two hosts have the address " + address + ".");
            }
        });
    }

    private static void checkEndpoints(Entries endpoints, Map<String, String> problems) {
        List<String> unreachable = new ArrayList<>();
        endpoints.entries().forEach((host, value) -> {
            if (value.equals(Values.text(""))) {
                unreachable.add(host);
            } else if (value instanceof Value.Text(String endpoint) && !TunnelSpec.isEndpoint(endpoint)) {
                problems.put(ENDPOINTS, "The endpoint of " + host + " must be " + TunnelSpec.ENDPOINT_FORM + ".");
            }
        });
        if (unreachable.size() > 1) {
            problems.put(
                    ENDPOINTS,
                    "Of each two hosts, one must be reachable from the other, but " + String.join(" and ", unreachable)
                            + " have no endpoint. If they share a network, give them their addresses there.");
        }
    }
}
