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

/** Waits until a service runs as asked for, telling each task's way, and then looks whether it is carried. */
public record ConvergeService(Address address, Entries spec) implements Step {

    private static final Duration PAUSE = Duration.ofMillis(700);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Wait for service " + ObjectNames.docker(address) + " to converge";
    }

    @Override
    public boolean interruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        Entries wanted = world.resolve(spec);
        RolloutMonitor watch = new RolloutMonitor(ObjectNames.docker(address), wanted, broken(world), world.now(), world::say);
        while (true) {
            RolloutSnapshot reading = read(world, wanted);
            switch (watch.judge(reading, world.now())) {
                case RolloutStatus.Converged() -> {
                    watch.crashes().ifPresent(crashes -> world.say("warning: " + crashes));
                    ConnectivityCheck.check(world, address, wanted, reading);
                    return Entries.NONE;
                }
                case RolloutStatus.Failed failed -> throw RolloutFailure.of(world, ObjectNames.docker(address), failed);
                case RolloutStatus.Underway() -> world.pause(PAUSE);
            }
        }
    }

    private RolloutSnapshot read(ApplyContext world, Entries wanted) throws RemoteException, InterruptedException {
        return Managers.act(
                world,
                manager -> RolloutSnapshot.of(
                        manager,
                        Services.find(manager, ObjectNames.docker(address))
                                .orElseThrow(() -> new RemoteException(
                                        "Service " + ObjectNames.docker(address) + " was removed while it was waited for",
                                        false)),
                        wanted));
    }

    /** Tasks of the present spec that broke before this wait began, in a run before this one. */
    private Set<String> broken(ApplyContext world) throws RemoteException, InterruptedException {
        Set<String> ids = new HashSet<>();
        Entries wanted = world.resolve(spec);
        read(world, wanted).tasks().stream().filter(TaskSnapshot::broken).forEach(task -> ids.add(task.id()));
        return ids;
    }
}
