package io.skep.swarm.volume;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;

/**
 * The schema of the {@code volume} block. Source: the {@code ClusterVolumeSpec} definition in the Engine API 1.42
 * reference.
 */
final class VolumeSchema {

    /** The first version of the Engine API that has cluster volumes. */
    static final String MIN_API_VERSION = "1.42";

    private static final Type TEXT = new Type.Text();
    private static final Type MAP = new Type.MapOf(TEXT, false);
    private static final Value EMPTY_LIST = Values.texts(List.of());

    private static final Schema ACCESS = Schema.of(
            defaulted(
                            "scope",
                            oneOf("single", "multi"),
                            Values.text("single"),
                            "Whether one node or several may use the volume at a time.")
                    .replacing(),
            defaulted(
                            "sharing",
                            oneOf("none", "readonly", "onewriter", "all"),
                            Values.text("none"),
                            "Which tasks may use the volume at the same time.")
                    .replacing(),
            defaulted(
                            "block",
                            new Type.Bool(),
                            Values.bool(false),
                            "Whether the volume is a block device instead of a file system.")
                    .replacing(),
            optional("fs_type", TEXT, "The file system type.").replacing(),
            defaulted("mount_flags", new Type.ListOf(TEXT, true), EMPTY_LIST, "The mount flags.")
                    .replacing());

    private static final Schema CAPACITY = Schema.of(
            optional("required", new Type.Size(), "The minimum capacity.").replacing(),
            optional("limit", new Type.Size(), "The maximum capacity.").replacing());

    private static final Schema TOPOLOGY =
            Schema.of(required("segments", MAP, "The plugin's topology segments, such as a zone or a rack.")
                    .replacing());

    static final Schema SCHEMA = Schema.of(
                    required("driver", TEXT, "The CSI plugin that creates the volume.")
                            .replacing()
                            .since(MIN_API_VERSION),
                    defaulted("options", MAP, Entries.NONE, "Options for the plugin.")
                            .replacing(),
                    optional("group", TEXT, "The volume group. Volumes in one group are interchangeable.")
                            .replacing(),
                    defaulted(
                            "availability",
                            oneOf("active", "pause", "drain"),
                            Values.text("active"),
                            "Whether tasks may use the volume."),
                    defaulted(
                                    "secrets",
                                    MAP,
                                    Entries.NONE,
                                    "Swarm secrets to pass to the CSI plugin, as a map from key to secret.")
                            .replacing(),
                    defaulted("labels", new Type.MapOf(TEXT, true), Entries.NONE, "Labels of the volume.")
                            .replacing())
            .withBlock("access", false, false, ACCESS)
            .withBlock("capacity", false, false, CAPACITY)
            .withBlock("requisite", false, true, TOPOLOGY)
            .withBlock("preferred", false, true, TOPOLOGY);

    private VolumeSchema() {}

    private static Type oneOf(String... choices) {
        return new Type.OneOf(List.of(choices));
    }
}
