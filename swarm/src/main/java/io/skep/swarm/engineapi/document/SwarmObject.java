package io.skep.swarm.engineapi.document;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** A service, network, volume, secret or config, as an engine reports it. */
public interface SwarmObject {

    String id();

    String name();

    /** Returns all labels, including those that say which topology owns the object. */
    JsonNode labels();

    /** Returns the outputs to store in the state. */
    Entries outputs();

    /** Returns whether the object has the ownership labels of this state. */
    default boolean isLabeledBy(Ownership ownership) {
        return OwnerLabels.unmanagedReason(labels(), ownership).isEmpty();
    }

    /** Returns why this state does not manage the object. An imported one has no labels, and is known by its stored ID. */
    default Optional<String> foreignReason(Ownership ownership, Entries storedOutputs) {
        ObjectOutputs stored = ObjectOutputs.of(storedOutputs);
        return OwnerLabels.hasNoOwner(labels())
                        && stored.imported()
                        && stored.id().equals(Optional.of(id()))
                ? Optional.empty()
                : OwnerLabels.unmanagedReason(labels(), ownership);
    }

    /** Returns whether this is the current or a deposed object of a resource, by its labels or by an import. */
    default boolean belongsTo(ReadContext context, Address address) {
        String labeled = OwnerLabels.address(labels());
        if (!labeled.isEmpty()) {
            return labeled.equals(address.toString()) && isLabeledBy(context.ownership());
        }
        return context.outputs(address.kind()).entrySet().stream()
                .filter(stored -> stored.getKey().withoutDeposedSuffix().equals(address))
                .anyMatch(stored ->
                        foreignReason(context.ownership(), stored.getValue()).isEmpty());
    }

    /**
     * Returns the outputs of an object that a step has just created, or has found under the name that it was to have.
     *
     * @throws RemoteException if the object is missing, or does not have this state's labels
     */
    static Entries requireCreated(
            Optional<? extends SwarmObject> found, String kind, String name, String host, Ownership ownership)
            throws RemoteException {
        SwarmObject object = found.orElseThrow(() ->
                new RemoteException(host + ": " + kind + " " + name + " was not found after it was created", true));
        Optional<String> reason = OwnerLabels.unmanagedReason(object.labels(), ownership);
        if (reason.isPresent()) {
            throw new RemoteException(
                    "A " + kind + " named " + name + " already exists in the swarm: " + reason.get()
                            + ". Choose another name, or run `docker " + kind + " rm " + name + "` to remove it",
                    false);
        }
        return object.outputs();
    }
}
