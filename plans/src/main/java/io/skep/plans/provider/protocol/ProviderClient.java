package io.skep.plans.provider.protocol;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.provider.protocol.ProviderSchema.FunctionSchema;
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
     * @param value the object, or {@link Value#NOTHING} if it does not exist. Ignore it if there are errors, except
     *     in the reply of {@link ProviderClient#apply}.
     * @param privateData the bytes that the provider keeps with the object, in Base64
     * @param identity what identifies the object, as its {@code version} and {@code attributes}, or {@link Value#NOTHING} if its type has none
     * @param replacePaths the attributes whose change forces replacement, each as a path of keys from the object's root
     * @param legacy whether the provider's SDK cannot promise that results match plans
     */
    record Reply(
            Value value,
            String privateData,
            Value identity,
            List<List<String>> replacePaths,
            boolean legacy,
            List<String> errors,
            List<String> warnings) {
        /** Creates a reply without an identity. */
        public Reply(
                Value value,
                String privateData,
                List<List<String>> replacePaths,
                boolean legacy,
                List<String> errors,
                List<String> warnings) {
            this(value, privateData, Value.NOTHING, replacePaths, legacy, errors, warnings);
        }

        public static Reply of(Value value) {
            return new Reply(value, /* privateData= */ "", List.of(), /* legacy= */ false, List.of(), List.of());
        }

        public static Reply failure(String error) {
            return new Reply(
                    Value.NOTHING, /* privateData= */ "", List.of(), /* legacy= */ false, List.of(error), List.of());
        }

        public Reply withValue(Value other) {
            return new Reply(other, privateData, identity, replacePaths, legacy, errors, warnings);
        }

        public Reply withIdentity(Value other) {
            return new Reply(value, privateData, other, replacePaths, legacy, errors, warnings);
        }

        /** Returns this reply, or throws its errors. */
        public Reply orThrow() throws RemoteException {
            if (!errors.isEmpty()) {
                throw new RemoteException(String.join("; ", errors), /* retryable= */ false);
            }
            return this;
        }
    }

    /**
     * Validates and sets the provider's configuration. Call it once. Only {@link #validate} may be
     * called before it.
     */
    Reply configure(Value config) throws RemoteException, InterruptedException;

    /** Validates the configuration of a resource, or of a data source if {@code data} is true. */
    Reply validate(TypeSchema type, boolean data, Value config) throws RemoteException, InterruptedException;

    /** Converts an object that another version of the provider wrote. */
    Reply upgrade(TypeSchema type, long schemaVersion, Value stored) throws RemoteException, InterruptedException;

    /**
     * Converts an object of another type, for a {@code moved} block.
     *
     * @param source the provider of the other type
     */
    default Reply move(
            TypeSchema type,
            String source,
            String sourceType,
            long schemaVersion,
            Value stored,
            String privateData,
            Value identity)
            throws RemoteException, InterruptedException {
        return Reply.failure("the provider converts no objects of other types");
    }

    Reply read(TypeSchema type, Value object, String privateData, Value identity)
            throws RemoteException, InterruptedException;

    Reply readData(TypeSchema type, Value config) throws RemoteException, InterruptedException;

    /** Returns a stub of the object with this ID, which must then be read. */
    Reply importObject(TypeSchema type, String id) throws RemoteException, InterruptedException;

    /** Like {@link #importObject}, for the attributes of an identity as the user wrote them. */
    default Reply importByIdentity(TypeSchema type, Value attributes) throws RemoteException, InterruptedException {
        return Reply.failure(type.name() + " has no identity, so import it by its ID");
    }

    /**
     * Plans a change. For a create, {@code prior} is {@link Value#NOTHING}. For a destroy,
     * {@code proposed} and {@code config} are both {@link Value#NOTHING}.
     */
    Reply plan(TypeSchema type, Value prior, Value proposed, Value config, String privateData, Value identity)
            throws RemoteException, InterruptedException;

    /**
     * Applies a planned change. If the thread is interrupted, asks the provider to stop. If the provider then replies
     * soon, that reply is still returned.
     *
     * @param context proves that a step is calling
     */
    @RequiresEffect({Effect.UpdatesProviderObject.class, Effect.ErasesData.class})
    Reply apply(ApplyContext context, TypeSchema type, Value prior, Reply planned, Value config)
            throws RemoteException, InterruptedException;

    /** Calls a function that the schema has. */
    default Reply call(FunctionSchema function, List<Value> arguments) throws RemoteException, InterruptedException {
        throw new RemoteException("the provider has no functions", /* retryable= */ false);
    }

    /** Returns false once the provider has exited or missed a deadline. */
    boolean isResponsive();

    /** Returns whether the provider was asked to stop, which cancels all of its running calls. */
    default boolean wasStopped() {
        return false;
    }
}
