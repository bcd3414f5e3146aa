package io.skep.plans.resource;

import java.util.Map;
import java.util.Set;

/**
 * What the refresh learned by logging in to the hosts. It is kept apart from the observed state, so a change in it does
 * not make a saved plan stale.
 *
 * @param hostnames what each server calls itself, if skep did not name it
 * @param refused the hosts whose login failed for a reason that waiting does not change
 */
public record ServerSurvey(Map<Address, String> hostnames, Set<Address> refused) {
    public ServerSurvey {
        hostnames = Map.copyOf(hostnames);
        refused = Set.copyOf(refused);
    }
}
