package io.skep.cli.ui.page;

/** The one thing to say about a host, with what to do about it. In the command, {@code HOSTS} stands for the hosts. */
enum HostCondition {
    MISSING("missing", Tone.ERROR, "no longer exists", "no longer exist", "apply"),
    STOPPED("stopped", Tone.ERROR, "is stopped", "are stopped", "start HOSTS"),
    UNREACHABLE("unreachable", Tone.ERROR, "is unreachable", "are unreachable", "doctor"),
    FOREIGN("foreign", Tone.ERROR, "is not the host that skep created", "are not the hosts that skep created", "plan"),
    ENGINE_STOPPED("engine stopped", Tone.ERROR, "has no running engine", "have no running engine", "apply"),
    LEFT("not in swarm", Tone.ERROR, "is no longer in the swarm", "are no longer in the swarm", "apply"),
    DOWN("down", Tone.ERROR, "is down, according to the managers", "are down, according to the managers", "doctor"),
    UNMANAGED(
            "unmanaged",
            Tone.WARNING,
            "is in the swarm but not managed by skep",
            "are in the swarm but not managed by skep",
            "adopt"),
    DRAINED_MANUALLY(
            "drained",
            Tone.WARNING,
            "is drained and takes no tasks",
            "are drained and take no tasks",
            "activate HOSTS"),
    DRAINED("drained", Tone.IDLE),
    PAUSED("paused", Tone.IDLE),
    CHANGING("changing", Tone.BUSY),
    UNFINISHED("unfinished", Tone.IDLE),
    UNKNOWN("unknown", Tone.IDLE),
    RUNNING("running", Tone.OK),
    READY("ready", Tone.OK);

    final String label;
    final Tone tone;
    final String singular;
    final String plural;
    final String command;

    HostCondition(String label, Tone tone, String singular, String plural, String command) {
        this.label = label;
        this.tone = tone;
        this.singular = singular;
        this.plural = plural;
        this.command = command;
    }

    HostCondition(String label, Tone tone) {
        this(label, tone, "", "", "");
    }

    boolean isProblem() {
        return !command.isEmpty();
    }
}
