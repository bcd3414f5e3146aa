package io.skep.cli.impact;

import io.skep.cli.health.outage.ProxiedSite;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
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

    /** Returns the names of the services that only assist a proxy. */
    public Set<String> helperNames() {
        return ProxiedSite.helpersAmong(index.addresses(Kinds.SERVICE).stream()
                .collect(Collectors.toMap(
                        service -> service, service -> index.spec(service).orElseGet(() -> index.before(service)))));
    }
}
