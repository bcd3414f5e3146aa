package io.skep.provision.engine.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A service, a network or the swarm itself, whose settings some versions of the engine do not support.
 *
 * @param spec empty if the run removes it
 */
record Workload(Observed observed, Optional<Entries> spec, Change change) {

    Address address() {
        return change.address();
    }

    boolean matches(Predicate<Entries> test) {
        return spec.filter(test).isPresent();
    }

    boolean matchesBeforeOrAfter(Predicate<Entries> test) {
        return matches(test) || (observed instanceof Observed.Present present && test.test(present.values()));
    }

    boolean beginsToMatch(Predicate<Entries> test) {
        return matches(test)
                && (change instanceof Change.Create
                        || change instanceof Change.Replace
                        || (change instanceof Change.Update update && !test.test(update.before())));
    }
}
