package io.skep.swarm.service.spec;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;

/**
 * The fields of {@code TaskTemplate} outside the container spec, which define where tasks run and which resources they
 * may use. Source: the {@code TaskSpec} definition in Engine API 1.40 to 1.48.
 */
final class TaskFields {

    private static final Type TEXT = new Type.Text();
    private static final Type INTEGER = new Type.Number(true);
    private static final Type CPUS = new Type.Number(false);
    private static final Type SIZE = new Type.Size();
    private static final Type UNORDERED_LIST = new Type.ListOf(TEXT, false);
    private static final Type ORDERED_LIST = new Type.ListOf(TEXT, true);
    private static final Type PLATFORMS = new Type.ListOf(
            new Type.Form("[a-z0-9]+/[a-z0-9_]+", "an operating system and an architecture such as \"linux/amd64\""),
            false);
    private static final Value EMPTY_LIST = Values.texts(List.of());

    static final FieldTable TABLE = new FieldTable(List.of(
            placement(
                    defaulted(
                            "constraints",
                            UNORDERED_LIST,
                            EMPTY_LIST,
                            "Placement constraints, such as node.role==worker."),
                    "Constraints",
                    ScalarCodec.SORTED_TEXTS),
            placement(
                    defaulted(
                            "spread",
                            ORDERED_LIST,
                            EMPTY_LIST,
                            "Labels to spread the tasks across, such as node.labels.zone."),
                    "Preferences",
                    ListCodec.SPREADS),
            placement(
                    optional("max_per_node", INTEGER, "The maximum number of tasks on one node."),
                    "MaxReplicas",
                    ScalarCodec.NUMBER),
            placement(
                    defaulted(
                            "platforms",
                            PLATFORMS,
                            EMPTY_LIST,
                            "The platforms that the image supports. Tasks run only on matching nodes."),
                    "Platforms",
                    ListCodec.PLATFORMS),
            limit(optional("cpus", CPUS, "The number of CPUs."), "Limits/NanoCPUs", ScalarCodec.CPUS),
            limit(optional("memory", SIZE, "The amount of memory."), "Limits/MemoryBytes", ScalarCodec.NUMBER),
            limit(
                    optional("pids", INTEGER, "The maximum number of processes.")
                            .since("1.41"),
                    "Limits/Pids",
                    ScalarCodec.NUMBER),
            reservation(optional("cpus", CPUS, "The number of CPUs."), "NanoCPUs", ScalarCodec.CPUS),
            reservation(optional("memory", SIZE, "The amount of memory."), "MemoryBytes", ScalarCodec.NUMBER),
            reservation(
                    defaulted(
                            "generic",
                            new Type.MapOf(INTEGER, false),
                            Entries.NONE,
                            "Generic resources that nodes advertise, such as { gpu = 1 }."),
                    "GenericResources",
                    ListCodec.GENERIC),
            field(
                    "",
                    optional("force_update", INTEGER, "Change this number to restart all tasks."),
                    "ForceUpdate",
                    ScalarCodec.NUMBER)));

    private TaskFields() {}

    private static MappedField placement(Attribute attribute, String pointer, FieldCodec codec) {
        return field("", attribute, "Placement/" + pointer, codec);
    }

    private static MappedField limit(Attribute attribute, String pointer, ScalarCodec codec) {
        return field("resources.limits", attribute, "Resources/" + pointer, codec);
    }

    private static MappedField reservation(Attribute attribute, String pointer, FieldCodec codec) {
        return field("resources.reservations", attribute, "Resources/Reservations/" + pointer, codec);
    }

    private static MappedField field(String block, Attribute attribute, String pointer, FieldCodec codec) {
        return new MappedField(block, attribute, "/TaskTemplate/" + pointer, codec);
    }
}
