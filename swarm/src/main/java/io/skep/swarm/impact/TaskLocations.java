package io.skep.swarm.impact;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.placement.SwarmSurvey;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Where the swarm's tasks run, for a plan that may take a node out of service. That decides which services keep serving. */
public record TaskLocations(SwarmSurvey swarm) {

    public static final Survey<?> SURVEY =
            Survey.ofChanges(TaskLocations.class, (context, _, changes) -> read(context, changes));

    /** The kinds whose changes leave every node in service. */
    private static final Set<String> OF_WORKLOADS =
            Set.of(Kinds.SERVICE, Kinds.NETWORK, Kinds.SECRET, Kinds.CONFIG, Kinds.IMAGE, Kinds.NODE_IMAGES);

    private static Optional<TaskLocations> read(ReadContext context, List<Change> changes) throws InterruptedException {
        boolean swarmStays = changes.stream()
                .noneMatch(change -> change.address().is(Kinds.SWARM) && change instanceof Change.Delete);
        boolean mayInterruptNode = changes.stream()
                .filter(change -> !(change instanceof Change.NoOp))
                .anyMatch(change -> !OF_WORKLOADS.contains(change.address().kind()));
        if (!swarmStays
                || !mayInterruptNode
                || !(context.observed(Cluster.ADDRESS) instanceof Observed.Present)
                || !(Managers.find(context) instanceof Managers.SearchResult.Reached manager)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new TaskLocations(SwarmSurvey.read(manager.engine(), context.now())));
        } catch (RemoteException _) {
            // The plan then assumes tasks on every node, and says that the services may be down.
            return Optional.empty();
        }
    }
}
