package io.skep.plans.resource;

/**
 * The condition in which a run found a host: whether its machine and its engine answer. {@link Observations} decides it, and a
 * run does not revise it when a step starts or replaces the host.
 */
public sealed interface Reachability {

    /** The machine answers, and so does its engine. */
    record Answering() implements Reachability {}

    /** The machine answers, and has no engine. During a refresh, this is also a host whose engine has yet to be read. */
    record WithoutEngine() implements Reachability {}

    /** The machine answers, but its engine is stopped, frozen or broken. An apply restarts that engine. */
    record EngineDown() implements Reachability {}

    /** The machine runs, but its engine could not be read. It may have rejected the login, or still be booting. */
    record Unreadable(String reason) implements Reachability {}

    /**
     * The machine has answered in an earlier run, and does not now. An apply defers the changes that need it.
     *
     * @param reason how the attempt to connect failed
     * @param lockedOut whether the machine runs and keeps skep out. No advice may treat such a host as lost.
     */
    record Silent(String reason, boolean lockedOut) implements Reachability {}

    /** The driver reports that the machine is off. An apply starts it. */
    record Stopped() implements Reachability {}

    /** The driver reports that there is no such machine. */
    record Absent() implements Reachability {}

    /** The driver could not be asked, or has found a machine that is not this topology's. */
    record Unknown(String reason) implements Reachability {}

    /**
     * The user has given the host up with {@code -lost}, so an apply does not start it or wait for it. Only a plan has such hosts.
     *
     * @param found the condition that the refresh found
     */
    record Lost(Reachability found) implements Reachability {}

    /** Returns whether the engine answers. */
    default boolean engineAnswers() {
        return this instanceof Answering;
    }

    /** Returns whether the refresh has read the host, so that a further read can be expected to work. */
    default boolean isReadable() {
        return switch (this) {
            case Answering _, WithoutEngine _, EngineDown _ -> true;
            case Unreadable _, Silent _, Stopped _, Absent _, Unknown _, Lost _ -> false;
        };
    }

    /** Returns whether the machine runs, and has not left a connection unanswered. A login may still fail. */
    default boolean machineAnswers() {
        return switch (this) {
            case Answering _, WithoutEngine _, EngineDown _, Unreadable _ -> true;
            case Silent _, Stopped _, Absent _, Unknown _, Lost _ -> false;
        };
    }

    /** Returns whether the driver reports a machine that is on, whether or not it answers. */
    default boolean machineRuns() {
        return switch (this) {
            case Answering _, WithoutEngine _, EngineDown _, Unreadable _, Silent _ -> true;
            case Stopped _, Absent _, Unknown _ -> false;
            case Lost(Reachability found) -> found.machineRuns();
        };
    }

    /** Returns whether the machine exists and is off. Reads do not wait for such a host. */
    default boolean isStopped() {
        return switch (this) {
            case Stopped _ -> true;
            case Answering _, WithoutEngine _, EngineDown _, Unreadable _, Silent _, Absent _, Unknown _ -> false;
            case Lost(Reachability found) -> found.isStopped();
        };
    }

    /** Returns whether the machine exists and does not answer, and no apply will start it. */
    default boolean isSilent() {
        return switch (this) {
            case Silent _ -> true;
            case Answering _, WithoutEngine _, EngineDown _, Unreadable _, Stopped _, Absent _, Unknown _ -> false;
            case Lost(Reachability found) -> found.isSilent() || found.isStopped();
        };
    }

    /** Returns whether the machine is silent only because it keeps skep out. */
    default boolean isLockedOut() {
        return switch (this) {
            case Silent silent -> silent.lockedOut();
            case Answering _, WithoutEngine _, EngineDown _, Unreadable _, Stopped _, Absent _, Unknown _ -> false;
            case Lost(Reachability found) -> found.isLockedOut();
        };
    }

    /** Returns whether the user has given the host up. */
    default boolean isLost() {
        return this instanceof Lost;
    }
}
