package io.skep.swarm.impact;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.image.ArchiveLoads;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.image.build.NodeBuilds;
import io.skep.swarm.service.ServiceUpdate;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the services whose change cannot finish without a silent node. Swarm waits for each new task to run before it
 * goes on, so a task without a node would stall the rollout halfway.
 *
 * <p>For example, w3 is silent. A service that is pinned to w3 must wait, and so must one of three replicas that allows one
 * per node. A global service need not, because Swarm updates its task on w3 when that node returns.
 *
 * <p>If only w3's SSH server is silent, the swarm still gives it tasks. A service must then wait if its image is one that
 * skep brings to the nodes, and w3 may lack it.
 */
record StalledRollouts(PlanContext context, PlannedSwarm swarm) {

    /** Returns the services whose changes must wait, each with the reason. */
    static Map<Address, String> find(PlanContext context) {
        StalledRollouts rollouts = new StalledRollouts(context, new PlannedSwarm(context));
        Map<Address, String> stalled = new TreeMap<>();
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            Change change = context.change(service);
            new ServiceUpdate(service, Optional.empty(), change)
                    .after()
                    .flatMap(after -> rollouts.whyStalled(change, ServiceSpec.of(after))
                            .or(() -> rollouts.whyRejected(change, after)))
                    .ifPresent(reason -> stalled.put(service, reason));
        }
        return stalled;
    }

    private Optional<String> whyStalled(Change change, ServiceSpec spec) {
        if (spec.schedule().isPresent() || spec.knownReplicas().equals(Optional.of(0L))) {
            return Optional.empty();
        }
        Placement placement = swarm.placementOf(spec);
        long withAll = capacity(placement, Set.of());
        long withoutSilent = capacity(placement, context.awaitedHosts());
        long tasks = spec.mode().isJob() ? 1 : spec.knownReplicas().orElse(1L);
        if (withoutSilent == withAll) {
            return Optional.empty();
        }
        String silent = context.awaitedHosts().stream()
                .filter(host -> capacity(placement, Set.of(host)) < withAll)
                .map(Address::label)
                .collect(Collectors.joining(", "));
        if (withoutSilent == 0) {
            return Optional.of("it can run only on " + silent + ", from which there is no answer");
        }
        boolean needsSpare = !spec.mode().isGlobal()
                && spec.update().startsFirst()
                && change instanceof Change.Update update
                && ServiceUpdate.replacesTasks(update);
        long needed = needsSpare ? tasks + 1 : tasks;
        return withoutSilent >= needed
                ? Optional.empty()
                : Optional.of("it needs room for " + needed + " tasks, and the nodes other than " + silent
                        + " have room for " + withoutSilent);
    }

    private Optional<String> whyRejected(Change change, Entries after) {
        ServiceSpec spec = ServiceSpec.of(after);
        if (spec.knownReplicas().equals(Optional.of(0L))) {
            return Optional.empty();
        }
        Placement placement = swarm.placementOf(spec);
        return swarm.nodes().stream()
                .filter(node -> context.awaitedHosts().contains(node.address().host()))
                .filter(node -> node.before().filter(NodeView::isReady).isPresent() && node.mayReceive(placement))
                .map(node -> node.address().host())
                .filter(host -> NodeBuilds.lacksImageOf(context, host, change.address(), after)
                        || mayLackPreloadedImage(host, change))
                .findFirst()
                .map(host -> "the swarm still gives tasks to " + host.label()
                        + ", which does not answer and may lack its image");
    }

    /** The state does not tell what an engine has loaded, so only the image that a service already runs is safe. */
    private boolean mayLackPreloadedImage(Address host, Change change) {
        return change.setsAttribute("image")
                && context.mayUsePreloadedImage(change.address())
                && (context.isDeferred(host.engine()) || ArchiveLoads.areRecordedIn(context.storedSpec(host.engine())));
    }

    private long capacity(Placement placement, Set<Address> excludedHosts) {
        return swarm.capacities(placement, excludedHosts).stream()
                .mapToLong(Long::longValue)
                .sum();
    }
}
