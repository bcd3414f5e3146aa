package io.skep.drivers.aws.credentials;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.AbortedException;

/** Chooses a source of credentials on first use, and keeps to it. Thread-safe. */
final class SingleSourceProvider implements AwsCredentialsProvider {

    private final Supplier<CredentialOrigin> choice;
    private @Nullable CredentialOrigin origin;
    private @Nullable AwsCredentialsProvider provider;

    SingleSourceProvider(Supplier<CredentialOrigin> choice) {
        this.choice = choice;
    }

    @Override
    public synchronized software.amazon.awssdk.auth.credentials.AwsCredentials resolveCredentials() {
        if (origin == null) {
            origin = choice.get();
        }
        // The SDK's own STS and SSO clients look for an HTTP client with the thread's class loader, and skep's cannot
        // see this module's libraries.
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(SingleSourceProvider.class.getClassLoader());
        try {
            if (provider == null) {
                provider = origin.provider().get();
            }
            return provider.resolveCredentials();
        } catch (AbortedException e) {
            throw e;
        } catch (RuntimeException e) {
            throw origin.explain(e);
        } finally {
            thread.setContextClassLoader(previous);
        }
    }
}
