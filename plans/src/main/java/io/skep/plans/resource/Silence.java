package io.skep.plans.resource;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Optional;

/**
 * Notes in a host's observed state that its machine does not answer. The host stays {@link Observed.Present}, because
 * its driver has found it. The note is no attribute of the host, so it is in no change and no fingerprint.
 */
public final class Silence {
    private static final String KEY = "silent";
    private static final String LOCKED_OUT = "locked_out";

    private Silence() {}

    /** Returns the observed state of a host with the reason why it counts as silent. */
    public static Observed.Present noted(Observed.Present host, String reason) {
        return new Observed.Present(host.values().with(KEY, Values.text(reason)), host.outputs());
    }

    /** Like {@link #noted}, for a host whose machine runs and keeps skep out. */
    public static Observed.Present lockedOut(Observed.Present host, String reason) {
        return new Observed.Present(noted(host, reason).values().with(LOCKED_OUT, Values.bool(true)), host.outputs());
    }

    /** Returns whether a silent host's machine runs and keeps skep out. Such a host must not be called lost. */
    public static boolean isLockOut(Observed host) {
        return host instanceof Observed.Present present
                && present.values().get(LOCKED_OUT).equals(Values.bool(true));
    }

    /** Returns how the attempt to connect failed, or empty if the host is not silent. */
    public static Optional<String> reason(Observed host) {
        return host instanceof Observed.Present present ? Values.textOf(present.values(), KEY) : Optional.empty();
    }

    /** Returns the observed state of any resource without the note. */
    public static Observed without(Address address, Observed observed) {
        return address.is(Kinds.HOST) && observed instanceof Observed.Present(Entries values, Entries outputs)
                ? new Observed.Present(values.with(KEY, Value.NOTHING).with(LOCKED_OUT, Value.NOTHING), outputs)
                : observed;
    }
}
