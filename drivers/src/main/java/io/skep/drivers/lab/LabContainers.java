package io.skep.drivers.lab;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Optional;

/** A snapshot of all containers on the engine. */
record LabContainers(List<LabeledObject> all) {

    static LabContainers list(DockerCli docker) throws RemoteException, InterruptedException {
        return new LabContainers(LabeledObject.parseAll(docker.runChecked(LabCommands.listContainers())));
    }

    /** Finds a host's container by its labels, regardless of its name. */
    Optional<LabeledObject> find(HostTag tag) {
        return all.stream().filter(container -> container.matches(tag)).findFirst();
    }

    /** Throws {@link ForeignHost} if another container has the name that the host's container would have. */
    void checkNameAvailable(HostTag tag) {
        String name = HostLabels.localName(tag);
        for (LabeledObject container : all) {
            if (container.name().equals(name) && !container.matches(tag)) {
                throw new ForeignHost("A container named " + name + " already exists, and " + container.describeOwner()
                        + ". Remove it with `docker rm -f " + name
                        + "`, or rename this topology with skep { name = \"...\" }.");
            }
        }
    }

    boolean hasNoneOwnedBy(Ownership owner) {
        return all.stream().noneMatch(container -> container.belongsTo(owner));
    }
}
