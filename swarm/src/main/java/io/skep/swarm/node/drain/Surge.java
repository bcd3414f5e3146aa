package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.ReplicaStatus;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Temporarily scales up the services on a node that is about to be drained, by the number of tasks that each has there.
 * This is needed because Swarm stops a drained task before it starts the replacement. Only services that this state
 * created or imported are scaled.
 *
 * <p>A label on each service records the number of extra replicas. That makes the operation safe after a lost response
 * or an interrupted run, and when several nodes are drained at once.
 *
 * @param nodeId the ID of the node that is being drained
 * @param services the status of the services before the surge
 */
record Surge(String nodeId, List<ReplicaStatus> services) {

    /**
     * Adds the extra replicas and records their number in a label. A service that already has the label is left
     * unchanged.
     */
    void scaleUp(ApplyContext context) throws RemoteException, InterruptedException {
        for (ReplicaStatus service : services) {
            long extra = service.runningOn(nodeId);
            context.progress("scaling up service " + service.name() + " by " + extra + " before the node is drained");
            updateReplicas(context, service, (replicas, labels) -> {
                if (labels.has(labelKey())) {
                    return replicas;
                }
                labels.put(labelKey(), Long.toString(extra));
                return replicas + extra;
            });
        }
    }

    /** Returns whether the service is part of this surge. */
    boolean includes(ReplicaStatus service) {
        return services.stream().anyMatch(included -> included.id().equals(service.id()));
    }

    /**
     * Removes the extra replicas that the labels record. When scaling down, Swarm first removes tasks that are not
     * running.
     */
    void scaleDown(ApplyContext context) throws RemoteException, InterruptedException {
        for (ReplicaStatus service : services) {
            updateReplicas(context, service, (replicas, labels) -> {
                long extra = labels.path(labelKey()).asLong(0);
                labels.remove(labelKey());
                return replicas - extra;
            });
        }
    }

    /** Computes the new replica count from the current one. May also modify the labels. */
    private interface ReplicaUpdate {
        long apply(long replicas, ObjectNode labels);
    }

    private String labelKey() {
        return OwnerLabels.SURGE_PREFIX + nodeId;
    }

    private static void updateReplicas(ApplyContext context, ReplicaStatus service, ReplicaUpdate update)
            throws RemoteException, InterruptedException {
        ApiPath path = ApiPath.to("/services", service.id());
        Managers.execute(context, manager -> {
            if (manager.find(path).isPresent()) {
                manager.updateSpec(path, ApiPath.to("/services", service.id(), "update"), spec -> {
                    ObjectNode replicated = DocumentWriter.getOrCreateObject(
                            DocumentWriter.getOrCreateObject(spec, "Mode"), "Replicated");
                    long current = replicated.path("Replicas").asLong(0);
                    return withReplicas(
                            spec, replicated, update.apply(current, DocumentWriter.getOrCreateObject(spec, "Labels")));
                });
            }
            return true;
        });
    }

    private static ObjectNode withReplicas(ObjectNode spec, ObjectNode replicated, long replicas) {
        replicated.put("Replicas", replicas);
        return spec;
    }
}
