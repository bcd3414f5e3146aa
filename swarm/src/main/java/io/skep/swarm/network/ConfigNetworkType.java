package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.ClusterBlock;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.HostEngines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code config_network} resource type: a config-only network on the engine of each listed host, which swarm
 * networks refer to with {@code config_from}. If it is changed outside skep on one host, it is recreated on that host.
 */
public final class ConfigNetworkType implements ResourceType, Rehearsable {
    public static final String KIND = Kinds.CONFIG_NETWORK;

    /** Returns the block type for {@code config_network "name" { ... }}. */
    public static BlockType block() {
        return new ClusterBlock(
                new ConfigNetworkType(), _ -> List.of(), new NetworkValidator(), AddressPool::normalize);
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Heading heading() {
        return new Heading(90, "Networks");
    }

    /**
     * A rehearsal copies a config network only to simulated hosts. On a lab host, its traffic could
     * reach real systems.
     */
    @Override
    public boolean isCopied(CopyContext copy) {
        return copy.simulated() || copy.leaveOut();
    }

    @Override
    public Schema schema() {
        return ConfigNetworkSpec.SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of("name");
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        TreeSet<Address> hosts = new TreeSet<>();
        target.desired()
                .ifPresent(spec -> hosts.addAll(ConfigNetworkSpec.of(spec).hosts()));
        target.stored()
                .ifPresent(spec -> hosts.addAll(ConfigNetworkSpec.of(spec).hosts()));
        String name = ObjectOutputs.of(target.outputs())
                .name()
                .orElseGet(() -> ConfigNetworkSpec.of(target.spec()).dockerName(target.address()));
        List<Address> matchingHosts = new ArrayList<>();
        Optional<Entries> settings = Optional.empty();
        for (Address host : hosts) {
            if (!(context.observed(host.engine()) instanceof Observed.Present)) {
                continue;
            }
            try {
                Optional<SwarmNetwork> network = SwarmNetwork.local(HostEngines.reader(context, host), name);
                Optional<String> foreignReason = network.flatMap(
                        existing -> OwnerLabels.unmanagedReason(existing.labels(), context.ownership()));
                if (foreignReason.isPresent()) {
                    return new Observed.Foreign(
                            "network " + name + " exists on " + host.label() + ", but " + foreignReason.get());
                }
                Optional<Entries> hostSettings = network.map(found -> ConfigNetworks.observedValues(
                        found,
                        target.stored().orElse(target.spec()),
                        target.desired().orElse(target.spec())));
                // The first host that has the network supplies the observed settings. A host whose
                // network differs from those is left out of the observed hosts, so the plan
                // recreates it there.
                settings = settings.or(() -> hostSettings);
                if (hostSettings.isPresent() && hostSettings.equals(settings)) {
                    matchingHosts.add(host);
                }
            } catch (RemoteException e) {
                return new Observed.Unreachable(FailureMessage.of(e));
            }
        }
        return settings.isEmpty()
                ? new Observed.Absent()
                : new Observed.Present(
                        settings.get().with(ConfigNetworkSpec.HOSTS, ConfigNetworks.toHostsValue(matchingHosts)),
                        Entries.NONE.with("name", Values.text(name)));
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.replacedIf(dependency.equals(Cluster.ADDRESS)
                || (ConfigNetworkSpec.of(resource.spec()).hosts().contains(dependency.host())
                        && List.of(Kinds.HOST, Kinds.ENGINE).contains(dependency.kind())));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return createSteps(create.address(), create.after());
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        List<Step> steps = new ArrayList<>(
                removeSteps(update.address(), withDroppedHosts(update.before(), update.after()), context));
        steps.addAll(createSteps(update.address(), update.after()));
        return steps;
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return removeSteps(delete.address(), delete.before(), context);
    }

    private static List<Step> createSteps(Address address, Entries spec) {
        List<Step> steps = new ArrayList<>();
        ConfigNetworkSpec.of(spec)
                .hosts()
                .forEach(host -> steps.add(new CreateConfigNetwork(address, host.toString(), spec)));
        return steps;
    }

    /** Returns the steps that remove the network from its hosts, skipping hosts that are being destroyed. */
    private static List<Step> removeSteps(Address address, Entries spec, PlanContext plan) {
        List<Step> steps = new ArrayList<>();
        for (Address host : ConfigNetworkSpec.of(spec).hosts()) {
            if (!(plan.change(host) instanceof Change.Delete)) {
                steps.add(new RemoveConfigNetwork(
                        address, host.toString(), ConfigNetworkSpec.of(spec).dockerName(address)));
            }
        }
        return steps;
    }

    private static Entries withDroppedHosts(Entries before, Entries after) {
        List<Address> dropped = new ArrayList<>(ConfigNetworkSpec.of(before).hosts());
        dropped.removeAll(ConfigNetworkSpec.of(after).hosts());
        return before.with(ConfigNetworkSpec.HOSTS, ConfigNetworks.toHostsValue(dropped));
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of(
                "CreateConfigNetwork", CreateConfigNetwork.class,
                "RemoveConfigNetwork", RemoveConfigNetwork.class);
    }

    /**
     * Creates a config-only network on one host. Does nothing if a managed network with the desired settings already
     * exists, and recreates it if its settings differ.
     *
     * @param host the address of the host
     */
    record CreateConfigNetwork(Address address, String host, Entries spec) implements Step {

        @Override
        public Address target() {
            return Address.parse(host);
        }

        @Override
        public String title() {
            return "Create config network " + ConfigNetworkSpec.of(spec).dockerName(address) + " on "
                    + target().label();
        }

        /**
         * The step removes an existing network that differs from the spec, in order to recreate it.
         */
        @Override
        public List<Effect> effects(PlanContext context) {
            return List.of(new Effect.RemovesObject(address));
        }

        @Override
        @RequiresEffect(Effect.RemovesObject.class)
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            Entries desired = context.resolve(spec);
            String name = ConfigNetworkSpec.of(desired).dockerName(address);
            EngineApi engine = HostEngines.api(context, target());
            ObjectNode request = ConfigNetworks.createRequest(address, desired, context.ownership());
            Optional<SwarmNetwork> existing = SwarmNetwork.local(engine, name);
            Optional<String> foreignReason =
                    existing.flatMap(network -> OwnerLabels.unmanagedReason(network.labels(), context.ownership()));
            if (foreignReason.isPresent()) {
                throw new RemoteException(
                        target().label() + ": network " + name + " already exists, but "
                                + foreignReason.get()
                                + ". Choose a different name, or remove it with `docker network rm "
                                + name + "`",
                        /* retryable= */ false);
            }
            boolean upToDate = existing.filter(network -> ConfigNetworks.observedValues(network, desired, desired)
                            .equals(NetworkDocument.configValues(AddressPool.spelledAs(desired, request))))
                    .isPresent();
            if (!upToDate) {
                if (existing.isPresent()) {
                    engine.delete(existing.get().apiPath());
                }
                engine.post(ApiPath.to("/networks/create"), request);
            }
            return Entries.NONE.with("name", Values.text(name));
        }
    }

    /**
     * Removes a config-only network from one host. A network that this state does not manage is left in place.
     *
     * @param host the address of the host
     * @param name the Docker name of the network
     */
    record RemoveConfigNetwork(Address address, String host, String name) implements Step.Removal {

        @Override
        public Address target() {
            return Address.parse(host);
        }

        @Override
        public String title() {
            return "Remove config network " + name + " from " + target().label();
        }

        @Override
        @RequiresEffect(Effect.RemovesObject.class)
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            if (!(context.observed(target().engine()) instanceof Observed.Present)) {
                return Entries.NONE;
            }
            EngineApi engine = HostEngines.api(context, target());
            Optional<SwarmNetwork> existing =
                    SwarmNetwork.local(engine, name).filter(network -> network.isLabeledBy(context.ownership()));
            if (existing.isPresent()) {
                engine.delete(existing.get().apiPath());
            }
            return Entries.NONE;
        }
    }
}
