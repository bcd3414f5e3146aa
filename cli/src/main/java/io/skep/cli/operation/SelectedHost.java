package io.skep.cli.operation;

import io.skep.cli.access.SshConfig;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.text.value.NameSuggester;
import java.util.Optional;
import java.util.SortedMap;

/** A recorded host as people type it: by its name, by its address {@code host.bravo}, or by the address it is reached at. */
public record SelectedHost(String name, ResourceState recorded) {

    /** The one that is meant; where there is none a {@link UserError} says which there are. */
    public static SelectedHost named(String typed, Optional<State> state) {
        SortedMap<String, ResourceState> hosts = SshConfig.recorded(
                state.orElseThrow(
                        () -> new UserError(
                                "Nothing is recorded here: no host is known. To make or adopt those of the topology, type: skep apply")));
        if (hosts.isEmpty()) {
            throw new UserError("No host that is recorded here can be logged in to; simulated ones have no SSH.");
        }
        ResourceState exactly = hosts.get(typed);
        if (exactly != null) {
            return new SelectedHost(typed, exactly);
        }
        return hosts.entrySet().stream()
                .filter(each -> is(each.getValue(), typed))
                .map(each -> new SelectedHost(each.getKey(), each.getValue()))
                .findFirst()
                .orElseThrow(() -> new UserError("There is no host " + typed + "."
                        + NameSuggester.closest(typed, hosts.keySet())
                                .map(word -> " Did you mean " + word + "?")
                                .orElse(" There are: " + String.join(", ", hosts.keySet()))));
    }

    private static boolean is(ResourceState host, String typed) {
        return host.address().toString().equals(typed)
                || Endpoint.fromOutputs(host.outputs())
                        .filter(endpoint -> endpoint.address().equals(typed))
                        .isPresent();
    }
}
