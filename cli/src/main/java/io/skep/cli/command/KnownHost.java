package io.skep.cli.command;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.state.Recorded;
import io.skep.plans.state.State;
import io.skep.plans.text.value.Spelling;
import java.util.Optional;
import java.util.SortedMap;

/** A recorded host as people type it: by its name, by its address {@code host.bravo}, or by the address it is reached at. */
record KnownHost(String name, Recorded recorded) {

    /** The one that is meant; where there is none a {@link UserError} says which there are. */
    static KnownHost named(String typed, Optional<State> state) {
        SortedMap<String, Recorded> hosts = SshConfig.recorded(
                state.orElseThrow(
                        () -> new UserError(
                                "Nothing is recorded here: no host is known. To make or adopt those of the topology, type: skep apply")));
        if (hosts.isEmpty()) {
            throw new UserError("No host that is recorded here can be logged in to; simulated ones have no SSH.");
        }
        Recorded exactly = hosts.get(typed);
        if (exactly != null) {
            return new KnownHost(typed, exactly);
        }
        return hosts.entrySet().stream()
                .filter(each -> is(each.getValue(), typed))
                .map(each -> new KnownHost(each.getKey(), each.getValue()))
                .findFirst()
                .orElseThrow(() -> new UserError("There is no host " + typed + "."
                        + Spelling.closest(typed, hosts.keySet())
                                .map(word -> " Did you mean " + word + "?")
                                .orElse(" There are: " + String.join(", ", hosts.keySet()))));
    }

    private static boolean is(Recorded host, String typed) {
        return host.address().toString().equals(typed)
                || Endpoint.fromOutputs(host.outputs())
                        .filter(endpoint -> endpoint.address().equals(typed))
                        .isPresent();
    }
}
