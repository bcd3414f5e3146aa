package io.skep.swarm.service.spec;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;

/**
 * The fields of a mount that swarms keep. Source: the Engine API's documents of 1.40 to 1.55, definition {@code Mount}, without what the
 * managers of every version leave out before they store it (moby's daemon/cluster/convert/container.go, 19.03 to 29.7): {@code Consistency},
 * and of {@code BindOptions} all but these two. They refuse the type {@code image}.
 */
final class MountFields {

    private static final Type TEXT = new Type.Text();
    private static final Type TRUTH = new Type.Bool();
    private static final Type MAP = new Type.MapOf(TEXT, false);
    private static final Type PROPAGATION = words("private", "rprivate", "shared", "rshared", "slave", "rslave");

    static final FieldTable TABLE = new FieldTable(List.of(
            row(
                    "",
                    defaulted(
                            "type",
                            words("bind", "volume", "tmpfs", "npipe", "cluster"),
                            Values.text("volume"),
                            "The type of mount."),
                    "Type",
                    ScalarCodec.TEXT),
            row("", optional("source", TEXT, "The path on the host, or the volume's name."), "Source", ScalarCodec.TEXT),
            row("", required("target", TEXT, "The path in the container."), "Target", ScalarCodec.TEXT),
            row(
                    "",
                    defaulted("read_only", TRUTH, Values.bool(false), "Whether the mount is read-only."),
                    "ReadOnly",
                    ScalarCodec.TRUTH),
            row(
                    "bind",
                    optional("propagation", PROPAGATION, "The bind propagation mode."),
                    "BindOptions/Propagation",
                    ScalarCodec.TEXT),
            row(
                    "bind",
                    optional("non_recursive", TRUTH, "Whether to leave out submounts.")
                            .since("1.41"),
                    "BindOptions/NonRecursive",
                    ScalarCodec.TRUTH),
            row(
                    "volume",
                    optional(
                            "no_copy",
                            TRUTH,
                            "Whether a new volume stays empty instead of receiving the image's files."),
                    "VolumeOptions/NoCopy",
                    ScalarCodec.TRUTH),
            row(
                    "volume",
                    defaulted("labels", MAP, Entries.NONE, "Labels of a new volume."),
                    "VolumeOptions/Labels",
                    ScalarCodec.MAP),
            row(
                    "volume",
                    optional("driver", TEXT, "The driver of a new volume."),
                    "VolumeOptions/DriverConfig/Name",
                    ScalarCodec.TEXT),
            row(
                    "volume",
                    defaulted("options", MAP, Entries.NONE, "The driver's options."),
                    "VolumeOptions/DriverConfig/Options",
                    ScalarCodec.MAP),
            row(
                    "volume",
                    optional("subpath", TEXT, "A directory within the volume to mount.")
                            .since("1.45"),
                    "VolumeOptions/Subpath",
                    ScalarCodec.TEXT),
            row(
                    "tmpfs",
                    optional("size", new Type.Size(), "The size of the tmpfs."),
                    "TmpfsOptions/SizeBytes",
                    ScalarCodec.NUMBER),
            row(
                    "tmpfs",
                    optional(
                            "mode",
                            new Type.Form("[0-7]{4}", "four octal digits such as \"1777\""),
                            "The permissions of the tmpfs."),
                    "TmpfsOptions/Mode",
                    ScalarCodec.OCTAL),
            row(
                    "tmpfs",
                    optional(
                                    "options",
                                    new Type.ListOf(words("exec", "noexec"), true),
                                    "Mount options of the tmpfs. Default: noexec.")
                            .since("1.46"),
                    "TmpfsOptions/Options",
                    ListCodec.OPTIONS)));

    static final Schema SCHEMA = Schema.EMPTY
            .withAttributes(TABLE.of(""))
            .withBlock("bind", false, false, inner("bind"))
            .withBlock("volume", false, false, inner("volume"))
            .withBlock("tmpfs", false, false, inner("tmpfs"));

    private MountFields() {}

    private static Schema inner(String block) {
        return Schema.EMPTY.withAttributes(TABLE.of(block));
    }

    private static MappedField row(String block, Attribute attribute, String place, FieldCodec shape) {
        return new MappedField(block, attribute, "/" + place, shape);
    }

    private static Type words(String... words) {
        return new Type.OneOf(List.of(words));
    }
}
