package io.skep.swarm.service;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.placement.TaskSpread;
import io.skep.swarm.service.rollout.ConvergeService;
import java.util.List;

/**
 * Forces a rolling update of an unevenly spread service so that the swarm reschedules its tasks, and waits for it to
 * converge. The swarm can miss an even spread by one task while old and new tasks overlap, so the step retries. If the
 * spread stays uneven, the step records it in the service's outputs, so that later rebalances skip the service until
 * its spread changes.
 *
 * @param spec the service's spec in the state
 */
public record RespreadService(Address address, Entries spec) implements ObjectStep {

    /** The name of the output that holds the fingerprint of an accepted uneven spread. */
    private static final String ACCEPTED_SPREAD = "respread";

    private static final int MAX_ROUNDS = 3;

    @Override
    public String title() {
        return "Rebalance the tasks of service " + dockerName();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.StopsTasks(address, TaskStop.RESTART));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (readService(context).isUpdateInProgress()) {
            new ConvergeService(address, spec).await(context);
        }
        TaskSpread spread = readSpread(context);
        for (int round = 1; !spread.even() && round <= MAX_ROUNDS; round++) {
            if (round > 1) {
                context.progress("service " + dockerName() + " is still unevenly spread; retrying");
            }
            Managers.execute(context, manager -> RestartService.replaceTasks(context, manager, dockerName(), spec));
            new ConvergeService(address, spec).await(context);
            spread = readSpread(context);
        }
        if (spread.even()) {
            // The empty string clears any uneven spread that an earlier rebalance accepted.
            return Entries.NONE.with(ACCEPTED_SPREAD, Values.text(""));
        }
        context.progress("service " + dockerName()
                + " remains unevenly spread; its reservations or published ports may rule out other nodes");
        return Entries.NONE.with(ACCEPTED_SPREAD, Values.text(spread.fingerprint()));
    }

    private SwarmService readService(ApplyContext context) throws RemoteException, InterruptedException {
        return Managers.execute(context, manager -> SwarmService.require(manager, dockerName()));
    }

    private TaskSpread readSpread(ApplyContext context) throws RemoteException, InterruptedException {
        SwarmService service = readService(context);
        return Managers.execute(context, manager -> TaskSpread.of(service, manager.nodes(), SwarmTask.list(manager)));
    }
}
