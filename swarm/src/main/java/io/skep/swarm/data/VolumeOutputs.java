package io.skep.swarm.data;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Optional;

/**
 * What the state remembers of a declared volume. The hosts' markers count for more, because a run can end before it records a move.
 *
 * @param holderId the driver's ID of the holder, which tells a machine without an engine from a new one
 * @param generation 0 unless the volume has held data that is still wanted
 */
record VolumeOutputs(Optional<String> holder, String holderId, long generation) {

    static final Entries RELEASED = Entries.NONE.with("generation", Values.number(0));

    private static final SpecReader<VolumeOutputs> READER = SpecReader.of(VolumeOutputs.class);

    static VolumeOutputs of(Entries outputs) {
        return READER.read(outputs);
    }

    static Entries named(String name) {
        return Entries.NONE.with("name", Values.text(name)).with("volume_id", Values.text(name));
    }

    static Entries toStored(ReadContext context, VolumeCopy copy, long generation) {
        return named(copy.name())
                .with("holder", Values.text(copy.host().toString()))
                .with("holder_id", Values.text(idOf(context, copy.host())))
                .with("generation", Values.number(generation));
    }

    static String idOf(ReadContext context, Address host) {
        return HostOutputs.of(context.outputs(host)).id().orElse("");
    }

    Optional<Address> holderAddress() {
        return holder.map(Address::parse);
    }
}
