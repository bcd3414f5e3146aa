package io.skep.plans.core.model;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import java.util.List;
import java.util.Map;

/**
 * Implements one kind of resource: its schema, how to read it, and the steps that create, update and destroy it. Each
 * type has its own package and is registered in its module's list of types. It may also implement {@link Capabilities}, and
 * says how it is rehearsed and tested through {@code Rehearsable} and {@code Sandboxed}.
 *
 * <p>Implementations must be stateless, because several threads call them at once.
 */
public interface ResourceType {

    /** Returns the kind as it appears in addresses, such as {@code host}, {@code engine} or {@code service}. */
    String kind();

    /**
     * Where a plan lists the changes of a kind. Kinds with the same rank and title share a section.
     *
     * @param rank orders the sections, with dependencies before their dependents
     * @param plural the word for several resources of the kind, such as {@code hosts}. A plan uses it when it shows
     *     identical changes on many hosts only once. Empty if the plan shows each change separately.
     */
    record Heading(int rank, String title, String plural) {
        public static final Heading OTHERS = new Heading(1000, "Others");

        public Heading(int rank, String title) {
            this(rank, title, "");
        }
    }

    default Heading heading() {
        return Heading.OTHERS;
    }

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
     * Returns the steps that create the resource, in order. A change is complete when its last step completes, and an
     * empty list means that only the state is updated. A replacement is planned as a delete and a create, which {@link
     * PlanContext#change} reports as a {@link Change.Replace}. Has no side effects.
     */
    List<Step> createSteps(Change.Create create, PlanContext context);

    /** Returns the steps that update the resource in place, as {@link #createSteps} does for a create. */
    List<Step> updateSteps(Change.Update update, PlanContext context);

    /** Returns the steps that destroy the resource, as {@link #createSteps} does for a create. */
    List<Step> deleteSteps(Change.Delete delete, PlanContext context);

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

    /**
     * Returns this type's step classes, keyed by the name under which a saved plan stores them. Names must be unique
     * across all types.
     */
    Map<String, Class<? extends Step>> stepClasses();
}
