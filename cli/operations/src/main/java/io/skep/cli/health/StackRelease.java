package io.skep.cli.health;

import io.skep.cli.health.outage.ProxiedSite;
import io.skep.plans.core.state.State;
import io.skep.plans.release.Release;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.release.Transition;
import io.skep.swarm.service.release.ReleaseState;
import io.skep.swarm.service.release.ReleaseSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A release that a stack runs or is on its way to, as {@code status} and the page show it. */
public record StackRelease(ReleaseSubject subject, Release release, Standing standing) {

    /** What a release is to its stack. */
    public enum Standing {
        LIVE,
        /** It is live, and a rollback holds the stack there. */
        HELD,
        UNFINISHED,
        /** A rollback to it has begun and not ended. */
        RESTORING
    }

    /** Returns each stack's live release, followed by an unfinished one. */
    public static List<StackRelease> listIn(State state) {
        return stacksIn(state).stream().flatMap(stack -> of(stack).stream()).toList();
    }

    /** Returns the stacks, and the services that are in none, except a module's helpers. */
    public static List<ReleaseState> stacksIn(State state) {
        Set<String> helpers = ProxiedSite.helpersIn(state);
        return ReleaseState.allOf(state).stream()
                .filter(stack -> stack.subject().isStack()
                        || !helpers.contains(stack.subject().name()))
                .toList();
    }

    private static List<StackRelease> of(ReleaseState stack) {
        ReleaseRecord record = stack.record();
        List<StackRelease> releases = new ArrayList<>();
        boolean isHeld = stack.isHeld() && record.notRestored().isEmpty();
        record.liveRelease()
                .ifPresent(live ->
                        releases.add(new StackRelease(stack.subject(), live, isHeld ? Standing.HELD : Standing.LIVE)));
        record.unfinished(Transition.Purpose.RELEASE)
                .filter(Transition::hasBegun)
                .ifPresent(attempt ->
                        releases.add(new StackRelease(stack.subject(), attempt.target(), Standing.UNFINISHED)));
        record.unfinished(Transition.Purpose.ROLLBACK)
                .ifPresent(rollback ->
                        releases.add(new StackRelease(stack.subject(), rollback.target(), Standing.RESTORING)));
        return releases;
    }
}
