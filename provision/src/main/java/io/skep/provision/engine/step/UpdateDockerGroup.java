package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.security.DockerGroup;
import java.util.SortedSet;

/**
 * Adds the configured users to the host's {@code docker} group, and removes those who are no longer configured.
 *
 * @param spec only the {@code users} attribute of the engine's spec
 * @param before only the {@code users} attribute of the observed state
 */
public record UpdateDockerGroup(Address address, Entries spec, Entries before) implements StepOnHost, Step.Harmless {

    @Override
    public String title() {
        return "Update the docker group on " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(context, address);
        SortedSet<String> desiredUsers = DockerGroup.usersOf(context.resolve(spec));
        SortedSet<String> removedUsers = DockerGroup.usersOf(before);
        removedUsers.removeAll(desiredUsers);
        DockerGroup.addMembers(host, desiredUsers);
        DockerGroup.removeMembers(host, removedUsers);
        return Entries.NONE;
    }
}
