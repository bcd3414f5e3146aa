package io.skep.cli.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.TrustManagerFactorySpi;
import org.jspecify.annotations.Nullable;

/**
 * A trust manager factory that performs Java's standard certificate validation, but by default trusts the file that
 * {@code SSL_CERT_FILE} names, or else the operating system's CA bundle. The trust store of the bundled Java runtime is
 * not used, because it would not contain a company's private CA and would get no security updates.
 */
final class SystemRoots extends TrustManagerFactorySpi {

    /**
     * The locations of the CA bundle, in this order: Debian and Ubuntu; Fedora and RHEL; openSUSE; Alpine and macOS.
     */
    private static final List<String> CA_BUNDLE_PATHS = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private final Map<String, String> environment;
    private final TrustManagerFactory pkix;

    SystemRoots(Map<String, String> environment) {
        this.environment = environment;
        try {
            this.pkix = TrustManagerFactory.getInstance("PKIX");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has PKIX", e);
        }
    }

    @Override
    protected void engineInit(@Nullable KeyStore store) throws KeyStoreException {
        boolean hasExplicitStore = store != null || System.getProperty("javax.net.ssl.trustStore") != null;
        pkix.init(hasExplicitStore ? store : systemStore());
    }

    @Override
    protected void engineInit(ManagerFactoryParameters parameters) throws InvalidAlgorithmParameterException {
        pkix.init(parameters);
    }

    @Override
    protected TrustManager[] engineGetTrustManagers() {
        return pkix.getTrustManagers();
    }

    /**
     * Loads the CA bundle. Returns an empty store if the system has none, so that plain HTTP still works: Java's HTTP
     * client initializes TLS either way.
     */
    private KeyStore systemStore() throws KeyStoreException {
        Optional<Path> bundle = Optional.ofNullable(environment.get("SSL_CERT_FILE"))
                .filter(file -> !file.isEmpty())
                .map(Path::of)
                .or(() -> CA_BUNDLE_PATHS.stream()
                        .map(Path::of)
                        .filter(Files::exists)
                        .findFirst());
        KeyStore store = KeyStore.getInstance("JKS");
        try {
            store.load(null, null);
            if (bundle.isPresent()) {
                try (InputStream pem = Files.newInputStream(bundle.get())) {
                    for (Certificate root :
                            CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                        store.setCertificateEntry("root-" + store.size(), root);
                    }
                }
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new KeyStoreException(
                    "Cannot read the CA certificates in " + bundle.orElseThrow() + " (" + e
                            + "). Set SSL_CERT_FILE to a file of PEM certificates.",
                    e);
        }
        return store;
    }
}
