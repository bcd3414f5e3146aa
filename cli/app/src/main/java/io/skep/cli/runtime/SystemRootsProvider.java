package io.skep.cli.runtime;

import java.security.Provider;
import org.jspecify.annotations.Nullable;

/**
 * Registers {@link SystemRoots} as the trust manager algorithm {@code SystemRoots}. {@code bin/stage.sh} configures
 * this provider and algorithm in the {@code java.security} file of the bundled runtime, so the provider is loaded only
 * when a TLS connection needs it.
 */
public final class SystemRootsProvider extends Provider {
    private static final long serialVersionUID = 1L;

    public SystemRootsProvider() {
        super("SkepSystemRoots", "1", "Trusts the operating system's CA certificates");
        putService(new Service(this, "TrustManagerFactory", "SystemRoots", SystemRoots.class.getName(), null, null) {
            @Override
            public Object newInstance(@Nullable Object parameter) {
                return new SystemRoots(System.getenv());
            }
        });
    }
}
