package io.skep.swarm.service.release;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.release.Release;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.release.Transition;
import io.skep.plans.release.Transition.Purpose;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.spec.ServiceSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides what a plan's changes mean for the record of one stack: a release, its removal, or nothing. */
public final class PlannedReleases {
    private final PlanContext context;
    private final ReleaseState state;
    private final ReleaseRecord record;

    /** The stack's services in the state and in the topology. */
    private final List<Address> services;

    /** Those that the plan changes, each with its planned spec. */
    private final SortedMap<Address, Entries> changed = new TreeMap<>();

    private PlannedReleases(PlanContext context, ReleaseState state, List<Address> services) {
        this.context = context;
        this.state = state;
        this.record = state.record();
        this.services = services;
        for (Address service : services) {
            switch (context.change(service)) {
                case Change.Create create -> changed.put(service, create.after());
                case Change.Update update -> changed.put(service, update.after());
                case Change.Replace replace -> changed.put(service, replace.after());
                case Change.Delete _, Change.Forget _ -> changed.put(service, Entries.NONE);
                case Change.NoOp _ -> {}
            }
        }
    }

    /** Returns the records that the apply writes as it begins. */
    static Map<String, ReleaseRecord> of(PlanContext context) {
        Map<ReleaseSubject, List<Address>> bySubject = new HashMap<>();
        for (Address service : context.addresses(Kinds.SERVICE)) {
            Entries spec = context.spec(service).orElseGet(() -> context.storedSpec(service));
            if (!service.isDeposed() && !spec.entries().isEmpty()) {
                bySubject
                        .computeIfAbsent(ReleaseSubject.of(service, spec), _ -> new ArrayList<>())
                        .add(service);
            }
        }
        Map<ReleaseSubject, ReleaseState> states = new HashMap<>();
        ReleaseState.allOf(context).forEach(state -> states.put(state.subject(), state));
        Map<String, ReleaseRecord> records = new TreeMap<>();
        bySubject.forEach((subject, services) -> {
            ReleaseState state = states.getOrDefault(subject, new ReleaseState(subject, List.of(), ReleaseRecord.NONE));
            PlannedReleases planned = new PlannedReleases(context, state, services);
            planned.next()
                    .filter(next -> !next.equals(context.storedReleases().get(subject.toString())))
                    .or(() -> Optional.of(state.record()).filter(_ -> planned.onlyDropsHeldValues()))
                    .ifPresent(next -> records.put(subject.toString(), next));
        });
        return records;
    }

    private Optional<ReleaseRecord> next() {
        if (changed.isEmpty()) {
            return withoutChanges();
        } else if (services.stream()
                .allMatch(service ->
                        isRemoved(service) || !(context.isStored(service) || changed.containsKey(service)))) {
            return Optional.of(begin(Purpose.REMOVAL, new Release(0, record.live())));
        } else if (holdLasts()) {
            // The edits amend the live release.
            return Optional.of(state.hasTriedFix() ? withSpecsBeforeFix(withoutAttempt()) : withoutAttempt());
        }
        Optional<Transition> begun = record.unfinished().filter(Transition::hasBegun);
        boolean changesTasks = changed.keySet().stream().anyMatch(this::isReleased);
        boolean isEdited = begun.stream()
                .flatMap(transition -> transition.begun().stream())
                .anyMatch(service -> changesTasks(context.edits(service)));
        // A release that has gone back by itself is given up if the topology has returned to the live one.
        boolean continues = begun.filter(
                        transition -> !isEdited || !transition.reached().isEmpty())
                .isPresent();
        if (record.live() > 0 && !changesTasks && !continues) {
            return Optional.of(leftOut().isEmpty() ? record.withoutUnfinished().withHold(Optional.empty()) : record);
        }
        long number = record.attempt()
                .filter(_ -> !isEdited || record.live() == 0)
                .map(Release::number)
                .orElse(record.lastNumber() + 1);
        ReleaseRecord next = begin(Purpose.RELEASE, new Release(number, record.lastGood()));
        return Optional.of(state.isHeld() ? withSpecsBeforeFix(next) : next);
    }

    /** The services that a fix has begun to change run the live release only once they have converged again. */
    private ReleaseRecord withoutAttempt() {
        return record.unfinished(Purpose.RELEASE)
                .map(fix -> {
                    SortedMap<Address, Entries> awaited = new TreeMap<>();
                    state.services().stream()
                            .filter(service -> fix.begun().contains(service.address()) && !service.isMigration())
                            .filter(service -> changed.containsKey(service.address())
                                    || !(context.covers(service.address()) || service.isMarked()))
                            .forEach(service -> awaited.put(service.address(), Entries.NONE));
                    return record.returning(awaited);
                })
                .orElse(record);
    }

    /** Gives the hold what it goes by now, before the apply overwrites that in the state. */
    private ReleaseRecord withSpecsBeforeFix(ReleaseRecord next) {
        SortedMap<Address, Entries> specs = new TreeMap<>();
        state.services().forEach(service -> specs.put(service.address(), service.spec()));
        Stream.concat(record.hold().orElseThrow().contents().keySet().stream(), context.addresses(Kinds.IMAGE).stream())
                .filter(context::isStored)
                .forEach(object -> specs.put(
                        object,
                        context.storedSpec(object)
                                .with("name", context.storedOutputs(object).get("name"))));
        specs.putAll(state.specsBeforeFix());
        return next.withHold(next.hold().map(hold -> hold.withBeforeFix(specs)));
    }

    /** What is unfinished ends without a step if the topology no longer asks for the rest. */
    private Optional<ReleaseRecord> withoutChanges() {
        if (holdLasts()) {
            return Optional.of(withoutAttempt())
                    .filter(next ->
                            record.attempt().isPresent() && next.unfinished().isEmpty());
        } else if (isGivenUp()) {
            return Optional.of(record.withoutUnfinished());
        }
        return record.unfinished()
                .filter(transition -> transition.hasBegun() && leftOut().isEmpty())
                .filter(_ -> services.stream().anyMatch(context::covers))
                .map(transition -> transition.purpose() == Purpose.RELEASE
                        ? record.begin(transition.withAwaited(new TreeMap<>()))
                        : record.withoutUnfinished());
    }

    /** Returns whether a release has stopped before it changed a service, and the plan looks at all that it was to change. */
    private boolean isGivenUp() {
        return record.unfinished(Purpose.RELEASE)
                .filter(release -> record.live() > 0 && !release.hasBegun())
                .filter(release -> services.stream()
                        .filter(service -> release.awaited().containsKey(service))
                        .allMatch(context::covers))
                .isPresent();
    }

    private ReleaseRecord begin(Purpose purpose, Release target) {
        SortedMap<Address, Entries> awaited = leftOut();
        awaited.putAll(changed);
        Transition transition = Transition.to(purpose, target, awaited);
        return record.begin(record.unfinished().map(transition::following).orElse(transition));
    }

    /** Returns the services that something unfinished awaits, and that this plan does not look at. */
    private SortedMap<Address, Entries> leftOut() {
        SortedMap<Address, Entries> awaited = new TreeMap<>();
        record.unfinished().filter(Transition::hasBegun).ifPresent(transition -> awaited.putAll(transition.awaited()));
        Set<Address> known = context.addresses(Kinds.SERVICE);
        awaited.keySet().removeIf(service -> context.covers(service) || !known.contains(service));
        return awaited;
    }

    /** A value that returns to the good one changes no service. Writing the record makes an apply store that edit all the same. */
    private boolean onlyDropsHeldValues() {
        return changed.isEmpty()
                && services.stream()
                        .filter(service ->
                                context.covers(service) && context.observed(service) instanceof Observed.Present)
                        .flatMap(service -> context.declaredSpec(service).flatMap(HeldValues::in).stream())
                        .anyMatch(HeldValues::dropsValue);
    }

    private boolean holdLasts() {
        List<Entries> declared = services.stream()
                .flatMap(service -> context.declaredSpec(service).stream())
                .toList();
        // A destroy has no topology, and so no new code.
        return state.isHeld()
                && (declared.isEmpty()
                        || declared.stream()
                                .anyMatch(spec -> HeldValues.in(spec).isPresent()));
    }

    private boolean isRemoved(Address service) {
        return context.change(service) instanceof Change.Delete || context.change(service) instanceof Change.Forget;
    }

    /** Returns whether a change makes the stack run something else. To create a service again as it was does not. */
    private boolean isReleased(Address service) {
        return switch (context.change(service)) {
            case Change.Update update -> changesTasks(update.differences());
            case Change.Create _, Change.Replace _ ->
                context.storedSpec(service).entries().isEmpty()
                        || context.isPending(service)
                        || MarkRollback.isIn(context.storedOutputs(service))
                        || changesTasks(context.edits(service));
            case Change.Delete _ -> true;
            case Change.NoOp _, Change.Forget _ -> false;
        };
    }

    /**
     * A rollback leaves a service's placement and restart policy as they are, so their changes are no release. {@code adapt} chooses
     * that policy by the number of replicas.
     */
    public static boolean changesTasks(List<Difference> differences) {
        return differences.stream()
                .map(difference -> difference.path().split("[.\\[]", 2)[0])
                .anyMatch(attribute -> !ServiceSchema.leavesTasksAlone(attribute)
                        && !ServiceSchema.isPlacement(attribute)
                        && !attribute.equals("restart"));
    }
}
