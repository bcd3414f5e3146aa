package io.skep.swarm.service.spec;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.document.ServiceMode;
import io.skep.swarm.secret.ContentKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The fields of a service that code asks about. The others only pass through {@link ServiceDocument}. A field that is
 * unknown until apply has its default. A {@code raw} component holds a field as it is, to tell whether it is unknown or
 * sensitive.
 */
public record ServiceSpec(
        String image,
        ImagePolicy resolveImage,
        boolean registryAuth,
        ServiceMode mode,
        long replicas,
        Optional<Long> maxConcurrent,
        Optional<String> schedule,
        Optional<String> timeZone,
        Map<String, String> env,
        Map<String, String> ulimits,
        String endpointMode,
        @Named("networks") List<String> plainNetworks,
        @Named("network") List<Attachment> attachments,
        @Named("port") List<Port> ports,
        @Named("mount") List<Mount> mounts,
        @Named("secret") List<ContentFile> secrets,
        @Named("config") List<ContentFile> configs,
        List<String> constraints,
        List<String> platforms,
        long maxPerNode,
        Resources resources,
        Update update,
        Optional<Restart> restart,
        Health health,
        Privileges privileges,
        Optional<Log> log,
        @Named("wait") Duration progressTimeout,
        Duration stopGracePeriod,
        Map<String, String> labels,
        @Named("image") Value rawImage,
        @Named("replicas") Value rawReplicas,
        @Named("mount") Value rawMounts,
        @Named("constraints") Value rawConstraints,
        @Named("platforms") Value rawPlatforms) {

    private static final SpecReader<ServiceSpec> READER = SpecReader.of(ServiceSpec.class, ServiceSchema.SCHEMA);

    /** A {@code network} block. */
    public record Attachment(String source, List<String> aliases, Map<String, String> options) {
        private static final SpecReader<Attachment> READER = SpecReader.of(Attachment.class, ServiceSchema.NETWORK);

        static Attachment of(Entries block) {
            return READER.read(block);
        }
    }

    /** A {@code port} block. {@code published} is empty if the swarm chooses the port. */
    public record Port(long target, Optional<Long> published, String protocol, String mode) {
        /** The order in which a spec has its ports, and in which they are sent to the engine. */
        public static final Comparator<Port> ORDER = Comparator.comparingLong(Port::target)
                .thenComparing(port -> port.published().orElse(0L))
                .thenComparing(Port::protocol);

        private static final SpecReader<Port> READER = SpecReader.of(Port.class, ServiceSchema.PORT);

        public static Port of(Entries block) {
            return READER.read(block);
        }

        /** Returns whether the port is published only where a task runs, instead of through the routing mesh. */
        public boolean isHostMode() {
            return mode.equals("host");
        }

        /** The engine keeps host-mode ports in a map by target and protocol, so it publishes only the last of such ports. */
        public boolean sharesHostTargetWith(Port other) {
            return isHostMode() && other.isHostMode() && target == other.target && protocol.equals(other.protocol);
        }
    }

    /** A {@code mount} block. */
    public record Mount(
            String type,
            Optional<String> source,
            String target,
            boolean readOnly,
            VolumeOptions volume,
            @Named("source") Value rawSource) {
        private static final SpecReader<Mount> READER = SpecReader.of(Mount.class, MountFields.SCHEMA);

        public static Mount of(Entries block) {
            return READER.read(block);
        }

        public boolean isClusterVolume() {
            return type.equals("cluster");
        }
    }

    public record VolumeOptions(String driver, Map<String, String> options) {}

    /** A {@code secret} or {@code config} block. */
    public record ContentFile(String source, Optional<String> target, String uid, String gid, String mode) {
        private static final SpecReader<ContentFile> READER =
                SpecReader.of(ContentFile.class, ServiceSchema.SECRET_FILE);

        public static ContentFile of(Entries block) {
            return READER.read(block);
        }
    }

    public record Resources(Reservations reservations) {}

    public record Reservations(Value cpus, long memory, Entries generic) {
        /** Returns the reserved CPU, in billionths of a CPU. */
        public long nanoCpus() {
            return Values.revealed(cpus) instanceof Value.Numeric count
                    ? count.number().movePointRight(9).longValue()
                    : 0;
        }
    }

    public record Update(long parallelism, String order) {
        /** Returns whether a new task starts before the old one stops. */
        public boolean startsFirst() {
            return order.equals("start-first");
        }
    }

    public record Restart(Value condition) {}

    public record Health(List<String> command) {}

    public record Privileges(CredentialSpec credentialSpec) {}

    public record CredentialSpec(Optional<String> config) {}

    public record Log(Optional<String> driver) {}

    public static ServiceSpec of(Entries spec) {
        return READER.read(spec);
    }

    /** Returns the ports of which no part is sensitive or unknown until apply, in the order in which the engine gets them. */
    public static List<Port> plainPorts(Entries spec) {
        return ServiceBlocks.of(spec).port().stream()
                .filter(port -> !OpaqueValues.containsUnknown(port) && !OpaqueValues.containsSecret(port))
                .map(Port::of)
                .sorted(Port.ORDER)
                .toList();
    }

    /** Returns whether the service comes from a Compose file, which cannot set skep's own fields. */
    public boolean isInStack() {
        return labels.containsKey(StackNames.NAMESPACE_LABEL);
    }

    /** Returns the image, unless it is sensitive or unknown until apply. */
    public Optional<String> plainImage() {
        return rawImage instanceof Value.Text(String text) ? Optional.of(text) : Optional.empty();
    }

    /** Returns the number of replicas, or empty for a global service and for a number that is not known yet. */
    public Optional<Long> knownReplicas() {
        return !mode.isGlobal() && Values.revealed(rawReplicas) instanceof Value.Numeric
                ? Optional.of(replicas)
                : Optional.empty();
    }

    /** Returns the condition in the {@code restart} block, or empty if there is no block or it is not known yet. */
    public Optional<String> restartCondition() {
        return restart.flatMap(block -> Values.revealed(block.condition()) instanceof Value.Text(String text)
                ? Optional.of(text)
                : Optional.empty());
    }

    /** Returns whether the service is meant to keep any task running. */
    public boolean hasLastingTasks() {
        return !mode.isJob() && (mode.isGlobal() || replicas > 0);
    }

    /** Returns whether the service's name resolves to a virtual IP, and not to its tasks. */
    public boolean hasVirtualIp() {
        return endpointMode.equals("vip");
    }

    /** Returns the ports that are published through the routing mesh. */
    public List<Port> ingressPorts() {
        return ports.stream()
                .filter(port -> !port.isHostMode())
                .sorted(Port.ORDER)
                .toList();
    }

    /** Returns the references to networks, without duplicates. */
    public List<String> networkReferences() {
        return Stream.concat(plainNetworks.stream(), attachments.stream().map(Attachment::source))
                .distinct()
                .toList();
    }

    /** Returns the networks that the service refers to. */
    public List<Address> networks() {
        return networkReferences().stream()
                .filter(reference -> !reference.isEmpty()) // It is unknown until apply.
                .map(reference -> Address.parseReference(Kinds.NETWORK, reference))
                .toList();
    }

    Optional<Attachment> attachment(String reference) {
        return attachments.stream()
                .filter(block -> block.source().equals(reference))
                .findFirst();
    }

    public List<ContentFile> files(ContentKind kind) {
        return kind == ContentKind.SECRET ? secrets : configs;
    }

    /** Returns the references to secrets or configs, in order. The credential spec's config comes last. */
    public List<String> contentReferences(ContentKind kind) {
        List<String> references = new ArrayList<>();
        files(kind).stream()
                .map(ContentFile::source)
                .filter(source -> !source.isEmpty())
                .forEach(references::add);
        if (kind == ContentKind.CONFIG) {
            privileges.credentialSpec().config().ifPresent(references::add);
        }
        return references;
    }

    /** Returns the secrets and configs that the service refers to. */
    public SortedSet<Address> contents() {
        SortedSet<Address> contents = new TreeSet<>();
        for (ContentKind kind : ContentKind.values()) {
            contentReferences(kind).forEach(source -> contents.add(Address.parseReference(kind.keyword(), source)));
        }
        return contents;
    }
}
