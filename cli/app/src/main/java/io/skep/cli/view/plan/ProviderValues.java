package io.skep.cli.view.plan;

import io.skep.plans.core.model.Deciding;
import io.skep.plans.core.model.Lifecycle.SkipDestroy;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;

/** Selects what a view may show of a provider's resource or data source: its attributes, and nothing that skep keeps beside them. */
public final class ProviderValues {
    private ProviderValues() {}

    /** Returns whether an address is a provider's resource or data source. */
    public static boolean isObject(Address address) {
        return address.is(Kinds.DATA) || Kinds.isProviderResource(address.kind());
    }

    /** Returns the values of any resource. A spec stands in for an object that is not known, and also names its provider. */
    public static Entries shown(Address address, Entries values) {
        return isObject(address) ? SkipDestroy.set(values.with(Kinds.PROVIDER, Value.NOTHING), false) : values;
    }

    /** Returns the attributes of a stored object. Until its creation has ended, only its spec is known. */
    public static Entries attributes(ResourceState stored) {
        return Deciding.hasObject(stored.outputs())
                ? ProviderObject.attributes(stored.outputs())
                : shown(stored.address(), stored.spec());
    }

    public static boolean isTainted(ResourceState stored) {
        return ProviderObject.in(stored.outputs())
                .filter(ProviderObject::tainted)
                .isPresent();
    }
}
