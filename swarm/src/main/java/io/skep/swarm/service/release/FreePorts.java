package io.skep.swarm.service.release;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.writer.WriterUpdate;
import java.util.List;

/**
 * Takes the ports from a service that another one had in the release that a rollback restores. Swarm refuses an update with a port
 * that is taken, so two services cannot swap ports in two updates.
 *
 * @param ports such as {@code 80/tcp, 443/tcp}
 */
public record FreePorts(Address address, String ports) implements ObjectStep {
    static final String SEPARATOR = ", ";

    @Override
    public String title() {
        return "Take " + ports + " from service " + dockerName();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.StopsTasks(address, TaskStop.RESTART));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Managers.execute(
                context,
                manager -> new WriterUpdate(context, manager, SwarmService.require(manager, dockerName()))
                        .send(spec -> RollbackPorts.remove(spec, List.of(ports.split(SEPARATOR)))));
        return Entries.NONE;
    }
}
