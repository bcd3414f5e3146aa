package io.skep.plans.core.apply;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.diff.ObservedFingerprint;
import io.skep.plans.core.diff.SecretMasking;
import io.skep.plans.core.diff.UnwatchedFields;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Deciding;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.secret.MountedFiles;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.state.State;
import io.skep.plans.core.survey.PlanRules;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StalePlanException;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observations;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Masked;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rejects a plan if the state, the infrastructure or a secret has changed since the plan was created. */
final class StalePlanCheck {
    private static final int MAX_LISTED = 5;

    private final Plan plan;
    private final SecretDigest digests;
    private final ResourceTypes types;
    private final FingerprintMigration migration;
    private final UnwatchedFields unwatched;

    StalePlanCheck(Plan plan, SecretDigest digests, ResourceTypes types, LocalPaths paths) {
        this.plan = plan;
        this.migration = new FingerprintMigration(plan, paths);
        this.types = types;
        this.digests = digests;
        this.unwatched = UnwatchedFields.fromStored(plan.metadata().forecasts());
    }

    /** Checks that the state has the lineage and serial that the plan was created for. Can run before the refresh. */
    void checkLineageAndSerial(State state) {
        if (!state.lineage().equals(plan.lineage())) {
            throw new StalePlanException(
                    "The plan was created for a different state than the one in this directory.",
                    NextStep.manual("Change to the directory that you want to apply to."),
                    NextStep.skep("plan"));
        } else if (state.serial() != plan.serial()) {
            throw new StalePlanException(
                    "The plan is stale: it was created at state serial " + plan.serial()
                            + ", but another apply has since advanced the serial to " + state.serial()
                            + ".",
                    NextStep.skep("plan"));
        }
    }

    /**
     * Checks that the refresh observed every resource as it was at plan time.
     *
     * <p>A resource that the plan creates is allowed to differ. For example, a host that a killed
     * run created may have finished booting since, or that run's commands may have kept running on
     * it. The steps that create the resource handle this. Such a resource makes the plan stale only
     * if an object that this state does not own has taken its name.
     */
    void checkObservations(State state, Observations observed) {
        checkStillSilent(observed);
        Set<Address> unaffected = plan.metadata().refreshSkipped() ? unchangedOnSilentHosts(state, observed) : Set.of();
        Set<Address> created = plan.changes().stream()
                .filter(Change.Create.class::isInstance)
                .map(Change::address)
                .collect(Collectors.toSet());
        List<String> changed = new ArrayList<>();
        List<String> unread = new ArrayList<>();
        plan.fingerprints().forEach((address, fingerprint) -> {
            if (unaffected.contains(address)
                    || (created.contains(address) && !(observed.of(address) instanceof Observed.Foreign))) {
                return;
            }
            // A plan created with -refresh=false assumed the stored state, so compare with that
            // instead.
            ResourceState assumed =
                    plan.metadata().refreshSkipped() ? state.resources().get(address) : null;
            Observed watched = unwatched.watched(address, maskedObservation(address, state, observed));
            boolean unchanged = assumed == null
                    ? matchesFingerprint(address, fingerprint, watched)
                    : matchesStored(assumed, watched);
            if (!unchanged && observed.of(address) instanceof Observed.Unreachable unreachable) {
                unread.add(address + " cannot be read: " + unreachable.reason());
            } else if (!unchanged) {
                changed.add(address.toString());
            }
        });
        if (!changed.isEmpty()) {
            throw new StalePlanException(
                    "The plan is stale: "
                            + Wording.list(changed, MAX_LISTED)
                            + " changed after it was created. Nothing was applied.",
                    NextStep.skep("plan"));
        }
        if (!unread.isEmpty()) {
            throw new StalePlanException(
                    "The plan is stale: " + unread.getFirst() + ". Nothing was applied.", NextStep.skep("plan"));
        }
    }

    /** A plan that works around a host is out of date once the host is back, and may give up data that it has. */
    private void checkStillSilent(Observations observed) {
        for (Address host : plan.omissions().silentHosts()) {
            if (observed.reachability(host).machineAnswers()) {
                throw new StalePlanException(
                        "The plan is stale: " + host + " did not answer when it was created, and answers now."
                                + " Nothing was applied.",
                        NextStep.skep("plan"));
            }
        }
    }

    /**
     * Returns the resources that a plan without a refresh may go on trusting, because their hosts are silent and the plan
     * does not need them. Throws if it does: only a plan with a refresh can defer a change.
     */
    private Set<Address> unchangedOnSilentHosts(State state, Observations observed) {
        List<Address> silent = List.copyOf(observed.silences().keySet());
        if (silent.isEmpty()) {
            return Set.of();
        }
        PlanIndex index = new PlanIndex(plan);
        Set<Address> onSilentHosts = new HashSet<>();
        for (Change change : plan.changes()) {
            Address address = change.address();
            Stream<Entries> specs = Stream.concat(
                    state.resource(address).map(ResourceState::spec).stream(), index.spec(address).stream());
            if (specs.flatMap(spec -> OnHosts.hostsOf(types.of(address), address, spec).stream())
                    .anyMatch(silent::contains)) {
                onSilentHosts.add(address);
            }
        }
        boolean needsDeferral =
                onSilentHosts.stream().anyMatch(address -> !(index.change(address) instanceof Change.NoOp))
                        || state.resources().keySet().stream()
                                .anyMatch(address -> address.is(Kinds.HOST)
                                        && index.effects().interrupts(address));
        if (needsDeferral) {
            throw new StalePlanException(
                    "The plan was created with -refresh=false, and has changes that must wait for "
                            + Wording.list(silent, MAX_LISTED) + ", which skep cannot reach. Nothing was applied.",
                    NextStep.skep("plan"));
        }
        onSilentHosts.removeIf(address -> !(observed.of(address) instanceof Observed.Unreachable));
        return onSilentHosts;
    }

    private boolean matchesFingerprint(Address address, String fingerprint, Observed observed) {
        return migration
                .formsOf(address, observed)
                .anyMatch(form -> fingerprint.equals(ObservedFingerprint.of(form, digests)));
    }

    /** Returns whether a resource matches its stored state, as a plan created without a refresh assumed. */
    private boolean matchesStored(ResourceState stored, Observed observed) {
        if (stored.isPending()) {
            return observed instanceof Observed.Present || observed instanceof Observed.Absent;
        }
        if (!(observed instanceof Observed.Present(Entries values, Entries outputs))) {
            return false;
        }
        Entries storedOutputs = stored.outputs();
        // A provider's resource keeps its whole object in the outputs, so only the outputs are
        // compared.
        if (types.of(stored.address()) instanceof Deciding) {
            return ObservedFingerprint.of(observed, digests)
                    .equals(ObservedFingerprint.of(new Observed.Present(values, storedOutputs), digests));
        }
        boolean sameOutputs = outputs.entries().keySet().stream()
                .filter(name -> storedOutputs.entries().containsKey(name))
                .allMatch(name -> outputs.get(name).equals(storedOutputs.get(name)));
        Entries spec = unwatched.watched(stored.address(), stored.spec());
        return sameOutputs
                && new Differ(digests)
                        .differences(types.of(stored.address()).schema(), spec, spec, values)
                        .isEmpty();
    }

    /**
     * Checks that applying the plan loses only what the plan listed as lost. A host may have gained data since the plan
     * was created.
     */
    void checkLosses(PlanRules rules, ReadContext view, int parallelism) throws InterruptedException {
        List<String> losses = rules.unforeseenLosses(
                view,
                parallelism,
                plan.changes(),
                plan.effects(),
                plan.metadata().forecasts());
        if (!losses.isEmpty()) {
            throw new StalePlanException(
                    "The plan is stale: " + Wording.list(losses, MAX_LISTED)
                            + " would be lost for good, and the plan did not say so. Nothing was applied.",
                    NextStep.skep("plan"));
        }
    }

    /** Checks that every sensitive variable has the value that it had at plan time. */
    void checkSecrets(DeferredValues deferredValues) {
        for (Resource resource : plan.desired().values()) {
            if (!hasSameSecrets(resource.spec(), deferredValues)) {
                String changed =
                        MountedFiles.pathIn(resource.spec()).orElse("a sensitive value of " + resource.address());
                throw new StalePlanException(
                        "The plan is stale: " + changed + " changed after the plan was created.",
                        NextStep.skep("plan"));
            }
        }
    }

    private boolean hasSameSecrets(Value value, DeferredValues deferredValues) {
        if (!(value instanceof Masked secret)) {
            return Parts.of(value).stream().allMatch(part -> hasSameSecrets(part, deferredValues));
        }
        // A secret that ignore_changes has kept is expected to differ from its expression's present value.
        return IgnoreChanges.isOutdated(secret)
                // A secret whose expression also reads a result of the apply cannot be computed yet, so it
                // counts as unchanged.
                || (!OpaqueValues.origins(List.of(secret.source().captured())).isEmpty()
                        && deferredValues.unmask(value) instanceof Masked)
                || digests.of(deferredValues.reveal(value)).equals(secret.digest());
    }

    private Observed maskedObservation(Address address, State state, Observations observed) {
        Entries desired = Optional.ofNullable(plan.desired().get(address))
                .map(Resource::spec)
                .orElse(Entries.NONE);
        Entries stored = Optional.ofNullable(state.resources().get(address))
                .map(ResourceState::spec)
                .orElse(Entries.NONE);
        Observed found = observed.of(address);
        return found instanceof Observed.Present(Entries values, Entries outputs)
                ? new Observed.Present(SecretMasking.mask(values, desired, stored), outputs)
                : found;
    }
}
