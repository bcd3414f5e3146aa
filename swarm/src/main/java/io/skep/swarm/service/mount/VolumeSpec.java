package io.skep.swarm.service.mount;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.DocumentWriter;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.SwarmVolume;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The spec of a {@code volume} block. Its schema covers both kinds: a local volume, which has a {@code host} and is read
 * by {@link LocalVolumeSpec}, and a cluster volume, which has a {@code driver} and whose fields this record holds.
 * Source: the {@code ClusterVolumeSpec} definition in the Engine API 1.42 reference.
 *
 * @param access the unconverted {@code access} block, from which the create request copies its fields
 * @param accessType the same block, read only to tell a block device from a file system
 */
public record VolumeSpec(
        MaybeKnown<String> group,
        MaybeKnown<String> availability,
        PartlyKnown<Map<String, String>> secrets,
        Entries access,
        @Named("access") Access accessType,
        List<Segments> requisite,
        List<Segments> preferred) {

    private static final Type TEXT = new Type.Text();
    private static final Type MAP = new Type.MapOf(TEXT, /* shared= */ false);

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
            defaulted("mount_flags", new Type.ListOf(TEXT, /* ordered= */ true), EMPTY_LIST, "The mount flags.")
                    .replacing());

    private static final Schema CAPACITY = Schema.of(
            optional("required", new Type.Size(), "The minimum capacity.").replacing(),
            optional("limit", new Type.Size(), "The maximum capacity.").replacing());

    private static final Schema TOPOLOGY =
            Schema.of(required("segments", MAP, "The plugin's topology segments, such as a zone or a rack.")
                    .replacing());

    public static final Schema SCHEMA = Schema.of(
                    optional(
                            Kinds.HOST,
                            new Type.Reference(Kinds.HOST),
                            "The host that holds a local volume. Changing it moves the data."),
                    optional(
                            "name",
                            new Type.Form("[A-Za-z0-9][\\w.-]+", "a volume's name, such as \"shop_db\""),
                            "A local volume's name in Docker, which cannot change. Default: its module, label and key, joined with dashes."),
                    optional(
                            VolumeAccess.OWNER,
                            new Type.Form(VolumeAccess.OWNER_PATTERN, "numeric IDs, such as \"1000:1000\""),
                            "The owner of a local volume's top directory. Default: that of the image's directory, or root."),
                    optional(
                            VolumeAccess.MODE,
                            new Type.Form("[0-7]{3,4}", "octal permissions, such as \"0775\""),
                            "The permissions of a local volume's top directory. Default: those of the image's directory, or \"0755\"."),
                    optional(
                                    "driver",
                                    TEXT,
                                    "The CSI plugin that creates a cluster volume. Required unless host is set.")
                            .replacing()
                            .since(SwarmVolume.MIN_API_VERSION),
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
                    defaulted("labels", new Type.MapOf(TEXT, /* shared= */ true), Entries.NONE, "Labels of the volume.")
                            .replacing())
            .withBlock(Kinds.BACKUP, /* required= */ false, /* repeated= */ false, BackupSpec.BLOCK)
            .withBlock("access", /* required= */ false, /* repeated= */ false, ACCESS)
            .withBlock("capacity", /* required= */ false, /* repeated= */ false, CAPACITY)
            .withBlock("requisite", /* required= */ false, /* repeated= */ true, TOPOLOGY)
            .withBlock("preferred", /* required= */ false, /* repeated= */ true, TOPOLOGY);

    private static final SpecReader<VolumeSpec> READER = SpecReader.of(VolumeSpec.class, SCHEMA);

    record Access(MaybeKnown<Boolean> block) {}

    record Segments(PartlyKnown<Map<String, String>> segments) {}

    public static VolumeSpec of(Entries spec) {
        return READER.read(spec);
    }

    /** Returns whether the availability is {@code drain}, or is not known yet. */
    public boolean mayBeDrained() {
        return availability.mayBe("drain");
    }

    /** Returns the body with the default {@code access} settings applied and empty block lists removed. */
    public static Entries normalize(Entries body) {
        VolumeSpec spec = of(body);
        Entries access = Entries.NONE
                .with("scope", Values.text("single"))
                .with("sharing", Values.text("none"))
                .with("block", Values.bool(false));
        Entries normalized = body.with("access", access.overlaidWith(spec.access));
        normalized = spec.requisite.isEmpty() ? normalized.with("requisite", Value.NOTHING) : normalized;
        return spec.preferred.isEmpty() ? normalized.with("preferred", Value.NOTHING) : normalized;
    }

    /** Returns the body of {@code POST /volumes/create}. */
    public static ObjectNode createRequest(Address address, Entries values, Ownership ownership) {
        VolumeSpec spec = of(values);
        ObjectNode document = EngineJson.object().put("Name", ObjectNames.dockerName(address));
        new DocumentWriter(values, document).text("driver", "Driver").map("options", "DriverOpts");
        OwnerLabels.write(document.putObject("Labels"), ownership, address, values);
        ObjectNode cluster = document.putObject("ClusterVolumeSpec");
        DocumentWriter writer =
                new DocumentWriter(values, cluster).text("group", "Group").text("availability", "Availability");
        ObjectNode mode = cluster.putObject("AccessMode");
        new DocumentWriter(spec.access, mode).text("scope", "Scope").text("sharing", "Sharing");
        if (spec.accessType.block().require().orElse(false)) {
            mode.putObject("BlockVolume");
        } else {
            new DocumentWriter(spec.access, mode.putObject("MountVolume"))
                    .text("fs_type", "FsType")
                    .texts("mount_flags", "MountFlags");
        }
        writer.block(
                "capacity",
                "CapacityRange",
                range -> range.number("required", "RequiredBytes").number("limit", "LimitBytes"));
        writeTopologies(spec.requisite, cluster, "Requisite");
        writeTopologies(spec.preferred, cluster, "Preferred");
        spec.secrets
                .require()
                .forEach((key, secret) ->
                        cluster.withArray("Secrets").addObject().put("Key", key).put("Secret", secret));
        return document;
    }

    private static void writeTopologies(List<Segments> topologies, ObjectNode cluster, String field) {
        for (Segments topology : topologies) {
            ArrayNode list =
                    cluster.withObjectProperty("AccessibilityRequirements").withArray(field);
            DocumentWriter.putMap(
                    list.addObject(), "Segments", topology.segments().require());
        }
    }

    private static Type oneOf(String... choices) {
        return new Type.OneOf(List.of(choices));
    }
}
