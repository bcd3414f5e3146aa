package io.skep.provision.facts;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The fields that this module reads from the resources of other modules. */
public final class TopologyFacts {
    private TopologyFacts() {}

    /** A host's spec ({@code driver}, {@code settings}) or outputs ({@code port}, {@code key}). */
    public record Host(String driver, DriverSettings settings, Optional<Long> port, String key) {
        private static final SpecReader<Host> READER = SpecReader.of(Host.class);

        /** The address is a {@link Value} so that a message can leave out a sensitive one. */
        public record DriverSettings(Value address) {}

        public static Host of(Entries values) {
            return READER.read(values);
        }
    }

    /** A swarm node's spec, or its outputs, which have {@code role} and {@code address}. */
    public record SwarmNode(
            Optional<String> role,
            Optional<String> address,
            Optional<String> advertiseAddr,
            @Named("advertise_addr") Value rawAdvertiseAddr,
            Optional<String> listenAddr,
            Optional<String> dataPathAddr) {
        private static final SpecReader<SwarmNode> READER = SpecReader.of(SwarmNode.class);

        public static SwarmNode of(Entries values) {
            return READER.read(values);
        }

        public boolean isManager() {
            return role.equals(Optional.of("manager"));
        }

        public boolean isWorker() {
            return role.equals(Optional.of("worker"));
        }
    }

    /** The swarm's spec. */
    public record Swarm(int dataPathPort, List<String> defaultAddrPool) {
        private static final SpecReader<Swarm> READER = SpecReader.of(Swarm.class);

        public Swarm {
            dataPathPort = dataPathPort > 0 ? dataPathPort : 4789;
        }

        /** Returns the swarm of a topology, with Docker's defaults if it declares none. */
        public static Swarm in(Map<Address, Resource> resources) {
            Resource swarm = resources.get(Address.of(Kinds.SWARM, "cluster"));
            return READER.read(swarm == null ? Entries.NONE : swarm.spec());
        }
    }

    /** The spec of a network or a config network. */
    public record Network(
            @Default("overlay") String driver,
            Optional<Long> mtu,
            @Named("mtu") Value rawMtu,
            boolean ingress,
            boolean encrypted,
            Optional<String> subnet,
            Value gateway,
            Map<String, String> options,
            @Named("pool") List<Pool> pools) {
        private static final SpecReader<Network> READER = SpecReader.of(Network.class);

        public static Network of(Entries spec) {
            return READER.read(spec);
        }

        public boolean isOverlay() {
            return driver.equals("overlay");
        }

        public boolean hasIpv6Subnet() {
            return Stream.concat(subnet.stream(), pools.stream().map(Pool::subnet))
                    .anyMatch(text -> text.contains(":"));
        }

        /** Returns whether it is a macvlan or layer 2 ipvlan network, and has a subnet that names no gateway. */
        public boolean lacksExternalGateway() {
            return options.containsKey("parent")
                    && !options.getOrDefault("ipvlan_mode", "").startsWith("l3")
                    && Stream.concat(
                                    subnet.stream().map(_ -> gateway),
                                    pools.stream().map(Pool::gateway))
                            .anyMatch(Value.NOTHING::equals);
        }
    }

    /** A network's {@code pool} block. */
    public record Pool(String subnet, Value gateway) {}

    /** The {@code log} block of a service or the swarm. */
    public record Log(Entries options) {
        private static final SpecReader<Log> READER = SpecReader.of(Log.class);

        public static Log in(Entries spec) {
            return READER.read(spec.get("log") instanceof Entries log ? log : Entries.NONE);
        }
    }

    /** A service's spec. */
    public record Service(
            @Named("mount") List<Mount> mounts,
            @Named("port") List<Port> ports,
            Entries sysctls) {
        private static final SpecReader<Service> READER = SpecReader.of(Service.class);

        public record Mount(String source) {}

        public record Port(String mode) {}

        public static Service of(Entries spec) {
            return READER.read(spec);
        }

        /** Returns whether it mounts the engine's socket, or the directory that holds it. */
        public boolean mountsEngineSocket() {
            return mounts.stream().anyMatch(mount -> mount.source().matches("(/var)?/run(/|/docker\\.sock)?"));
        }

        public boolean setsInterfaceSysctl() {
            return sysctls.entries().keySet().stream().anyMatch(key -> key.matches("net\\.\\w+\\.\\w+\\.eth\\d+\\..+"));
        }

        public boolean usesRoutingMesh() {
            return ports.stream().anyMatch(port -> !port.mode().equals("host"));
        }
    }
}
