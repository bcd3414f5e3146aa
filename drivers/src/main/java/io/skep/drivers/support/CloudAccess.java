package io.skep.drivers.support;

import static io.skep.drivers.support.DriverSchemas.BOOL;
import static io.skep.drivers.support.DriverSchemas.STRINGS;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.WHOLE;
import static io.skep.drivers.support.DriverSchemas.replacing;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.resource.CloudId;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings that cloud drivers share: how skep reaches a host, and what the host's firewall lets in. A driver's
 * settings record implements this with its components, and overrides what its cloud does differently.
 */
public interface CloudAccess {

    Attribute SSH_FROM =
            optional("ssh_from", STRINGS, "CIDR ranges that may connect by SSH, such as [\"198.51.100.7/32\"].");
    Attribute OPEN_PORTS = optional(
            "open_ports", STRINGS, "Ports open to the internet, such as \"443\", \"53/udp\" or \"30000-30100\".");
    Attribute USER =
            replacing("user", TEXT, Values.text("skep"), "The SSH user. Created if it does not exist in the image.");
    Attribute USER_DATA =
            optional("user_data", TEXT, "A cloud-config or script for the first boot, in addition to skep's own.");

    // These two have no default in the schema, which would change the specs of existing hosts.
    Attribute PORT =
            optional("port", WHOLE, "The port on which the image or user_data makes sshd listen. Default: 22.");
    Attribute PUBLIC_ADDRESS =
            replacing("public_address", BOOL, "Whether the host gets a public address. Default: true.");

    /** The settings of a host that a listing shows without a public address. */
    Entries PRIVATE_ONLY = Entries.NONE.with(PUBLIC_ADDRESS.name(), Values.bool(false));

    /** What swarm nodes need among themselves. Source: docs.docker.com/engine/swarm/swarm-tutorial. */
    List<Opening> SWARM = List.of(
            new Opening("swarm management", CloudPorts.of("tcp", 2377), List.of()),
            new Opening("swarm gossip", CloudPorts.of("tcp", 7946), List.of()),
            new Opening("swarm gossip", CloudPorts.of("udp", 7946), List.of()),
            new Opening("overlay networks", CloudPorts.of("udp", 4789), List.of()));

    /** Ports that some CIDR ranges may connect to or, if there are no sources, the hosts of the topology. */
    record Opening(String purpose, CloudPorts ports, List<String> sources) {}

    /** Returns a schema of the given attributes, the SSH port and the {@code jump} block. */
    static Schema schema(Attribute... attributes) {
        return Schema.of(attributes).withAttributes(List.of(PORT)).withBlock("jump", false, false, JumpHost.SCHEMA);
    }

    int port();

    Optional<JumpHost> jump();

    default boolean publicAddress() {
        return true;
    }

    default List<String> sshFrom() {
        return List.of();
    }

    default List<String> engineFrom() {
        return List.of();
    }

    default List<String> openPorts() {
        return List.of();
    }

    /** Returns the ranges from which {@code open_ports} may be reached. */
    default List<String> anywhere() {
        return List.of("0.0.0.0/0", "::/0");
    }

    /** Returns whether the cloud accepts an entry of {@code open_ports}. */
    default boolean accepts(CloudPorts ports) {
        return ports.first() > 0 && !ports.protocol().equals("sctp");
    }

    /** Returns whether the cloud accepts an entry of {@code ssh_from} or {@code engine_from}. */
    default boolean acceptsSource(String range) {
        return Cidr.parseBlockOrAddress(range).isPresent();
    }

    /** Describes what {@link #acceptsSource} accepts. */
    default String sourceSyntax() {
        return "a valid CIDR range";
    }

    default boolean usesPrivateAddress() {
        return !publicAddress() || jump().isPresent();
    }

    /** Returns whether skep connects through another host of the topology. */
    default boolean usesTopologyJumpHost() {
        return jump().filter(JumpHost::isInTopology).isPresent();
    }

    /** Returns what the host's firewall lets in, besides {@link #SWARM}. */
    default List<Opening> openings() {
        List<Opening> openings = new ArrayList<>();
        if (!sshFrom().isEmpty()) {
            openings.add(new Opening("SSH", CloudPorts.of("tcp", port()), sshFrom()));
        }
        if (usesTopologyJumpHost()) {
            openings.add(new Opening("SSH through another host", CloudPorts.of("tcp", port()), List.of()));
        }
        if (!engineFrom().isEmpty()) {
            openings.add(new Opening("engine", CloudPorts.of("tcp", 2376), engineFrom()));
        }
        for (String text : openPorts()) {
            CloudPorts.parse(text).ifPresent(ports -> openings.add(new Opening("open_ports", ports, anywhere())));
        }
        return openings;
    }

    /** Returns the problems of these settings, in a list that the caller may add to. */
    default List<String> accessProblems() {
        List<String> problems = new ArrayList<>();
        new TreeMap<>(Map.of("ssh_from", sshFrom(), "engine_from", engineFrom()))
                .reversed()
                .forEach((setting, ranges) -> ranges.stream()
                        .filter(range -> !acceptsSource(range))
                        .forEach(range -> problems.add(setting + ": \"" + range + "\" is not " + sourceSyntax()
                                + ". Use a value such as \"198.51.100.7/32\".")));
        for (String text : openPorts()) {
            if (CloudPorts.parse(text).filter(this::accepts).isEmpty()) {
                problems.add("open_ports: \"" + text
                        + "\" is not a valid port. Use a value such as \"443\", \"53/udp\" or \"8000-8010\".");
            }
        }
        if (port() < 1 || port() > 65535) {
            problems.add("port " + port() + " is not between 1 and 65535.");
        }
        if (jump().filter(jump -> jump.isInTopology() != jump.givenAddress().equals(Value.NOTHING))
                .isPresent()) {
            problems.add(
                    "jump: set exactly one of host (another host of the topology) and address (an external machine).");
        }
        return problems;
    }

    /** Returns the endpoint at one of the host's addresses, with the configured port and jump host. */
    default Endpoint sshEndpoint(Site site, String address, String user, Path key, HostTrust trust) {
        Endpoint direct = new Endpoint(address, port(), user, Optional.of(key), trust);
        return jump().flatMap(jump -> jump.routeTo(site, user, key))
                .map(direct::through)
                .orElse(direct);
    }

    /** Returns the endpoint of a host that skep logs in to with its generated key. */
    default Endpoint sshEndpoint(Site site, String address, String user, LoginKey key, String hostKey) {
        return sshEndpoint(site, address, user, key.file().toAbsolutePath(), new HostTrust.PublicKey(hostKey));
    }

    /** Returns a host that is ready if it has an endpoint and its key is on this machine. */
    static Found found(
            String id, Optional<Endpoint> endpoint, LoginKey key, Optional<String> privateAddress, Entries observed) {
        Optional<String> other =
                endpoint.flatMap(ssh -> privateAddress.filter(address -> !address.equals(ssh.address())));
        return new Found(id, endpoint.isPresent() && key.exists(), endpoint, other, observed);
    }

    /** Marks a host as not ready if its cloud firewall has been removed or cut down, so that an apply restores it. */
    static Found requiringFirewall(Found host, boolean isIntact) {
        Found marked =
                new Found(host.id(), host.ready() && isIntact, host.endpoint(), host.privateAddress(), host.settings());
        for (Map.Entry<CloudId, String> id : host.cloudIds().entrySet()) {
            marked = marked.with(id.getKey(), id.getValue());
        }
        return marked;
    }

    /** Returns the error for an existing host whose key is not on this machine. The clause continues the first sentence. */
    static UserError missingKey(HostTag tag, LoginKey key, String clause) {
        return new UserError(
                "The SSH key for host " + tag.name() + " is missing from " + key.file() + clause + ".",
                NextStep.manual("Restore the file. If it is lost and the host holds nothing that you need, erase and"
                        + " recreate the host with `skep apply -replace='" + tag.address() + "'`."));
    }

    /** Returns whether {@code ssh_from} is certain to name no range. */
    default boolean lacksSshFrom(Entries settings) {
        Value given = settings.get(SSH_FROM.name());
        return sshFrom().isEmpty() && !OpaqueValues.containsUnknown(given) && !OpaqueValues.containsSecret(given);
    }
}
