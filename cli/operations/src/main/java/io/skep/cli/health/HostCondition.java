package io.skep.cli.health;

import io.skep.plans.hcl.diagnostic.Severity;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The one thing to say about a host. Of several faults it is the first, because the later ones are its consequences. */
public enum HostCondition {
    MISSING("missing", Severity.ERROR, "reach", "the host is in the state, but no longer exists"),
    STOPPED("stopped", Severity.ERROR, "reach", "the host is stopped"),
    UNREACHABLE("unreachable", Severity.ERROR, "reach", "the host is unreachable"),
    FOREIGN("foreign", Severity.ERROR, "reach", "the host is not the one that skep created"),
    ENGINE_UNREADABLE("engine unreadable", Severity.ERROR, "engine", "its engine could not be read"),
    /** An engine that is too slow to answer the status query looks the same as a stopped one. */
    ENGINE_STOPPED("engine stopped", Severity.ERROR, "engine", "its engine is not running or does not respond"),
    LOCKED("locked", Severity.ERROR, "swarm", "the manager is locked"),
    /** Its engine cannot run the node, and there is no working swarm to rejoin. */
    FAILED("swarm error", Severity.ERROR, "swarm", "its engine cannot run the swarm"),
    /** It returned after a recovery or a restore, and has a leader of its own. */
    SECOND_SWARM(
            "second swarm",
            Severity.ERROR,
            "swarm",
            "the host manages a second swarm with this swarm's ID, which runs the same services"),
    LEFT("not in swarm", Severity.ERROR, "swarm", "the host is no longer a working node of the swarm"),
    DOWN("down", Severity.ERROR, "node", "its node is down"),
    DRAINED_MANUALLY("drained", Severity.WARNING, "node", "its node was drained by `skep drain`"),
    DRAINED_FOR_STOP("drained", Severity.WARNING, "node", "its node was drained by `skep stop`"),
    /** It has returned after {@code -lost} gave it up. */
    FENCED("fenced", Severity.WARNING, "node", "the host is back, but gets no tasks until the next apply"),
    DRAINED("drained"),
    PAUSED("paused"),
    /** A running operation is changing it. */
    CHANGING("changing"),
    UNFINISHED("unfinished"),
    UNKNOWN("unknown"),
    RUNNING("running"),
    READY("ready");

    private final String label;
    private final @Nullable Severity severity;
    final String check;
    final String message;

    HostCondition(String label, @Nullable Severity severity, String check, String message) {
        this.label = label;
        this.severity = severity;
        this.check = check;
        this.message = message;
    }

    HostCondition(String label) {
        this(label, null, "", "");
    }

    public String label() {
        return label;
    }

    /** Returns the severity of the problem, if this is one. */
    public Optional<Severity> severity() {
        return Optional.ofNullable(severity);
    }

    boolean isError() {
        return severity == Severity.ERROR;
    }
}
