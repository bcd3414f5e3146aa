package io.skep.swarm.service.writer;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.service.spec.ForcedUpdates;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The spec of a service that skep has stopped between its old and its new tasks. It has a constraint that no node meets. Unlike zero
 * replicas, that also stops a global service, and does not change the replica count.
 */
public final class StoppedSpec {

    private static final String CONSTRAINT = "node.id==stopped-by-skep";
    private static final String CONSTRAINTS = "/TaskTemplate/Placement/Constraints";

    /** Holds the service's own {@link #ROLLOUTS} meanwhile. */
    private static final String LABEL = OwnerLabels.PREFIX + "stopped";

    private static final List<String> ROLLOUTS = List.of("UpdateConfig", "RollbackConfig");

    private StoppedSpec() {}

    public static boolean isStopped(SwarmService service) {
        return isStopped(service.spec());
    }

    static boolean isStopped(JsonNode spec) {
        return TaskTemplate.of(spec).constraints().contains(CONSTRAINT);
    }

    /** Modifies a spec so that Swarm stops all its tasks at once, and starts no other. */
    static ObjectNode stop(ObjectNode spec) {
        if (isStopped(spec)) {
            return spec;
        }
        start(spec);
        ObjectNode own = EngineJson.object();
        for (String rollout : ROLLOUTS) {
            if (spec.has(rollout)) {
                own.set(rollout, spec.get(rollout));
            }
            spec.putObject(rollout)
                    .put("Parallelism", 0)
                    .put("Order", "stop-first")
                    .put("FailureAction", "continue");
        }
        spec.withObjectProperty("Labels").put(LABEL, EngineJson.write(own));
        spec.withArray(CONSTRAINTS).add(CONSTRAINT);
        // Without a restart policy, Swarm replaces an ended task only if its template is outdated.
        return ForcedUpdates.force(spec);
    }

    /** Undoes {@link #stop}. Any other spec stays as it is. */
    static ObjectNode start(ObjectNode spec) {
        if (spec.path("Labels").has(LABEL)) {
            JsonNode own = EngineJson.parse(
                    spec.withObjectProperty("Labels").remove(LABEL).asString("{}"));
            spec.remove(ROLLOUTS);
            ROLLOUTS.stream().filter(own::has).forEach(rollout -> spec.set(rollout, own.get(rollout)));
        }
        if (isStopped(spec) && spec.at(CONSTRAINTS) instanceof ArrayNode constraints) {
            constraints.removeIf(constraint -> constraint.asString("").equals(CONSTRAINT));
            if (constraints.isEmpty()) {
                spec.withObject("/TaskTemplate/Placement").remove("Constraints");
            }
        }
        return spec;
    }

    /** Returns a service with the spec that it has when skep has not stopped it. */
    public static SwarmService asStarted(SwarmService service) {
        if (!isStopped(service)) {
            return service;
        }
        JsonNode json = service.json().deepCopy();
        start((ObjectNode) json.path("Spec"));
        return new SwarmService(json);
    }
}
