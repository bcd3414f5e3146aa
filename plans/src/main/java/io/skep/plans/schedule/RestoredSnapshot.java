package io.skep.plans.schedule;

import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Optional;

/**
 * The snapshot that a declared volume was last restored from, as the volume's outputs remember it. It is the last good
 * backup of the restored data until that has snapshots of its own.
 *
 * @param taken when the snapshot was taken, in seconds since 1970
 * @param series the series that the restored data got, which tells it from a later volume of the same name
 */
public record RestoredSnapshot(String id, long taken, String series) {

    private static final SpecReader<Outputs> READER = SpecReader.of(Outputs.class);

    private record Outputs(Optional<RestoredSnapshot> restored) {}

    public static Optional<RestoredSnapshot> in(Entries volumeOutputs) {
        return READER.read(volumeOutputs).restored();
    }

    public Entries addTo(Entries volumeOutputs) {
        return volumeOutputs.with(
                "restored",
                Entries.NONE
                        .with("id", Values.text(id))
                        .with("taken", Values.number(taken))
                        .with("series", Values.text(series)));
    }
}
