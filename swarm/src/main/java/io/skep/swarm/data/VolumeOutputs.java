package io.skep.swarm.data;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.schedule.SnapshotListing;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Optional;

/**
 * What the state remembers of a declared volume. The hosts' markers count for more, because a run can end before it records a move.
 *
 * @param holderId the driver's ID of the holder, which tells a machine without an engine from a new one
 * @param generation 0 unless the volume has held data that is still wanted
 * @param series the series of its snapshots; 0 if skep 0.3.0 created it
 */
public record VolumeOutputs(
        Optional<String> name, Optional<String> holder, String holderId, long generation, long series) {

    static final Entries RELEASED = Entries.NONE.with("generation", Values.number(0));

    private static final SpecReader<VolumeOutputs> READER = SpecReader.of(VolumeOutputs.class);

    public static VolumeOutputs of(Entries outputs) {
        return READER.read(outputs);
    }

    static Entries named(String name) {
        return Entries.NONE.with("name", Values.text(name)).with("volume_id", Values.text(name));
    }

    static Entries toStored(ReadContext context, VolumeCopy copy, VolumeCopy.Answer answer) {
        Entries named = named(copy.name());
        return (answer.has("series") ? named.with("series", Values.number(answer.number("series"))) : named)
                .with("holder", Values.text(copy.host().toString()))
                .with("holder_id", Values.text(idOf(context, copy.host())))
                .with("generation", Values.number(answer.generation()));
    }

    static String idOf(ReadContext context, Address host) {
        return HostOutputs.of(context.outputs(host)).id().orElse("");
    }

    /** A volume that has held data has no use for the snapshots that a copy of its cluster takes. */
    SnapshotListing judge(SnapshotListing listing) {
        return generation == 0
                ? listing
                : new SnapshotListing(
                        listing.own().stream()
                                .map(each -> each.forSeries(series))
                                .toList(),
                        listing.others());
    }

    public Optional<Address> holderAddress() {
        return holder.map(Address::parse);
    }
}
