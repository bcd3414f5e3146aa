package io.skep.plans.provider.protocol;

import io.skep.plans.remote.RemoteException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Runs providers' programs. The implementation and its libraries have a class loader of their own. */
public interface ProviderLauncher {
    /**
     * How to run a provider.
     *
     * @param name the provider's source, for messages
     * @param schemaCache the file that holds the schema of this very package, or will
     * @param timeout the limit for a call that changes nothing; {@code applyTimeout} is that for a change
     * @param onSensitive receives each sensitive text that is sent or received
     * @param redact removes secrets from the provider's messages
     */
    record Program(
            String name,
            String version,
            Path executable,
            Path directory,
            Map<String, String> environment,
            Path schemaCache,
            Duration timeout,
            Duration applyTimeout,
            Consumer<String> onSensitive,
            UnaryOperator<String> redact) {}

    /** One provider's schema and processes. Thread-safe. */
    interface Plugin {
        ProviderSchema schema();

        /** Returns a process that nothing else has used. */
        ProviderClient start() throws RemoteException, InterruptedException;

        /** Stops all processes. */
        void stop();
    }

    /** Reads the schema from the cache, or else from a new process. */
    Plugin open(Program program) throws RemoteException, InterruptedException;
}
