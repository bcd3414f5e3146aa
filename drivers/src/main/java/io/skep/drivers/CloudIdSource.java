package io.skep.drivers;

import java.util.List;
import java.util.Optional;

/**
 * What a plan can know about a cloud ID of a machine that does not exist yet. It knows nothing while one of the settings is unknown.
 *
 * @param value the ID, if the settings spell it out
 * @param settings the names of the settings that determine the ID
 */
public record CloudIdSource(Optional<String> value, List<String> settings) {
    /** The ID is known only once the machine exists. */
    public static final CloudIdSource NEW = new CloudIdSource(Optional.empty(), List.of());

    /** Every machine with the present values of these settings has this ID. */
    public static CloudIdSource fixed(String value, String... settings) {
        return new CloudIdSource(Optional.of(value), List.of(settings));
    }

    /** A machine has the ID of the one that it replaces, unless one of these settings changes. */
    public static CloudIdSource keptWith(String... settings) {
        return new CloudIdSource(Optional.empty(), List.of(settings));
    }
}
