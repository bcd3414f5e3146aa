package io.skep.provision.firewall;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.NestedBlockType;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.TopologyFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The {@code firewall} block inside a host, and the resources that follow from it. */
public final class FirewallBlock implements NestedBlockType {

    static final String SSH_FROM = "ssh_from";
    static final String ALLOW = "allow";
    static final String PORTS = "ports";
    static final String PROTOCOLS = "protocols";
    static final String FROM = "from";

    // skep derives the following attributes.
    static final String STATUS = "status";
    static final String SWARM_PORTS = "swarm_ports";
    static final String TLS_PORT = "tls_port";
    static final String MEMBER = "member";

    static final Value ACTIVE = Values.text("active");

    private static final Type STRINGS = new Type.ListOf(new Type.Text(), /* ordered= */ false);
    private static final Pattern WITH_PORT = Pattern.compile("(?:\\[.*]|[^:]*):(\\d{1,5})");

    private static final Schema ALLOW_SCHEMA = Schema.of(
            Attribute.optional(PORTS, STRINGS, "The ports to open, such as \"80\", \"53/udp\" or \"8000-8100\"."),
            Attribute.optional(
                    PROTOCOLS, STRINGS, "The IP protocols without ports to admit: " + IpProtocol.names() + "."),
            Attribute.optional(FROM, STRINGS, "The addresses or CIDR blocks that may reach them. Default: any."));

    /** The schema of the block. */
    static final Schema SCHEMA = withAllowBlocks(Schema.of(Attribute.optional(
            SSH_FROM,
            STRINGS,
            "The addresses or CIDR blocks that may reach SSH and the engine's TLS port. Default: any.")));

    /** Returns a schema that also takes {@code allow} blocks, which {@link #problems} checks. */
    public static Schema withAllowBlocks(Schema schema) {
        return schema.withBlock(ALLOW, /* required= */ false, /* repeated= */ true, ALLOW_SCHEMA);
    }

    @Override
    public String name() {
        return FirewallType.KIND;
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public Set<String> kinds() {
        return Set.of(FirewallType.KIND, MemberType.KIND, Kinds.SWARM_FIREWALL);
    }

    @Override
    public Resource resource(EvaluatedBlock host, Entries body) {
        SourceRange range = range(host);
        for (String problem : problems(body)) {
            host.diagnostics().error("Invalid firewall settings", host.address() + ": " + problem + ".", range);
        }
        // The firewall does not wait for the engine's dependencies.
        TreeSet<Address> dependencies = new TreeSet<>(host.dependencies());
        dependencies.removeIf(dependency -> !dependency.is(Kinds.HOST));
        dependencies.add(host.address());
        return new Resource(
                host.address().as(FirewallType.KIND), body.with(STATUS, ACTIVE), dependencies, range.toString());
    }

    /**
     * Adds the ports of each host's engine and node to its firewall. If any member of the swarm has a firewall, also
     * adds a {@link MemberType} resource for every member.
     */
    public static void addImpliedResources(SortedMap<Address, Resource> resources) {
        List<Resource> firewalls = ofKinds(resources, Set.of(FirewallType.KIND));
        if (firewalls.isEmpty()) {
            return;
        }
        List<Resource> members = ofKinds(resources, Set.of(Kinds.NODE, Kinds.LEGACY_SWARM));
        Set<Address> memberFirewalls = members.stream()
                .map(member -> member.address().as(FirewallType.KIND))
                .filter(firewall -> resources.get(firewall) != null)
                .collect(Collectors.toSet());
        for (Resource firewall : firewalls) {
            Address address = firewall.address();
            Entries ports = Entries.NONE
                    .with(SWARM_PORTS, swarmPorts(resources, address.node()))
                    .with(TLS_PORT, tlsPort(resources, address.engine()));
            Entries spec =
                    firewall.spec().overlaidWith(ports).with(MEMBER, Values.bool(memberFirewalls.contains(address)));
            resources.put(address, firewall.withSpec(spec).dependingOnOriginsOf(ports));
        }
        if (!memberFirewalls.isEmpty()) {
            List<Resource> tunnels = ofKinds(resources, Set.of(Kinds.WIREGUARD));
            members.stream()
                    .map(node -> MemberType.resource(node, tunnels))
                    .forEach(member -> resources.put(member.address(), member));
        }
    }

    /**
     * Returns whether a host's firewall is certain to block a range of ports for all clients. Returns
     * false if the host has no firewall.
     */
    public static boolean closes(
            SortedMap<Address, Resource> resources, Address host, String protocol, int first, int last) {
        Resource firewall = resources.get(host.as(FirewallType.KIND));
        return firewall != null
                && !OpaqueValues.containsUnknown(firewall.spec().get(ALLOW))
                && !FirewallSpec.of(firewall.spec()).opens(new FirewallPort(protocol, first, last));
    }

    /** Describes what is wrong with the values that are known. Sensitive values are not quoted. */
    public static List<String> problems(Entries spec) {
        List<String> problems = new ArrayList<>();
        checkSources(spec, SSH_FROM, problems);
        for (Value item : Values.itemsOf(spec, ALLOW)) {
            if (!(Values.revealed(item) instanceof Entries allow)) {
                continue;
            }
            checkSources(allow, FROM, problems);
            check(
                    allow,
                    PORTS,
                    text -> FirewallPort.parse(text).isPresent(),
                    "a port or range from 1 to 65535, such as \"80\", \"53/udp\" or \"8000-8100\"",
                    problems);
            check(
                    allow,
                    PROTOCOLS,
                    text -> IpProtocol.parse(text).isPresent(),
                    "one of " + IpProtocol.names(),
                    problems);
            if (listsNothing(allow, PORTS) && listsNothing(allow, PROTOCOLS)) {
                problems.add("ports is empty. List a port, set protocols, or remove the allow block");
            }
        }
        return problems;
    }

    private static void checkSources(Entries block, String attribute, List<String> problems) {
        check(
                block,
                attribute,
                text -> Cidr.parseBlockOrAddress(text).isPresent(),
                "an IP address or a CIDR block, such as \"203.0.113.0/24\"",
                problems);
        // A list that is empty by accident must not open the port to everyone.
        if (isEmptyList(block, attribute)) {
            problems.add(attribute + " is empty. List a source, or omit " + attribute + " to allow any");
        }
    }

    private static void check(
            Entries block, String attribute, Predicate<String> isValid, String expected, List<String> problems) {
        for (Value item : Values.itemsOf(block, attribute)) {
            Value value = Values.revealed(item);
            if (value instanceof Value.Nothing) {
                problems.add(attribute + " contains null");
            } else if (value instanceof Value.Text(String text) && !isValid.test(text)) {
                boolean sensitive = item instanceof Value.Secret || block.get(attribute) instanceof Value.Secret;
                problems.add((sensitive ? "a sensitive value" : "\"" + text + "\"") + " in " + attribute + " is not "
                        + expected);
            }
        }
    }

    private static boolean listsNothing(Entries block, String attribute) {
        return block.get(attribute) instanceof Value.Nothing || isEmptyList(block, attribute);
    }

    private static boolean isEmptyList(Entries block, String attribute) {
        Value value = Values.revealed(block.get(attribute));
        return (value instanceof Value.Items || value instanceof Value.Unique)
                && Values.itemsOf(block, attribute).isEmpty();
    }

    /**
     * Returns the swarm ports to open for a node, or {@link Value#NOTHING} if the host is not in
     * the swarm. Workers open the manager port too, so that a promotion needs no change to the
     * firewall.
     */
    public static Value swarmPorts(SortedMap<Address, Resource> resources, Address address) {
        Resource node = resources.get(address);
        if (node == null) {
            return Value.NOTHING;
        }
        String port = TopologyFacts.SwarmNode.of(node.spec())
                .listenAddr()
                .known()
                .map(WITH_PORT::matcher)
                .filter(Matcher::matches)
                .map(matcher -> matcher.group(1))
                .orElse("2377");
        Value manager = ifUnknown(node.spec().get("listen_addr"), "\"${try(regex(port, value)[0], 2377)}/tcp\"")
                .orElse(Values.text(port + "/tcp"));
        Value dataPath = Optional.ofNullable(resources.get(Address.of(Kinds.SWARM, "cluster")))
                .flatMap(swarm -> ifUnknown(swarm.spec().get("data_path_port"), "\"${coalesce(value, 4789)}/udp\""))
                .orElse(Values.text(TopologyFacts.Swarm.in(resources).dataPathPort() + "/udp"));
        return new Value.Items(List.of(manager, Values.text("7946/tcp"), Values.text("7946/udp"), dataPath));
    }

    private static Value tlsPort(SortedMap<Address, Resource> resources, Address address) {
        Resource engine = resources.get(address);
        if (engine == null) {
            return Value.NOTHING;
        }
        return ifUnknown(
                        Values.entriesOf(engine.spec(), EngineSpec.TLS).get(EngineSpec.LISTEN),
                        "value == null ? null : try(tonumber(regex(port, value)[0]), 2376)")
                .or(() -> EngineSpec.of(engine.spec()).listenAddress().map(listen -> Values.number(listen.port())))
                .orElse(Value.NOTHING);
    }

    /**
     * Defers the computation of a port whose input comes from a provider and is unknown until
     * apply. Returns empty for any other input.
     *
     * @param expression the HCL expression to evaluate at apply. In it, {@code value} is the input,
     *     and {@code port} is a regular expression that captures the port of an address.
     */
    private static Optional<Value> ifUnknown(Value value, String expression) {
        return value instanceof Value.Later later && later.origins().stream().allMatch(Value.Origin::isFromProvider)
                ? Optional.of(new Value.Later(
                        new Value.Source(
                                expression,
                                Entries.NONE.with("value", value).with("port", Values.text("^" + WITH_PORT + "$"))),
                        later.origins()))
                : Optional.empty();
    }

    private static List<Resource> ofKinds(SortedMap<Address, Resource> resources, Set<String> kinds) {
        return resources.values().stream()
                .filter(resource -> kinds.contains(resource.address().kind()))
                .toList();
    }
}
