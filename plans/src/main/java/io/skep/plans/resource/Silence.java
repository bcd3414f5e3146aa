package io.skep.plans.resource;

import io.skep.plans.remote.LockedOutException;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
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

    /** Returns the observed state of a host to which an attempt to connect has failed. */
    public static Observed.Present noted(Observed.Present host, RemoteException failure) {
        Observed.Present silent = noted(host, String.valueOf(failure.getMessage()));
        return LockedOutException.explains(failure)
                ? new Observed.Present(silent.values().with(LOCKED_OUT, Values.bool(true)), host.outputs())
                : silent;
    }

    /** Returns whether a silent host's machine runs and keeps skep out. Such a host must not be called lost. */
    public static boolean isLockOut(Observed host) {
        return host instanceof Observed.Present present
                && present.values().get(LOCKED_OUT).equals(Values.bool(true));
    }

    /** Returns the failure that another attempt to connect would have, or empty if the host is not silent. */
    public static Optional<NoAnswerException> failure(Observed host) {
        return reason(host)
                .map(NoAnswerException::new)
                .map(failure -> isLockOut(host) ? new LockedOutException(failure) : failure);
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
