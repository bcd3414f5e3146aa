package io.skep.cli.health;

import io.skep.cli.health.data.StrandedData;
import io.skep.cli.health.data.UntiedServices;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.problem.Problem;
import io.skep.provision.problem.Problem.Subject;
import io.skep.provision.problem.Problem.SubjectKind;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.copy.VolumeCopy;
import io.skep.swarm.volume.undeclared.AnonymousVolumes;
import io.skep.swarm.volume.undeclared.FilesAtRisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds data that is less safe than it seems, for {@code skep status}. The cases are:
 *
 * <ul>
 *   <li>A declared volume's keeper does not run. That is the container that keeps {@code docker volume prune} from removing
 *       it.
 *   <li>A single task writes to an anonymous volume, which a crash would lose.
 *   <li>A single task can move away from its data. See {@link UntiedServices}.
 *   <li>The volume has backups, but no service mounts it.
 *   <li>A host that was given up has returned with a copy of its own. See {@link StrandedData}.
 * </ul>
 */
final class UnprotectedData {

    private UnprotectedData() {}

    static List<Problem> read(State state, ReadContext context) throws InterruptedException {
        List<Address> volumes = state.resources().keySet().stream()
                .filter(address -> address.is(Kinds.VOLUME) && HealthInputs.isCreated(state, address))
                .toList();
        try (var stranded = FanOut.start(() -> StrandedData.read(context));
                var anonymous = FanOut.start(() -> readAnonymous(state, context))) {
            Stream<Problem> ofVolumes = FanOut.map(volumes, volume -> read(state, context, volume)).stream()
                    .flatMap(List::stream);
            return Stream.of(UntiedServices.of(state), ofVolumes.toList(), anonymous.get(), stranded.get())
                    .flatMap(List::stream)
                    .distinct()
                    .toList();
        }
    }

    private record HostSearch(List<TaskFiles> files, Optional<Problem> failure) {}

    private static List<Problem> readAnonymous(State state, ReadContext context) throws InterruptedException {
        List<HostSearch> searches = FanOut.map(TaskFiles.hostsToSearch(context), host -> search(context, host));
        List<TaskFiles> files =
                searches.stream().flatMap(search -> search.files().stream()).toList();
        return Stream.concat(
                        FilesAtRisk.byService(files).stream()
                                .flatMap(atRisk -> problem(state, context, atRisk).stream()),
                        searches.stream().flatMap(search -> search.failure().stream()))
                .toList();
    }

    private static HostSearch search(ReadContext context, Address host) throws InterruptedException {
        try {
            return new HostSearch(TaskFiles.read(context, host), Optional.empty());
        } catch (RemoteException e) {
            Problem failure = Problem.warning(
                    "volume",
                    Subject.of(SubjectKind.HOST, host.label()),
                    "its anonymous volumes could not be checked",
                    FailureMessage.of(e),
                    Problem.manual("Check the connection to " + host.label() + "."));
            return new HostSearch(List.of(), Optional.of(failure));
        }
    }

    /** Of a service that skep does not manage, only the tasks that were found tell whether it has several. */
    private static Optional<Problem> problem(State state, ReadContext context, FilesAtRisk atRisk) {
        Optional<Entries> managed = state.resources().values().stream()
                .filter(stored -> stored.address().is(Kinds.SERVICE)
                        && ObjectNames.dockerName(stored.address()).equals(atRisk.service()))
                .map(stored -> context.observed(stored.address()) instanceof Observed.Present present
                        ? present.values()
                        : stored.spec())
                .findFirst();
        boolean matters = managed.map(atRisk.files().getFirst()::matterTo)
                .orElse(atRisk.files().stream().map(TaskFiles::task).distinct().count() == 1);
        return Optional.of(Problem.warning(
                        "volume",
                        Subject.of(SubjectKind.SERVICE, atRisk.service()),
                        "Service " + atRisk.service() + " has data in an anonymous volume",
                        "the files in " + atRisk.paths() + " are lost if its task crashes or its host fails",
                        managed.isPresent() ? List.of(atRisk.restart()) : Problem.manual(atRisk.howToMount())))
                .filter(_ -> matters);
    }

    private static List<Problem> read(State state, ReadContext context, Address address) throws InterruptedException {
        Optional<LocalVolumeSpec> inUse = AnonymousVolumes.inUse(context.observed(address));
        List<Problem> problems = new ArrayList<>();
        if (inUse.isEmpty()) {
            return problems;
        }
        String name = inUse.get().name();
        Subject subject = Subject.of(SubjectKind.VOLUME, name);
        if (context.observed(address) instanceof Observed.Present present
                && present.values().get(LocalVolumeSpec.KEEPER) instanceof Value.Text) {
            problems.add(Problem.warning(
                    "volume",
                    subject,
                    "Volume " + name + " can be pruned",
                    "its keeper container does not run",
                    List.of(NextStep.skep("apply"))));
        }
        try {
            if (state.resource(address.as(Kinds.BACKUP)).isPresent()
                    && !mayBeMounted(state, name)
                    && !VolumeCopy.on(context, inUse.get().hostAddress(), name).hasUsers(context)) {
                problems.add(Problem.warning(
                        "backup",
                        subject,
                        "No service mounts volume " + name,
                        "its backups hold none of the services' data",
                        Problem.manual("Correct the volume's name or the mount's source. A stack's volume has the"
                                + " stack's name as a prefix.")));
            }
        } catch (RemoteException e) {
            problems.add(Problem.warning(
                    "volume",
                    subject,
                    "The users of volume " + name + " could not be checked",
                    FailureMessage.of(e),
                    Problem.manual("Check the connection to "
                            + inUse.get().hostAddress().label() + ".")));
        }
        return problems;
    }

    /**
     * Returns whether a service may mount the volume. The state does not store a sensitive source, so that could be any
     * volume.
     */
    private static boolean mayBeMounted(State state, String name) {
        return state.resources().values().stream()
                .filter(stored -> stored.address().is(Kinds.SERVICE))
                .flatMap(stored -> ServiceSpec.of(stored.spec()).mounts().stream())
                .anyMatch(mount -> {
                    boolean hasSource = !(mount.rawSource() instanceof Value.Nothing);
                    return mount.source().known().map(name::equals).orElse(hasSource);
                });
    }
}
