package io.skep.cli.lsp.assist.names;

import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.cli.reference.LanguageBlocks;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;

/**
 * The schema of a test file, for completion and hovers. It is written out here because the reader of test files works
 * directly on the syntax tree, and has no schema of its own.
 */
final class TestFileSchema {
    private static final Type ANY = new Type.Anything();

    private static final Schema OVERRIDE = Schema.of(
            required("target", ANY, "The address of a provider's resource or data source."),
            required("values", ANY, "The values that it has in the test."));

    private static final Schema PLAN_OPTIONS = Schema.of(
            optional("mode", ANY, "One of normal, refresh-only and destroy."),
            optional("refresh", new Type.Bool(), "Whether to read the hosts first."),
            optional("replace", ANY, "The resources to replace."),
            optional("target", ANY, "The resources to limit the plan to."),
            optional("exclude", ANY, "The resources to leave out of the plan."));

    private static final Schema WORLD = Schema.of(
            optional("vanish", ANY, "The hosts that are destroyed."),
            optional("reboot", ANY, "The hosts that reboot."),
            optional("cut", ANY, "The hosts that are unreachable until the run ends."),
            optional("fill_disk", ANY, "The hosts that have a full disk until the run ends."),
            optional("faults", ANY, "Random faults on every host until the run ends."),
            optional("pass", new Type.Duration(), "How much time passes after the other events."));

    private static final Schema RUN = Schema.of(
                    optional("command", ANY, "Either apply, which is the default, or plan."),
                    optional("expect_failures", ANY, "What must fail for the run to pass."))
            .withBlock("plan_options", /* required= */ false, /* repeated= */ false, PLAN_OPTIONS)
            .withBlock("world", /* required= */ false, /* repeated= */ false, WORLD)
            .withBlock("assert", /* required= */ false, /* repeated= */ true, LanguageBlocks.CONDITION);

    static final Schema FILE =
            withValues(Schema.EMPTY.withBlock("run", /* required= */ false, /* repeated= */ true, withValues(RUN)));

    private TestFileSchema() {}

    /** Adds the blocks that both a file and a run can have. */
    private static Schema withValues(Schema schema) {
        return schema.withBlock("variables", /* required= */ false, /* repeated= */ false, Schema.EMPTY)
                .withBlock("override_resource", /* required= */ false, /* repeated= */ true, OVERRIDE)
                .withBlock("override_data", /* required= */ false, /* repeated= */ true, OVERRIDE);
    }
}
