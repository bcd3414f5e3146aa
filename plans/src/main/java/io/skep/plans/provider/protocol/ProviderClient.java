package io.skep.plans.provider.protocol;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.provider.protocol.ProviderSchema.TypeSchema;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import java.util.List;

/**
 * A running provider. Every value conforms to its {@link ValueSchema}. Only {@link #apply} changes anything. Thread-safe.
 *
 * <p>A method throws {@link RemoteException} if the provider does not answer. Errors that it reports are in the reply.
 */
public interface ProviderClient {
    /**
     * A provider's answer.
     *
     * @param value the object, which is null if it does not exist, but means nothing beside errors unless it was applied
     * @param privateData the bytes that the provider keeps with the object, in Base64
     * @param replacePaths the attributes whose change forces replacement, each as its keys from the top
     * @param legacy whether the provider's SDK cannot promise that results match plans
     */
    record Reply(
            Value value,
            String privateData,
            List<List<String>> replacePaths,
            boolean legacy,
            List<String> errors,
            List<String> warnings) {
        public static Reply of(Value value) {
            return new Reply(value, "", List.of(), false, List.of(), List.of());
        }

        public Reply withValue(Value other) {
            return new Reply(other, privateData, replacePaths, legacy, errors, warnings);
        }

        /** Returns this reply, or throws its errors. */
        public Reply orThrow() throws RemoteException {
            if (!errors.isEmpty()) {
                throw new RemoteException(String.join("; ", errors), false);
            }
            return this;
        }
    }

    /** Validates and sets the provider's configuration, once, before any call but {@link #validate}. */
    Reply configure(Value config) throws RemoteException, InterruptedException;

    Reply validate(TypeSchema type, boolean data, Value config) throws RemoteException, InterruptedException;

    /** Converts an object that another version of the provider wrote. */
    Reply upgrade(TypeSchema type, long schemaVersion, Value stored) throws RemoteException, InterruptedException;

    Reply read(TypeSchema type, Value object, String privateData) throws RemoteException, InterruptedException;

    Reply readData(TypeSchema type, Value config) throws RemoteException, InterruptedException;

    /** Returns a stub of the object with this ID, which must then be read. */
    Reply importObject(TypeSchema type, String id) throws RemoteException, InterruptedException;

    /** Plans a change. The prior object is null for a create, and the proposed one and the configuration for a destroy. */
    Reply plan(TypeSchema type, Value prior, Value proposed, Value config, String privateData)
            throws RemoteException, InterruptedException;

    /**
     * Applies a planned change. If the thread is interrupted, asks the provider to stop, and still returns a reply that comes soon.
     *
     * @param context proves that a step is calling
     */
    Reply apply(ApplyContext context, TypeSchema type, Value prior, Reply planned, Value config)
            throws RemoteException, InterruptedException;

    /** Returns false once the provider has exited or missed a deadline. */
    boolean isResponsive();

    /** Returns whether the provider was asked to stop, which cancels all of its running calls. */
    default boolean wasStopped() {
        return false;
    }
}
