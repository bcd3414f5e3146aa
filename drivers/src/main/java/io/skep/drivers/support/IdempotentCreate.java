package io.skep.drivers.support;

import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/** Makes something in a cloud at most once: it is looked for first, and again where nobody knows what became of making it. */
public final class IdempotentCreate {

    /** A question to a cloud. */
    public interface Asking<T> {
        T ask() throws RemoteException, InterruptedException;
    }

    private IdempotentCreate() {}

    /** What {@code look} finds, or else what {@code make} gives. */
    public static <T> T by(Asking<Optional<T>> look, Asking<T> make) throws RemoteException, InterruptedException {
        Optional<T> there = look.ask();
        if (there.isPresent()) {
            return there.get();
        }
        try {
            return make.ask();
        } catch (RemoteException failed) {
            Optional<T> made = failed.open() ? look.ask() : Optional.empty();
            if (made.isEmpty()) {
                throw failed;
            }
            return made.get();
        }
    }
}
