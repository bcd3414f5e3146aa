package io.skep.cli.impact;

import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells what the modules that ship with skep declare from what the user has written. */
public record ShippedResources(PlanIndex index) {

    public static ShippedResources of(Plan plan) {
        return new ShippedResources(new PlanIndex(plan));
    }

    /** Returns the shipped module that declares a resource. A module whose block was removed is not known. */
    public Optional<Address> moduleOf(Address resource) {
        return index.plan().metadata().moduleInputs().keySet().stream()
                .filter(resource::isInModule)
                .findFirst()
                .map(Address::parse);
    }

    /** Returns whether a service only assists its module, as one that reloads a proxy does. No client reaches it. */
    public boolean isHelper(Address service) {
        return moduleOf(service).isPresent()
                && ServiceSpec.of(index.spec(service).orElseGet(() -> index.before(service)))
                        .ports()
                        .isEmpty();
    }

    /** Returns the names that Docker has for the helpers. */
    public Set<String> helperNames() {
        return index.addresses(Kinds.SERVICE).stream()
                .filter(this::isHelper)
                .map(ObjectNames::dockerName)
                .collect(Collectors.toSet());
    }
}
