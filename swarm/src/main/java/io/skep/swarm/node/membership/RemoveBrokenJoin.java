package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.node.model.NodeDocument;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/**
 * Removes the orphaned node entries of an earlier join whose host disappeared before its node ID was stored. An entry
 * is orphaned if it has the host's name, is down, has no labels (skep sets them last), and belongs to no node in the
 * state. If a new leader does not know yet whether the node is down, the step waits. The step is planned only after an
 * interrupted join.
 */
public record RemoveBrokenJoin(Address address) implements Step {

    @Override
    public Address target() {
        return address.host();
    }

    @Override
    public String title() {
        return "Clean up after the interrupted join of " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.find(context) instanceof Managers.SearchResult.NoSwarm) {
            return Entries.NONE;
        }
        String currentNodeId = context.observed(address.host()) instanceof Observed.Absent
                ? ""
                : Membership.of(HostEngines.reader(context, address)).nodeId();
        return Managers.execute(
                context, manager -> removeEntries(manager, findOrphans(manager, context, address, currentNodeId)));
    }

    private Entries removeEntries(EngineApi manager, List<ObjectNode> orphans)
            throws RemoteException, InterruptedException {
        if (!orphans.stream().map(NodeDocument::state).allMatch("down"::equals)) {
            throw new RemoteException(
                    "the managers do not know yet whether a previous node of " + address.label() + " is down", true);
        }
        for (ObjectNode entry : orphans) {
            String id = entry.path("ID").asString("");
            if (NodeDocument.isManager(entry)) {
                // A Raft member must be demoted before it is removed. This one is down, so the quorum does not depend
                // on it.
                manager.updateSpec(
                        NodeDocument.path(id), NodeDocument.updatePath(id), current -> current.put("Role", "worker"));
            }
            manager.delete(NodeDocument.path(id).with("force", "true"));
        }
        return Entries.NONE;
    }

    /**
     * Returns the entries that earlier joins of the node's host left behind, including those that may still turn out to
     * be ready.
     *
     * @param currentNodeId the host's current node ID; empty if the host is not a node
     */
    public static List<ObjectNode> findOrphans(
            EngineReader manager, ReadContext context, Address node, String currentNodeId)
            throws RemoteException, InterruptedException {
        String hostname = Values.textOf(context.outputs(node.host()), "name").orElseGet(() -> node.label());
        Set<String> knownIds = new TreeSet<>(Set.of(currentNodeId));
        context.outputs(Kinds.NODE)
                .forEach((_, outputs) -> NodeDocument.id(outputs).ifPresent(knownIds::add));
        return manager.list(ApiPath.to("/nodes")).stream()
                .filter(entry -> isOrphanOf(entry, hostname)
                        && !knownIds.contains(entry.path("ID").asString("")))
                .toList();
    }

    private static boolean isOrphanOf(ObjectNode entry, String hostname) {
        return entry.path("Description").path("Hostname").asString("").equals(hostname)
                && !NodeDocument.state(entry).equals("ready")
                && entry.path("Spec").path("Labels").isEmpty();
    }
}
