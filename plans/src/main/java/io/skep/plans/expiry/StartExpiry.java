package io.skep.plans.expiry;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.temporal.ChronoUnit;

/** Records the time from which a topology's lifetime is counted. */
record StartExpiry(Address address) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Start the clock for expires_after";
    }

    @Override
    public Entries run(ApplyContext context) {
        return Entries.NONE.with(
                Expiry.STARTED_AT,
                Values.text(context.now().truncatedTo(ChronoUnit.SECONDS).toString()));
    }
}
