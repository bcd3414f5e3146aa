package io.skep.swarm.service.release;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the releases of a stack stand, as far as the state tells.
 *
 * @param services the stack's services that the state has
 */
public record ReleaseState(ReleaseSubject subject, List<Member> services) {

    /**
     * A service in the state.
     *
     * @param id its ID in the swarm; empty if its creation has not got that far
     * @param isPending whether an apply has begun to change it, and has failed or was interrupted
     */
    public record Member(Address address, Entries spec, String id, ReleaseMark mark, boolean isPending) {

        static Member of(Address address, Entries spec, Entries outputs, boolean isPending) {
            return new Member(
                    address, spec, ObjectOutputs.of(outputs).id().orElse(""), ReleaseMark.of(outputs), isPending);
        }

        public String name() {
            return ObjectNames.dockerName(address);
        }

        /** Returns whether it runs once for each release, as a migration does. A rollback leaves it alone. */
        public boolean isMigration() {
            ServiceSpec service = ServiceSpec.of(spec);
            return service.mode().isJob() && service.schedule().isEmpty();
        }
    }

    private record All(Map<ReleaseSubject, ReleaseState> bySubject) {}

    /** Returns every stack of a state, and every service that is in none. */
    public static List<ReleaseState> allOf(State state) {
        return group(state.resources().values().stream()
                .filter(stored ->
                        stored.address().is(Kinds.SERVICE) && !stored.address().isDeposed())
                .map(stored -> Member.of(stored.address(), stored.spec(), stored.outputs(), stored.isPending())));
    }

    static Collection<ReleaseState> allOf(PlanContext context) {
        return bySubject(context).values();
    }

    /** Returns the state of a stack before a plan. It has no services if the plan creates the stack. */
    static ReleaseState of(PlanContext context, ReleaseSubject subject) {
        return bySubject(context).getOrDefault(subject, new ReleaseState(subject, List.of()));
    }

    private static Map<ReleaseSubject, ReleaseState> bySubject(PlanContext context) {
        return context.once(All.class, () -> {
                    Stream<Member> members = context.addresses(Kinds.SERVICE).stream()
                            .filter(service -> !service.isDeposed()
                                    && !context.storedSpec(service).entries().isEmpty())
                            .map(service -> Member.of(
                                    service,
                                    context.storedSpec(service),
                                    context.storedOutputs(service),
                                    context.isPending(service)));
                    Map<ReleaseSubject, ReleaseState> states = new LinkedHashMap<>();
                    group(members).forEach(state -> states.put(state.subject, state));
                    return new All(states);
                })
                .bySubject();
    }

    private static List<ReleaseState> group(Stream<Member> members) {
        Map<ReleaseSubject, List<Member>> groups = members.collect(Collectors.groupingBy(
                member -> ReleaseSubject.of(member.address, member.spec), LinkedHashMap::new, Collectors.toList()));
        return groups.entrySet().stream()
                .map(group -> new ReleaseState(group.getKey(), group.getValue()))
                .toList();
    }

    ReleaseMark latest() {
        return services.stream()
                .map(Member::mark)
                .max(Comparator.comparingLong(ReleaseMark::number))
                .orElseGet(() -> ReleaseMark.of(Entries.NONE));
    }

    /** Returns whether the latest release has reached all of its services, and all of them have converged. */
    boolean isWhole() {
        return !latest().rolledBack()
                && unreached().isEmpty()
                && services.stream().noneMatch(Member::isPending);
    }

    /** Returns whether a rollback holds the stack at its earlier release. */
    public boolean isHeld() {
        return latest().isHold();
    }

    /** Returns the services that a rollback holds, but was interrupted or has failed before they had converged. */
    public List<Member> notRestored() {
        long rollback = latest().number();
        Set<String> restoring = services.stream()
                .map(Member::mark)
                .filter(mark -> mark.number() == rollback && mark.isHold())
                .flatMap(mark -> mark.restoring().stream())
                .collect(Collectors.toSet());
        return services.stream()
                .filter(service -> restoring.contains(service.address.toString())
                        && !service.mark.endsRollback(rollback, service.address))
                .toList();
    }

    /** Returns whether the latest release has begun and has not ended, and no rollback has followed it. */
    public boolean isUnfinished() {
        return latest().number() > 0 && !latest().rolledBack() && !isWhole();
    }

    /** Returns the services that the latest attempt was to change, and has not begun to. */
    public List<Member> unreached() {
        ReleaseMark latest = latest();
        return services.stream()
                .filter(service ->
                        latest.awaited().contains(service.address.toString()) && !isCreatedSince(latest, service))
                .filter(service -> service.mark.number() < latest.number() && !service.isPending)
                .toList();
    }

    private static boolean isCreatedSince(ReleaseMark attempt, Member service) {
        return attempt.awaited().contains(service.address.toString())
                && !attempt.awaitedIds().contains(service.id);
    }

    /** Returns the services that have converged with the latest release, and the jobs that have run for it. */
    public List<Member> reached() {
        long since = Math.max(1, latest().since());
        return services.stream()
                .filter(service -> service.mark.number() >= since || isCreatedSince(latest(), service))
                .filter(service -> !service.mark.rolledBack() && !service.isPending)
                .toList();
    }

    /** Returns the services that the latest release had begun to change, if a rollback has followed it. */
    List<Member> changedByRolledBackRelease() {
        ReleaseMark latest = latest();
        return services.stream()
                .filter(service ->
                        latest.rolledBack() && (service.mark.number() >= latest.since() || service.isPending))
                .toList();
    }

    /** Returns the mark of an attempt that changes these services. After a rollback it begins a release, which keeps what has changed since. */
    ReleaseMark nextAttempt(List<Address> changed) {
        long number = latest().number() + 1;
        List<String> awaited = changed.stream().map(Address::toString).toList();
        List<String> ids = services.stream()
                .filter(service -> changed.contains(service.address))
                .map(Member::id)
                .toList();
        return new ReleaseMark(
                number,
                isWhole() || latest().rolledBack() ? number : latest().since(),
                awaited,
                ids,
                /* rolledBack= */ false,
                /* lifted= */ false,
                /* restoring= */ List.of());
    }

    /** Returns the mark of a rollback. One that is repeated has the mark of the first. */
    ReleaseMark rollbackMark() {
        ReleaseMark latest = latest();
        if (latest.rolledBack()) {
            return new ReleaseMark(
                    latest.number(),
                    latest.since(),
                    latest.awaited(),
                    latest.awaitedIds(),
                    /* rolledBack= */ true,
                    /* lifted= */ false,
                    /* restoring= */ List.of());
        }
        Set<String> begun = services.stream()
                .filter(service -> service.mark.number() == latest.number()
                        || service.isPending
                        || isCreatedSince(latest, service))
                .map(service -> service.address.toString())
                .collect(Collectors.toSet());
        List<String> neverReached = latest.awaited().stream()
                .filter(address -> !begun.contains(address))
                .toList();
        return new ReleaseMark(
                latest.number() + 1,
                latest.since(),
                neverReached,
                latest.awaitedIds(),
                /* rolledBack= */ true,
                /* lifted= */ false,
                /* restoring= */ List.of());
    }
}
