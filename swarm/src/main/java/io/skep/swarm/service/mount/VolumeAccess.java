package io.skep.swarm.service.mount;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The owner and the permissions of a declared volume's top directory. skep sets them on a new volume, and when the
 * topology changes them. They never drift, because many images take over their data directory when they start.
 *
 * @param owner {@code UID} or {@code UID:GID}. A name would mean different users on the host and in the container.
 */
public record VolumeAccess(Optional<String> owner, Optional<String> mode) {
    public static final String OWNER = "owner";
    public static final String MODE = "mode";
    public static final String OWNER_PATTERN = "[0-9]{1,10}(:[0-9]{1,10})?";
    public static final VolumeAccess UNSET = new VolumeAccess(Optional.empty(), Optional.empty());

    private static final SpecReader<VolumeAccess> READER = SpecReader.of(VolumeAccess.class);

    public static VolumeAccess of(Entries values) {
        return READER.read(values);
    }

    /** Returns what skep has set. After an interrupted apply, only the outputs tell, because the stored spec is ahead. */
    public static VolumeAccess applied(RefreshTarget target) {
        return of(target.pending() ? target.outputs() : target.spec());
    }

    /** Returns what a change of a volume has to set. */
    public static VolumeAccess setBy(Change change) {
        return switch (change) {
            case Change.Create create -> of(create.after());
            case Change.Replace replace -> of(replace.after());
            case Change.Update update ->
                of(update.after())
                        .only(update.differences().stream()
                                .map(Difference::path)
                                .toList());
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> UNSET;
        };
    }

    private VolumeAccess only(List<String> fields) {
        return new VolumeAccess(owner.filter(_ -> fields.contains(OWNER)), mode.filter(_ -> fields.contains(MODE)));
    }

    public boolean isSet() {
        return !equals(UNSET);
    }

    public Entries toEntries() {
        return Values.textEntries(fields());
    }

    /** Returns the lines for a {@code volume} or {@code directory} block. */
    public List<String> toHcl() {
        return fields().entrySet().stream()
                .map(field -> field.getKey() + " = \"" + field.getValue() + "\"")
                .toList();
    }

    private Map<String, String> fields() {
        TreeMap<String, String> fields = new TreeMap<>();
        owner.ifPresent(text -> fields.put(OWNER, text));
        mode.ifPresent(text -> fields.put(MODE, text));
        return fields;
    }
}
