package io.skep.swarm.service.rollout;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.spec.JobRun;
import io.skep.swarm.service.spec.ModeMapper;
import io.skep.swarm.service.spec.Services;
import io.skep.swarm.service.spec.TaskSnapshot;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Semaphore;

/** Waits until a service runs as desired, reporting the progress of each task, and then checks its connectivity. */
public record ConvergeService(Address address, Entries spec) implements Step {

    /** Any number of services may be converging, so their polls take turns instead of flooding the manager. */
    private static final Semaphore POLLS = new Semaphore(20, true);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Wait for service " + ObjectNames.dockerName(address) + " to converge";
    }

    @Override
    public boolean isPassive() {
        return true;
    }

    @Override
    public boolean isInterruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        RolloutSnapshot snapshot = readSnapshot(context, desired);
        RolloutMonitor monitor = new RolloutMonitor(
                ObjectNames.dockerName(address),
                desired,
                previouslyFailedTasks(snapshot, desired),
                context.now(),
                context::progress);
        while (true) {
            switch (monitor.evaluate(snapshot, context.now())) {
                case RolloutStatus.Converged() -> {
                    monitor.crashWarning().ifPresent(crashes -> context.progress("warning: " + crashes));
                    ConnectivityCheck.check(context, address, desired, snapshot);
                    return Entries.NONE;
                }
                case RolloutStatus.Failed failed ->
                    throw RolloutFailure.of(context, ObjectNames.dockerName(address), failed);
                case RolloutStatus.InProgress() -> context.sleep(monitor.pollDelay(context.now()));
            }
            snapshot = readSnapshot(context, desired);
        }
    }

    private RolloutSnapshot readSnapshot(ApplyContext context, Entries desired)
            throws RemoteException, InterruptedException {
        POLLS.acquire();
        try {
            return readFromManager(context, desired);
        } finally {
            POLLS.release();
        }
    }

    private RolloutSnapshot readFromManager(ApplyContext context, Entries desired)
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
    private static Set<String> previouslyFailedTasks(RolloutSnapshot first, Entries desired) {
        if (ModeMapper.isJob(desired) && new JobRun(first.tasks(), ModeMapper.isGlobal(desired)).hasFailed()) {
            // These failures are the result.
            return Set.of();
        }
        Set<String> ids = new HashSet<>();
        first.tasks().stream().filter(TaskSnapshot::hasFailed).forEach(task -> ids.add(task.id()));
        return ids;
    }
}
