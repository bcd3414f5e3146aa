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
 * The fields of {@code TaskTemplate} around the container: where tasks run and what they may use. Source: the Engine API's
 * documents of 1.40 to 1.48, definition {@code TaskSpec}.
 */
final class TaskFields {

    private static final Type TEXT = new Type.Text();
    private static final Type WHOLE = new Type.Number(true);
    private static final Type CPUS = new Type.Number(false);
    private static final Type SIZE = new Type.Size();
    private static final Type NAMES = new Type.ListOf(TEXT, false);
    private static final Type ORDERED = new Type.ListOf(TEXT, true);
    private static final Type PLATFORMS = new Type.ListOf(
            new Type.Form("[a-z0-9]+/[a-z0-9_]+", "an operating system and a processor such as \"linux/amd64\""),
            false);
    private static final Value NONE = Values.texts(List.of());

    static final FieldTable TABLE = new FieldTable(List.of(
            placement(
                    defaulted("constraints", NAMES, NONE, "Placement constraints, such as node.role==worker."),
                    "Constraints",
                    ScalarCodec.NAMES),
            placement(
                    defaulted("spread", ORDERED, NONE, "Labels to spread the tasks across, such as node.labels.zone."),
                    "Preferences",
                    ListCodec.SPREADS),
            placement(
                    optional("max_per_node", WHOLE, "The maximum number of tasks on one node."),
                    "MaxReplicas",
                    ScalarCodec.NUMBER),
            placement(
                    defaulted(
                            "platforms",
                            PLATFORMS,
                            NONE,
                            "The platforms that the image supports. Other nodes get no tasks."),
                    "Platforms",
                    ListCodec.PLATFORMS),
            limit(optional("cpus", CPUS, "The number of CPUs."), "Limits/NanoCPUs", ScalarCodec.CPUS),
            limit(optional("memory", SIZE, "The amount of memory."), "Limits/MemoryBytes", ScalarCodec.NUMBER),
            limit(
                    optional("pids", WHOLE, "The maximum number of processes.").since("1.41"),
                    "Limits/Pids",
                    ScalarCodec.NUMBER),
            reservation(optional("cpus", CPUS, "The number of CPUs."), "NanoCPUs", ScalarCodec.CPUS),
            reservation(optional("memory", SIZE, "The amount of memory."), "MemoryBytes", ScalarCodec.NUMBER),
            reservation(
                    defaulted(
                            "generic",
                            new Type.MapOf(WHOLE, false),
                            Entries.NONE,
                            "Generic resources that nodes advertise, such as { gpu = 1 }."),
                    "GenericResources",
                    ListCodec.GENERIC),
            row(
                    "",
                    optional("force_update", WHOLE, "Change this number to restart all tasks."),
                    "ForceUpdate",
                    ScalarCodec.NUMBER)));

    private TaskFields() {}

    private static MappedField placement(Attribute attribute, String place, FieldCodec shape) {
        return row("", attribute, "Placement/" + place, shape);
    }

    private static MappedField limit(Attribute attribute, String place, ScalarCodec shape) {
        return row("resources.limits", attribute, "Resources/" + place, shape);
    }

    private static MappedField reservation(Attribute attribute, String place, FieldCodec shape) {
        return row("resources.reservations", attribute, "Resources/Reservations/" + place, shape);
    }

    private static MappedField row(String block, Attribute attribute, String place, FieldCodec shape) {
        return new MappedField(block, attribute, "/TaskTemplate/" + place, shape);
    }
}
