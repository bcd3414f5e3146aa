package io.skep.plans.rehearsal;

import io.skep.plans.core.model.Resource;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/** A kind whose resources can be made to act only on a rehearsal's copy. The copy leaves out every other kind, and says so. */
public interface Rehearsable {

    /** Returns whether the copy has the resource. */
    default boolean isCopied(CopyContext copy) {
        return true;
    }

    /** Returns the spec without what the copy cannot honor, and without anything through which it would reach a real system. */
    default Entries forCopy(Entries spec, CopyContext copy) {
        return spec;
    }

    /** Returns the objects that a resource uses by name, each with a spec that can stand in if the topology lacks it. */
    default List<Resource> standIns(Entries spec) {
        return List.of();
    }
}
