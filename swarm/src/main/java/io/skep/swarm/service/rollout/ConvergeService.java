package io.skep.swarm.service.rollout;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.spec.Services;
import io.skep.swarm.service.spec.TaskSnapshot;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Waits until a service runs as desired, reporting the progress of each task, and then checks its connectivity. */
public record ConvergeService(Address address, Entries spec) implements Step {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(700);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Wait for service " + ObjectNames.dockerName(address) + " to converge";
    }

    @Override
    public boolean isInterruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        RolloutMonitor monitor = new RolloutMonitor(
                ObjectNames.dockerName(address),
                desired,
                previouslyFailedTasks(context),
                context.now(),
                context::progress);
        while (true) {
            RolloutSnapshot snapshot = readSnapshot(context, desired);
            switch (monitor.evaluate(snapshot, context.now())) {
                case RolloutStatus.Converged() -> {
                    monitor.crashWarning().ifPresent(crashes -> context.progress("warning: " + crashes));
                    ConnectivityCheck.check(context, address, desired, snapshot);
                    return Entries.NONE;
                }
                case RolloutStatus.Failed failed ->
                    throw RolloutFailure.of(context, ObjectNames.dockerName(address), failed);
                case RolloutStatus.InProgress() -> context.sleep(POLL_INTERVAL);
            }
        }
    }

    private RolloutSnapshot readSnapshot(ApplyContext context, Entries desired)
            throws RemoteException, InterruptedException {
        return Managers.execute(
                context,
                manager -> RolloutSnapshot.of(
                        manager,
                        Services.find(manager, ObjectNames.dockerName(address))
                                .orElseThrow(() -> new RemoteException(
                                        "Service " + ObjectNames.dockerName(address)
                                                + " was removed while skep was waiting for it to converge",
                                        false)),
                        desired));
    }

    /** Returns the IDs of the current spec's tasks that failed in an earlier run, before this wait began. */
    private Set<String> previouslyFailedTasks(ApplyContext context) throws RemoteException, InterruptedException {
        Set<String> ids = new HashSet<>();
        Entries desired = context.resolve(spec);
        readSnapshot(context, desired).tasks().stream()
                .filter(TaskSnapshot::hasFailed)
                .forEach(task -> ids.add(task.id()));
        return ids;
    }
}
