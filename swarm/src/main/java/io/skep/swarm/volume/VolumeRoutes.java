package io.skep.swarm.volume;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.impact.PlannedNode;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.NodeStanding;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.LocalVolumeSpec.Status;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.copy.VolumeCopy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides through which hosts a plan takes each declared volume. Has no side effects.
 *
 * <p>A replaced host is destroyed before its successor is created, so its volumes wait on another host meanwhile. All
 * routes assume the same order of the hosts that leave, so no two routes contradict each other.
 */
final class VolumeRoutes {

    private final PlanContext context;
    private final VolumeSurvey survey;
    private final SortedMap<Address, LocalVolumeSpec> desired;
    private final Map<String, Map<Address, LocalVolumeSpec>> volumesByName = new HashMap<>();

    /** The services that mount each name before the plan. */
    private final Map<String, List<Address>> usersByName = new HashMap<>();
    /** The hosts that the plan replaces or removes, in the order of their turns. */
    private final List<Address> leaving;

    /**
     * One move of a group.
     *
     * @param parked whether the group's services cannot run on {@code to}, so that the data only waits there
     * @param turn how many of the leaving hosts have left by then
     */
    record Leg(SortedSet<Address> from, Address to, boolean parked, int turn) {

        boolean moves() {
            return !from.equals(Set.of(to));
        }
    }

    /**
     * Volumes that move together, because services mount several of them.
     *
     * @param legs empty if the data has no host to wait on
     */
    record Group(SortedMap<Address, LocalVolumeSpec> volumes, SortedSet<Address> services, List<Leg> legs) {}

    private record OfPlan(VolumeRoutes routes) {}

    static VolumeRoutes of(PlanContext context) {
        return context.once(OfPlan.class, () -> new OfPlan(new VolumeRoutes(context)))
                .routes();
    }

    private VolumeRoutes(PlanContext context) {
        this.context = context;
        this.survey = VolumeSurvey.of(context);
        this.desired = LocalVolumeSpec.desired(context);
        desired.forEach((volume, spec) ->
                volumesByName.computeIfAbsent(spec.name(), _ -> new TreeMap<>()).put(volume, spec));
        for (Address service : context.addresses(Kinds.SERVICE)) {
            LocalVolumeSpec.mountedBy(running(context, service))
                    .forEach(name -> usersByName
                            .computeIfAbsent(name, _ -> new ArrayList<>())
                            .add(service));
        }
        List<String> canaries = SwarmSpec.desired(context).upgrade().canary();
        // The order in which the disruption rules take hosts out of service. False sorts first, so hosts that keep a
        // node come before those that lose it, then canaries before other hosts, then workers before managers.
        this.leaving = context.addresses(Kinds.HOST).stream()
                .filter(host -> leaves(context, host))
                .sorted(Comparator.comparing((Address host) ->
                                !context.desiredAddresses(Kinds.NODE).contains(host.node()))
                        .thenComparing(host -> !canaries.contains(host.label()) && !canaries.contains(host.toString()))
                        .thenComparing(
                                host -> NodeSpec.desired(context, host.node()).isManager()))
                .toList();
    }

    /** Returns whether data on this host would be lost, or out of the swarm's reach, after the plan. */
    static boolean leaves(PlanContext context, Address host) {
        return context.change(host) instanceof Change.Replace
                || Stream.of(host, host.engine(), host.node())
                        .map(context::change)
                        .anyMatch(change -> change instanceof Change.Delete || change instanceof Change.Forget);
    }

    /**
     * Returns whether the data is gone, or is on an unreachable host that the user has given up.
     */
    static boolean isLost(PlanContext context, Address volume) {
        return LocalVolumeSpec.before(context, volume)
                .filter(before -> before.status() == Status.LOST
                        || (before.status() == Status.UNREACHABLE && isGivenUp(context, volume, before.hostAddress())))
                .isPresent();
    }

    /**
     * Returns whether the user gives up a volume's copy on an unreachable host. With {@code -lost}, that is every copy
     * that the topology does not leave where it is. Otherwise the plan must forget the host. The {@code generic} driver
     * cannot tell that a server is dead, so for such a host only the engine is forgotten, and that counts too.
     */
    private static boolean isGivenUp(PlanContext context, Address volume, Address host) {
        if (context.reachability(host).isLost()) {
            boolean isDeclaredThere = context.spec(volume)
                    .flatMap(LocalVolumeSpec::ifLocal)
                    .filter(spec -> spec.hostAddress().equals(host))
                    .isPresent();
            return !isDeclaredThere || leaves(context, host);
        }
        return context.change(host) instanceof Change.Forget
                || (context.change(host.engine()) instanceof Change.Forget
                        && !DeclaredVolumeType.losesMachine(context, host));
    }

    /** Returns whether the plan keeps a volume's data, and has steps for it. */
    private boolean isKept(Address volume) {
        return (context.change(volume) instanceof Change.Update
                        || (context.change(volume) instanceof Change.Create create && create.resumed()))
                && !isLost(context, volume)
                && LocalVolumeSpec.before(context, volume).isPresent();
    }

    /**
     * Returns whether the host's turn is over before this leg. Also true for a host that does not
     * leave at all.
     */
    boolean hasLeftBy(Address host, Leg leg) {
        return leaving.indexOf(host) < leg.turn();
    }

    List<Group> groups() {
        return desired.keySet().stream()
                .filter(this::isKept)
                .map(this::groupOf)
                .distinct()
                .toList();
    }

    /**
     * Returns the group of a volume. A new, replaced or restored volume forms a group of its own, and goes straight to
     * its host.
     */
    Group groupOf(Address volume) {
        LocalVolumeSpec spec = Objects.requireNonNull(desired.get(volume));
        SortedMap<Address, LocalVolumeSpec> volumes = new TreeMap<>(Map.of(volume, spec));
        SortedSet<Address> services = new TreeSet<>();
        // Add the volumes that share a service with the group and have the same destination, until the group stops
        // growing.
        for (int size = 0; size < volumes.size(); ) {
            size = volumes.size();
            volumes.values().forEach(member -> services.addAll(usersByName.getOrDefault(member.name(), List.of())));
            services.stream()
                    .flatMap(service -> LocalVolumeSpec.mountedBy(running(context, service)).stream())
                    .flatMap(name -> volumesByName.getOrDefault(name, Map.of()).entrySet().stream())
                    .filter(other -> other.getValue().hostAddress().equals(spec.hostAddress())
                            && isKept(volume)
                            && isKept(other.getKey()))
                    .forEach(other -> volumes.put(other.getKey(), other.getValue()));
        }
        Group group = new Group(volumes, services, List.of());
        Address host = spec.hostAddress();
        return new Group(
                volumes,
                services,
                isKept(volume)
                        ? route(group, host)
                        : List.of(new Leg(
                                new TreeSet<>(Set.of(host)), host, /* parked= */ false, leaving.indexOf(host) + 1)));
    }

    /**
     * Returns a service's spec as the refresh observed it, which is empty if the service was not
     * found.
     */
    static ServiceSpec running(PlanContext context, Address service) {
        return ServiceSpec.of(
                context.observed(service) instanceof Observed.Present present ? present.values() : Entries.NONE);
    }

    /**
     * Returns the legs to the destination: one evacuation whenever a host with the data leaves
     * before the destination is ready, and then the final leg. Returns no legs if an evacuation
     * finds no host.
     */
    private List<Leg> route(Group group, Address destination) {
        SortedSet<Address> holders =
                group.volumes().keySet().stream().map(this::holderOf).collect(Collectors.toCollection(TreeSet::new));
        // The destination can take the data right after its own turn, or from the start (0) if it does not leave.
        int arrival = leaving.indexOf(destination) + 1;
        List<Leg> legs = new ArrayList<>();
        for (int turn = 0; turn < arrival; turn++) {
            if (holders.contains(leaving.get(turn))) {
                Optional<Leg> evacuation = evacuation(group, holders, turn);
                if (evacuation.isEmpty()) {
                    return List.of();
                }
                legs.add(evacuation.get());
                holders = new TreeSet<>(Set.of(evacuation.get().to()));
            }
        }
        legs.add(new Leg(holders, destination, /* parked= */ false, arrival));
        return legs;
    }

    Address holderOf(Address volume) {
        return LocalVolumeSpec.before(context, volume).orElseThrow().hostAddress();
    }

    /**
     * Chooses the host on which the data waits while its holder is replaced. In order of
     * importance, prefers a host with enough space, one that is in service, one that can run the
     * services, and one whose own turn is not still to come.
     */
    private Optional<Leg> evacuation(Group group, SortedSet<Address> holders, int turn) {
        List<Leg> candidates = new ArrayList<>();
        for (PlannedNode node : PlannedNode.all(context)) {
            Address host = node.address().host();
            int position = leaving.indexOf(host);
            // A host can take the data if it never leaves (position -1), if its turn is over, or if its turn is still
            // to come and it is in service.
            boolean usable = position < turn || (position > turn && isInService(host));
            if (usable && context.desiredAddresses(Kinds.NODE).contains(node.address())) {
                boolean runs = (position < turn ? node.after() : node.before())
                        .filter(state -> canRun(group, state))
                        .isPresent();
                candidates.add(new Leg(holders, host, !runs, turn));
            }
        }
        return candidates.stream()
                .min(Comparator.comparing((Leg leg) -> obstacle(group, leg).isPresent())
                        .thenComparing(leg -> !isInService(leg.to()))
                        .thenComparing(Leg::parked)
                        .thenComparing(leg -> !hasLeftBy(leg.to(), leg)));
    }

    private boolean isInService(Address host) {
        return NodeStanding.of(context, host.node()).serves();
    }

    /**
     * Returns whether all of the group's services could run on a node once it has the gates. A
     * service with other local data cannot, because that data does not move.
     */
    private boolean canRun(Group group, NodeView node) {
        List<String> gates = group.volumes().values().stream()
                .map(volume -> LocalVolumeSpec.constraint(volume.name()))
                .toList();
        return node.mayBe("active")
                && group.services().stream()
                        .map(service -> running(context, service))
                        .allMatch(service -> LocalVolumes.of(service).isEmpty()
                                && Placement.of(service)
                                                .retaining(constraint -> !gates.contains(constraint.toString()))
                                                .capacityOf(node)
                                        > 0);
    }

    /** Returns the bytes of a volume, if it was measured. */
    Optional<Long> sizeOf(Address volume, String name) {
        return survey.on(holderOf(volume), name).map(VolumeCopy.Answer::size);
    }

    /**
     * Returns why a leg is certain to fail, if it is. Nothing is known of a host that will have
     * been replaced by then, so such a host has no obstacle.
     */
    Optional<String> obstacle(Group group, Leg leg) {
        if (leaving.contains(leg.to()) && hasLeftBy(leg.to(), leg)) {
            return Optional.empty();
        }
        long size = 0;
        for (Map.Entry<Address, LocalVolumeSpec> volume : group.volumes().entrySet()) {
            String name = volume.getValue().name();
            Optional<VolumeCopy.Answer> target = survey.on(leg.to(), name)
                    .filter(_ -> !holderOf(volume.getKey()).equals(leg.to()));
            size += target.flatMap(_ -> sizeOf(volume.getKey(), name)).orElse(0L);
            if (target.filter(VolumeCopy.Answer::isOccupied).isPresent()) {
                return Optional.of(
                        leg.to().label() + " already has a volume named " + name + " that skep did not create");
            } else if (target.isPresent() && target.get().number("free") < size) {
                return Optional.of("the data takes " + Wording.bytes(size) + ", and "
                        + leg.to().label() + " has "
                        + Wording.bytes(target.get().number("free")) + " free");
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the names of the services that a move must not wait for: those that the plan creates,
     * replaces or removes, and those whose image it changes. The new node may be unable to get the
     * image that such a service has now.
     */
    List<String> unawaited(Group group) {
        return group.services().stream()
                .filter(service -> context.change(service) instanceof Change.Update update
                        ? update.differences().stream()
                                .anyMatch(difference -> difference.path().equals("image"))
                        : !(context.change(service) instanceof Change.NoOp))
                .map(ObjectNames::dockerName)
                .toList();
    }

    /**
     * Returns a step for each leg. The steps of a group's first volume move all volumes of the
     * group, and the steps of the other volumes only record the result.
     *
     * <p>A volume that existed before it was declared gets one more step at the start, which takes
     * it over where it is. A move looks only for copies that skep has marked.
     */
    List<Step> steps(Address volume) {
        Group group = groupOf(volume);
        boolean leads = group.volumes().firstKey().equals(volume);
        SortedMap<String, String> names = new TreeMap<>();
        group.volumes().forEach((address, spec) -> names.put(address.toString(), spec.name()));
        SortedMap<String, String> own = new TreeMap<>(names);
        own.keySet().retainAll(Set.of(volume.toString()));
        List<Step> steps = new ArrayList<>();
        if (isKept(volume)
                && LocalVolumeSpec.before(context, volume).orElseThrow().status() == Status.UNDECLARED
                && group.legs().stream().anyMatch(Leg::moves)) {
            steps.add(PlaceVolume.of(
                    volume,
                    holderOf(volume),
                    new PlaceVolume.Fields(own, /* from= */ "", /* parked= */ false, List.of())));
        }
        for (Leg leg : group.legs()) {
            String from = leads && leg.moves()
                    ? leg.from().stream().map(Address::label).collect(Collectors.joining(" and "))
                    : "";
            steps.add(PlaceVolume.of(
                            volume,
                            leg.to(),
                            new PlaceVolume.Fields(leads ? names : own, from, leg.parked(), unawaited(group)))
                    .settingAccess(context.change(volume)));
        }
        return steps;
    }
}
