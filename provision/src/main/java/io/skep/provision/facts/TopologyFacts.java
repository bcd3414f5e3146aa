package io.skep.provision.facts;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Typed views of resources that other modules define, such as hosts, nodes, networks and services.
 * Each record has only the fields that the provision module reads.
 */
public final class TopologyFacts {
    private TopologyFacts() {}

    /** A host's spec ({@code driver}, {@code settings}) or outputs ({@code port}, {@code key}). */
    public record Host(String driver, DriverSettings settings, Optional<Long> port, String key) {
        private static final SpecReader<Host> READER = SpecReader.of(Host.class);

        /**
         * The settings of a host's driver. The address stays a {@link Value}, so that a caller can
         * tell whether it is sensitive and keep it out of messages.
         */
        public record DriverSettings(Value address) {}

        public static Host of(Entries values) {
            return READER.read(values);
        }
    }

    /** A swarm node's spec, or its outputs, which have {@code role} and {@code address}. */
    public record SwarmNode(
            MaybeKnown<String> role,
            Optional<String> address,
            MaybeKnown<String> advertiseAddr,
            @Named("advertise_addr") Value rawAdvertiseAddr,
            MaybeKnown<String> listenAddr,
            MaybeKnown<String> dataPathAddr) {
        private static final SpecReader<SwarmNode> READER = SpecReader.of(SwarmNode.class);

        public static SwarmNode of(Entries values) {
            return READER.read(values);
        }

        public boolean isManager() {
            return role.is("manager");
        }

        /** Returns whether the node chooses an address, whose interface a host setting may have to create first. */
        public boolean choosesAddress() {
            return !(rawAdvertiseAddr instanceof Value.Nothing)
                    || listenAddr.known().isPresent()
                    || dataPathAddr.known().isPresent();
        }

        public boolean isWorker() {
            return role.is("worker");
        }
    }

    /** The swarm's spec. */
    public record Swarm(
            @Named("data_path_port") MaybeKnown<Integer> givenDataPathPort,
            PartlyKnown<List<String>> defaultAddrPool,
            MaybeKnown<Boolean> encryptDataPath) {
        public static final Address ADDRESS = Address.of(Kinds.SWARM, "cluster");

        private static final SpecReader<Swarm> READER = SpecReader.of(Swarm.class);

        /**
         * Returns the port for overlay traffic, or Docker's default if it is unset or still
         * unknown.
         */
        public int dataPathPort() {
            return givenDataPathPort.known().filter(port -> port > 0).orElse(4789);
        }

        /** Returns the swarm of a topology, with Docker's defaults if it declares none. */
        public static Swarm in(Map<Address, Resource> resources) {
            Resource swarm = resources.get(ADDRESS);
            return READER.read(swarm == null ? Entries.NONE : swarm.spec());
        }
    }

    /** The spec of a network or a config network. */
    public record Network(
            @Default("overlay") MaybeKnown<String> driver,

            MaybeKnown<Boolean> ingress,
            MaybeKnown<Boolean> encrypted,
            MaybeKnown<String> subnet,
            Value gateway,
            PartlyKnown<Map<String, String>> options,
            @Named("pool") List<Pool> pools) {
        private static final SpecReader<Network> READER = SpecReader.of(Network.class);

        public static Network of(Entries spec) {
            return READER.read(spec);
        }

        public boolean isOverlay() {
            return driver.mayBe("overlay");
        }

        public boolean hasIpv6Subnet() {
            return Stream.concat(
                            subnet.known().stream(), pools.stream().flatMap(pool -> pool.subnet().known().stream()))
                    .anyMatch(text -> text.contains(":"));
        }

        /** Returns whether this is a macvlan or layer 2 ipvlan network with a subnet that has no gateway set. */
        public boolean lacksExternalGateway() {
            return options.known().containsKey("parent")
                    && !options.known().getOrDefault("ipvlan_mode", "").startsWith("l3")
                    && Stream.concat(
                                    subnet.known().stream().map(_ -> gateway),
                                    pools.stream().map(Pool::gateway))
                            .anyMatch(Value.NOTHING::equals);
        }
    }

    /** A network's {@code pool} block. */
    public record Pool(MaybeKnown<String> subnet, Value gateway) {}

    /** The {@code log} block of a service or the swarm. */
    public record Log(PartlyKnown<Entries> options) {
        private static final SpecReader<Owner> READER = SpecReader.of(Owner.class);

        private record Owner(Log log) {}

        public static Log in(Entries spec) {
            return READER.read(spec).log();
        }
    }

    /** A service's spec. */
    public record Service(
            Value image,
            PartlyKnown<List<String>> constraints,
            @Named("mount") List<Mount> mounts,
            @Named("port") List<Port> ports,
            MaybeKnown<String> endpointMode,
            Value networks,
            @Named("network") Value networkBlocks,
            PartlyKnown<Entries> sysctls) {
        private static final SpecReader<Service> READER = SpecReader.of(Service.class);

        public record Mount(MaybeKnown<String> source) {}

        /**
         * A service's {@code port} block. The published port and the protocol stay {@link Value}s,
         * so that a caller can tell whether they are sensitive and keep them out of messages.
         */
        public record Port(MaybeKnown<String> mode, Value published, Value protocol) {}

        public static Service of(Entries spec) {
            return READER.read(spec);
        }

        /** Returns the image, unless it is sensitive or unknown until apply. */
        public Optional<String> plainImage() {
            return image instanceof Value.Text(String text) ? Optional.of(text) : Optional.empty();
        }

        /**
         * Returns whether the service has placement constraints, or its constraints are still
         * unknown.
         */
        public boolean mayBeConstrained() {
            return !constraints.known().isEmpty() || !constraints.isComplete();
        }

        /** Returns whether the service mounts the engine's socket, or the directory that holds it. */
        public boolean mountsEngineSocket() {
            return mounts.stream()
                    .anyMatch(mount -> mount.source().known().orElse("").matches("(/var)?/run(/|/docker\\.sock)?"));
        }

        public boolean setsInterfaceSysctl() {
            return sysctls.known().entries().keySet().stream()
                    .anyMatch(key -> key.matches("net\\.\\w+\\.\\w+\\.eth\\d+\\..+"));
        }

        /** Returns whether the service may get a virtual IP, which it does on each of its networks. */
        public boolean mayHaveVirtualIp() {
            return !endpointMode.is("dnsrr") && !(isEmpty(networks) && isEmpty(networkBlocks));
        }

        private static boolean isEmpty(Value list) {
            return list instanceof Value.Nothing
                    || (list instanceof Value.Items(var items) && items.isEmpty())
                    || (list instanceof Value.Unique(var members) && members.isEmpty());
        }

        public boolean usesRoutingMesh() {
            return ports.stream().anyMatch(port -> !port.mode().is("host"));
        }
    }
}
