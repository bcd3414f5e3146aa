package io.skep.drivers.support;

import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/**
 * Creates a cloud resource at most once. Looks for the resource before creating it, and again if the outcome of the
 * create request is unknown.
 */
public final class IdempotentCreate {

    /** A request to a cloud API. */
    public interface Asking<T> {
        T ask() throws RemoteException, InterruptedException;
    }

    private IdempotentCreate() {}

    /** Returns the resource that {@code find} returns, or else the one that {@code create} returns. */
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
