package io.skep.swarm.volume;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Capabilities.Sequencing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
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
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.node.membership.FenceNode;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.LocalVolumeSpec.Status;
import io.skep.swarm.service.mount.VolumeAccess;
import io.skep.swarm.volume.copy.EraseOldCopy;
import io.skep.swarm.volume.copy.LoadContainer;
import io.skep.swarm.volume.copy.OldCopy;
import io.skep.swarm.volume.copy.RemoveKeeper;
import io.skep.swarm.volume.copy.RemoveLocalVolume;
import io.skep.swarm.volume.copy.RestoreOldCopy;
import io.skep.swarm.volume.copy.RestoreVolume;
import io.skep.swarm.volume.copy.RetireVolume;
import io.skep.swarm.volume.copy.StrandedCopy;
import io.skep.swarm.volume.copy.VolumeCopy;
import io.skep.swarm.volume.copy.VolumeLocation;
import io.skep.swarm.volume.copy.VolumeOutputs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@code volume} resource type. A volume with a {@code host} is a <em>local</em> (declared)
 * volume, which this class reads and plans. A volume without one is a cluster volume, which the
 * superclass {@link VolumeType} handles.
 *
 * <p>{@link LocalVolumeSpec.Status} lists the conditions in which a refresh can find a local
 * volume.
 */
public final class DeclaredVolumeType extends VolumeType implements Diffing, Sequencing, OnHosts {

    private final StrandedCopy.TimerRemoval timers;

    public DeclaredVolumeType(StrandedCopy.TimerRemoval timers) {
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
            return readLocal(context, target);
        } catch (RemoteException e) {
            return new Observed.Unreachable(ErrorText.of(e), e.nextSteps());
        }
    }

    /**
     * Searches the hosts for a local volume's data. The first of four cases applies: a host has the
     * newest copy, a host that may have it does not respond, the data is lost, or skep has not
     * created the volume yet.
     */
    private static Observed readLocal(ReadContext context, RefreshTarget target)
            throws RemoteException, InterruptedException {
        VolumeOutputs stored = VolumeOutputs.of(target.outputs());
        // Prefer the name in the outputs, under which the data exists. After an interrupted update,
        // the stored spec may already have a new name.
        String name = stored.holder()
                .flatMap(_ -> ObjectOutputs.of(target.outputs()).name())
                .orElse(LocalVolumeSpec.of(target.spec()).name());
        List<Address> configured = Stream.concat(target.desired().stream(), target.stored().stream())
                .flatMap(spec -> LocalVolumeSpec.ifLocal(spec).stream())
                .map(LocalVolumeSpec::hostAddress)
                .toList();
        VolumeLocation location = VolumeLocation.find(context, name, stored, configured);
        Address ownHost = configured.getFirst();
        boolean hasHadData = stored.generation() > 0;

        if (location.newest().isPresent()) {
            return observeNewestCopy(context, target, name, location);
        } else if (!location.failures().isEmpty()) {
            // A host that may have the data does not respond. Normally the volume is then
            // unreachable. But if the topology now puts the volume on another host, the user may be
            // giving up the unresponsive one. Report the volume as present in that case, so that
            // the plan can go ahead.
            Address silent = location.failures().firstKey();
            boolean movesAway = target.desired().isPresent() && !silent.equals(ownHost) && hasHadData;
            return movesAway
                    ? present(target, silent, name, Status.UNREACHABLE, target.outputs())
                    : new Observed.Unreachable(
                            String.join("; ", location.failures().values()));
        } else if (hasHadData) {
            return present(target, stored.holderAddress().orElseThrow(), name, Status.LOST, target.outputs());
        }
        return observeUndeclared(target, name, location, ownHost);
    }

    /** Describes a volume whose data a host has. */
    private static Observed observeNewestCopy(
            ReadContext context, RefreshTarget target, String name, VolumeLocation location) {
        VolumeCopy copy = location.newest().orElseThrow();
        Entries outputs = VolumeOutputs.toStored(
                context, copy, Objects.requireNonNull(location.answers().get(copy)));
        Observed.Present present = present(target, copy.host(), name, statusOf(context, location, copy), outputs);
        return location.isUnkept()
                ? new Observed.Present(
                        present.values().with(LocalVolumeSpec.KEEPER, Values.text("missing")), present.outputs())
                : present;
    }

    private static Status statusOf(ReadContext context, VolumeLocation location, VolumeCopy newest) {
        if (location.isActive()) {
            return Status.ACTIVE;
        }
        boolean wasLastUsedOnLostHost = !location.gates().contains(newest.host())
                && location.gates().stream().anyMatch(host -> VolumeLocation.isGone(context, host));
        return wasLastUsedOnLostHost ? Status.OUTDATED : Status.INACTIVE;
    }

    /** Describes a volume that skep has not created yet. Its host may have a Docker volume of the same name. */
    private static Observed observeUndeclared(
            RefreshTarget target, String name, VolumeLocation location, Address host) {
        for (Map.Entry<VolumeCopy, VolumeCopy.Answer> entry : location.answers().entrySet()) {
            VolumeCopy copy = entry.getKey();
            VolumeCopy.Answer answer = entry.getValue();
            boolean existsOnHost = copy.host().equals(host) && answer.has("driver");
            if (existsOnHost && answer.otherDriver().isPresent()) {
                return new Observed.Foreign(
                        copy + " has the driver " + answer.otherDriver().get(),
                        NextStep.manual("Only a plain local volume can be declared with a host. Remove the block."));
            } else if (existsOnHost && target.desired().isPresent()) {
                return present(target, host, name, Status.UNDECLARED, VolumeOutputs.named(name));
            }
        }
        return new Observed.Absent();
    }

    private static Observed.Present present(
            RefreshTarget target, Address host, String name, Status status, Entries outputs) {
        // A host can be referred to with or without the prefix "host.". Use the spec's spelling if
        // a spec names this host, so that the plan shows no difference.
        Value reference = Stream.concat(target.desired().stream(), target.stored().stream())
                .filter(spec -> LocalVolumeSpec.ifLocal(spec)
                        .map(LocalVolumeSpec::hostAddress)
                        .equals(Optional.of(host)))
                .map(spec -> spec.get(Kinds.HOST))
                .findFirst()
                .orElseGet(() -> Values.text(
                        host.module().isEmpty()
                                ? host.toString().substring(Kinds.HOST.length() + 1)
                                : host.toString()));
        return new Observed.Present(
                VolumeAccess.applied(target)
                        .toEntries()
                        .with(Kinds.HOST, reference)
                        .with("name", Values.text(name))
                        .with(LocalVolumeSpec.STATUS, status.toValue()),
                outputs.overlaidWith(VolumeAccess.of(target.outputs()).toEntries()));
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
     * refresh reports the keeper only in that case.
     */
    @Override
    public List<Difference> reviseDifferences(List<Difference> differences, Entries observed) {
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
        String label = host.get().label();
        String event = hostIsReplaced ? " (replaced)" : " (joins the swarm)";
        return List.of(new Difference(
                Kinds.HOST, Values.text(label), Values.text(label + event), /* forcesReplacement= */ false));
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
        return VolumeRoutes.isLost(context, volume)
                || (mayInheritSnapshots(context, volume)
                        && VolumeSurvey.of(context).newestSnapshot(volume).isPresent());
    }

    /**
     * Returns whether a new volume should start from the snapshots of an earlier one, as in a
     * rebuilt cluster. It should not if the user asked for an empty volume with {@code -replace},
     * or if an old copy on a host is brought back.
     */
    private static boolean mayInheritSnapshots(PlanContext context, Address volume) {
        return context.change(volume) instanceof Change.Create
                && LocalVolumeSpec.before(context, volume).isEmpty()
                && context.spec(volume.as(Kinds.BACKUP)).isPresent()
                && !context.isReplacementRequested(volume)
                && EarlierData.returningCopy(context, volume).isEmpty();
    }

    private List<Step> localSteps(Address volume, PlanContext context) {
        return Stream.concat(
                        StrandedCopies.steps(context, volume, timers).stream(),
                        placementSteps(volume, context).stream())
                .toList();
    }

    /**
     * Returns the steps that give a local volume its data: from an old copy, from a snapshot, or from wherever it is
     * now.
     */
    private static List<Step> placementSteps(Address volume, PlanContext context) {
        VolumeRoutes routes = new VolumeRoutes(context);
        Optional<OldCopy> returning = EarlierData.returningCopy(context, volume);
        if (returning.isPresent()) {
            OldCopy copy = returning.get();
            Step rename = new RestoreOldCopy(
                    volume, copy.host(), copy.volume(), copy.host(), copy.name(), /* inPlace= */ false);
            return Stream.concat(Stream.of(rename), routes.steps(volume).stream())
                    .toList();
        } else if (isRestored(context, volume)) {
            return afterFence(restoreStep(volume, routes, context), context);
        }
        return routes.steps(volume).stream()
                .map(step -> withBackupCheck(step, volume, context))
                .toList();
    }

    /**
     * Puts a fence before a step that gives up a volume's copy, if its host stays in the swarm. The removal of a node has a
     * fence of its own.
     */
    private static List<Step> afterFence(Step step, PlanContext context) {
        return LocalVolumeSpec.before(context, step.address())
                .map(LocalVolumeSpec::hostAddress)
                .filter(host -> !VolumeRoutes.leaves(context, host) && FenceNode.isNeeded(context, host))
                .map(host -> List.of(new FenceNode(step.address(), host), step))
                .orElse(List.of(step));
    }

    private static Step restoreStep(Address volume, VolumeRoutes routes, PlanContext context) {
        VolumeRoutes.Group group = routes.groupOf(volume);
        Entries backup = context.spec(volume.as(Kinds.BACKUP))
                .orElseThrow()
                .with(RestoreVolume.UNAWAITED, Values.texts(routes.unawaited(group)));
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
        String snapshot = VolumeSurvey.of(context)
                .newestSnapshot(volume)
                .map(Snapshot::id)
                .orElse(Snapshot.LATEST);
        return new RestoreVolume(volume, group.legs().getLast().to(), backup, snapshot, RestoreVolume.LOST);
    }

    /**
     * Makes the step that creates a new volume check the backup repository first, if the plan has
     * seen no snapshots. Otherwise the volume could start empty although its data is in the
     * repository.
     */
    private static Step withBackupCheck(Step step, Address volume, PlanContext context) {
        if (step instanceof PlaceVolume place
                && mayInheritSnapshots(context, volume)
                && !VolumeSurvey.of(context).hasSnapshots(volume)) {
            return place.unlessBackedUp(backupToCheck(context, volume));
        }
        return step;
    }

    /**
     * Returns the backup spec for that check. If the plan could not read the repository, adds the
     * names of all declared volumes, so that the step can also warn of snapshots under another
     * name, as after a rename.
     */
    private static Entries backupToCheck(PlanContext context, Address volume) {
        Entries backup = context.spec(volume.as(Kinds.BACKUP)).orElseThrow();
        return VolumeSurvey.of(context).snapshots().containsKey(volume)
                ? backup
                : backup.with(PlaceVolume.DECLARED, Values.texts(EarlierData.declaredNames(context)));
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
        if (losesMachine(context, host) || VolumeRoutes.isLost(context, volume)) {
            // The data is lost already, or goes with the machine, so there is nothing to erase or to keep.
            return afterFence(new RemoveLocalVolume(volume, host, before.name(), /* erase= */ false), context);
        } else if (context.erasesVolumes()) {
            return List.of(
                    new RemoveLocalVolume(volume, host, before.name(), /* erase= */ false),
                    new RemoveLocalVolume(volume, host, before.name(), /* erase= */ true));
        }
        // By default, the data stays on the host as an old copy.
        String cause = causeOfRemoval(context, volume, host).word();
        return RetireVolume.steps(volume, host, before.name(), cause);
    }

    private static OldCopy.Cause causeOfRemoval(PlanContext context, Address volume, Address host) {
        if (context.change(volume) instanceof Change.Replace) {
            return OldCopy.Cause.OTHER;
        }
        return VolumeRoutes.leaves(context, host) ? OldCopy.Cause.DESTROYED : OldCopy.Cause.REMOVED;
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
                "SetAsideStrandedCopy",
                StrandedCopy.SetAside.class,
                "RemoveLocalVolume",
                RemoveLocalVolume.class));
        return classes;
    }
}
