package io.skep.provision.ssh.auth;

import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import net.schmizz.sshj.common.SecurityUtils;
import org.jspecify.annotations.Nullable;

/**
 * A security provider that lets SSHJ use the JDK's elliptic curves: SSHJ requests {@code ECDSA} keys, which the JDK
 * calls {@code EC}. This avoids loading the large BouncyCastle provider on every start.
 */
final class EcdsaAliasProvider extends Provider {
    private static final long serialVersionUID = 1L;

    private static final class Registration {
        private static final boolean DONE = register();
    }

    private EcdsaAliasProvider() {
        super("SkepEllipticCurveNames", "1", "Maps ECDSA keys to the JDK's EC implementation");
        for (String service : new String[] {"KeyFactory", "KeyPairGenerator"}) {
            putService(new Alias(this, service));
        }
    }

    /** Registers the provider. Call this before using any SSHJ class. Idempotent. */
    static void ensureRegistered() {
        if (!Registration.DONE) {
            throw new IllegalStateException("the ECDSA provider for SSHJ was not registered");
        }
    }

    private static boolean register() {
        SecurityUtils.setRegisterBouncyCastle(false);
        Security.addProvider(new EcdsaAliasProvider());
        return true;
    }

    private static final class Alias extends Provider.Service {
        private Alias(Provider provider, String service) {
            super(provider, service, "ECDSA", Alias.class.getName(), null, null);
        }

        @Override
        public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
            Provider sunEc = Security.getProvider("SunEC");
            if (sunEc == null) {
                throw new NoSuchAlgorithmException(
                        "this Java runtime does not support elliptic curves (provider SunEC is missing)");
            }
            return sunEc.getService(getType(), "EC").newInstance(parameter);
        }
    }
}
