package io.skep.drivers.support;

import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/**
 * Creates a cloud resource at most once. Looks for the resource before creating it, and again if the outcome of the
 * create request is unknown.
 */
public final class IdempotentCreate {

    /** A request to a cloud API. */
    public interface ApiCall<T> {
        T call() throws RemoteException, InterruptedException;
    }

    private IdempotentCreate() {}

    /** Returns the resource that {@code find} returns, or else the one that {@code create} returns. */
    public static <T> T findOrCreate(ApiCall<Optional<T>> find, ApiCall<T> create)
            throws RemoteException, InterruptedException {
        Optional<T> existing = find.call();
        if (existing.isPresent()) {
            return existing.get();
        }
        try {
            return create.call();
        } catch (RemoteException e) {
            Optional<T> created = e.open() ? find.call() : Optional.empty();
            if (created.isEmpty()) {
                throw e;
            }
            return created.get();
        }
    }
}
