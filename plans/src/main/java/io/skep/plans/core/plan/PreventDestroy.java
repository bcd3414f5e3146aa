package io.skep.plans.core.plan;

import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.core.diff.FormerAddresses;
import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Condition;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Command;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;

/**
 * Refuses to destroy what {@code prevent_destroy} protects, for as long as its block exists (guarantee 20). Has no side effects.
 *
 * @param changes the changes of all resources, selected or not
 * @param outputs the outputs that the plan knows
 */
record PreventDestroy(
        PlanInputs inputs, BlockOwners owners, SortedMap<Address, Change> changes, Function<Address, Entries> outputs) {

    /** Returns an error for each selected resource that the plan must not destroy. */
    List<Diagnostic> check(SortedSet<Address> selected) {
        return selected.stream()
                .filter(address -> changes.get(address) instanceof Change.Delete
                        || (changes.get(address) instanceof Change.Replace replace && !replace.forgetsOld()))
                .flatMap(address -> check(address, selected).stream())
                .toList();
    }

    private Optional<Diagnostic> check(Address address, SortedSet<Address> selected) {
        Lifecycle own = inputs.directives().lifecycle(address);
        return refusal(address, address, own.preventDestroy(), own.location())
                .or(() -> inUnreadableModule(address))
                .or(() -> FormerAddresses.of(address, inputs.directives()).stream()
                        .flatMap(alias -> owners.claims(alias).stream()
                                .filter(claim -> claim.block().type().isMain(alias)
                                        || isTakenFrom(claim.instance(), address, selected)))
                        .flatMap(claim -> refusal(
                                address,
                                claim.instance(),
                                claim.block().preventDestroy(),
                                claim.block().location())
                                .map(
                                        error -> claim.certain()
                                                ? error
                                                : error.withHint(
                                                        "The state does not say which block declared it. If it was not "
                                                                + claim.block()
                                                                        .address()
                                                                        .block()
                                                                + ", restore its block, run `skep destroy "
                                                                + Command.quote("-target=" + address)
                                                                + "`, and then remove the block. Otherwise undo the edit, or remove prevent_destroy."))
                                .stream())
                        .findFirst());
    }

    private Optional<Diagnostic> inUnreadableModule(Address address) {
        return inputs.directives().blocks().stream()
                .filter(block -> block.address().isModule()
                        && block.address().includes(owners.storedOwner(address).orElse(address)))
                .findFirst()
                .map(module -> Diagnostic.error(
                                "Unknown prevent_destroy value",
                                "This plan would destroy " + address + ", but its module in " + module.location()
                                        + " has a syntax error and may set prevent_destroy.")
                        .withHint("Run `skep fmt -check " + Command.quote(module.location()) + "` to see the error."));
    }

    /**
     * Returns whether a part, such as a host's engine, goes because its whole block instance does, while the plan leaves out the
     * main resource, which would have refused it. Otherwise a part is free to change, as when a node rejoins.
     */
    private boolean isTakenFrom(Address instance, Address part, SortedSet<Address> selected) {
        return !part.isDeposed() && changes.get(instance) instanceof Change.Delete && !selected.contains(instance);
    }

    private Optional<Diagnostic> refusal(Address address, Address instance, Value flag, String location) {
        Map<Address, Entries> keys = DeclaredBlock.keysOf(instance);
        Value known = owners.resolve(flag, other -> keys.getOrDefault(other, outputs.apply(other)));
        boolean dropped = inputs.desired(address).isEmpty()
                && !address.isDeposed()
                && !inputs.options().isDestroy();
        return switch (new Condition(known, flag, location).verdict()) {
            case FAILS -> Optional.empty();
            case HOLDS ->
                Optional.of(
                        Diagnostic.error(
                                        "Resource cannot be destroyed",
                                        "This plan would destroy " + address + ", but its lifecycle block (" + location
                                                + ") sets prevent_destroy.")
                                .withHint(
                                        dropped
                                                ? "The block no longer declares this instance. Declare it again, give it its new address"
                                                        + " with a moved block, or remove prevent_destroy."
                                                : "Leave the resource out of this plan with -exclude, or remove prevent_destroy."));
            case UNKNOWN -> {
                Diagnostic error = Diagnostic.error(
                        "Unknown prevent_destroy value",
                        "This plan would destroy " + address + ", but the value of prevent_destroy (" + location + ") "
                                + (dropped
                                        ? "cannot be computed for an instance that the block no longer declares."
                                        : "is known only after apply."));
                yield Optional.of(
                        dropped
                                ? error.withHint("Declare the instance again, run `skep destroy "
                                        + Command.quote("-target=" + address) + "`, and then remove it.")
                                : error);
            }
        };
    }
}
