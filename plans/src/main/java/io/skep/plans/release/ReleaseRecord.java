package io.skep.plans.release;

import io.skep.plans.apply.ReleaseOrigin;
import io.skep.plans.release.Transition.Purpose;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Where the releases of one stack stand, or of a service that is in none. A release is listed only once it has run whole, so one that
 * has failed is never live, and no rollback returns to it.
 *
 * @param releases the last {@value #KEPT} releases, the oldest first
 * @param live the number of the one that ran whole last; 0 before the first has
 * @param lastNumber the highest number that a release has had, whether it has ended or not
 * @param rollbacks how many rollbacks have begun, apart from those that {@linkplain #returning return} to a hold
 * @param hold present from a rollback until the next release has ended
 */
public record ReleaseRecord(
        List<Release> releases,
        long live,
        long lastNumber,
        long rollbacks,
        Optional<Transition> unfinished,
        Optional<Hold> hold) {
    public static final int KEPT = 5;

    /** The record of a stack that does not exist. */
    public static final ReleaseRecord NONE = new ReleaseRecord(List.of(), 0, 0, 0, Optional.empty(), Optional.empty());

    public ReleaseRecord {
        releases = List.copyOf(releases);
    }

    public Optional<Release> release(long number) {
        return releases.stream().filter(release -> release.number() == number).findFirst();
    }

    public Optional<Release> liveRelease() {
        return release(live);
    }

    /** Returns the release that has begun and not ended. */
    public Optional<Release> attempt() {
        return unfinished(Purpose.RELEASE).map(Transition::target);
    }

    public Optional<Transition> unfinished(Purpose purpose) {
        return unfinished.filter(transition -> transition.purpose() == purpose);
    }

    /** Returns the services that a rollback has begun to take back, and that have not converged. */
    public Set<Address> notRestored() {
        return unfinished(Purpose.ROLLBACK)
                .map(rollback -> rollback.awaited().keySet())
                .orElse(Set.of());
    }

    /** Returns the number of the release that the stack runs if whatever is unfinished is taken back, or a rollback is finished. */
    public long lastGood() {
        return unfinished(Purpose.ROLLBACK)
                .map(rollback -> rollback.target().number())
                .or(() -> attempt().map(Release::previous))
                .orElse(live);
    }

    /** Returns the record in which a transition has begun, in place of any that is unfinished. */
    public ReleaseRecord begin(Transition transition) {
        return new ReleaseRecord(
                        releases,
                        live,
                        Math.max(lastNumber, transition.target().number()),
                        rollbacks + (transition.purpose() == Purpose.ROLLBACK ? 1 : 0),
                        Optional.of(transition),
                        hold)
                .advanced(Set.of(), Set.of());
    }

    /** Returns the record in which these services go back from an unfinished release, and the hold before it goes on as it was. */
    public ReleaseRecord returning(SortedMap<Address, Entries> awaited) {
        Transition back = Transition.to(Purpose.ROLLBACK, release(lastGood()).orElseThrow(), awaited);
        return with(Optional.of(back), hold).advanced(Set.of(), Set.of());
    }

    /** Returns the record in which the live release is all that there is to run. */
    public ReleaseRecord withoutUnfinished() {
        return with(Optional.empty(), hold);
    }

    public ReleaseRecord withHold(Optional<Hold> other) {
        return with(unfinished, other);
    }

    private ReleaseRecord with(Optional<Transition> transition, Optional<Hold> otherHold) {
        return new ReleaseRecord(releases, live, lastNumber, rollbacks, transition, otherHold);
    }

    /** Returns the record in which the unfinished release has this origin, unless it has one. */
    public ReleaseRecord withOrigin(ReleaseOrigin origin) {
        return attempt().filter(release -> release.origin().isEmpty()).isPresent()
                ? with(unfinished.map(transition -> transition.withOrigin(origin)), hold)
                : this;
    }

    /** Returns the record with each planned spec rewritten. */
    public ReleaseRecord withSpecs(BiFunction<Address, Entries, Entries> rewrite) {
        return with(
                unfinished.map(transition -> transition.withAwaited(rewritten(transition.awaited(), rewrite))),
                hold.map(held -> held.withUnreached(rewritten(held.unreached(), rewrite))
                        .withBeforeFix(rewritten(held.beforeFix(), rewrite))));
    }

    private static SortedMap<Address, Entries> rewritten(
            SortedMap<Address, Entries> specs, BiFunction<Address, Entries, Entries> rewrite) {
        SortedMap<Address, Entries> result = new TreeMap<>(specs);
        result.replaceAll(rewrite);
        return result;
    }

    /**
     * Returns the record after some changes. A transition ends with the last service that it awaits.
     *
     * @param changing the services whose change has begun
     * @param converged those that have converged or are gone
     */
    public ReleaseRecord advanced(Set<Address> changing, Set<Address> converged) {
        if (unfinished.isEmpty()) {
            return this;
        }
        Transition transition = unfinished.get().advanced(changing, converged);
        if (!transition.awaited().isEmpty()) {
            return with(Optional.of(transition), hold);
        }
        Release target = transition.target();
        return switch (transition.purpose()) {
            case RELEASE ->
                new ReleaseRecord(
                        listedWith(target), target.number(), lastNumber, rollbacks, Optional.empty(), Optional.empty());
            case ROLLBACK ->
                new ReleaseRecord(releases, target.number(), lastNumber, rollbacks, Optional.empty(), hold);
            case REMOVAL -> NONE;
        };
    }

    /** After a rollback, the release that a new one replaces may be the oldest. It stays, and the next one goes. */
    private List<Release> listedWith(Release latest) {
        List<Release> listed = new ArrayList<>(releases);
        listed.add(latest);
        if (listed.size() > KEPT) {
            listed.remove(listed.getFirst().number() == latest.previous() ? 1 : 0);
        }
        return listed;
    }
}
