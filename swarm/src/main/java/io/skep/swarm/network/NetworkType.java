package io.skep.swarm.network;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ClusterBlock;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.AdoptionCheck;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.OwnedObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code network} resource type: a swarm-scoped network that services on all nodes share.
 *
 * <p>The engine cannot update a network, so every change replaces it. If both networks can exist at once, the new one
 * is created first, services are attached to both while they move, and the deposed network is removed last.
 */
public final class NetworkType implements ResourceType {

    static final String ID = "network_id";

    /** Returns the block type for {@code network "name" { ... }}. */
    public static BlockType block() {
        return new ClusterBlock(new NetworkType(), _ -> List.of(), new NetworkValidator(), NetworkDocument::settled);
    }

    @Override
    public String kind() {
        return "network";
    }

    @Override
    public Schema schema() {
        return NetworkSchema.SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return List.of(ID, "name");
    }

    @Override
    public Observed look(ReadContext window, RefreshTarget target) throws InterruptedException {
        return Managers.look(window, manager -> seen(window, target, Networks.of(manager, window, target)));
    }

    private static Observed seen(ReadContext window, RefreshTarget target, Optional<ObjectNode> network) {
        if (network.isEmpty()) {
            return new Observed.Absent();
        }
        Optional<String> foreign = Networks.foreign(window, target.address(), target.outputs(), network.get());
        return foreign.isPresent()
                ? new Observed.Foreign("network " + ObjectNames.docker(target.address()) + " exists, but " + foreign.get())
                : new Observed.Present(
                        NetworkDocument.seen(network.get()),
                        NetworkDocument.ownOutputs(network.get(), target.outputs()));
    }

    @Override
    public Optional<Observed> adopt(ReadContext window, RefreshTarget target, String id) throws InterruptedException {
        return Optional.of(AdoptionCheck.of(
                this,
                window,
                target,
                id,
                ID,
                (manager, name) -> NetworkDocument.find(manager, name)
                        .map(network -> network.path("Id").asString(""))));
    }

    @Override
    public Optional<String> bound(Address from, Address to, Entries spec) {
        return AdoptionCheck.bound(from, to);
    }

    @Override
    public List<OwnedResource> ours(ReadContext window) throws RemoteException, InterruptedException {
        return OwnedObjects.in(
                window,
                ApiPath.to("/networks"),
                network -> OwnerLabels.owned(
                        network.path("Labels"), window.ownership(), kind(), NetworkDocument.outputs(network)));
    }

    /**
     * Returns true, because the replacement is created first and services move to it whenever both networks can exist
     * at once.
     */
    @Override
    public boolean madeFirst() {
        return true;
    }

    @Override
    public Optional<String> alone(Address address, Entries before, Entries after) {
        if (Values.boolOf(after, "ingress").orElse(false)
                || Values.boolOf(before, "ingress").orElse(false)) {
            return Optional.of("a swarm can have only one ingress network");
        }
        if (NetworkDocument.takes(after) || NetworkDocument.takes(before)) {
            return Optional.of("a network with config_from can be identified only by its name");
        }
        for (Cidr wanted : AddressPools.subnets(after)) {
            for (Cidr there : AddressPools.subnets(before)) {
                if (wanted.overlaps(there)) {
                    return Optional.of("both networks would use the subnet " + wanted);
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public List<Step> steps(Change change, PlanContext planned) {
        return switch (change) {
            case Change.Create(Address address, Entries after, boolean _) -> List.of(new CreateNetwork(address, after));
            case Change.Delete delete -> removal(delete, planned);
            // The planner passes the delete and the create of a replacement as separate changes.
            case Change.Replace _ -> List.of();
            // Every attribute forces replacement, so there is no in-place update.
            case Change.Update _, Change.Forget _, Change.NoOp _ -> List.of();
        };
    }

    private static List<Step> removal(Change.Delete delete, PlanContext planned) {
        Address address = delete.address();
        boolean stays = switch (planned.change(address)) {
            case Change.Delete _, Change.Forget _ -> false;
            // No two networks have the same subnets, so the observed values distinguish the deposed network from the
            // current one.
            case Change.Replace replace ->
                replace.createFirst() || !replace.before().equals(delete.before());
            case Change.Create _, Change.Update _, Change.NoOp _ ->
                planned.spec(address).isPresent();
        };
        if (stays) {
            return List.of(new LeaveDeposedNetwork(address), new RemoveDeposedNetwork(address));
        }
        if (delete.isOfFormer() && !(planned.change(address) instanceof Change.Replace)) {
            // The network was deposed for a replacement that is no longer in the topology, so services have no network
            // to move to.
            return List.of(new RemoveDeposedNetwork(address));
        }
        boolean mesh = Values.boolOf(delete.before(), "ingress").orElse(false);
        boolean meshAgain = planned.change(address) instanceof Change.Replace replace
                && Values.boolOf(replace.after(), "ingress").orElse(false);
        return mesh && !meshAgain
                ? List.of(new RemoveNetwork(address), new RestoreIngress(address))
                : List.of(new RemoveNetwork(address));
    }

    @Override
    public Map<String, Class<? extends Step>> acts() {
        return Map.of(
                "CreateNetwork", CreateNetwork.class,
                "LeaveFormerNetwork", LeaveDeposedNetwork.class,
                "RemoveFormerNetwork", RemoveDeposedNetwork.class,
                "RemoveNetwork", RemoveNetwork.class,
                "RestoreIngress", RestoreIngress.class);
    }
}
