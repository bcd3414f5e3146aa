package io.skep.cli.components;

import io.skep.drivers.host.BackingVm;
import io.skep.drivers.host.CloudIds;
import io.skep.drivers.host.HostType;
import io.skep.drivers.host.login.LoginType;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.NestedBlockType;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.CloudId;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.EngineBlock;
import io.skep.provision.engine.EngineType;
import io.skep.provision.firewall.FirewallBlock;
import io.skep.swarm.cluster.legacy.LegacyType;
import io.skep.swarm.node.NodeType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code host} block, which combines a machine (from the drivers module), its engine (from the provision module)
 * and its role in the swarm (from the swarm module). Those modules do not depend on each other, so this class combines
 * their schemas and resources.
 */
final class HostBlock implements BlockType {
    private static final Attribute NAME = Attribute.optional(
                    "name", new Type.Text(), "The host's name. Default: its for_each key, or the block's label.")
            .neededToPlan();

    private static final List<NestedBlockType> NESTED =
            List.of(EngineBlock.IN_HOST, new FirewallBlock(), NodeType.BLOCK, LegacyType.BLOCK);

    private final boolean simulated;
    private final Schema schema;

    /**
     * Creates the block type.
     *
     * @param simulated whether all hosts are simulated, regardless of the driver that they name
     */
    HostBlock(boolean simulated) {
        this.simulated = simulated;
        Schema all = Schema.of(NAME).withLabelledBlock("driver", /* required= */ true, Drivers.schemas());
        for (NestedBlockType nested : NESTED) {
            all = all.withBlock(nested.name(), /* required= */ false, /* repeated= */ false, nested.schema());
        }
        this.schema = all;
    }

    @Override
    public String name() {
        return Kinds.HOST;
    }

    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return schema;
    }

    @Override
    public List<String> outputs() {
        return Stream.concat(new HostType().outputNames().stream(), CloudId.outputs().stream())
                .toList();
    }

    @Override
    public List<String> outputs(Entries values) {
        List<String> missing = CloudIds.missingFrom(values);
        return outputs().stream().filter(name -> !missing.contains(name)).toList();
    }

    /**
     * Returns true only for the {@code driver} block of a simulated host. Such a host drops the real driver's settings,
     * so sensitive values among them never reach its spec.
     */
    @Override
    public boolean consumesSensitive(String attribute) {
        return simulated && attribute.equals("driver");
    }

    @Override
    public boolean storesInClear(String path) {
        return path.equals("name") || path.equals("swarm.role") || HostType.storesInClear(path);
    }

    @Override
    public Set<String> kinds() {
        return Stream.concat(
                        Stream.of(Kinds.HOST, LoginType.KIND),
                        NESTED.stream().flatMap(nested -> nested.kinds().stream()))
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public List<List<String>> specPaths(String kind, List<String> path) {
        List<String> nestedPath = path.subList(1, path.size());
        for (NestedBlockType nested : NESTED) {
            if (path.getFirst().equals("." + nested.name())) {
                return kind.equals(nested.kind()) ? List.of(nestedPath) : List.of();
            }
        }
        if (!kind.equals(Kinds.HOST)) {
            return List.of();
        }
        return path.getFirst().equals(".driver") ? driverSettingPaths(nestedPath) : List.of(path);
    }

    /**
     * Returns the paths at which a driver setting can appear in the host's spec. The spec splits driver settings
     * between the {@code settings} and {@code access} maps, and these paths do not include the driver's name.
     */
    private static List<List<String>> driverSettingPaths(List<String> nestedPath) {
        List<String> setting = nestedPath.isEmpty() ? nestedPath : nestedPath.subList(1, nestedPath.size());
        return Stream.of(".settings", ".access")
                .map(map -> Stream.concat(Stream.of(map), setting.stream()).toList())
                .toList();
    }

    /**
     * Keeps the references in the {@code driver} block unresolved. A driver may refer to a provider's VM, and the
     * refresh must connect to the address that the VM has now, not the one that it will have after the apply.
     */
    @Override
    public boolean keepsReferences(String name) {
        return name.equals("driver");
    }

    @Override
    public List<Resource> resources(EvaluatedBlock declared) {

        EvaluatedBlock hostBlock = BackingVm.withoutOtherVms(declared);
        List<Resource> resources = new ArrayList<>();
        resources.add(simulated ? HostType.simulatedResource(hostBlock) : HostType.resource(hostBlock));
        for (NestedBlockType nested : NESTED) {
            if (hostBlock.body().get(nested.name()) instanceof Entries body) {
                resources.add(nested.resource(hostBlock, body));
            }
        }
        if (LegacyType.isTlsManager(hostBlock.body())) {
            resources.replaceAll(resource ->
                    resource.address().is(Kinds.ENGINE) ? EngineType.withPeerAuthentication(resource) : resource);
        }
        return resources;
    }
}
