package io.skep.swarm.node.drain;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The tasks that should have been running but were not, when the plan was made. {@link AwaitTasks} does not wait for
 * their services, because a service that was already broken must not stop the replacement of a node.
 *
 * @param nodesByService for each service that is no job, the IDs of the nodes with such tasks. An empty string stands
 *     for a task without a node.
 * @param failure why the tasks could not be read
 */
public record TroubledTasks(SortedMap<String, Set<String>> nodesByService, Optional<String> failure) {
    public static final Survey<?> SURVEY =
            Survey.ofChanges(TroubledTasks.class, (context, _, changes) -> readIfNodeIsReplaced(context, changes));

    /** Reads the tasks if the plan replaces a node. If no manager answers, there is nothing that the plan could wait for. */
    private static Optional<TroubledTasks> readIfNodeIsReplaced(ReadContext context, List<Change> changes)
            throws InterruptedException {
        boolean replacesNode = changes.stream()
                .anyMatch(change ->
                        change instanceof Change.Replace && change.address().is(Kinds.NODE));
        if (!replacesNode || !(Managers.find(context) instanceof Managers.SearchResult.Reached manager)) {
            return Optional.empty();
        }
        try {
            return Optional.of(read(manager.engine()));
        } catch (RemoteException e) {
            return Optional.of(new TroubledTasks(new TreeMap<>(), Optional.of(ErrorText.of(e))));
        }
    }

    /** Returns a warning if the tasks were needed and could not be read. */
    public static Optional<Diagnostic> warnIfUnread(PlanContext context) {
        return context.survey(TroubledTasks.class)
                .flatMap(TroubledTasks::failure)
                .map(reason -> ClusterWarnings.SWARM_NOT_CHECKED.about(
                        Cluster.ADDRESS,
                        "The swarm's tasks could not be read, so a replaced node counts as back once it has joined: "
                                + reason + "."));
    }

    private static TroubledTasks read(EngineReader manager) throws RemoteException, InterruptedException {
        Map<String, Set<String>> byServiceId = SwarmTask.list(manager).stream()
                .filter(AwaitTasks::shouldRunButDoesNot)
                .collect(Collectors.groupingBy(
                        SwarmTask::serviceId, Collectors.mapping(SwarmTask::nodeId, Collectors.toSet())));
        SortedMap<String, Set<String>> byName = new TreeMap<>();
        SwarmService.list(manager).stream()
                .filter(service -> !service.mode().isJob())
                .forEach(service -> byName.put(service.name(), byServiceId.getOrDefault(service.id(), Set.of())));
        return new TroubledTasks(byName, Optional.empty());
    }

    /** Returns the services that ran all their tasks, except on these nodes. */
    List<String> servicesRunningExceptOn(Set<String> nodeIds) {
        return nodesByService.entrySet().stream()
                .filter(entry -> nodeIds.containsAll(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
