package io.skep.swarm.service.spec;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.ServiceMode;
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
 * A typed view of a service's spec, with the fields that skep's own logic reads. All other fields are only copied to
 * and from the engine by {@link ServiceDocument}.
 *
 * <p>A {@code raw} component holds a field unconverted, so that a caller can see whether it is sensitive or what it
 * depends on. A {@code given} component may be unknown. The method without that prefix, such as {@link #mode}, returns
 * what a plan should assume.
 *
 * @param plainNetworks the {@code networks} attribute, which lists networks without aliases or options
 * @param attachments the {@code network} blocks
 */
public record ServiceSpec(
        MaybeKnown<String> image,
        MaybeKnown<ImagePolicy> resolveImage,
        MaybeKnown<Boolean> registryAuth,
        @Named("mode") MaybeKnown<ServiceMode> givenMode,
        MaybeKnown<Long> replicas,
        MaybeKnown<Long> maxConcurrent,
        Optional<String> schedule,
        Optional<String> timeZone,
        PartlyKnown<Map<String, String>> env,
        PartlyKnown<Map<String, String>> ulimits,
        MaybeKnown<String> endpointMode,
        @Named("networks") PartlyKnown<List<String>> plainNetworks,
        @Named("network") List<Attachment> attachments,
        @Named("port") List<Port> ports,
        @Named("mount") List<Mount> mounts,
        @Named("secret") List<ContentFile> secrets,
        @Named("config") List<ContentFile> configs,
        @Named("constraints") PartlyKnown<List<String>> givenConstraints,
        PartlyKnown<List<String>> platforms,
        MaybeKnown<Long> maxPerNode,
        Resources resources,
        Update update,
        Update rollback,
        Dns dns,
        Optional<Restart> restart,
        Health health,
        Privileges privileges,
        Optional<Log> log,
        @Named("wait") MaybeKnown<Duration> progressTimeout,
        MaybeKnown<Duration> stopGracePeriod,
        PartlyKnown<Map<String, String>> labels,
        @Named("image") Value rawImage,

        @Named("mount") Value rawMounts,
        @Named("constraints") Value rawConstraints) {

    private static final SpecReader<ServiceSpec> READER = SpecReader.of(ServiceSpec.class, ServiceSchema.SCHEMA);

    /** A {@code network} block. */
    public record Attachment(
            MaybeKnown<String> source, PartlyKnown<List<String>> aliases, PartlyKnown<Map<String, String>> options) {
        private static final SpecReader<Attachment> READER = SpecReader.of(Attachment.class, ServiceSchema.NETWORK);

        static Attachment of(Entries block) {
            return READER.read(block);
        }
    }

    /** A {@code port} block. {@code published} is empty if the swarm chooses the port. */
    public record Port(
            MaybeKnown<Long> target, MaybeKnown<Long> published, MaybeKnown<String> protocol, MaybeKnown<String> mode) {
        /** The order in which a spec has its ports, and in which they are sent to the engine. */
        public static final Comparator<Port> ORDER = Comparator.<Port>comparingLong(
                        port -> port.target().known().orElse(0L))
                .thenComparing(port -> port.published().known().orElse(0L))
                .thenComparing(port -> port.protocol().known().orElse(""));

        private static final SpecReader<Port> READER = SpecReader.of(Port.class, ServiceSchema.PORT);

        public static Port of(Entries block) {
            return READER.read(block);
        }

        /** Returns whether the port is published only where a task runs, instead of through the routing mesh. */
        public boolean isHostMode() {
            return mode.is("host");
        }

        /**
         * Returns whether both ports are in host mode and have the same target and protocol. The engine keeps host-mode
         * ports in a map with that key, so it publishes only the last of them.
         */
        public boolean sharesHostTargetWith(Port other) {
            return isHostMode()
                    && other.isHostMode()
                    && target.get().equals(other.target.get())
                    && protocol.is(other.protocol.get());
        }
    }

    /** A {@code mount} block. */
    public record Mount(
            @Named("type") MaybeKnown<String> givenType,
            MaybeKnown<String> source,
            MaybeKnown<String> target,
            MaybeKnown<Boolean> readOnly,
            VolumeOptions volume,
            @Named("source") Value rawSource) {
        private static final SpecReader<Mount> READER = SpecReader.of(Mount.class, MountFields.SCHEMA);

        public static Mount of(Entries block) {
            return READER.read(block);
        }

        /** Returns the type. One that is not known yet counts as a volume, so that a plan takes care of the data that it may hold. */
        public String type() {
            return givenType.known().orElse("volume");
        }

        public boolean isClusterVolume() {
            return givenType.is("cluster");
        }
    }

    public record VolumeOptions(MaybeKnown<String> driver, PartlyKnown<Map<String, String>> options) {}

    /** A {@code secret} or {@code config} block. */
    public record ContentFile(
            MaybeKnown<String> source,
            MaybeKnown<String> target,
            MaybeKnown<String> uid,
            MaybeKnown<String> gid,
            MaybeKnown<String> mode) {
        private static final SpecReader<ContentFile> READER =
                SpecReader.of(ContentFile.class, ServiceSchema.SECRET_FILE);

        public static ContentFile of(Entries block) {
            return READER.read(block);
        }
    }

    public record Resources(Reservations reservations) {}

    public record Reservations(Value cpus, MaybeKnown<Long> memory, PartlyKnown<Entries> generic) {
        /** Returns the reserved CPU, in billionths of a CPU. */
        public long nanoCpus() {
            return Values.revealed(cpus) instanceof Value.Numeric count
                    ? count.number().movePointRight(9).longValue()
                    : 0;
        }
    }

    public record Update(MaybeKnown<Long> parallelism, MaybeKnown<String> order) {
        /** Returns whether a new task starts before the old one stops. */
        public boolean startsFirst() {
            return order.is("start-first");
        }
    }

    public record Restart(MaybeKnown<String> condition, MaybeKnown<Long> maxAttempts) {}

    /** The servers are a {@link Value} so that a message can leave out a sensitive one. */
    public record Dns(Value servers) {}

    public record Health(PartlyKnown<List<String>> command) {}

    public record Privileges(CredentialSpec credentialSpec) {}

    public record CredentialSpec(MaybeKnown<String> config) {}

    public record Log(MaybeKnown<String> driver) {}

    public static ServiceSpec of(Entries spec) {
        return READER.read(spec);
    }

    /** Returns the mode. One that is not known yet counts as replicated, so that a plan expects tasks that last and can move. */
    public ServiceMode mode() {
        return givenMode.known().orElse(ServiceMode.REPLICATED);
    }

    /** Returns the constraints that are known at plan time. An unknown constraint can only rule out more nodes. */
    public List<String> constraints() {
        return givenConstraints.known();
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
        return labels.known().containsKey(OwnerLabels.STACK);
    }

    /** Returns the name of the service's stack in Docker, or an empty string. */
    public String stack() {
        return labels.known().getOrDefault(OwnerLabels.STACK, "");
    }

    /** Returns whether sending this spec to the swarm starts tasks. A scheduled job waits for its time. */
    public boolean startsTasksAtOnce() {
        return schedule.isEmpty() && !knownReplicas().equals(Optional.of(0L));
    }

    /** Returns the image, unless it is sensitive or unknown until apply. */
    public Optional<String> plainImage() {
        return rawImage instanceof Value.Text(String text) ? Optional.of(text) : Optional.empty();
    }

    /** Returns the number of replicas, or empty for a global service and for a number that is not known yet. */
    public Optional<Long> knownReplicas() {
        return replicas.known().filter(_ -> !mode().isGlobal());
    }

    /** Returns the condition in the {@code restart} block, or empty if there is no block or it is not known yet. */
    public Optional<String> restartCondition() {
        return restart.flatMap(block -> block.condition().known());
    }

    /** Returns whether the service is, or may be, meant to keep any task running. */
    public boolean hasLastingTasks() {
        return !mode().isJob() && (mode().isGlobal() || !replicas.is(0L));
    }

    /** Returns whether the service's name may resolve to a virtual IP, and not to its tasks. */
    public boolean hasVirtualIp() {
        return endpointMode.mayBe("vip");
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
        return Stream.concat(
                        plainNetworks.known().stream(),
                        attachments.stream().flatMap(block -> block.source().known().stream()))
                .distinct()
                .toList();
    }

    /** Returns the networks that the service refers to. */
    public List<Address> networks() {
        return networkReferences().stream()
                .map(reference -> Address.parseReference(Kinds.NETWORK, reference))
                .toList();
    }

    Optional<Attachment> attachment(String reference) {
        return attachments.stream()
                .filter(block -> block.source().is(reference))
                .findFirst();
    }

    public List<ContentFile> files(ContentKind kind) {
        return kind == ContentKind.SECRET ? secrets : configs;
    }

    /** Returns the references to secrets or configs, in order. The credential spec's config comes last. */
    public List<String> contentReferences(ContentKind kind) {
        List<String> references = new ArrayList<>();
        files(kind).stream().flatMap(file -> file.source().known().stream()).forEach(references::add);
        if (kind == ContentKind.CONFIG) {
            privileges.credentialSpec().config().known().ifPresent(references::add);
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
