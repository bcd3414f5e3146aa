package io.skep.cli.components;

import io.skep.cli.connection.HostConnections;
import io.skep.cli.connection.SshHostConnections;
import io.skep.cli.exposure.DeniedPortCheck;
import io.skep.cli.preload.UnsupportedNodes;
import io.skep.cli.simulation.RoutingConnections;
import io.skep.cli.simulation.SimulatedConnections;
import io.skep.cli.simulation.SimulatedFleet;
import io.skep.drivers.host.HostType;
import io.skep.drivers.host.login.LoginType;
import io.skep.drivers.host.login.SshBlock;
import io.skep.drivers.host.login.SshKeysType;
import io.skep.drivers.provider.CloudInitType;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.rules.HostRules;
import io.skep.drivers.support.VmReference;
import io.skep.plans.apply.Pace;
import io.skep.plans.backends.Backends;
import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.Declared;
import io.skep.plans.core.config.Implication;
import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.secret.CredentialStore;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.StateCodec;
import io.skep.plans.core.survey.Forecast;
import io.skep.plans.core.survey.PlanRules;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.expiry.ExpiryOutlivesResources;
import io.skep.plans.expiry.ExpiryType;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hook.HookBlock;
import io.skep.plans.hook.HookType;
import io.skep.plans.hook.HooksBeforeUse;
import io.skep.plans.order.LossesLast;
import io.skep.plans.provider.ProviderHandovers;
import io.skep.plans.provider.ProviderOrder;
import io.skep.plans.provider.ProviderType;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.text.Inspection;
import io.skep.provision.ProvisionTypes;
import io.skep.provision.engine.step.EngineOutageSteps;
import io.skep.provision.engine.step.InstallBuildx;
import io.skep.provision.setting.InstallRsync;
import io.skep.provision.timer.BackupType;
import io.skep.swarm.SwarmTypes;
import io.skep.swarm.image.DockerConfig;
import io.skep.swarm.node.model.NodeIdentity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The components that skep is assembled from. This is the composition root: the only class that knows every module.
 *
 * @param resourceTypes all resource types
 * @param blocks all top-level block types of a topology; the constructor adds each resource type that is {@link
 *     Declared}
 * @param rules the ordering rules, checks, surveys and forecasts
 * @param connectionFactory creates the host connections of one run from the data directory and the clock
 * @param providers the providers to use in a simulation; empty to run the installed providers
 * @param stateStore the store to use in a simulation; empty to use the topology's backend
 */
public record Components(
        List<ResourceType> resourceTypes,
        List<BlockType> blocks,
        PlanRules rules,
        BiFunction<Path, Pace, HostConnections> connectionFactory,
        Optional<Providers> providers,
        Optional<BackendStateStore> stateStore) {
    public Components {
        resourceTypes = List.copyOf(resourceTypes);
        Stream<BlockType> declared =
                resourceTypes.stream().filter(Declared.class::isInstance).map(Declared.class::cast);
        blocks = Stream.concat(blocks.stream(), declared).distinct().toList();
    }

    /** Creates components that run the installed providers. */
    public Components(
            List<ResourceType> resourceTypes,
            List<BlockType> blocks,
            PlanRules rules,
            BiFunction<Path, Pace, HostConnections> connectionFactory) {
        this(resourceTypes, blocks, rules, connectionFactory, Optional.empty(), Optional.empty());
    }

    /** Returns a copy that uses the given providers instead of starting the installed ones. */
    public Components with(Providers others) {
        return new Components(resourceTypes, blocks, rules, connectionFactory, Optional.of(others), stateStore);
    }

    /** Returns the components for a real run. */
    public static Components real() {
        List<ResourceType> types = new ArrayList<>();
        types.add(new ExpiryType());
        types.add(new HookType());
        types.addAll(ProviderType.all());
        types.add(new CloudInitType());
        types.add(new SshKeysType());
        types.add(new LoginType());
        types.add(new HostType(NodeIdentity::isStoredNode, new EngineOutageSteps()));
        types.addAll(ProvisionTypes.resources());
        types.addAll(SwarmTypes.resources(
                new EngineOutageSteps(),
                InstallBuildx::before,
                Components::deletesMachines,
                BackupType::timerRemoval,
                InstallRsync::before));
        List<BlockType> blocks = new ArrayList<>();
        blocks.add(new HostBlock(/* simulated= */ false));
        blocks.addAll(ProvisionTypes.blocks());
        blocks.addAll(SwarmTypes.blocks());
        blocks.add(new HookBlock());
        blocks.add(new SshBlock());
        return new Components(types, blocks, realRules(), Components::createConnections);
    }

    private static PlanRules realRules() {
        // The planner sorts the rules by OrderRule.Stage, so their order here means nothing.
        List<OrderRule> rules = new ArrayList<>();
        rules.addAll(HostRules.all());
        rules.addAll(ProvisionTypes.rules());
        rules.addAll(SwarmTypes.rules());

        rules.add(new UnsupportedNodes());
        rules.add(new DeniedPortCheck());
        rules.add(new HooksBeforeUse());
        rules.add(new ExpiryOutlivesResources());
        rules.add(new ProviderHandovers());
        rules.add(new ProviderOrder());
        rules.add(new LossesLast());

        List<Survey<?>> surveys = new ArrayList<>();
        surveys.addAll(HostRules.surveys());
        surveys.addAll(ProvisionTypes.surveys());
        surveys.addAll(SwarmTypes.surveys());

        surveys.add(UnsupportedNodes.SURVEY);
        surveys.add(DeniedPortCheck.SURVEY);

        List<Forecast> forecasts = new ArrayList<>(ProvisionTypes.forecasts());
        forecasts.addAll(SwarmTypes.forecasts());
        return new PlanRules(rules, surveys, forecasts, Implications.PLANNED);
    }

    /** Opens the host connections of one run. */
    public HostConnections connect(Path dataDirectory, Pace clock) {
        Inspection.refuse("connect to a host");
        HostConnections connections = connectionFactory.apply(dataDirectory, clock);
        connections.simulate(resourceTypes);
        return connections;
    }

    /** Returns the real components, with all host connections routed to a simulated fleet. */
    public static Components withFleet(SimulatedFleet fleet) {
        Components real = real();
        return new Components(real.resourceTypes, real.blocks, real.rules, (_, _) -> new SimulatedConnections(fleet));
    }

    /**
     * Returns a copy for a simulated run, in which every host is in the given fleet regardless of its configured
     * driver.
     */
    public Components simulateAllHosts(SimulatedFleet fleet) {
        List<BlockType> simulated = blocks.stream()
                .map(block -> block instanceof HostBlock ? new HostBlock(/* simulated= */ true) : block)
                .toList();
        return new Components(
                resourceTypes, simulated, rules, (_, _) -> new SimulatedConnections(fleet), providers, stateStore);
    }

    /**
     * Returns a copy of the topology with the implied resources and default values that depend on more than one block.
     */
    public Topology withDerivedConfiguration(Topology declared, Diagnostics diagnostics) {
        Topology topology = declared;
        for (Implication implication : Implications.ALL) {
            topology = implication.addTo(topology, diagnostics);
        }
        return topology;
    }

    public ResourceTypes types() {
        return new ResourceTypes(resourceTypes);
    }

    /** Returns the registry credentials stored on this machine. */
    public CredentialStore credentials(Map<String, String> environment) {
        return DockerConfig.of(environment);
    }

    /**
     * Returns whether destroying a host of this driver certainly deletes its machine. That is not certain for the
     * {@code machine} driver, whose plugin may only have adopted the machine. Nor is it for a host on a provider's VM,
     * because the VM's own block may stay in the topology.
     */
    private static boolean deletesMachines(String driver) {
        return !driver.equals("machine")
                && !driver.equals(VmReference.DRIVER)
                && Drivers.schemas().names().contains(driver)
                && !Drivers.named(driver).adopts();
    }

    private static HostConnections createConnections(Path dataDirectory, Pace clock) {
        return new RoutingConnections(dataDirectory, clock, SshHostConnections::new);
    }

    /** Creates the state store for a topology's backend settings. */
    public BackendStateStore createStateStore(
            StateSettings settings,
            Path dataDirectory,
            StateEncryption encryption,
            BackendType.BackendContext backendConfig) {
        return stateStore.orElseGet(() ->
                Backends.createStore(settings, dataDirectory, new StateCodec(types(), encryption), backendConfig));
    }
}
