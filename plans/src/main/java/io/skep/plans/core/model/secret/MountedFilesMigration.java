package io.skep.plans.core.model.secret;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;

/** Recognizes the {@link MountedFiles} that releases up to 0.6.0 stored in clear, like a stack's other configs. */
public final class MountedFilesMigration {
    private MountedFilesMigration() {}

    /** Returns whether a resource may hold a mounted file in clear. Only the topology can tell for certain. */
    public static boolean mayBeInClear(Address address, Entries values) {
        return address.is(Kinds.CONFIG)
                && MountedFiles.hasClearContent(values)
                && Values.entriesOf(values, "labels").entries().containsKey(MountedFiles.STACK_LABEL);
    }
}
