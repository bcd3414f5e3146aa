package io.skep.swarm.service.writer;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.OneShot;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** The spec to which a failed update goes back: the one before it, with all that the update has done to keep the service's data. */
public final class PreviousSpec {

    private PreviousSpec() {}

    /** Returns a service that has only that spec, or empty if it would run the same tasks, or repeat a command that has ended. */
    public static Optional<SwarmService> of(EngineReader manager, SwarmService service)
            throws RemoteException, InterruptedException {
        if (!(service.json().path("PreviousSpec") instanceof ObjectNode stored) || OneShot.isInFirstRun(service)) {
            return Optional.empty();
        }
        List<SwarmTask> newTasks = SwarmTask.upToDate(manager, service.id());
        Set<String> newIds = newTasks.stream().map(SwarmTask::id).collect(Collectors.toSet());
        boolean hadEnded = SwarmTask.ofService(manager, service.id()).stream()
                .filter(task -> !newIds.contains(task.id()))
                .max(Comparator.comparingLong(SwarmTask::version))
                .filter(task ->
                        task.isComplete() && !task.template().restartCondition().equals("any"))
                .isPresent();
        if (hadEnded) {
            return Optional.empty();
        }
        ObjectNode spec = StoppedSpec.start(stored.deepCopy());
        SwarmService previous = WriterUpdate.withSpec(spec);
        KeptVolumes.carryBack(service.template().json(), spec.withObjectProperty("TaskTemplate"));
        for (String tie : newTies(service, previous, newTasks)) {
            spec.withArray("/TaskTemplate/Placement/Constraints").add(tie);
        }
        return Optional.of(previous)
                .filter(_ -> !EngineJson.isEquivalent(
                        previous.taskSpecWithout("ForceUpdate"), service.taskSpecWithout("ForceUpdate")));
    }

    /** Returns the constraints by which the update has tied the service to data that it had before. */
    private static List<String> newTies(SwarmService service, SwarmService previous, List<SwarmTask> newTasks) {
        List<String> before = previous.template().constraints();
        List<String> gates = previous.template().mounts().stream()
                .map(mount -> LocalVolumeSpec.constraint(mount.source()))
                .toList();
        // A host that has no room for the task is the cause of the failure, and not where the data is.
        boolean keepsPin = !SoleWriter.written(previous.template()).isEmpty()
                && before.stream().noneMatch(constraint -> constraint.startsWith(NodeDocument.HOST_CONSTRAINT))
                && newTasks.stream().anyMatch(task -> !task.nodeId().isEmpty());
        return service.template().constraints().stream()
                .filter(constraint -> !before.contains(constraint))
                .filter(constraint ->
                        gates.contains(constraint) || (keepsPin && constraint.startsWith(NodeDocument.HOST_CONSTRAINT)))
                .toList();
    }
}
