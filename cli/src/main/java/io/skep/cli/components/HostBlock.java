package io.skep.cli.components;

import io.skep.drivers.host.HostType;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.EngineBlock;
import io.skep.provision.engine.EngineType;
import io.skep.swarm.legacy.LegacySchema;
import io.skep.swarm.legacy.LegacyType;
import io.skep.swarm.legacy.LegacyValidator;
import io.skep.swarm.node.NodeType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The block {@code host}: where the machine comes from (a driver's), what engine is on it (provision's) and what part it
 * has in the cluster (swarm's). No room knows the other two; here they meet.
 */
final class HostBlock implements BlockType {
    private static final Attribute NAME = Attribute.optional(
            "name", new Type.Text(), "The host's name. Default: its for_each key, or the block's label.");

    private final boolean simulated;
    private final Schema schema = Schema.of(NAME)
            .withLabelledBlock("driver", true, Drivers.schemas())
            .withBlock("engine", false, false, EngineBlock.INSIDE_HOST)
            .withBlock("swarm", false, false, NodeType.BLOCK)
            .withBlock(LegacyType.KIND, false, false, LegacySchema.BLOCK);

    /** @param simulated whether its hosts are in a simulated world, whichever driver they name */
    HostBlock(boolean simulated) {
        this.simulated = simulated;
    }

    @Override
    public String name() {
        return "host";
    }

    @Override
    public boolean named() {
        return true;
    }

    @Override
    public Schema schema() {
        return schema;
    }

    @Override
    public List<String> outputs() {
        return new HostType().outputs();
    }

    @Override
    public Set<String> kinds() {
        return Set.of("host", "engine", "node", LegacyType.KIND);
    }

    @Override
    public List<List<String>> within(String kind, List<String> written) {
        List<String> inner = written.subList(1, written.size());
        return switch (written.getFirst()) {
            case ".engine" -> kind.equals("engine") ? List.of(inner) : List.of();
            case ".swarm" -> kind.equals("node") ? List.of(inner) : List.of();
            case ".legacy_swarm" -> kind.equals(LegacyType.KIND) ? List.of(inner) : List.of();
            case ".driver" -> kind.equals("host") ? driver(inner) : List.of();
            default -> kind.equals("host") ? List.of(written) : List.of();
        };
    }

    /** A driver's settings stand in two maps of the host's spec, without the driver's name. */
    private static List<List<String>> driver(List<String> inner) {
        List<String> setting = inner.isEmpty() ? inner : inner.subList(1, inner.size());
        return Stream.of(".settings", ".access")
                .map(map -> Stream.concat(Stream.of(map), setting.stream()).toList())
                .toList();
    }

    @Override
    public List<Resource> resources(EvaluatedBlock item) {
        List<Resource> resources = new ArrayList<>();
        resources.add(simulated ? HostType.simulated(item) : HostType.resource(item));
        if (item.body().get("engine") instanceof Entries engine) {
            SourceRange place = item.written().getOrDefault("engine", item.place());
            SourceRange version = item.written().getOrDefault("engine.version", place);
            Resource resource =
                    EngineType.resource(item.address(), engine, item.needs(), place, version, item.problems());
            resources.add(LegacyType.asksEngines(item.body()) ? EngineType.peering(resource) : resource);
            if (item.body().get("swarm") instanceof Entries) {
                SourceRange options = item.written().getOrDefault("engine.options", place);
                EngineType.checkMember(resource, options, item.problems());
            }
        } else {
            withoutEngine(item, "swarm", "A node without an engine", "the swarm");
            withoutEngine(item, LegacyType.KIND, "A legacy swarm without an engine", "a legacy swarm");
        }
        if (item.body().get("swarm") instanceof Entries swarm) {
            SourceRange place = item.written().getOrDefault("swarm", item.place());
            resources.add(NodeType.resource(item.address(), swarm, place.toString()));
        }
        if (item.body().get(LegacyType.KIND) instanceof Entries legacy) {
            SourceRange place = item.written().getOrDefault(LegacyType.KIND, item.place());
            LegacyValidator.of(item, legacy);
            resources.add(LegacyType.resource(item.address(), legacy, item.needs(), place.toString()));
        }
        return resources;
    }

    private static void withoutEngine(EvaluatedBlock item, String block, String summary, String what) {
        if (item.body().get(block) instanceof Entries) {
            item.problems()
                    .add(Diagnostic.error(
                                    summary,
                                    item.address() + " is to be in " + what
                                            + ", and nothing says that it has an engine.",
                                    item.written().getOrDefault(block, item.place()))
                            .withHint("Write engine {} in it."));
        }
    }
}
