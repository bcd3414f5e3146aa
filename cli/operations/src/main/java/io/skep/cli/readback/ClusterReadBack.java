package io.skep.cli.readback;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.apply.ReadBack;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.RunFinding.Happening;
import io.skep.plans.core.state.RunFinding.Thing;
import io.skep.plans.core.state.RunFinding.Verdict;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.RestoredSnapshot;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.SwarmOutputs;
import io.skep.swarm.service.placement.SwarmSnapshot;
import io.skep.swarm.volume.copy.VolumeOutputs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out what an apply really did to the cluster. It reads the engines and the swarm before the first step and after
 * the last, and compares the differences with the plan's impact. For example, it reports a container that restarted
 * although the plan did not say so.
 *
 * <p>It reads only what the steps work on. A plan that only adds things needs no read, and a machine that the plan
 * deletes or powers off is not read.
 *
 * @param parallelism the maximum number of concurrent reads
 */
public record ClusterReadBack(int parallelism) implements ReadBack {

    private static final String SWARM = "swarm";

    @Override
    public Baseline readBaseline(Plan plan, ReadContext context) throws InterruptedException {
        Footprint footprint = Footprint.of(plan.steps());
        SortedSet<Address> hosts = hostsToRead(plan, context, footprint);
        boolean swarmExists = context.observed(Cluster.ADDRESS) instanceof Observed.Present;
        boolean onlyAdds = hosts.isEmpty()
                && footprint.resources().stream()
                        .allMatch(address -> context.observed(address) instanceof Observed.Absent);
        boolean readsSwarm = swarmExists && !onlyAdds && !stopsAllManagers(plan, context);
        SortedMap<Address, Entries> volumes = new TreeMap<>(context.outputs(Kinds.VOLUME));
        Reading before = read(
                hosts,
                host -> HostInventory.read(context, host),
                readsSwarm ? Optional.of(footprint) : Optional.empty(),
                context);
        return new Watch(plan, context, footprint, volumes, before)::compare;
    }

    @Override
    public List<RunFinding> presume(Reach reach) {
        return Stream.concat(StepFindings.of(reach).stream(), StepFindings.presumedDrained(reach).stream())
                .toList();
    }

    private static boolean stopsAllManagers(Plan plan, ReadContext context) {
        Set<Address> stopped = plan.effects().subjects(Effect.StopsMachine.class);
        return !stopped.isEmpty()
                && NodeOutputs.storedManagers(context).stream()
                        .map(Address::host)
                        .allMatch(stopped::contains);
    }

    private static SortedSet<Address> hostsToRead(Plan plan, ReadContext context, Footprint footprint) {
        PlanEffects effects = plan.effects();
        TreeSet<Address> hosts = new TreeSet<>(footprint.hosts());
        footprint
                .resources()
                .forEach(resource -> holder(resource, context.outputs(resource)).ifPresent(hosts::add));
        hosts.removeIf(host -> !runsEngine(context, host)
                || effects.has(host.withoutDeposedSuffix(), Effect.DeletesMachine.class)
                || effects.has(host, Effect.StopsMachine.class));
        return hosts;
    }

    private static boolean runsEngine(ReadContext context, Address host) {
        return context.observed(host.engine()) instanceof Observed.Present present
                && EngineSpec.of(present.values()).running();
    }

    /** Returns the host that has the data, if the resource is a declared volume. */
    private static Optional<Address> holder(Address resource, Entries outputs) {
        return resource.is(Kinds.VOLUME) ? VolumeOutputs.of(outputs).holderAddress() : Optional.empty();
    }

    /** What was read at one moment, and a finding for each read that failed. */
    private record Reading(
            SortedMap<Address, HostInventory> hosts, Optional<SwarmSnapshot> swarm, List<RunFinding> unread) {}

    private Reading read(
            Set<Address> hosts,
            FanOut.Read<Address, HostInventory, RemoteException> readHost,
            Optional<Footprint> swarmScope,
            ReadContext context)
            throws InterruptedException {
        SortedMap<Address, HostInventory> inventories = new ConcurrentSkipListMap<>();
        Map<Address, SwarmSnapshot> swarm = new ConcurrentSkipListMap<>();
        List<Address> subjects = Stream.concat(swarmScope.stream().map(_ -> Cluster.ADDRESS), hosts.stream())
                .toList();
        List<Optional<RunFinding>> failures = FanOut.map(subjects, parallelism, subject -> {
            try {
                if (subject.equals(Cluster.ADDRESS)) {
                    swarm.put(subject, readSwarm(context, swarmScope.orElseThrow()));
                } else {
                    inventories.put(subject, readHost.of(subject));
                }
                return Optional.empty();
            } catch (RemoteException e) {
                return Optional.of(unread(subject, FailureMessage.of(e)));
            }
        });
        return new Reading(
                inventories,
                Optional.ofNullable(swarm.get(Cluster.ADDRESS)),
                failures.stream().flatMap(Optional::stream).toList());
    }

    /** Reads as much of the swarm as the steps can reach. Jobs are left out, because their tasks are meant to end. */
    private static SwarmSnapshot readSwarm(ReadContext context, Footprint footprint)
            throws RemoteException, InterruptedException {
        if (SwarmOutputs.stored(context).clusterId().isEmpty()) {
            return SwarmSnapshot.NO_SWARM;
        }
        EngineReader manager = findManager(context);
        boolean onlyServices = footprint.hasOnlyServices();
        Set<String> names = footprint.byName(Kinds.SERVICE).keySet();
        List<SwarmService> services = SwarmService.list(manager).stream()
                .filter(service -> !service.mode().isJob() && (!onlyServices || names.contains(service.name())))
                .sorted(Comparator.comparing(SwarmService::name))
                .toList();
        List<NodeView> nodes = onlyServices
                ? List.of()
                : manager.nodes().stream()
                        .sorted(Comparator.comparing(NodeView::id))
                        .toList();
        return SwarmSnapshot.of(context, nodes, services).withTasks(SwarmTask.ofServices(manager, services));
    }

    /** Returns a manager that answers. The managers that the refresh could not reach are tried last. */
    private static EngineReader findManager(ReadContext context) throws RemoteException, InterruptedException {
        List<Address> managers = NodeOutputs.storedManagers(context).stream()
                .map(Address::host)
                .sorted(Comparator.comparing(host -> context.observed(host.engine()) instanceof Observed.Unreachable))
                .toList();
        for (Address host : managers) {
            Optional<Managers.SearchResult.Reached> reached = Managers.reach(context, host);
            if (reached.isPresent()) {
                return reached.get().engine();
            }
        }
        throw new RemoteException("no manager answered", true);
    }

    private static RunFinding unread(Address subject, String reason) {
        return subject.equals(Cluster.ADDRESS)
                ? new RunFinding(
                        Verdict.UNREAD, Thing.SWARM, SWARM, Happening.UNKNOWN, List.of(), "the swarm: " + reason)
                : RunFinding.about(
                        subject,
                        Verdict.UNREAD,
                        Thing.ENGINE,
                        Happening.UNKNOWN,
                        "engine on " + subject.label() + ": " + reason);
    }

    /** The baseline of one apply. */
    private final class Watch {
        private final Plan plan;
        private final ReadContext context;
        private final Footprint footprint;
        private final SortedMap<Address, Entries> volumes;
        private final Reading before;

        Watch(
                Plan plan,
                ReadContext context,
                Footprint footprint,
                SortedMap<Address, Entries> volumes,
                Reading before) {
            this.plan = plan;
            this.context = context;
            this.footprint = footprint;
            this.volumes = volumes;
            this.before = before;
        }

        List<RunFinding> compare(Reach reach) throws InterruptedException {
            List<RunFinding> findings = new ArrayList<>(StepFindings.of(reach));
            findings.addAll(before.unread());
            Reading after = readAgain(reach);
            findings.addAll(after.unread());
            if (after.swarm().isEmpty()) {
                findings.addAll(StepFindings.presumedDrained(reach));
            }
            if (after.swarm().isPresent() || !after.hosts().isEmpty()) {
                findings.addAll(differences(after, reach));
            }
            return findings;
        }

        /** Reads the swarm and the hosts again, except the hosts on which no step has started. */
        private Reading readAgain(Reach reach) throws InterruptedException {
            Footprint untouched = Footprint.of(reach.notStarted());
            Footprint started = Footprint.of(reach.started());
            SortedSet<Address> hosts = new TreeSet<>(before.hosts().keySet());
            hosts.removeIf(
                    host -> untouched.hosts().contains(host) && !started.hosts().contains(host));
            return read(
                    hosts,
                    host -> baselineOf(host).readAgain(context, host),
                    before.swarm().map(_ -> footprint),
                    context);
        }

        private HostInventory baselineOf(Address host) {
            return Objects.requireNonNull(before.hosts().get(host));
        }

        private List<RunFinding> differences(Reading after, Reach reach) {
            Expectation expected = new Expectation(plan, reach, volumesByName());
            List<RunFinding> findings = new ArrayList<>(movedVolumes(expected));
            Set<String> moved = findings.stream().map(RunFinding::name).collect(Collectors.toSet());
            Set<Address> restarted = new HashSet<>();
            after.hosts().forEach((host, now) -> {
                HostComparison comparison = new HostComparison(expected, host, baselineOf(host), now);
                // A volume that has moved is not gone, although its former host no longer has it.
                comparison.findings().stream()
                        .filter(finding -> finding.kind() != Thing.VOLUME || !moved.contains(finding.name()))
                        .forEach(findings::add);
                if (comparison.engineWentDown()) {
                    restarted.add(host);
                }
            });
            after.swarm()
                    .ifPresent(now -> findings.addAll(new SwarmComparison(
                                    expected, before.swarm().orElseThrow(), now, footprint.hosts(), reach.isComplete())
                            .findings(restarted)));
            return findings;
        }

        private Map<String, Address> volumesByName() {
            Map<String, Address> named = new HashMap<>();
            volumes.forEach(
                    (volume, outputs) -> VolumeOutputs.of(outputs).name().ifPresent(name -> named.put(name, volume)));
            return named;
        }

        /** Returns the planned moves that are complete. A volume's outputs name its new host once the data is there. */
        private List<RunFinding> movedVolumes(Expectation expected) {
            List<RunFinding> findings = new ArrayList<>();
            new TreeMap<>(volumesByName()).forEach((name, volume) -> {
                if (expected.mayTakeVolume(name)) {
                    moveOf(name, volume).ifPresent(findings::add);
                }
            });
            return findings;
        }

        private Optional<RunFinding> moveOf(String name, Address volume) {
            Entries outputsBefore = volumes.getOrDefault(volume, Entries.NONE);
            Entries outputsAfter = context.outputs(volume);
            Optional<String> from = holder(volume, outputsBefore).map(Address::label);
            Optional<String> to = holder(volume, outputsAfter).map(Address::label);
            boolean isSameHost = from.equals(to);
            boolean isSameMachine = VolumeOutputs.of(outputsBefore)
                    .holderId()
                    .equals(VolumeOutputs.of(outputsAfter).holderId());
            if (from.isEmpty() || to.isEmpty() || (isSameHost && isSameMachine)) {
                return Optional.empty();
            }
            String destination = isSameHost ? "its successor" : to.get();
            String whatHappened = RestoredSnapshot.in(outputsAfter)
                    .filter(snapshot -> !RestoredSnapshot.in(outputsBefore).equals(Optional.of(snapshot)))
                    .map(snapshot -> "was restored on " + to.get() + " from snapshot " + snapshot.id())
                    .orElse(
                            plan.changes().stream()
                                            .anyMatch(change -> change instanceof Change.Replace
                                                    && change.address().equals(volume))
                                    ? "starts empty on " + to.get()
                                    : "moved from " + from.get() + " to " + destination);
            return Optional.of(new RunFinding(
                    Verdict.PLANNED,
                    Thing.VOLUME,
                    name,
                    Happening.MOVED,
                    List.of(from.get(), to.get()),
                    "volume " + name + " " + whatHappened));
        }
    }
}
