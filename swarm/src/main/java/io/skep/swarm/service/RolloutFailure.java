package io.skep.swarm.service;

import io.skep.plans.apply.World;
import io.skep.plans.remote.GoalMissed;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.cluster.Managers;
import io.skep.swarm.document.Words;
import io.skep.swarm.engineapi.EngineLook;
import io.skep.swarm.engineapi.Route;
import io.skep.swarm.logs.TaskOutput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Explains a rollout that failed with the output of the task that failed last. */
final class RolloutFailure {
    private RolloutFailure() {}

    static GoalMissed of(World world, String name, Verdict.Failed verdict) throws InterruptedException {
        List<String> output;
        try {
            output = Managers.once(world, manager -> output(manager, name));
        } catch (RemoteException failure) {
            output = List.of("warning: the logs of " + name + " could not be read: " + Words.of(failure));
        }
        String advice = output.isEmpty() ? "" : ". For the full logs, run: skep logs " + name;
        return new GoalMissed(verdict.why() + advice, verdict.ending(), output);
    }

    /** After a rollback the task that failed is no longer one of the current spec, so all tasks count. */
    private static List<String> output(EngineLook manager, String name) throws RemoteException, InterruptedException {
        Optional<ObjectNode> service = Services.find(manager, name);
        if (service.isEmpty()) {
            return List.of();
        }
        Optional<ObjectNode> failed = manager
                .list(Route.to("/tasks")
                        .filtered(Map.of(
                                "service", List.of(service.get().path("ID").asString("")))))
                .stream()
                .filter(task -> Sight.of(task).state().equals("failed"))
                .max(Comparator.comparingLong(
                        task -> task.path("Version").path("Index").asLong(0)));
        if (failed.isEmpty()) {
            return List.of();
        }
        List<String> lines =
                TaskOutput.tail(manager, service.get(), Sight.of(failed.get()).id());
        List<String> output = new ArrayList<>();
        output.add("note: the last task of " + name + " to fail printed" + (lines.isEmpty() ? " nothing" : ":"));
        lines.forEach(line -> output.add("note: | " + line));
        return output;
    }
}
