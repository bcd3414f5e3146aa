package io.skep.provision.tls;

import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.provision.tls.CertificateAuthority.Outputs;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * A client's TLS files on the machine that runs skep, named as the {@code docker} CLI expects them in {@code
 * DOCKER_CERT_PATH}.
 *
 * @param directory the client's directory
 */
public record ClientFiles(Path directory) {

    private static final String CA = "ca.pem";
    private static final String CERTIFICATE = "cert.pem";
    private static final String KEY = "key.pem";

    /** Returns the files of the named client in the data directory. */
    public static ClientFiles of(Path dataDirectory, String client) {
        return new ClientFiles(AuthorityFile.directory(dataDirectory).resolve(client));
    }

    /** Returns the client's certificate in PEM format, or an empty string if there is none. */
    String certificate() {
        return PrivateFiles.read(directory.resolve(CERTIFICATE)).orElse("");
    }

    /** Returns the CA certificates that the client trusts in PEM format, or an empty string if there are none. */
    String caBundle() {
        return PrivateFiles.read(directory.resolve(CA)).orElse("");
    }

    /**
     * Returns whether these files differ from the state, because the CA was rotated or the certificate renewed on
     * another machine.
     */
    public boolean isOutdated(State state, Address client) {
        return differs(state, client, Outputs::certificate, certificate())
                || differs(state, CertificateAuthority.ADDRESS, Outputs::bundle, caBundle());
    }

    private static boolean differs(
            State state, Address address, Function<Outputs, Optional<String>> output, String local) {
        return state.resource(address)
                .flatMap(resourceState -> output.apply(Outputs.of(resourceState.outputs())))
                .filter(pem -> !pem.strip().equals(local.strip()))
                .isPresent();
    }

    /** Returns whether the certificate, the CA bundle and the key all exist. */
    boolean isComplete() {
        return !certificate().isEmpty()
                && !caBundle().isEmpty()
                && PrivateFiles.read(directory.resolve(KEY)).isPresent();
    }

    /** Returns the private key in PEM format. It must never be printed or logged. */
    Optional<String> key() {
        return PrivateFiles.read(directory.resolve(KEY));
    }

    /** Writes the files. Each one is replaced atomically, and only if its content differs. */
    void write(String caBundle, String certificate, Optional<String> key) {
        key.ifPresent(text -> PrivateFiles.write(directory.resolve(KEY), text));
        PrivateFiles.write(directory.resolve(CA), caBundle);
        PrivateFiles.write(directory.resolve(CERTIFICATE), certificate);
    }

    void remove() {
        PrivateFiles.remove(directory, CA, CERTIFICATE, KEY);
    }
}
