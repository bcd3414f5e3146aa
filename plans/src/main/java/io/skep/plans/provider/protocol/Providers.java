package io.skep.plans.provider.protocol;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;

/** The providers of one run. Nothing is started before it is needed. Thread-safe. */
public interface Providers extends AutoCloseable {
    /** For a run that must not reach any provider. */
    Providers NONE = new Providers() {
        @Override
        public ProviderSchema schema(String source, String constraint) {
            throw new UserError("This operation cannot use the provider " + source + ".");
        }

        @Override
        public ProviderClient connect(String source, Value config) {
            throw new UserError("This operation cannot use the provider " + source + ".");
        }
    };

    /**
     * Returns a provider's schema. The first call selects the version for the whole run.
     *
     * @throws UserError if no such version is installed or intact, or if it does not start
     */
    ProviderSchema schema(String source, String constraint);

    /** Like {@link #schema}, for a version that a state or a plan names. It yields to one that the topology has selected. */
    default ProviderSchema schemaOfVersion(String source, String version) {
        return schema(source, "= " + version);
    }

    /**
     * Returns the running provider with this configuration, after its schema was asked for.
     *
     * @param config null for a provider that only validates
     */
    ProviderClient connect(String source, Value config) throws RemoteException, InterruptedException;

    /** Like {@link #connect(String, Value)}, for calls about one resource or data source, which the protocol does not name. */
    default ProviderClient connect(String source, Value config, Address subject)
            throws RemoteException, InterruptedException {
        return connect(source, config);
    }

    /** Returns the provider without a configuration, for its functions. They have no effects, so mocks do not replace them. */
    default ProviderClient forFunctions(String source) throws RemoteException, InterruptedException {
        return connect(source, Value.NOTHING);
    }

    /** Returns whether the state and saved plans are encrypted, and so may hold what is sensitive. */
    default boolean canStoreSecrets() {
        return false;
    }

    /** Stops every provider. A later call starts them again. */
    @Override
    default void close() {}
}
