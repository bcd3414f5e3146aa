package io.skep.provision.tls;

import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The files of a client on the machine that runs skep, named as the {@code docker} command wants them in {@code DOCKER_CERT_PATH}.
 *
 * @param folder of this one client
 */
public record ClientFiles(Path folder) {

    private static final String CA = "ca.pem";
    private static final String CERTIFICATE = "cert.pem";
    private static final String KEY = "key.pem";

    /** Those of a client by its name, in skep's own folder. */
    public static ClientFiles of(Path ownFolder, String client) {
        return new ClientFiles(AuthorityFile.folder(ownFolder).resolve(client));
    }

    /** Its certificate as text; empty where there is none. */
    String certificate() {
        return PrivateFiles.read(folder.resolve(CERTIFICATE)).orElse("");
    }

    /** The authorities it trusts, as text; empty where there are none. */
    String trusted() {
        return PrivateFiles.read(folder.resolve(CA)).orElse("");
    }

    /** Whether these files differ from what a state records: the CA was rotated, or the certificate renewed, on another machine. */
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

    /** Whether it has all of them. */
    boolean complete() {
        return !certificate().isEmpty()
                && !trusted().isEmpty()
                && PrivateFiles.read(folder.resolve(KEY)).isPresent();
    }

    /** Its private key as text; never shown or logged. */
    Optional<String> key() {
        return PrivateFiles.read(folder.resolve(KEY));
    }

    /** Writes all of them: each is replaced as a whole, and what says the same stays. */
    void write(String trusted, String certificate, Optional<String> key) {
        key.ifPresent(text -> PrivateFiles.write(folder.resolve(KEY), text));
        PrivateFiles.write(folder.resolve(CA), trusted);
        PrivateFiles.write(folder.resolve(CERTIFICATE), certificate);
    }

    void remove() {
        PrivateFiles.remove(folder, CA, CERTIFICATE, KEY);
    }
}
