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
 * The mount fields that a swarm stores. Source: the {@code Mount} definition in Engine API 1.40 to 1.55.
 *
 * <p>Fields that managers of every version drop before storing a spec are omitted (see moby's
 * daemon/cluster/convert/container.go, 19.03 to 29.7). These are {@code Consistency} and all {@code BindOptions} except
 * the two listed here. Managers reject the mount type {@code image}.
 */
final class MountFields {

    private static final Type TEXT = new Type.Text();
    private static final Type BOOLEAN = new Type.Bool();
    private static final Type MAP = new Type.MapOf(TEXT, false);
    private static final Type PROPAGATION = oneOf("private", "rprivate", "shared", "rshared", "slave", "rslave");

    static final FieldTable TABLE = new FieldTable(List.of(
            field(
                    "",
                    defaulted(
                            "type",
                            oneOf("bind", "volume", "tmpfs", "npipe", "cluster"),
                            Values.text("volume"),
                            "The type of mount."),
                    "Type",
                    ScalarCodec.TEXT),
            field(
                    "",
                    optional("source", TEXT, "The path on the host, or the volume's name."),
                    "Source",
                    ScalarCodec.TEXT),
            field("", required("target", TEXT, "The path in the container."), "Target", ScalarCodec.TEXT),
            field(
                    "",
                    defaulted("read_only", BOOLEAN, Values.bool(false), "Whether the mount is read-only."),
                    "ReadOnly",
                    ScalarCodec.BOOLEAN),
            field(
                    "bind",
                    optional("propagation", PROPAGATION, "The bind propagation mode."),
                    "BindOptions/Propagation",
                    ScalarCodec.TEXT),
            field(
                    "bind",
                    optional("non_recursive", BOOLEAN, "Whether to exclude submounts from the bind mount.")
                            .since("1.41"),
                    "BindOptions/NonRecursive",
                    ScalarCodec.BOOLEAN),
            field(
                    "volume",
                    optional("no_copy", BOOLEAN, "Whether to disable copying the image's files into a new volume."),
                    "VolumeOptions/NoCopy",
                    ScalarCodec.BOOLEAN),
            field(
                    "volume",
                    defaulted("labels", MAP, Entries.NONE, "Labels of a new volume."),
                    "VolumeOptions/Labels",
                    ScalarCodec.MAP),
            field(
                    "volume",
                    optional("driver", TEXT, "The driver of a new volume."),
                    "VolumeOptions/DriverConfig/Name",
                    ScalarCodec.TEXT),
            field(
                    "volume",
                    defaulted("options", MAP, Entries.NONE, "Options of the volume driver."),
                    "VolumeOptions/DriverConfig/Options",
                    ScalarCodec.MAP),
            field(
                    "volume",
                    optional("subpath", TEXT, "A directory within the volume to mount.")
                            .since("1.45"),
                    "VolumeOptions/Subpath",
                    ScalarCodec.TEXT),
            field(
                    "tmpfs",
                    optional("size", new Type.Size(), "The size of the tmpfs."),
                    "TmpfsOptions/SizeBytes",
                    ScalarCodec.NUMBER),
            field(
                    "tmpfs",
                    optional(
                            "mode",
                            new Type.Form("[0-7]{4}", "four octal digits such as \"1777\""),
                            "The permissions of the tmpfs."),
                    "TmpfsOptions/Mode",
                    ScalarCodec.OCTAL),
            field(
                    "tmpfs",
                    optional(
                                    "options",
                                    new Type.ListOf(oneOf("exec", "noexec"), true),
                                    "Mount options of the tmpfs. Default: noexec.")
                            .since("1.46"),
                    "TmpfsOptions/Options",
                    ListCodec.OPTIONS)));

    static final Schema SCHEMA = Schema.EMPTY
            .withAttributes(TABLE.attributesOf(""))
            .withBlock("bind", false, false, blockSchema("bind"))
            .withBlock("volume", false, false, blockSchema("volume"))
            .withBlock("tmpfs", false, false, blockSchema("tmpfs"));

    private MountFields() {}

    private static Schema blockSchema(String block) {
        return Schema.EMPTY.withAttributes(TABLE.attributesOf(block));
    }

    private static MappedField field(String block, Attribute attribute, String pointer, FieldCodec codec) {
        return new MappedField(block, attribute, "/" + pointer, codec);
    }

    private static Type oneOf(String... choices) {
        return new Type.OneOf(List.of(choices));
    }
}
