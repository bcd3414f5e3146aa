package io.skep.provision.archive;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import java.util.List;

/**
 * Defines the {@code archive} block, for example {@code archive "web" { file = "images/web.tar" build = ["sh",
 * "make.sh"] }}.
 */
public final class ArchiveBlock implements BlockType {

    /** The file and its build command. These are the only arguments, and the only values that a plan compares. */
    static final Schema SCHEMA = Schema.of(
            Attribute.required("file", new Type.Text(), "The image archive, relative to the topology's directory."),
            Attribute.optional(
                    "build",
                    new Type.ListOf(new Type.Text(), true),
                    "A command that creates the file if it is missing. Runs in the topology's directory."));

    @Override
    public String name() {
        return ArchiveType.KIND;
    }

    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return List.of();
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        return List.of(new Resource(
                block.address(),
                block.body(),
                block.dependencies(),
                block.range().toString()));
    }
}
