package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.DockerGroup;
import io.skep.provision.engine.daemon.EngineHost;
import java.util.SortedSet;

/**
 * Has those who are asked for use docker on a host without being root, and those no more who were.
 *
 * @param spec the users of the engine's spec, and nothing else of it
 * @param before the same of what was seen
 */
public record UpdateDockerGroup(Address address, Entries spec, Entries before) implements Step {

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Set who may use docker on " + address.label();
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(world, address);
        SortedSet<String> asked = DockerGroup.named(world.resolve(spec));
        SortedSet<String> leaving = DockerGroup.named(before);
        leaving.removeAll(asked);
        DockerGroup.admit(host, asked);
        DockerGroup.dismiss(host, leaving);
        return Entries.NONE;
    }
}
