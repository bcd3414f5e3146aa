package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.host.MachineContext.TlsFile;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.LocalMutex;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.tls.CertificateStatus;
import io.skep.provision.tls.StandaloneAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Manages the certificate authority and client certificate that all machines in Docker Machine's store share. They are
 * created with the first machine and replaced only on request.
 *
 * @param context the running command, which supplies the store and the TLS flags
 */
public record StoreCertificates(MachineContext context) {
    /** The same validity period that Docker Machine uses. */
    private static final Duration VALIDITY = Duration.ofDays(1080);

    /**
     * Creates any missing certificates. An expired CA is an error and is not replaced, because a new CA would make
     * every machine unreachable.
     */
    public void ensureExist() throws InterruptedException {
        withLock(this::createMissing);
    }

    /**
     * Runs the action under a file lock. Without it, concurrent commands in an empty store would each create a CA and
     * make each other's machines unreachable.
     */
    private void withLock(Runnable action) throws InterruptedException {
        Path lockFile = context.store().certificatesLock();
        try {
            LocalMutex.withLock(lockFile, () -> {
                action.run();
                return lockFile;
            });
        } catch (IOException | RemoteException e) {
            throw MachineError.failed("cannot lock " + lockFile + ": " + e.getMessage());
        }
    }

    private void createMissing() {
        Path certificate = context.path(TlsFile.CA);
        Path key = context.path(TlsFile.CA_KEY);
        if (!Files.exists(certificate)) {
            if (Files.exists(key)) {
                throw MachineError.failed("The certificate authority key already exists at " + key
                        + ", but its certificate is missing from " + certificate
                        + ". Restore the certificate, or move the key to create a new certificate authority.");
            }
            createCa();
        }
        if (!Files.exists(context.path(TlsFile.CLIENT)) || !Files.exists(context.path(TlsFile.CLIENT_KEY))) {
            createClientCertificate();
        }
        requireUnexpiredCa();
    }

    /**
     * Replaces expired certificates, as Docker Machine does. A valid CA is kept, because replacing it would make all
     * machines unreachable except those whose certificates are being regenerated.
     */
    public void renewExpired() throws InterruptedException {
        withLock(() -> {
            if (describeIfExpired(context.path(TlsFile.CA)).isPresent()) {
                createCa();
                createClientCertificate();
            } else if (describeIfExpired(context.path(TlsFile.CLIENT)).isPresent()) {
                createClientCertificate();
            }
            createMissing();
        });
    }

    /**
     * Copies the Docker client's TLS files into the machine's directory, which is where {@code env} points the client.
     */
    public void copyTo(MachineConfig machine) {
        Path directory = context.store().directory(machine.name());
        for (TlsFile file : List.of(TlsFile.CA, TlsFile.CLIENT, TlsFile.CLIENT_KEY)) {
            context.store().write(directory.resolve(file.name()), readFile(context.path(file, machine)));
        }
    }

    private void requireUnexpiredCa() {
        describeIfExpired(context.path(TlsFile.CA)).ifPresent(expiredPhrase -> {
            throw MachineError.failed("The certificate authority " + context.path(TlsFile.CA) + " " + expiredPhrase
                    + ". To replace it, run `" + context.program()
                    + " regenerate-certs --client-certs` with the names of all machines.");
        });
    }

    /** Returns a phrase that says when the certificate expired, or empty if it has not expired or does not exist. */
    private Optional<String> describeIfExpired(Path certificate) {
        if (!Files.exists(certificate)) {
            return Optional.empty();
        }
        try {
            return new StandaloneAuthority(readFile(certificate), "")
                    .renewalReason(context.commandContext().clock().now())
                    .filter(CertificateStatus.EXPIRED::matches);
        } catch (IOException e) {
            throw MachineError.failed("cannot read " + certificate + ": " + e.getMessage());
        }
    }

    private void createCa() {
        context.out().println("Creating CA: " + context.path(TlsFile.CA));
        StandaloneAuthority ca = StandaloneAuthority.create(
                user(), VALIDITY, context.commandContext().clock().now());
        context.store().write(context.path(TlsFile.CA_KEY), ca.key());
        context.store().write(context.path(TlsFile.CA), ca.certificate());
    }

    private void createClientCertificate() {
        context.out().println("Creating client certificate: " + context.path(TlsFile.CLIENT));
        try {
            StandaloneAuthority.CertificateAndKey client = loadCa().issueClient(
                            user(), VALIDITY, context.commandContext().clock().now());
            context.store().write(context.path(TlsFile.CLIENT_KEY), client.key());
            context.store().write(context.path(TlsFile.CLIENT), client.certificate());
        } catch (IOException e) {
            throw MachineError.failed("cannot sign the client certificate with " + context.path(TlsFile.CA) + " and "
                    + context.path(TlsFile.CA_KEY) + ": " + e.getMessage());
        }
    }

    private StandaloneAuthority loadCa() {
        return new StandaloneAuthority(readFile(context.path(TlsFile.CA)), readFile(context.path(TlsFile.CA_KEY)));
    }

    private String user() {
        return context.environment().getOrDefault("USER", "docker-machine");
    }

    private static String readFile(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
