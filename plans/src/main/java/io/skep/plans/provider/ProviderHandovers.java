package io.skep.plans.provider;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.order.Handover;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Destroys a provider's object before the creation of another that may take its place in the platform. Otherwise the new one would fail
 * on a conflict, or be deleted along with the old one. Providers do not say what identifies an object, so two objects of a type count
 * as the same in these cases:
 *
 * <ul>
 *   <li>The new one takes the old one's name, as after its block was renamed.
 *   <li>One instance of a counted block is destroyed, and another is replaced without a change of name, as when its list loses an element.
 *   <li>They have no names, and the new one refers to nothing that is new or replaced.
 * </ul>
 *
 * <p>Machines and disks count as the same only by name, because their loss should wait for their successors.
 * All of this is a guess, so it gives way to the dependencies, which are all that Terraform follows.
 */
public final class ProviderHandovers implements OrderRule {

    private static final List<String> NAMES = List.of("name", "filename", "bucket", "identifier", "path", "label");

    @Override
    public Stage stage() {
        return Stage.PRECAUTIONS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        Handover.of(
                        graph,
                        context,
                        context.providerResources(),
                        change -> givenUp(change, context),
                        change -> taken(change, context))
                .forEach(handover -> graph.prefer(handover.taking(), handover.release()));
        return List.of();
    }

    /**
     * Returns the claims that a change frees: the object's name and, if the object is deleted, its block and its type.
     */
    private static Set<String> givenUp(Change change, PlanContext context) {
        Address address = change.address();
        Optional<String> name = nameIn(change.valuesBefore(), address);
        Set<String> claims = new HashSet<>();
        boolean keepsName = name.equals(nameIn(change.valuesAfter(), address));
        if (!keepsName) {
            name.ifPresent(claims::add);
        }
        if (change instanceof Change.Delete && !address.isDeposed() && mayConflictWithoutName(address, context)) {
            claims.add(address.block().toString());
            claims.add(address.kind());
        }
        return claims;
    }

    /** Returns the claim that a change needs: a new name, its counted block or its type, for the three cases above. */
    private static Set<String> taken(Change change, PlanContext context) {
        Address address = change.address();
        Optional<String> name = nameIn(change.valuesAfter(), address);
        if (name.isPresent() && !name.equals(nameIn(change.valuesBefore(), address))) {
            return Set.of(name.get());
        } else if (change instanceof Change.Replace) {
            return address.isCounted() ? Set.of(address.block().toString()) : Set.of();
        }
        boolean refersToNew = context.dependencies(address).stream()
                .filter(dependency -> !Kinds.isPassive(dependency.kind()))
                .map(context::change)
                .anyMatch(other -> other instanceof Change.Create || other instanceof Change.Replace);
        return change instanceof Change.Create && !refersToNew ? Set.of(address.kind()) : Set.of();
    }

    private static boolean mayConflictWithoutName(Address address, PlanContext context) {
        boolean isDisk = Kinds.isStorage(address.kind()) && !address.kind().contains("attach");
        return !isDisk
                && !Kinds.isLocal(address.kind())
                && !context.providedMachines().containsKey(address);
    }

    private static Optional<String> nameIn(Optional<Entries> attributes, Address address) {
        return NAMES.stream()
                .flatMap(attribute -> attributes.flatMap(values -> Values.textOf(values, attribute)).stream())
                .findFirst()
                .map(name -> address.kind() + " named " + name);
    }
}
