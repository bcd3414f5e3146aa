package io.skep.swarm.service.hold;

import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a hold compares the topology with: the state, as it was before any fix that has not run whole.
 *
 * @param beforeFix the specs that stand in for stored ones. That of an image, a secret or a config has the object's name too.
 */
record HoldBasis(PlanContext draft, Map<Address, Entries> beforeFix, SecretDigest digests) {

    /** Returns whether the state may have the values of a fix, so that the plan's differences tell nothing about the hold. */
    boolean isOverwritten(Address address) {
        return beforeFix.containsKey(address);
    }

    Entries spec(Address address) {
        return beforeFix.getOrDefault(address, draft.storedSpec(address));
    }

    /** Returns the name of an image, a secret or a config. */
    Optional<String> name(Address object) {
        return Values.textOf(beforeFix.getOrDefault(object, draft.storedOutputs(object)), "name");
    }

    /** Returns whether the topology has another value for one of these attributes. One that is not known yet does not count. */
    boolean differs(Address address, Stream<String> attributes) {
        Entries planned = draft.spec(address).orElse(Entries.NONE);
        return attributes.anyMatch(attribute -> {
            Value value = planned.get(attribute);
            return !OpaqueValues.containsUnknown(value)
                    && new Differ(digests).differ(value, spec(address).get(attribute));
        });
    }
}
