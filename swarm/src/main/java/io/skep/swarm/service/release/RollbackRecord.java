package io.skep.swarm.service.release;

import io.skep.plans.release.Hold;
import io.skep.plans.release.Release;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.release.Transition;
import io.skep.plans.release.Transition.Purpose;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.release.ReleaseState.Member;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Works out the record that a rollback writes.
 *
 * @param services the services that go back, or have that release already
 * @param outputs gives the stored outputs of a secret or config
 */
record RollbackRecord(
        ReleaseState state,
        Release target,
        Map<Member, ServiceRollback> services,
        SortedSet<Address> excluded,
        Function<Address, Entries> outputs) {

    /** Returns the record once the rollback of these services has begun. A fix that goes back by itself leaves the hold as it was. */
    ReleaseRecord begun(Stream<Member> restoring, boolean lifted) {
        SortedMap<Address, Entries> awaited = new TreeMap<>();
        restoring.forEach(service -> awaited.put(service.address(), Entries.NONE));
        if (lifted && state.isHeld()) {
            return state.record().returning(awaited);
        }
        return state.record()
                .withHold(Optional.of(hold(lifted)))
                .begin(Transition.to(Purpose.ROLLBACK, target, awaited));
    }

    /** A rollback during a hold adds to it, because the topology still has what the first one took back. */
    private Hold hold(boolean lifted) {
        ReleaseRecord record = state.record();
        SortedMap<Address, Entries> held = new TreeMap<>();
        SortedMap<Address, Entries> unreached = new TreeMap<>();
        record.hold().ifPresent(earlier -> {
            held.putAll(earlier.services());
            unreached.putAll(state.isUnfinished() ? Map.of() : earlier.unreached());
        });
        record.unfinished(Purpose.RELEASE)
                .ifPresent(release -> release.awaited().forEach((service, spec) -> {
                    held.putIfAbsent(service, Entries.NONE);
                    unreached.put(service, spec);
                }));
        state.services().stream()
                .filter(Member::isMigration)
                .forEach(migration -> held.put(migration.address(), Entries.NONE));
        services.forEach((member, rollback) ->
                held.put(member.address(), rollback.departures().toEntries()));
        Stream<Entries> specs = Stream.concat(state.services().stream().map(Member::spec), unreached.values().stream());
        return new Hold(
                record.lastNumber(),
                lifted,
                held,
                unreached,
                contentNames(specs, outputs),
                excluded,
                record.hold().map(Hold::beforeFix).orElseGet(TreeMap::new));
    }

    /** Returns the names that the secrets and configs of these specs have in the swarm. */
    static SortedMap<Address, String> contentNames(Stream<Entries> specs, Function<Address, Entries> outputs) {
        SortedMap<Address, String> names = new TreeMap<>();
        specs.filter(spec -> !spec.entries().isEmpty())
                .flatMap(spec -> ServiceSpec.of(spec).contents().stream())
                .forEach(content ->
                        Values.textOf(outputs.apply(content), "name").ifPresent(name -> names.put(content, name)));
        return names;
    }
}
