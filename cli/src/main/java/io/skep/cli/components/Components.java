package io.skep.cli.components;

import io.skep.cli.connection.HostConnections;
import io.skep.cli.connection.SshHostConnections;
import io.skep.cli.simulation.RoutingConnections;
import io.skep.cli.simulation.SimulatedConnections;
import io.skep.cli.simulation.SimulatedFleet;
import io.skep.drivers.host.HostType;
import io.skep.drivers.rules.DataPathPortWarning;
import io.skep.drivers.rules.DistinctHosts;
import io.skep.plans.apply.Pace;
import io.skep.plans.backends.Backends;
import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.model.CredentialStore;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.StateCodec;
import io.skep.provision.ProvisionTypes;
import io.skep.provision.engine.step.CheckContainerStart;
import io.skep.swarm.SwarmTypes;
import io.skep.swarm.image.DockerConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * What skep is put together from: the only place that knows every room.
 *
 * @param list every kind of resource
 * @param blocks every word a topology may begin a block with
 * @param rules promises about order, in the order in which they are asked
 * @param connecting makes the connections of one run, given skep's own folder and the time
 */
public record Components(
        List<ResourceType> list,
        List<BlockType> blocks,
        List<OrderRule> rules,
        BiFunction<Path, Pace, HostConnections> connecting) {
    public Components {
        list = List.copyOf(list);
        blocks = List.copyOf(blocks);
        rules = List.copyOf(rules);
    }

    /** Those of a real run. */
    public static Components real() {
        List<ResourceType> types = new ArrayList<>();
        types.add(new HostType());
        types.addAll(ProvisionTypes.resources());
        types.addAll(SwarmTypes.resources(node -> List.of(new CheckContainerStart(node))));
        List<BlockType> blocks = new ArrayList<>();
        blocks.add(new HostBlock(false));
        blocks.addAll(ProvisionTypes.blocks());
        blocks.addAll(SwarmTypes.blocks());
        List<OrderRule> rules = new ArrayList<>();
        rules.add(new DistinctHosts());
        rules.add(new DataPathPortWarning());
        rules.addAll(ProvisionTypes.rules());
        rules.addAll(SwarmTypes.rules());
        return new Components(types, blocks, rules, Components::connections);
    }

    /** The same rooms, whose hosts are all in a simulated world. */
    public static Components in(SimulatedFleet world) {
        Components real = real();
        return new Components(real.list, real.blocks, real.rules, (_, _) -> new SimulatedConnections(world));
    }

    /** These rooms for a trial run: every host is in a simulated world, whichever driver the topology names. */
    public Components simulating(SimulatedFleet world) {
        List<BlockType> simulated = blocks.stream()
                .map(each -> each instanceof HostBlock ? new HostBlock(true) : each)
                .toList();
        return new Components(list, simulated, rules, (_, _) -> new SimulatedConnections(world));
    }

    /** A topology with what no single block can say. */
    public Topology completed(Topology read) {
        return read.with(SwarmTypes.completed(ProvisionTypes.completed(read.resources())));
    }

    public ResourceTypes types() {
        return new ResourceTypes(list);
    }

    /** The logins this machine keeps. */
    public CredentialStore logins(Map<String, String> environment) {
        return DockerConfig.of(environment);
    }

    private static HostConnections connections(Path ownFolder, Pace pace) {
        return new RoutingConnections(ownFolder, pace, SshHostConnections::new);
    }

    /** Where the state of a topology is kept. */
    public BackendStateStore store(StateSettings settings, Path ownFolder, StateEncryption sealing, BackendType.Asked around) {
        return Backends.of(settings, ownFolder, new StateCodec(types(), sealing), around);
    }
}
