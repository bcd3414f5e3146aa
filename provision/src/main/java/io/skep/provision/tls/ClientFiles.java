package io.skep.provision.tls;

import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A client's TLS files on the machine that runs skep, named as the {@code docker} CLI expects them in {@code
 * DOCKER_CERT_PATH}.
 *
 * @param folder the client's directory
 */
public record ClientFiles(Path folder) {

    private static final String CA = "ca.pem";
    private static final String CERTIFICATE = "cert.pem";
    private static final String KEY = "key.pem";

    /** Returns the files of the named client in the data directory. */
    public static ClientFiles of(Path ownFolder, String client) {
        return new ClientFiles(AuthorityFile.folder(ownFolder).resolve(client));
    }

    /** Returns the client's certificate in PEM format, or an empty string if there is none. */
    String certificate() {
        return PrivateFiles.read(folder.resolve(CERTIFICATE)).orElse("");
    }

    /** Returns the CA certificates that the client trusts in PEM format, or an empty string if there are none. */
    String trusted() {
        return PrivateFiles.read(folder.resolve(CA)).orElse("");
    }

    /**
     * Returns whether these files differ from the state, because the CA was rotated or the certificate renewed on
     * another machine.
     */
    public boolean outdated(State state, Address client) {
        return differs(state, client, ClientType.CERTIFICATE, certificate())
                || differs(state, CertificateAuthority.ADDRESS, CertificateAuthority.BUNDLE, trusted());
    }

    private static boolean differs(State state, Address address, String output, String local) {
        return state.recorded(address)
                .flatMap(recorded -> Values.textOf(recorded.outputs(), output))
                .filter(pem -> !pem.strip().equals(local.strip()))
                .isPresent();
    }

    /** Returns whether the certificate, the CA bundle and the key all exist. */
    boolean complete() {
        return !certificate().isEmpty()
                && !trusted().isEmpty()
                && PrivateFiles.read(folder.resolve(KEY)).isPresent();
    }

    /** Returns the private key in PEM format. It must never be printed or logged. */
    Optional<String> key() {
        return PrivateFiles.read(folder.resolve(KEY));
    }

    /** Writes the files. Each one is replaced atomically, and only if its content differs. */
    void write(String trusted, String certificate, Optional<String> key) {
        key.ifPresent(text -> PrivateFiles.write(folder.resolve(KEY), text));
        PrivateFiles.write(folder.resolve(CA), trusted);
        PrivateFiles.write(folder.resolve(CERTIFICATE), certificate);
    }

    void remove() {
        PrivateFiles.remove(folder, CA, CERTIFICATE, KEY);
    }
}
