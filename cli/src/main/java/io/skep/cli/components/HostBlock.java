package io.skep.cli.components;

import io.skep.drivers.host.HostType;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.SensitiveAttributes;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.EngineBlock;
import io.skep.provision.engine.EngineType;
import io.skep.provision.firewall.FirewallBlock;
import io.skep.provision.firewall.FirewallType;
import io.skep.provision.firewall.MemberType;
import io.skep.swarm.build.NodeImagesType;
import io.skep.swarm.legacy.LegacySchema;
import io.skep.swarm.legacy.LegacyType;
import io.skep.swarm.legacy.LegacyValidator;
import io.skep.swarm.node.NodeType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@code host} block, which combines a machine (from the drivers module), its engine (from the provision module)
 * and its role in the swarm (from the swarm module). Those modules do not depend on each other, so this class combines
 * their schemas and resources.
 */
final class HostBlock implements BlockType {
    private static final Attribute NAME = Attribute.optional(
            "name", new Type.Text(), "The host's name. Default: its for_each key, or the block's label.");

    private final boolean simulated;
    private final Schema schema = Schema.of(NAME)
            .withLabelledBlock("driver", true, Drivers.schemas())
            .withBlock("engine", false, false, EngineBlock.HOST_BLOCK_SCHEMA)
            .withBlock(FirewallType.KIND, false, false, FirewallBlock.SCHEMA)
            .withBlock("swarm", false, false, NodeType.BLOCK_SCHEMA)
            .withBlock(LegacyType.KIND, false, false, LegacySchema.BLOCK);

    /**
     * Creates the block type.
     *
     * @param simulated whether all hosts are simulated, regardless of the driver that they name
     */
    HostBlock(boolean simulated) {
        this.simulated = simulated;
    }

    @Override
    public String name() {
        return "host";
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
        return new HostType().outputNames();
    }

    /** A simulated host drops the settings of the driver that it stands in for. */
    @Override
    public boolean consumesSensitive(String attribute) {
        return simulated && attribute.equals("driver");
    }

    @Override
    public Set<String> kinds() {
        return Set.of(
                "host", "engine", "node", FirewallType.KIND, MemberType.KIND, LegacyType.KIND, NodeImagesType.KIND);
    }

    @Override
    public List<List<String>> specPaths(String kind, List<String> path) {
        List<String> nestedPath = path.subList(1, path.size());
        return switch (path.getFirst()) {
            case ".engine" -> kind.equals("engine") ? List.of(nestedPath) : List.of();
            case ".swarm" -> kind.equals("node") ? List.of(nestedPath) : List.of();
            case ".legacy_swarm" -> kind.equals(LegacyType.KIND) ? List.of(nestedPath) : List.of();
            case ".firewall" -> kind.equals(FirewallType.KIND) ? List.of(nestedPath) : List.of();
            case ".driver" -> kind.equals("host") ? driverSettingPaths(nestedPath) : List.of();
            default -> kind.equals("host") ? List.of(path) : List.of();
        };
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

    @Override
    public List<Resource> resources(EvaluatedBlock hostBlock) {
        List<Resource> resources = new ArrayList<>();
        resources.add(simulated ? HostType.simulatedResource(hostBlock) : HostType.resource(hostBlock));
        if (hostBlock.body().get("engine") instanceof Entries engine) {
            SourceRange range = hostBlock.sourceRanges().getOrDefault("engine", hostBlock.range());
            SourceRange versionRange = hostBlock.sourceRanges().getOrDefault("engine.version", range);
            Resource resource = EngineType.resource(
                    hostBlock.address(),
                    engine,
                    hostBlock.dependencies(),
                    range,
                    versionRange,
                    hostBlock.diagnostics());
            resources.add(
                    LegacyType.isTlsManager(hostBlock.body()) ? EngineType.withPeerAuthentication(resource) : resource);
            if (hostBlock.body().get("swarm") instanceof Entries) {
                SourceRange optionsRange = hostBlock.sourceRanges().getOrDefault("engine.options", range);
                EngineType.validateSwarmMember(resource, optionsRange, hostBlock.diagnostics());
            }
        } else {
            reportMissingEngine(hostBlock, "swarm", "Swarm node has no engine", "the swarm");
            reportMissingEngine(hostBlock, LegacyType.KIND, "Legacy swarm member has no engine", "a legacy swarm");
        }
        if (hostBlock.body().get("swarm") instanceof Entries swarm) {
            SourceRange range = hostBlock.sourceRanges().getOrDefault("swarm", hostBlock.range());
            SensitiveAttributes.reject(hostBlock, "swarm.role", swarm.get("role"));
            resources.add(NodeType.resource(hostBlock.address(), swarm, range.toString()));
        }
        if (hostBlock.body().get(LegacyType.KIND) instanceof Entries legacy) {
            SourceRange range = hostBlock.sourceRanges().getOrDefault(LegacyType.KIND, hostBlock.range());
            LegacyValidator.validate(hostBlock, legacy);
            resources.add(LegacyType.resource(hostBlock.address(), legacy, hostBlock.dependencies(), range.toString()));
        }
        if (hostBlock.body().get(FirewallType.KIND) instanceof Entries firewall) {
            resources.add(FirewallBlock.resource(hostBlock, firewall));
        }
        return resources;
    }

    private static void reportMissingEngine(
            EvaluatedBlock hostBlock, String nestedBlockName, String summary, String swarmDescription) {
        if (hostBlock.body().get(nestedBlockName) instanceof Entries) {
            hostBlock
                    .diagnostics()
                    .add(Diagnostic.error(
                                    summary,
                                    hostBlock.address() + " is configured to join " + swarmDescription
                                            + ", but has no engine block.",
                                    hostBlock.sourceRanges().getOrDefault(nestedBlockName, hostBlock.range()))
                            .withHint("Add engine {} to the host block."));
        }
    }
}
