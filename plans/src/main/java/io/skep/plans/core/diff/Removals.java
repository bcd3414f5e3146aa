package io.skep.plans.core.diff;

import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Lifecycle.SkipDestroy;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.secret.DeployedValues;
import io.skep.plans.remote.Command;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.Reachability;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import java.util.Set;

/** Decides what becomes of a resource that is in the state only: it is destroyed or forgotten. */
public record Removals(PlanInputs inputs) {

    /** The kinds that hold data or a cluster's membership, which only a flag may give up. */
    private static final Set<String> NEVER_LEFT_BEHIND =
            Set.of(Kinds.HOST, Kinds.NODE, Kinds.LEGACY_SWARM, Kinds.VOLUME, Kinds.BACKUP);

    public Change plan(Address address, ResourceState stored) {
        Change change = new DeployedValues(Entries.NONE, stored.spec()).hideBefore(decide(address, stored));
        return change instanceof Change.Delete delete
                ? new Change.Delete(address, SecretMasking.maskUndeclared(address, delete.before()), delete.reason())
                : change;
    }

    private Change decide(Address address, ResourceState stored) {
        Optional<Directives.Removal> removal = inputs.directives().removals().stream()
                .filter(candidate -> !candidate.destroy() && candidate.from().includes(address))
                .findFirst();
        if (removal.isPresent() && !inputs.options().isDestroy()) {
            return new Change.Forget(
                    address, "a removed block at " + removal.get().location() + " has destroy = false");
        }
        if (skipsDestroy(address, stored) && !(inputs.observed(address) instanceof Observed.Absent)) {
            return new Change.Forget(address, "its lifecycle has destroy = false");
        }
        if (address.isDeposed()) {
            return planDeposed(address, stored);
        }
        String deleteReason = !inputs.options().isDestroy()
                ? "it is no longer in the topology"
                : inputs.options().isPartial() ? "it is selected for destruction" : Change.Delete.TEARDOWN_REASON;
        return switch (inputs.observed(address)) {
            case Observed.Present(Entries values, var _) -> new Change.Delete(address, values, deleteReason);
            case Observed.Absent(String leftovers) -> planAbsent(address, stored, leftovers);
            case Observed.Foreign(String cause, var _) ->
                new Change.Forget(address, "its name now belongs to another resource: " + cause);
            case Observed.Unreachable _
            when isLeftOnLostHost(address, stored) -> new Change.Forget(address, "its host is given up with -lost");
            case Observed.Unreachable(String cause, var _) -> planUnreachable(address, stored, deleteReason, cause);
        };
    }

    private Change planUnreachable(Address address, ResourceState stored, String deleteReason, String cause) {
        if (inputs.options().forgetUnreachable()) {
            return new Change.Forget(address, "it is unreachable and -forget-unreachable is set: " + cause);
        }
        Set<Address> hosts = OnHosts.hostsOf(inputs.types().of(address), address, stored.spec());
        if (hosts.size() == 1 && !NEVER_LEFT_BEHIND.contains(address.kind())) {
            Address host = hosts.iterator().next();
            if (isSilentServerThatLeaves(host) && !holdsVolume(host)) {
                return new Change.Forget(
                        address,
                        host.label() + " leaves the topology and does not answer, so it stays on that server, as with "
                                + Command.quote(PlanOptions.lostOption(host)));
            }
        }
        return new Change.Delete(
                address,
                stored.spec(),
                deleteReason + "; it is currently unreachable: " + cause
                        + " (use -forget-unreachable to remove it from the state without destroying it)");
    }

    /** A forgotten engine gives up the volumes of its host, which only a flag may do. */
    private boolean holdsVolume(Address host) {
        return Address.ofKind(inputs.state().resources(), Kinds.VOLUME).keySet().stream()
                .anyMatch(volume -> OnHosts.hostsOf(inputs.types().of(volume), volume, inputs.storedSpec(volume))
                        .contains(host));
    }

    /** The machine of a {@code generic} host outlives its block, and keeps whatever skep could not remove from it. */
    private boolean isSilentServerThatLeaves(Address host) {
        return !inputs.options().isDestroy()
                && inputs.desired(host).isEmpty()
                && inputs.stored(host)
                        .filter(stored -> HostOutputs.of(stored.spec()).isGeneric())
                        .isPresent()
                && inputs.observations().reachability(host) instanceof Reachability.Silent silence
                && !silence.lockedOut();
    }

    /**
     * Returns whether a resource can only be left behind, because its host is lost and leaves the topology. The machine itself can still
     * be deleted, and a volume is destroyed like any other, so that {@code prevent_destroy} and the list of losses cover it.
     */
    private boolean isLeftOnLostHost(Address address, ResourceState stored) {
        Set<Address> hosts = OnHosts.hostsOf(inputs.types().of(address), address, stored.spec());
        return !hosts.isEmpty()
                && inputs.options().lostHosts().containsAll(hosts)
                && hosts.stream().allMatch(host -> inputs.desired(host).isEmpty())
                && !address.is(Kinds.HOST)
                && !address.is(Kinds.VOLUME);
    }

    /** As in OpenTofu, either the block or the state can say so, and a {@code removed} block overrules both. */
    private boolean skipsDestroy(Address address, ResourceState stored) {
        Directives directives = inputs.directives();
        boolean byBlock = directives.blocks().stream()
                .filter(DeclaredBlock::skipsDestroy)
                .anyMatch(block -> FormerAddresses.of(address.withoutDeposedSuffix(), directives).stream()
                        .anyMatch(block.address()::includes));
        return (byBlock || SkipDestroy.isIn(address, stored.spec()))
                && directives.removals().stream()
                        .noneMatch(
                                removal -> removal.destroy() && removal.from().includes(address));
    }

    private Change planDeposed(Address address, ResourceState stored) {
        return switch (inputs.observed(address)) {
            case Observed.Present(Entries values, var _) -> Change.Delete.ofDeposed(address, values);
            case Observed.Absent(String leftovers) -> planAbsent(address, stored, leftovers);
            case Observed.Foreign(String reason, var _) ->
                new Change.Forget(address, "its name now belongs to another resource: " + reason);
            case Observed.Unreachable _ -> Change.Delete.ofDeposed(address, stored.spec());
        };
    }

    private static Change planAbsent(Address address, ResourceState stored, String leftovers) {
        return leftovers.isEmpty()
                ? new Change.Forget(address, "it no longer exists")
                : new Change.Delete(address, stored.spec(), "it no longer exists, but " + leftovers + " remains");
    }
}
