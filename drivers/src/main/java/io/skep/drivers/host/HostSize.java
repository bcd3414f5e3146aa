package io.skep.drivers.host;

import io.skep.drivers.DefaultSize;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Optional;

/** Chooses the machine size of a host whose driver block names none. See {@link DefaultSize}. */
final class HostSize {

    private HostSize() {}

    /** Returns the part of the spec that holds the size, or nothing if the block or the schema sets it. */
    static Entries defaults(ReadContext context, Resource desired, RefreshTarget target, Observed observed)
            throws InterruptedException {
        HostSpec spec = HostSpec.of(desired.address(), desired.spec());
        if (!(Drivers.named(spec.driver()) instanceof DefaultSize driver)
                || !(spec.settings().get(driver.sizeSetting()) instanceof Value.Nothing)) {
            return Entries.NONE;
        }
        Optional<Entries> lastKnown =
                observed instanceof Observed.Present present ? Optional.of(present.values()) : target.stored();
        Optional<String> previous = lastKnown
                .map(HostSpec.Stored::of)
                .filter(machine -> machine.driver().equals(spec.driver()))
                .flatMap(machine -> Values.textOf(machine.settings(), driver.sizeSetting()));
        // A machine that may still exist keeps its size, because another size would replace it.
        boolean keepsSize = previous.isPresent() && !(observed instanceof Observed.Absent);
        String size = keepsSize ? previous.get() : choose(driver, Site.of(context, spec.knownSettings()), previous);
        return Entries.NONE.with("settings", Entries.NONE.with(driver.sizeSetting(), Values.text(size)));
    }

    private static String choose(DefaultSize driver, Site site, Optional<String> previous) throws InterruptedException {
        try {
            return driver.chooseSize(site, previous);
        } catch (RemoteException | UserError e) {
            // Planning must work without credentials. AccountCheck queries the same cloud, and reports the failure.
            return previous.orElseGet(driver::usualSize);
        }
    }
}
