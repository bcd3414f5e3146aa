package io.skep.plans.core.model;

import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/**
 * An existing resource that was found by skep's ownership labels, without using the state.
 *
 * @param address the address in its labels
 * @param owner the topology name and lineage in its labels
 * @param spec the spec with which it was created, as far as that can be observed
 */
public record OwnedResource(Address address, Ownership owner, Entries spec, Entries outputs) {}
