package io.skep.swarm.network;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.Capabilities.Importing;
import io.skep.plans.core.model.Capabilities.Listing;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ClusterBlock;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.AdoptionCheck;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.OwnedObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code network} resource type: a swarm-scoped network that services on all nodes share.
 *
 * <p>The engine cannot update a network, so every change replaces it. If both networks can exist at once, the new one
 * is created first, services are attached to both while they move, and the deposed network is removed last.
 */
public final class NetworkType implements ResourceType, Listing, Importing, Naming, Rehearsable {

    static final String ID = "network_id";

    /** Returns the block type for {@code network "name" { ... }}. */
    public static BlockType block() {
        return new ClusterBlock(new NetworkType(), _ -> List.of(), new NetworkValidator(), NetworkDocument::normalize);
    }

    @Override
    public String kind() {
        return "network";
    }

    @Override
    public Heading heading() {
        return new Heading(90, "Networks");
    }

    @Override
    public boolean isCopied(CopyContext copy) {
        return !isPredefined(copy.address());
    }

    /** A macvlan or ipvlan network would bypass a lab host's packet filter. */
    @Override
    public Entries forCopy(Entries spec, CopyContext copy) {
        if (copy.simulated()) {
            return spec;
        }
        boolean isOverlay = Values.textOf(spec, "driver").orElse("overlay").equals("overlay")
                && spec.get("config_from") instanceof Value.Nothing;
        Entries overlay = isOverlay
                ? spec
                : copy.remove(
                                spec,
                                "Every network is an overlay network.",
                                "driver",
                                "config_from",
                                "options",
                                "ipam_driver",
                                "ipam_options")
                        .with("driver", Values.text("overlay"));
        if (Values.boolOf(overlay, "encrypted").orElse(false)) {
            copy.note("Overlay traffic is not encrypted, because that depends on this machine's kernel.");
            return overlay.with("encrypted", Values.bool(false));
        }
        return overlay;
    }

    /** Returns whether every engine has this network from the start. */
    public static boolean isPredefined(Address network) {
        return Set.of("host", "bridge", "none").contains(ObjectNames.dockerName(network));
    }

    @Override
    public Schema schema() {
        return NetworkSchema.SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of(ID, "name");
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        return Managers.read(context, manager -> toObserved(context, target, Networks.find(manager, context, target)));
    }

    private static Observed toObserved(ReadContext context, RefreshTarget target, Optional<ObjectNode> network) {
        if (network.isEmpty()) {
            return new Observed.Absent();
        }
        Optional<String> foreignReason =
                Networks.foreignReason(context, target.address(), target.outputs(), network.get());
        return foreignReason.isPresent()
                ? new Observed.Foreign(
                        "network " + ObjectNames.dockerName(target.address()) + " exists, but " + foreignReason.get())
                : new Observed.Present(
                        NetworkDocument.observedValues(network.get()),
                        NetworkDocument.managedOutputs(network.get(), target.outputs()));
    }

    @Override
    public Optional<Observed> readForImport(ReadContext context, RefreshTarget target, String id)
            throws InterruptedException {
        return Optional.of(AdoptionCheck.readForImport(
                this,
                context,
                target,
                id,
                ID,
                (manager, name) -> NetworkDocument.find(manager, name)
                        .map(network -> network.path("Id").asString(""))));
    }

    @Override
    public Optional<String> moveRestriction(Address from, Address to, Entries spec) {
        return AdoptionCheck.moveRefusal(from, to);
    }

    @Override
    public List<OwnedResource> listOwned(ReadContext context) throws RemoteException, InterruptedException {
        return OwnedObjects.list(
                context,
                ApiPath.to("/networks"),
                network -> OwnerLabels.toOwnedResource(
                        network.path("Labels"), context.ownership(), kind(), NetworkDocument.outputs(network)));
    }

    /**
     * Returns true, because the replacement is created first and services move to it whenever both networks can exist
     * at once.
     */
    @Override
    public boolean createsBeforeDestroy() {
        return true;
    }

    @Override
    public Optional<String> coexistenceConflict(Address address, Entries before, Entries after) {
        if (Values.boolOf(after, "ingress").orElse(false)
                || Values.boolOf(before, "ingress").orElse(false)) {
            return Optional.of("a swarm can have only one ingress network");
        }
        if (NetworkDocument.usesConfigFrom(after) || NetworkDocument.usesConfigFrom(before)) {
            return Optional.of("a network with config_from can be identified only by its name");
        }
        for (Cidr desired : AddressPools.subnets(after)) {
            for (Cidr existing : AddressPools.subnets(before)) {
                if (desired.overlaps(existing)) {
                    return Optional.of("both networks would use the subnet " + desired);
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.replacedIf(dependency.equals(Cluster.ADDRESS)
                || (dependency.kind().equals("config_network")
                        && Values.textOf(resource.spec(), NetworkDocument.CONFIG_FROM)
                                .isPresent()));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(new CreateNetwork(create.address(), create.after()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        // Every attribute forces replacement, so there is no in-place update.
        return List.of();
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return removeSteps(delete, context);
    }

    private static List<Step> removeSteps(Change.Delete delete, PlanContext context) {
        Address address = delete.address();
        boolean hasSuccessor = switch (context.change(address)) {
            case Change.Delete _, Change.Forget _ -> false;
            // If the replacement destroys first, this delete may still be for an older, deposed network. Its values
            // then differ from those of the network being replaced, because no two networks have the same subnets.
            case Change.Replace replace ->
                replace.createBeforeDestroy() || !replace.before().equals(delete.before());
            case Change.Create _, Change.Update _, Change.NoOp _ ->
                context.spec(address).isPresent();
        };
        if (hasSuccessor) {
            return List.of(new LeaveDeposedNetwork(address), new RemoveDeposedNetwork(address));
        }
        if (delete.isDeposed() && !(context.change(address) instanceof Change.Replace)) {
            // The network was deposed for a replacement that is no longer in the topology, so services have no network
            // to move to.
            return List.of(new RemoveDeposedNetwork(address));
        }
        boolean wasIngress = Values.boolOf(delete.before(), "ingress").orElse(false);
        boolean replacedByIngress = context.change(address) instanceof Change.Replace replace
                && Values.boolOf(replace.after(), "ingress").orElse(false);
        return wasIngress && !replacedByIngress
                ? List.of(new RemoveNetwork(address), new RestoreIngress(address))
                : List.of(new RemoveNetwork(address));
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of(
                "CreateNetwork", CreateNetwork.class,
                "LeaveFormerNetwork", LeaveDeposedNetwork.class,
                "RemoveFormerNetwork", RemoveDeposedNetwork.class,
                "RemoveNetwork", RemoveNetwork.class,
                "RestoreIngress", RestoreIngress.class);
    }
}
