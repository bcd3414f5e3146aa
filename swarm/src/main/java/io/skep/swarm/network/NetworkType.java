package io.skep.swarm.network;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.Importing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ClusterBlock;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.SwarmObjectType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The {@code network} resource type: a swarm-scoped network that services on all nodes share.
 *
 * <p>The engine cannot update a network, so every change replaces it. If both networks can exist at once, the new one
 * is created first, services are attached to both while they move, and the deposed network is removed last.
 */
public final class NetworkType extends SwarmObjectType<SwarmNetwork> implements Diffing, Importing, Rehearsable {

    public NetworkType() {
        super(Kinds.NETWORK, NetworkSpec.SCHEMA, SwarmNetwork.ID);
    }

    /** Returns the block type for {@code network "name" { ... }}. */
    public static BlockType block() {
        return new ClusterBlock(new NetworkType(), _ -> List.of(), new NetworkValidator(), NetworkDocument::normalize);
    }

    @Override
    public Heading heading() {
        return new Heading(90, "Networks");
    }

    @Override
    public boolean isCopied(CopyContext copy) {
        return !isPredefined(copy.address());
    }

    /**
     * Turns every network into an unencrypted overlay network for a rehearsal on lab hosts. A
     * macvlan or ipvlan network would bypass a lab host's packet filter.
     */
    @Override
    public Entries forCopy(Entries spec, CopyContext copy) {
        if (copy.simulated()) {
            return spec;
        }
        NetworkSpec network = NetworkSpec.of(spec);
        Entries overlay = network.isOverlay() && !network.usesConfigFrom()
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
        if (network.encrypted().is(true)) {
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
    protected List<SwarmNetwork> list(EngineReader manager) throws RemoteException, InterruptedException {
        return SwarmNetwork.list(manager);
    }

    @Override
    protected Optional<SwarmNetwork> find(EngineReader manager, ReadContext context, RefreshTarget target)
            throws RemoteException, InterruptedException {
        return Networks.find(manager, context, target.address(), target.outputs());
    }

    @Override
    protected Entries values(EngineReader manager, ReadContext context, RefreshTarget target, SwarmNetwork network) {
        Entries desired = target.desired().orElse(target.spec());
        // If a network enables IPv6 without an IPv6 subnet, each node picks one. While the manager
        // runs a task on that network, Docker Engine 29 reports the manager's pick. Ignore it,
        // because it is not a setting of the network.
        boolean nodesPickIpv6 = NetworkSpec.of(desired).ipv6().is(true)
                && !AddressPool.hasIpv6(desired)
                && !AddressPool.hasIpv6(target.spec());
        JsonNode json = nodesPickIpv6 ? AddressPool.withoutIpv6(network.json()) : network.json();
        Entries observed = NetworkDocument.observedValues(
                AddressPool.spelledAs(desired, AddressPool.spelledAs(target.spec(), json)));
        // The swarm discards some settings (see NetworkSpec.dropsSettings). Report them as the spec
        // has them, because their absence is not drift.
        for (String key : NetworkValidator.droppedSettings(target.spec().with("driver", observed.get("driver")))) {
            observed = observed.with(key, target.spec().get(key));
        }
        return observed;
    }

    /**
     * Returns no differences if all of them are in settings that the swarm discards, since a
     * replacement would change nothing.
     */
    @Override
    public List<Difference> reviseDifferences(List<Difference> differences, Entries observed) {
        boolean noEffect = NetworkSpec.of(observed).dropsSettings()
                && differences.stream()
                        .allMatch(difference -> NetworkValidator.DRIVER_SETTINGS.stream()
                                .anyMatch(key -> IgnoreChanges.isWithin(difference.path(), key)));
        return noEffect ? List.of() : differences;
    }

    @Override
    protected Entries outputs(SwarmNetwork network) {
        return network.managedOutputs();
    }

    @Override
    protected Optional<String> foreignReason(ReadContext context, RefreshTarget target, SwarmNetwork network) {
        return Networks.foreignReason(context, target.address(), target.outputs(), network);
    }

    @Override
    protected String describeConflict(Address address, SwarmNetwork network, String reason) {
        return "network " + ObjectNames.dockerName(address) + " exists, but " + reason;
    }

    @Override
    public Optional<Observed> readForImport(ReadContext context, RefreshTarget target, String id)
            throws InterruptedException {
        return Optional.of(importByName(context, target, id, SwarmNetwork::named));
    }

    /**
     * Returns true, so that the new network is created first and services move to it, unless {@link
     * #coexistenceConflict} then objects. Returns false if a field that this check needs is unknown
     * until apply.
     */
    @Override
    public boolean createsBeforeDestroy(Entries after) {
        return Stream.concat(
                        AddressPool.of(after).stream().map(AddressPool::rawSubnet),
                        Stream.of("ingress", "config_from").map(after::get))
                .noneMatch(OpaqueValues::containsUnknown);
    }

    @Override
    public Optional<String> coexistenceConflict(Address address, Entries before, Entries after) {
        List<NetworkSpec> both = List.of(NetworkSpec.of(before), NetworkSpec.of(after));
        if (both.stream().anyMatch(network -> network.ingress().is(true))) {
            return Optional.of("a swarm can have only one ingress network");
        }
        if (both.stream().anyMatch(NetworkSpec::usesConfigFrom)) {
            return Optional.of("a network with config_from can be identified only by its name");
        }
        if (both.stream().anyMatch(NetworkSpec::dropsSettings)) {
            return Optional.empty();
        }
        for (Cidr desired : AddressPool.subnets(AddressPool.of(after))) {
            for (Cidr existing : AddressPool.subnets(AddressPool.of(before))) {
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
                || (dependency.is(ConfigNetworkType.KIND)
                        && NetworkSpec.of(resource.spec()).configFrom().known().isPresent()));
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
        boolean wasIngress = NetworkSpec.of(delete.before()).ingress().is(true);
        boolean replacedByIngress = context.change(address) instanceof Change.Replace replace
                && NetworkSpec.of(replace.after()).ingress().is(true);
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
