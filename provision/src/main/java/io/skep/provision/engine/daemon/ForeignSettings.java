package io.skep.provision.engine.daemon;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.Set;
import java.util.stream.Collectors;

/** Hides the texts in an engine's files that the topology did not put there, such as the password in a proxy's URL. */
public final class ForeignSettings {
    /** These name a driver or a directory, which the engine reports anyway. */
    private static final Set<String> NAMES = Set.of("storage_driver", "log_driver", "data_root");

    private static final Value.Source OBSERVED = new Value.Source("", Entries.NONE);

    private ForeignSettings() {}

    /** Marks each observed text as sensitive that the spec does not have in clear. Keys, numbers and flags stay readable. */
    public static Entries hide(Entries observed, Entries spec) {
        Set<String> known = OpaqueValues.texts(spec).collect(Collectors.toSet());
        return Parts.mapEntries(observed, (name, value) -> NAMES.contains(name) ? value : hide(value, known));
    }

    private static Value hide(Value value, Set<String> known) {
        return value instanceof Value.Text(String text) && !text.isEmpty() && !known.contains(text)
                ? new Value.Secret(value, OBSERVED)
                : Parts.mapAlong(value, Value.NOTHING, (part, _) -> hide(part, known));
    }
}
