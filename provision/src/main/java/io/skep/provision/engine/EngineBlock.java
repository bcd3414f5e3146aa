package io.skep.provision.engine;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.NestedBlockType;
import io.skep.plans.core.model.Resource;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.PruneSpec;
import io.skep.provision.engine.spec.VersionNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Defines the schema of the {@code engine} block inside a host, and of the profiles ({@code engine "small" { ... }})
 * that such blocks refer to. A profile does not create a resource.
 */
public final class EngineBlock implements BlockType {

    private static final Attribute PROFILE = optional(
            EngineSpec.PROFILE,
            new Type.Anything(),
            "An engine profile (engine.NAME) that provides defaults for unset fields.");

    private static final Attribute RUNNING =
            Attribute.defaulted(EngineSpec.RUNNING, new Type.Bool(), EngineSpec.TRUE, "Whether the engine is running.");

    /** The schema of the block inside a host. */
    public static final Schema HOST_BLOCK_SCHEMA = settingsWith(PROFILE);

    /** The schema of the resource. */
    static final Schema RESOURCE_SCHEMA = settingsWith(
            RUNNING,
            optional(
                    RebuiltTags.ATTRIBUTE,
                    new Type.MapOf(new Type.Text(), /* shared= */ true),
                    "The name under which services run each tag of a rebuilt archive."));

    /** The block inside a host. */
    public static final NestedBlockType IN_HOST = new NestedBlockType() {
        @Override
        public String name() {
            return EngineType.KIND;
        }

        @Override
        public Set<String> kinds() {
            return Set.of(EngineType.KIND, PruneSpec.BLOCK, Kinds.JOB_TIMERS);
        }

        @Override
        public Schema schema() {
            return HOST_BLOCK_SCHEMA;
        }

        @Override
        public Resource resource(EvaluatedBlock host, Entries body) {
            requireShapes(host, name() + ".", body);
            Resource engine = EngineType.resource(
                    host.address(),
                    body,
                    host.dependencies(),
                    range(host),
                    range(host, EngineSpec.VERSION),
                    host.diagnostics());
            if (host.body().get(Kinds.SWARM) instanceof Entries) {
                EngineType.validateSwarmMember(engine, range(host, "options"), host.diagnostics());
            }
            return engine;
        }
    };

    /**
     * Requires that {@code profile} and {@code preload} are not unknown as a whole at plan time,
     * because they decide what other fields mean and which steps the plan has. Their parts, such as
     * one element of {@code preload}, may be unknown.
     */
    private static void requireShapes(EvaluatedBlock block, String prefix, Entries settings) {
        Stream.of(EngineSpec.PROFILE, EngineSpec.PRELOAD)
                .filter(field -> settings.get(field) instanceof Value.Later)
                .forEach(field -> block.checkKnown(prefix + field, Attribute.Need.TO_PLAN));
    }

    private static Schema settingsWith(Attribute... more) {
        List<Attribute> attributes = new ArrayList<>(EngineSpec.SCHEMA.attributes());
        attributes.addAll(List.of(more));
        return new Schema(attributes, EngineSpec.SCHEMA.blocks());
    }

    @Override
    public String name() {
        return EngineType.KIND;
    }

    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return EngineSpec.SCHEMA;
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        requireShapes(block, "", block.body());
        EngineSpecReader.validate(block.body())
                .forEach(problem -> block.diagnostics()
                        .error("Invalid engine settings", block.address() + ": " + problem + ".", block.range()));
        SourceRange version = block.rangeOf(EngineSpec.VERSION);
        VersionNote.warnings(block.address(), block.body(), version).forEach(block.diagnostics()::add);
        return List.of();
    }
}
