package io.skep.swarm.service.hold;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.release.Hold;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.service.release.HeldValues;
import io.skep.swarm.service.release.MarkRollback;
import io.skep.swarm.service.release.ReleaseState;
import io.skep.swarm.service.release.ReleaseSubject;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Leaves out of a plan what a hold keeps whole, and says what is held. {@link HeldReleases} keeps the single values. */
public final class HoldRules implements OrderRule {
    private static final int MAX_NAMES = 5;

    @Override
    public Stage stage() {
        return Stage.CHECKS;
    }

    @Override
    public Set<Address> holds(PlanContext context) {
        Set<Address> held = new TreeSet<>();
        for (ReleaseState release : ReleaseState.allOf(context)) {
            SortedMap<Address, HeldValues> notes = notesOf(release, context);
            if (notes.isEmpty()) {
                continue;
            }
            List<Address> whole =
                    new ArrayList<>(awaitingRemoval(release.record().hold().orElseThrow(), context));
            notes.forEach((service, note) -> {
                note.idleAddresses().stream()
                        .filter(idle -> idle.is(Kinds.VOLUME)
                                ? context.change(idle) instanceof Change.Delete
                                : context.isStored(idle))
                        .forEach(held::add);
                if (note.waits() || isIdle(service, release, context)) {
                    whole.add(service);
                } else if (note.holdsAny()) {
                    held.addAll(stillNamed(service, note, context));
                }
            });
            whole.forEach(service -> held.addAll(withWhatItUses(service, context)));
        }
        return held;
    }

    /** Returns the notes of a stack's services. There are none unless its hold outlasts the plan. */
    private static SortedMap<Address, HeldValues> notesOf(ReleaseState release, PlanContext context) {
        SortedMap<Address, HeldValues> notes = new TreeMap<>();
        for (Address service : release.isHeld() ? context.addresses(Kinds.SERVICE) : Set.<Address>of()) {
            context.declaredSpec(service)
                    .filter(spec -> ReleaseSubject.of(service, spec).equals(release.subject()))
                    .flatMap(HeldValues::in)
                    .ifPresent(note -> notes.put(service, note));
        }
        return notes;
    }

    /** Returns the services that the rolled-back release was to remove, and that the topology still lacks. */
    static List<Address> awaitingRemoval(Hold hold, PlanContext context) {
        return hold.unreached().keySet().stream()
                .filter(service -> Entries.NONE.equals(hold.unreached().get(service)))
                .filter(service -> context.isStored(service) && !context.isDeclared(service))
                .toList();
    }

    /** The update that has failed is not taken up again once the rollback has converged. */
    private static boolean isIdle(Address service, ReleaseState release, PlanContext context) {
        return context.change(service) instanceof Change.Update update
                && update.differences().isEmpty()
                && MarkRollback.isIn(context.storedOutputs(service))
                && !release.record().notRestored().contains(service);
    }

    /** A service that stays as it is goes on using what the plan would remove, such as the old version of a secret. */
    private static List<Address> withWhatItUses(Address service, PlanContext context) {
        List<Address> used = context.storedDependencies(service).stream()
                .map(Address::withoutDeposedSuffix)
                .toList();
        List<Address> held = new ArrayList<>(List.of(service));
        leaving(context)
                .filter(object -> used.contains(object.withoutDeposedSuffix()))
                .forEach(held::add);
        return held;
    }

    /** Returns what the rolled-back release was to remove, although a held value names it. */
    private static List<Address> stillNamed(Address service, HeldValues note, PlanContext context) {
        ServiceSpec spec = ServiceSpec.of(context.spec(service).orElse(Entries.NONE));
        boolean holdsMount = note.values().stream().anyMatch(HeldValues.Held::isMount);
        return leaving(context)
                .filter(object -> spec.networks().contains(object)
                        || (holdsMount
                                && object.is(Kinds.VOLUME)
                                && context.storedDependencies(service).contains(object)))
                .toList();
    }

    private static Stream<Address> leaving(PlanContext context) {
        return Stream.of(Kinds.NETWORK, Kinds.SECRET, Kinds.CONFIG, Kinds.VOLUME)
                .flatMap(kind -> context.addresses(kind).stream())
                .filter(object -> context.change(object) instanceof Change.Delete);
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Diagnostic> notices = new ArrayList<>();
        for (ReleaseState release : ReleaseState.allOf(context)) {
            SortedMap<Address, HeldValues> notes = notesOf(release, context);
            if (!notes.isEmpty()) {
                notices.add(notice(release, notes, context));
            }
        }
        return notices;
    }

    private static Diagnostic notice(ReleaseState release, SortedMap<Address, HeldValues> notes, PlanContext context) {
        List<String> parts = new ArrayList<>();
        notes.forEach((service, note) -> {
            List<String> names = Stream.concat(
                            Stream.of("image").filter(_ -> note.holdsImage()),
                            note.values().stream()
                                    .map(HeldValues.Held::path)
                                    .filter(path -> !path.equals("labels." + OwnerLabels.STACK_IMAGE)))
                    .toList();
            if (!names.isEmpty()) {
                parts.add(ObjectNames.dockerName(service) + " keeps its earlier " + Wording.list(names, MAX_NAMES));
            }
        });
        notes.forEach((service, note) -> {
            if (note.waits()) {
                parts.add(ObjectNames.dockerName(service)
                        + (context.isStored(service) ? " stays as it is" : " is not created"));
            }
        });
        List<Address> unremoved = awaitingRemoval(release.record().hold().orElseThrow(), context);
        unremoved.forEach(service -> parts.add(ObjectNames.dockerName(service) + " is not removed"));
        ReleaseSubject subject = release.subject();
        return ServiceWarnings.RELEASE_HELD
                .about(
                        Stream.concat(notes.keySet().stream(), unremoved.stream())
                                .toList(),
                        "The " + subject + " is rolled back: " + String.join("; ", parts) + ".")
                .withHint(
                        "Such a value stays until you change it, and every other edit applies. New code ends the hold, and so"
                                + " does `skep rollback -lift " + subject.name() + "`.");
    }
}
