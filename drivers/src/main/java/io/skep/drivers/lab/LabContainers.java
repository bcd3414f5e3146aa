package io.skep.drivers.lab;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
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
        String name = nameFor(tag);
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

    /** Returns the name of a host's container: {@code <topology>-<host>}. */
    static String nameFor(HostTag tag) {
        return sanitizeName(tag.owner().topology()) + "-" + sanitizeName(tag.name());
    }

    /** Replaces the characters that Docker does not allow in a name with dashes. */
    static String sanitizeName(String name) {
        return name.replaceAll("[^A-Za-z0-9_.-]", "-").replaceFirst("^[^A-Za-z0-9]+", "");
    }
}
