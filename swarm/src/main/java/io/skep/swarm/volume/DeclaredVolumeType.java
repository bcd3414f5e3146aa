package io.skep.swarm.volume;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Capabilities.Sequencing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.InducedBy;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.SeriesEnd;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.membership.FenceNode;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.LocalVolumeSpec.Status;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.copy.EraseOldCopy;
import io.skep.swarm.volume.copy.LoadContainer;
import io.skep.swarm.volume.copy.OldCopy;
import io.skep.swarm.volume.copy.ReleaseVolume;
import io.skep.swarm.volume.copy.RemoveKeeper;
import io.skep.swarm.volume.copy.RemoveLocalVolume;
import io.skep.swarm.volume.copy.RestoreOldCopy;
import io.skep.swarm.volume.copy.RestoreVolume;
import io.skep.swarm.volume.copy.RetireVolume;
import io.skep.swarm.volume.copy.StrandedCopy;
import io.skep.swarm.volume.undeclared.HoldTask;
import io.skep.swarm.volume.undeclared.KeepTaskFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@code volume} resource type. A volume with a {@code host} is a <em>local</em> (declared)
 * volume, which {@link VolumeRefresher} reads and this class plans. A volume without one is a cluster volume, which the
 * superclass {@link VolumeType} handles.
 *
 * <p>{@link LocalVolumeSpec.Status} lists the conditions in which a refresh can find a local
 * volume.
 */
public final class DeclaredVolumeType extends VolumeType implements Diffing, Sequencing, OnHosts {

    private final StrandedCopy.TimerRemoval timers;
    private final MoveSetup moveSetup;

    public DeclaredVolumeType(StrandedCopy.TimerRemoval timers, MoveSetup moveSetup) {
        this.moveSetup = moveSetup;
        this.timers = timers;
    }

    private static boolean isLocal(Entries spec) {
        return LocalVolumeSpec.ifLocal(spec).isPresent();
    }

    @Override
    public boolean isCopied(CopyContext copy) {
        if (copy.realSpecs(copy.address()).noneMatch(DeclaredVolumeType::isLocal)) {
            return super.isCopied(copy);
        }
        copy.note("Volumes start empty.");
        return true;
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        if (!isLocal(target.spec())) {
            return super.read(context, target);
        }
        try {
            return VolumeRefresher.read(context, target);
        } catch (RemoteException e) {
            return new Observed.Unreachable(FailureMessage.of(e), e.nextSteps());
        }
    }

    @Override
    public Optional<String> moveRestriction(Address from, Address to, Entries spec) {
        return isLocal(spec) ? Optional.empty() : super.moveRestriction(from, to, spec);
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return isLocal(resource.spec()) ? Coupling.ORDER : super.coupling(resource, dependency);
    }

    /**
     * Adds a difference if the keeper container is not running, so that the plan starts it. A
     * refresh reports the keeper only in that case. A volume whose data is given up is replaced.
     */
    @Override
    public List<Difference> reviseDifferences(List<Difference> differences, Entries observed) {
        if (differences.stream().anyMatch(difference -> difference.path().equals(LocalVolumeSpec.GIVEN_UP))) {
            return differences.stream()
                    .map(each -> new Difference(
                            each.path(),
                            each.before(),
                            each.after(),
                            each.path().equals(LocalVolumeSpec.GIVEN_UP)))
                    .toList();
        }
        return observed.get(LocalVolumeSpec.KEEPER) instanceof Value.Text state
                ? Stream.concat(
                                differences.stream(),
                                Stream.of(new Difference(
                                        LocalVolumeSpec.KEEPER,
                                        state,
                                        Values.text("running"),
                                        /* forcesReplacement= */ false)))
                        .toList()
                : differences;
    }

    /** These two attributes only direct the plan that has them, and no refresh finds them. */
    @Override
    public Entries valuesForDrift(Entries observed, Entries storedSpec, Map<Address, Entries> deposed) {
        return observed.with(LocalVolumeSpec.FOUND_ON, storedSpec.get(LocalVolumeSpec.FOUND_ON))
                .with(LocalVolumeSpec.GIVEN_UP, storedSpec.get(LocalVolumeSpec.GIVEN_UP));
    }

    @Override
    public List<Step> stepsBeforeForgetting(Change.Forget forget, PlanContext context) {
        return LocalVolumeSpec.before(context, forget.address()).stream()
                .filter(volume ->
                        Set.of(Status.ACTIVE, Status.INACTIVE, Status.OUTDATED).contains(volume.status()))
                .<Step>map(volume -> new RemoveKeeper(forget.address(), volume.hostAddress(), volume.name()))
                .toList();
    }

    /**
     * Forces an update of a volume in two cases. Replacing its host would lose the data. And a node
     * that joins the swarm again has lost the label that lets the volume's services run there.
     */
    @Override
    public List<Difference> inducedDifferences(Entries desired, Change dependency) {
        Optional<Address> host = LocalVolumeSpec.ifLocal(desired).map(LocalVolumeSpec::hostAddress);
        if (host.isEmpty()) {
            return List.of();
        }
        boolean isReplaced = dependency instanceof Change.Replace;
        boolean hostIsReplaced = dependency.address().equals(host.get()) && isReplaced;
        boolean nodeJoins =
                dependency.address().equals(host.get().node()) && (isReplaced || dependency instanceof Change.Create);
        if (!hostIsReplaced && !nodeJoins) {
            return List.of();
        }
        InducedBy.Event event = hostIsReplaced ? InducedBy.Event.REPLACED : InducedBy.Event.JOINS_SWARM;
        return List.of(new InducedBy(host.get().label(), event).at(Kinds.HOST));
    }

    /**
     * Returns false for a host, engine or node that is replaced or removed. The data may have to
     * move before that happens, so {@link VolumesAroundHosts} orders those steps.
     */
    @Override
    public boolean waitsFor(Change dependency) {
        boolean isPartOfHost = Set.of(Kinds.HOST, Kinds.ENGINE, Kinds.NODE)
                .contains(dependency.address().kind());
        boolean leaves = dependency instanceof Change.Replace
                || dependency instanceof Change.Delete
                || dependency instanceof Change.Forget;
        return !(isPartOfHost && leaves);
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return isLocal(create.after()) ? localSteps(create.address(), context) : super.createSteps(create, context);
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return isLocal(update.after()) ? localSteps(update.address(), context) : super.updateSteps(update, context);
    }

    /**
     * Returns whether a plan fills a volume that has backups from a snapshot. It does so if the
     * volume's data is lost, or if the volume is new and its repository already has a good
     * snapshot.
     */
    static boolean isRestored(PlanContext context, Address volume) {
        Change change = context.change(volume);
        boolean hasBackups = context.spec(volume.as(Kinds.BACKUP)).isPresent();
        if (!hasBackups || !(change instanceof Change.Update || change instanceof Change.Create)) {
            return false;
        }
        return VolumeFate.isLost(context, volume)
                || (mayInheritSnapshots(context, volume)
                        && VolumeSurvey.of(context).newestSnapshot(volume).isPresent());
    }

    /**
     * Returns whether a new volume should start from the snapshots of an earlier one, as in a
     * rebuilt cluster. It should not if the user asked for an empty volume with {@code -replace},
     * or if an old copy on a host is brought back.
     */
    private static boolean mayInheritSnapshots(PlanContext context, Address volume) {
        return EarlierData.isNew(context, volume)
                && context.spec(volume.as(Kinds.BACKUP)).isPresent()
                && EarlierData.returningCopy(context, volume).isEmpty();
    }

    private List<Step> localSteps(Address volume, PlanContext context) {
        return Stream.concat(
                        StrandedCopies.steps(context, volume, timers).stream(),
                        placementSteps(volume, context).stream().flatMap(step -> forImplied(step, context)))
                .toList();
    }

    /** Adds what only an implied volume needs: the labels that its mounts give it, and rsync for a move. */
    private Stream<Step> forImplied(Step step, PlanContext context) {
        Optional<LocalVolumeSpec> implied =
                context.spec(step.address()).map(LocalVolumeSpec::of).filter(LocalVolumeSpec::implied);
        if (implied.isEmpty() || !(step instanceof PlaceVolume place)) {
            return Stream.of(step);
        } else if (!place.isInterruptible()) {
            return Stream.of(place.labelling(context, implied.get().name()));
        }
        Stream<Step> installs = VolumeRoutes.of(context).groupOf(step.address()).moves().stream()
                .filter(move -> move.changesHost() && move.to().equals(place.host()))
                .flatMap(move -> Stream.concat(move.from().stream(), Stream.of(move.to())))
                .distinct()
                .flatMap(host -> moveSetup.steps(step.address(), host).stream());
        return Stream.concat(installs, Stream.of(step));
    }

    /**
     * Returns the steps that give a local volume its data: from an old copy, from a snapshot, or from wherever it is
     * now.
     */
    private static List<Step> placementSteps(Address volume, PlanContext context) {
        VolumeRoutes routes = VolumeRoutes.of(context);
        if (isRestored(context, volume)) {
            return afterFence(restoreStep(volume, routes, context), context);
        }
        return routes.steps(volume).stream()
                .map(step -> step instanceof PlaceVolume place ? EarlierData.lookingBack(place, context) : step)
                .toList();
    }

    /**
     * Puts a fence before a step that gives up a volume's copy, if its host stays in the swarm. The removal of a node has a
     * fence of its own.
     */
    private static List<Step> afterFence(Step step, PlanContext context) {
        return LocalVolumeSpec.before(context, step.address())
                .map(LocalVolumeSpec::hostAddress)
                .filter(host -> !VolumeFate.leaves(context, host) && FenceNode.isNeeded(context, host))
                .map(host -> List.of(new FenceNode(step.address(), host), step))
                .orElse(List.of(step));
    }

    private static Step restoreStep(Address volume, VolumeRoutes routes, PlanContext context) {
        VolumeGroup group = routes.groupOf(volume);
        Entries backup = context.spec(volume.as(Kinds.BACKUP))
                .orElseThrow()
                .with(RestoreVolume.UNAWAITED, Values.texts(group.unawaited(context)));
        if (BackupSpec.of(backup).loads(VolumeSurvey.of(context).newestSnapshot(volume))) {
            // RestoreDiagnostics refuses the plan unless there is exactly one candidate.
            for (Entries container :
                    LoadContainer.candidates(BackupSpec.of(backup), context).values()) {
                backup = backup.with(RestoreVolume.LOAD_CONTAINER, container);
            }
        }
        backup = backup.with(
                SeriesEnd.TIMER_STOPS,
                context.storedOutputs(volume.as(Kinds.BACKUP)).get(SeriesEnd.TIMER_STOPS));
        backup = EarlierData.search(context, volume).addTo(backup);
        String snapshot = VolumeSurvey.of(context)
                .newestSnapshot(volume)
                .map(Snapshot::id)
                .orElse(Snapshot.LATEST);
        return new RestoreVolume(volume, group.moves().getLast().to(), backup, snapshot, RestoreVolume.LOST);
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        if (!isLocal(delete.before())) {
            return super.deleteSteps(delete, context);
        }
        // The removal itself makes an old copy of what other hosts have, but would leave their timers.
        Stream<Step> timerRemovals = StrandedCopies.steps(context, delete.address(), timers).stream()
                .filter(step -> !(step instanceof StrandedCopy.SetAside))
                .filter(_ -> context.change(delete.address()) instanceof Change.Delete);
        return Stream.concat(removalSteps(delete, context).stream(), timerRemovals)
                .toList();
    }

    private static List<Step> removalSteps(Change.Delete delete, PlanContext context) {
        LocalVolumeSpec before = LocalVolumeSpec.of(delete.before());
        Address host = before.hostAddress();
        Address volume = delete.address();
        if (losesMachine(context, host) || VolumeFate.isLost(context, volume)) {
            // The data is lost already, or goes with the machine, so there is nothing to erase or to keep.
            return afterFence(new RemoveLocalVolume(volume, host, before.name(), /* erase= */ false), context);
        } else if (isOnlyReleased(context, volume, before)) {
            return ReleaseVolume.steps(volume, host, before.name());
        } else if (context.erasesVolumes()) {
            return List.of(
                    new RemoveLocalVolume(volume, host, before.name(), /* erase= */ false),
                    new RemoveLocalVolume(volume, host, before.name(), /* erase= */ true));
        }
        // By default, the data stays on the host as an old copy.
        String cause = causeOfRemoval(context, volume, host).word();
        return RetireVolume.steps(volume, host, before.name(), cause);
    }

    /** Returns whether a plan leaves an implied volume as it is in Docker, and only stops managing it. */
    static boolean isOnlyReleased(PlanContext context, Address volume, LocalVolumeSpec before) {
        boolean staysMounted = context.desiredAddresses(Kinds.SERVICE).stream()
                .flatMap(service -> context.spec(service).stream())
                .anyMatch(service ->
                        LocalVolumeSpec.mountedBy(ServiceSpec.of(service)).contains(before.name()));
        return before.implied()
                && context.change(volume) instanceof Change.Delete
                && (staysMounted || !context.erasesVolumes());
    }

    private static OldCopy.Cause causeOfRemoval(PlanContext context, Address volume, Address host) {
        if (context.change(volume) instanceof Change.Replace) {
            return OldCopy.Cause.OTHER;
        }
        return VolumeFate.leaves(context, host) ? OldCopy.Cause.DESTROYED : OldCopy.Cause.REMOVED;
    }

    /**
     * Returns whether the plan deletes the host's machine. The {@code generic} driver never deletes
     * one.
     */
    static boolean losesMachine(PlanContext context, Address host) {
        return switch (context.change(host)) {
            case Change.Delete machine -> !isGeneric(machine.before());
            case Change.Replace machine -> !isGeneric(machine.before());
            default -> false;
        };
    }

    private static boolean isGeneric(Entries host) {
        return HostOutputs.of(host).driver().equals(Optional.of("generic"));
    }

    @Override
    public Set<Address> hosts(Address address, Entries spec) {
        return LocalVolumeSpec.ifLocal(spec)
                .map(volume -> Set.of(volume.hostAddress()))
                .orElse(Set.of());
    }

    @Override
    public String describeNeed(Change change, Address host) {
        return OnHosts.super.describeNeed(change, host)
                + (change instanceof Change.Create
                        ? ""
                        : ". If that host is lost for good, add " + Command.quote(PlanOptions.lostOption(host)));
    }

    /** A volume's services and its backup need it where the topology has it. */
    @Override
    public boolean holdsBack(Change deferred, boolean onSameHost, PlanContext context) {
        return true;
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        Map<String, Class<? extends Step>> classes = new HashMap<>(super.stepClasses());
        classes.put("KeepTaskFiles", KeepTaskFiles.class);
        classes.put("HoldTask", HoldTask.class);
        classes.putAll(Map.of(
                "PlaceVolume",
                PlaceVolume.class,
                "RestoreVolume",
                RestoreVolume.class,
                "RestoreOldCopy",
                RestoreOldCopy.class,
                "EraseOldCopy",
                EraseOldCopy.class,
                "RetireVolume",
                RetireVolume.class,
                "RemoveKeeper",
                RemoveKeeper.class,
                "ReleaseVolume",
                ReleaseVolume.class,
                "SetAsideStrandedCopy",
                StrandedCopy.SetAside.class,
                "RemoveLocalVolume",
                RemoveLocalVolume.class));
        return classes;
    }
}
