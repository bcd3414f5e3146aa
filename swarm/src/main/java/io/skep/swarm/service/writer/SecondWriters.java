package io.skep.swarm.service.writer;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses a plan that lets a second task write to local data which has had one writer: by the order {@code start-first}, or by more
 * replicas. A service that already runs that way is not refused.
 */
public final class SecondWriters implements PlanCheck {

    private static final String CORRUPTS = " at once. That corrupts a database.";

    /** Returns the data that the old and the new task both write to in an update or a rollback. */
    public static List<String> overlap(ServiceSpec service) {
        // With one task for each node, the new task cannot start on the node of the old one.
        return startingFirst(service).isEmpty() || service.maxPerNode().is(1L)
                ? List.of()
                : SoleWriter.exclusive(service);
    }

    private static List<String> startingFirst(ServiceSpec service) {
        return Stream.of(Map.entry("update", service.update()), Map.entry("rollback", service.rollback()))
                .filter(block -> block.getValue().startsFirst())
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<ServiceSpec> running = context.addresses(Kinds.SERVICE).stream()
                .flatMap(service -> context.valuesBefore(service).stream())
                .map(ServiceSpec::of)
                .toList();
        Set<String> hadOneWriter = running.stream()
                .filter(service -> !service.mode().isJob())
                .flatMap(service -> SoleWriter.written(service).stream())
                .collect(Collectors.toSet());
        running.stream().map(SecondWriters::sharedByReplicas).forEach(shared -> shared.forEach(hadOneWriter::remove));
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address address : context.desiredAddresses(Kinds.SERVICE)) {
            Change change = context.change(address);
            ServiceSpec before = ServiceSpec.of(context.valuesBefore(address).orElse(Entries.NONE));
            ServiceSpec after = change.valuesAfter().map(ServiceSpec::of).orElse(before);
            startFirst(context, address, before, after).ifPresent(warnings::add);
            if (change.builds()) {
                replicas(context, address, before, after, hadOneWriter).ifPresent(warnings::add);
            }
        }
        return warnings;
    }

    private static Optional<Diagnostic> startFirst(
            PlanContext context, Address address, ServiceSpec before, ServiceSpec after) {
        List<String> data = overlap(after);
        if (data.isEmpty()) {
            return Optional.empty();
        }
        String blocks = String.join(" and ", startingFirst(after));
        String edit = after.isInStack()
                ? startingFirst(after).stream()
                        .map(block -> "deploy." + block + "_config.order")
                        .collect(Collectors.joining(" and ", "In the Compose file, set ", " to stop-first"))
                : "Set the " + blocks + " order to \"stop-first\"";
        Diagnostic warning = VolumeWarnings.START_FIRST
                .about(
                        withVolumes(context, address, data),
                        context.describe(address) + " has the " + blocks + " order \"start-first\", so the old and"
                                + " the new task write to " + new LocalVolumes(data) + CORRUPTS)
                .withHint(edit + ", or make the mount read-only.");
        boolean overlapped = startingFirst(before).containsAll(startingFirst(after))
                && SoleWriter.written(before).containsAll(data);
        boolean isAlreadySo = overlapped || sharedByReplicas(before).containsAll(data);
        return Optional.of(isAlreadySo ? warning.withoutRefusal() : warning);
    }

    /**
     * Replicas that share their files from the start are what the topology asks for. On a declared volume the plan still tells of
     * them, because they all run on its host.
     */
    private static Optional<Diagnostic> replicas(
            PlanContext context, Address address, ServiceSpec before, ServiceSpec after, Set<String> hadOneWriter) {
        List<String> shared = sharedByReplicas(after).stream()
                .filter(source -> !sharedByReplicas(before).contains(source))
                .toList();
        List<String> doubled = shared.stream().filter(hadOneWriter::contains).toList();
        List<String> data = doubled.isEmpty()
                ? shared.stream()
                        .filter(LocalVolumeSpec.declaredIn(after)::contains)
                        .toList()
                : doubled;
        if (data.isEmpty()) {
            return Optional.empty();
        }
        Diagnostic warning = VolumeWarnings.SHARED_BY_REPLICAS
                .about(
                        withVolumes(context, address, data),
                        "The " + after.replicas().get() + " replicas of " + context.describe(address)
                                + " can run on one host, and write to " + new LocalVolumes(data) + CORRUPTS)
                .withHint("Unless the service is made to share its files, leave it at one replica.");
        return Optional.of(doubled.isEmpty() ? warning.withoutRefusal() : warning);
    }

    private static List<String> sharedByReplicas(ServiceSpec service) {
        if (service.mode().isJob()
                || service.knownReplicas().orElse(1L) <= 1
                || service.maxPerNode().mayBe(1L)) {
            return List.of();
        }
        List<String> exclusive = SoleWriter.exclusive(service);
        return SoleWriter.written(service).stream()
                .filter(source -> !exclusive.contains(source))
                .toList();
    }

    /** Returns a service and the volume resources among its data, since the block of either can accept a warning. */
    public static List<Address> withVolumes(PlanContext context, Address service, List<String> data) {
        Stream<Address> volumes = LocalVolumeSpec.desired(context).entrySet().stream()
                .filter(volume -> data.contains(volume.getValue().name()))
                .map(Map.Entry::getKey);
        return Stream.concat(Stream.of(service), volumes).toList();
    }
}
