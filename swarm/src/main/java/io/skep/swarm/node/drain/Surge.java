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
    void rise(ApplyContext world) throws RemoteException, InterruptedException {
        for (ReplicaStatus each : services) {
            long more = each.on(nodeId);
            world.say("scaling up service " + each.name() + " by " + more + " before the node is drained");
            revise(world, each, (replicas, labels) -> {
                if (labels.has(mark())) {
                    return replicas;
                }
                labels.put(mark(), Long.toString(more));
                return replicas + more;
            });
        }
    }

    /** Returns whether the service is part of this surge. */
    boolean raises(ReplicaStatus now) {
        return services.stream().anyMatch(each -> each.id().equals(now.id()));
    }

    /**
     * Removes the extra replicas that the labels record. When scaling down, Swarm first removes tasks that are not
     * running.
     */
    void fall(ApplyContext world) throws RemoteException, InterruptedException {
        for (ReplicaStatus each : services) {
            revise(world, each, (replicas, labels) -> {
                long more = labels.path(mark()).asLong(0);
                labels.remove(mark());
                return replicas - more;
            });
        }
    }

    /** Computes the new replica count from the current one. May also modify the labels. */
    private interface Change {
        long of(long replicas, ObjectNode labels);
    }

    private String mark() {
        return OwnerLabels.SURGE + nodeId;
    }

    private static void revise(ApplyContext world, ReplicaStatus service, Change change)
            throws RemoteException, InterruptedException {
        ApiPath route = ApiPath.to("/services", service.id());
        Managers.act(world, manager -> {
            if (manager.find(route).isPresent()) {
                manager.revise(route, ApiPath.to("/services", service.id(), "update"), spec -> {
                    ObjectNode replicated = DocumentWriter.inner(DocumentWriter.inner(spec, "Mode"), "Replicated");
                    long before = replicated.path("Replicas").asLong(0);
                    return with(spec, replicated, change.of(before, DocumentWriter.inner(spec, "Labels")));
                });
            }
            return true;
        });
    }

    private static ObjectNode with(ObjectNode spec, ObjectNode replicated, long replicas) {
        replicated.put("Replicas", replicas);
        return spec;
    }
}
