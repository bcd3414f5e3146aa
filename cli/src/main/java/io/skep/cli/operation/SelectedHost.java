package io.skep.cli.operation;

import io.skep.cli.access.SshConfig;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.text.value.NameSuggester;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A host in the state that the user selected by name, by resource address ({@code host.bravo}) or by network address.
 */
public record SelectedHost(String name, ResourceState recorded) {

    /**
     * Finds the host that the argument refers to.
     *
     * @throws UserError if there is none; the message suggests or lists the available hosts
     */
    public static SelectedHost named(String typed, Optional<State> state) {
        SortedMap<String, ResourceState> hosts = SshConfig.recorded(
                state.orElseThrow(
                        () -> new UserError(
                                "No state exists yet, so no hosts are known. Run `skep apply` to create or import the topology's hosts.")));
        if (hosts.isEmpty()) {
            throw new UserError("The state has no host that accepts SSH connections. Simulated hosts do not support SSH.");
        }
        ResourceState exactly = hosts.get(typed);
        if (exactly != null) {
            return new SelectedHost(typed, exactly);
        }
        return hosts.entrySet().stream()
                .filter(each -> is(each.getValue(), typed))
                .map(each -> new SelectedHost(each.getKey(), each.getValue()))
                .findFirst()
                .orElseThrow(() -> new UserError("Host " + typed + " is not in the state." + NameSuggester.closest(typed, hosts.keySet()).map(word -> " Did you mean " + word + "?").orElse(" Available hosts: " + String.join(", ", hosts.keySet()))));
    }

    private static boolean is(ResourceState host, String typed) {
        return host.address().toString().equals(typed)
                || Endpoint.fromOutputs(host.outputs())
                        .filter(endpoint -> endpoint.address().equals(typed))
                        .isPresent();
    }
}
