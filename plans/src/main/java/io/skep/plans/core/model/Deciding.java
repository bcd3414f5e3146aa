package io.skep.plans.core.model;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A resource type whose changes a Terraform provider decides, instead of skep's planner.
 *
 * <p>The planner does no I/O, so it cannot call the provider. It returns a {@link Question} for each such resource. The
 * caller gets the {@link Decision}s, and runs the planner again until no question is left.
 */
public interface Deciding {
    /** The name of the output that holds the whole object in the provider's own form. It is never shown. */
    String OBJECT = "$object";

    /**
     * The name of the output that holds a resource's previous type. It is set when the resource is moved to an address
     * of another type, and stays until the provider has converted the object to the new type.
     */
    String MOVED_FROM = "$moved_from";

    /** Returns whether the outputs hold a provider's {@link #OBJECT}, which only those of a provider's resource do. */
    static boolean hasObject(Entries outputs) {
        return !(outputs.get(OBJECT) instanceof Nothing);
    }

    /**
     * What the planner knows about a resource once the changes of its dependencies are decided.
     *
     * @param declared the resource as the topology declares it, if it does
     * @param spec its spec, with every value resolved that this plan already determines
     * @param specs the specs of its dependencies, resolved in the same way
     * @param deposed its old instances that create-before-destroy replacements have not destroyed yet
     * @param requested why it must be replaced even if nothing differs, such as {@code -replace}; empty if it need not be
     * @param dependencyChanges whether it is a data source that must wait for a change to a dependency
     * @param removal the change that the planner proposes for a resource that is not declared
     */
    record Question(
            Address address,
            Optional<Resource> declared,
            Entries spec,
            Map<Address, Entries> specs,
            Optional<ResourceState> stored,
            List<ResourceState> deposed,
            Observed observed,
            Lifecycle lifecycle,
            Optional<Change.Cause> requested,
            boolean dependencyChanges,
            Optional<Change> removal) {
        public Entries specOf(Address dependency) {
            return Objects.requireNonNull(specs.get(dependency));
        }

        /** Names the resource in a message. */
        public String subject() {
            return address
                    + declared.map(resource -> " (" + resource.location() + ")").orElse("");
        }
    }

    /**
     * The answer to a question.
     *
     * @param outputs the outputs after the change, with {@link OpaqueValues#UNKNOWN} for what is known only after apply
     * @param steps the steps that create or update the resource
     * @param diagnostics an error rejects a plan that includes the resource
     */
    record Decision(Change change, Entries outputs, List<Step> steps, List<Diagnostic> diagnostics) {
        public static Decision of(Change change, List<Diagnostic> diagnostics) {
            return new Decision(change, Entries.NONE, List.of(), diagnostics);
        }
    }

    /** Answers a question. Called on any thread, after the refresh. Must not change anything. */
    Decision decide(ReadContext context, Question question) throws InterruptedException;

    /**
     * Returns whether the provider controls the attribute at a path. It does if it computes the attribute and the block
     * does not set it.
     */
    default boolean isComputed(ReadContext context, ResourceState stored, String path) {
        return false;
    }

    /** Returns how the object has changed since it was stored. */
    List<Difference> drift(Entries storedOutputs, Entries observedOutputs);
}
