package io.skep.plans.core.model;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Implements one kind of resource: its schema, how to read it, and the steps that create, update and destroy it. Each
 * type has its own package and is registered in its module's list of types.
 *
 * <p>Implementations must be stateless, because several threads call them at once.
 */
public interface ResourceType {

    /** Returns the kind as it appears in addresses, such as {@code host}, {@code engine} or {@code service}. */
    String kind();

    /** Returns the schema that determines how the attributes of a spec are compared. */
    Schema schema();

    /**
     * Returns the names of the outputs that a resource of this kind will have. Other resources may refer to them before
     * it exists.
     */
    List<String> outputNames();

    /**
     * Reads the current state of one resource without changing anything. Called during a refresh, on any thread, after
     * the resource's dependencies have been read (see {@link ReadContext#observed}). If something cannot be reached,
     * returns {@link Observed.Unreachable} instead of throwing.
     */
    Observed read(ReadContext context, RefreshTarget target) throws InterruptedException;

    /**
     * Resolves desired attributes to the exact values that they currently stand for, such as an image tag to a digest.
     * An attribute that cannot be resolved stays as configured. Called during planning, after {@link #read}, and never
     * by apply, which uses the values in the plan. Must not change anything.
     *
     * @param desired the resource, with every value that is already known resolved
     * @param target the target that was read
     */
    default PinnedSpec pin(ReadContext context, Resource desired, RefreshTarget target, Observed observed)
            throws InterruptedException {
        return PinnedSpec.NONE;
    }

    /**
     * Lists every resource of this kind that is labeled with the context's topology name, whatever its lineage and
     * whether or not it is in the state. Must not change anything. Only {@code skep recover} calls this: once before
     * anything is known, and once after the desired resources have been read. A kind that cannot be listed returns an
     * empty list; {@link #read} still finds its desired resources.
     *
     * @throws PartialListException if some of the locations that may hold a resource could not be queried
     */
    default List<OwnedResource> listOwned(ReadContext context) throws RemoteException, InterruptedException {
        return List.of();
    }

    /**
     * Returns the steps that create the resource, in order. A change is complete when its last step completes, and an
     * empty list means that only the state is updated. A replacement is planned as a delete and a create, which {@link
     * PlanContext#change} reports as a {@link Change.Replace}. Has no side effects.
     */
    List<Step> createSteps(Change.Create create, PlanContext context);

    /** Returns the steps that update the resource in place, as {@link #createSteps} does for a create. */
    List<Step> updateSteps(Change.Update update, PlanContext context);

    /** Returns the steps that destroy the resource, as {@link #createSteps} does for a create. */
    List<Step> deleteSteps(Change.Delete delete, PlanContext context);

    /**
     * Returns the differences to plan, given those that the schema yields. A type overrides this if the observed values
     * show more than a comparison can, for example that a host with another address is still the same machine. Has no
     * side effects.
     */
    default List<Difference> reviseDifferences(List<Difference> differences, Entries observed) {
        return differences;
    }

    /**
     * Returns the differences that a planned change to a dependency will cause, although nothing differs yet. For
     * example, an engine must load an image archive again when the archive is rebuilt. Called for each dependency of an
     * existing resource. Has no side effects.
     *
     * @param desired the desired spec of the resource
     * @param dependencyChange the change to the dependency
     */
    default List<Difference> inducedDifferences(Entries desired, Change dependencyChange) {
        return List.of();
    }

    /**
     * Returns the steps that prepare a resource for a change to one of its dependencies. For example, a swarm node is
     * drained before its engine is changed. The steps run before the dependency's change, as the first steps of the
     * resource's own update, or of its create if an interrupted creation is being resumed. Returns none by default. Has
     * no side effects.
     *
     * @param change the change to the resource itself
     * @param dependencyChange the change to the dependency
     */
    default List<Step> stepsBeforeDependencyChange(Change.Update change, Change dependencyChange, PlanContext context) {
        return List.of();
    }

    /**
     * Reads an existing object that skep did not create, in order to import it. Must not change anything. The result
     * must equal what {@link #read} returns once the outputs are in the state. An object that another state owns is
     * {@link Observed.Foreign}. Returns empty if this kind does not support import.
     *
     * @param id the import ID that the user gave; each type defines its meaning
     */
    default Optional<Observed> readForImport(ReadContext context, RefreshTarget target, String id)
            throws InterruptedException {
        return Optional.empty();
    }

    /**
     * Returns a clause that explains why the resource cannot move to another address without being changed, or empty if
     * it can. Has no side effects.
     *
     * @param spec the stored spec
     */
    default Optional<String> moveRestriction(Address from, Address to, Entries spec) {
        return Optional.empty();
    }

    /**
     * Returns a clause that explains why the new instance cannot be created while the old one exists, or empty if the
     * two can coexist. Has no side effects.
     */
    default Optional<String> coexistenceConflict(Address address, Entries before, Entries after) {
        return Optional.of("only one " + kind() + " with this name can exist at a time");
    }

    /**
     * Returns whether a replacement is create-before-destroy by default, provided that {@link #coexistenceConflict} reports no
     * conflict. Has no side effects.
     */
    default boolean createsBeforeDestroy() {
        return false;
    }

    /** What happens to a resource when one of its dependencies is destroyed and created again. */
    enum Coupling {
        /** Nothing: the dependency only orders changes, as one from {@code depends_on} or an expression does. */
        ORDER,
        /** The resource cannot exist without the dependency, and is replaced with it. */
        REPLACED,
        /**
         * The resource stays in use meanwhile, so its update does not wait for the new instance. For example, a swarm
         * with several managers survives the replacement of each.
         */
        SURVIVES;

        public static Coupling replacedIf(boolean required) {
            return required ? REPLACED : ORDER;
        }
    }

    /** Returns how a resource is tied to one of its dependencies. Has no side effects. */
    default Coupling coupling(Resource resource, Address dependency) {
        return Coupling.ORDER;
    }

    /** Returns whether replacing the resource, or destroying it with {@code -target}, can do the same to its dependents. Has no side effects. */
    default boolean replacesDependents() {
        return true;
    }

    /**
     * Returns the outputs that follow from a create, update or replacement alone, so that the plan can show them to
     * dependents. An output that is {@code Value.NOTHING} is known only after apply. Has no side effects.
     *
     * @param lineage the state's lineage, which salts digests of secrets
     */
    default Entries plannedOutputs(Change change, Observed observed, String lineage) {
        return Entries.NONE;
    }

    /**
     * Returns whether the observed values show an interrupted creation, whatever the state says. Has no side effects.
     */
    default boolean isPartiallyCreated(Entries observed) {
        return false;
    }

    /**
     * Returns whether creating or updating the resource waits for this change to a dependency. If not, an {@link
     * OrderRule} decides the order. Has no side effects.
     */
    default boolean waitsFor(Change dependencyChange) {
        return true;
    }

    /**
     * Returns this type's step classes, keyed by the name under which a saved plan stores them. Names must be unique
     * across all types.
     */
    Map<String, Class<? extends Step>> stepClasses();
}
