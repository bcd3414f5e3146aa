package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.LocalMutex;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.tls.StoreAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Manages the certificate authority and client certificate that all machines in a store share. They are created with
 * the first machine and replaced only on request.
 *
 * @param call the running command, which supplies the store and the TLS flags
 */
public record StoreCertificates(MachineInvocation call) {
    /** The same validity period that Docker Machine uses. */
    private static final Duration VALID = Duration.ofDays(1080);

    /**
     * Creates any missing certificates. An expired CA is an error and is not replaced, because a new CA would make
     * every machine unreachable.
     */
    public void prepare() throws InterruptedException {
        alone(this::complete);
    }

    /**
     * Runs the action under a file lock. Without it, concurrent commands in an empty store would each create a CA and
     * make each other's machines unreachable.
     */
    private void alone(Runnable work) throws InterruptedException {
        Path lock = call.store().certificatesLock();
        try {
            LocalMutex.in(lock, () -> {
                work.run();
                return lock;
            });
        } catch (IOException | RemoteException failed) {
            throw MachineError.failed("cannot lock " + lock + ": " + failed.getMessage());
        }
    }

    private void complete() {
        Path certificate = authority();
        Path key = authorityKey();
        if (!Files.exists(certificate)) {
            if (Files.exists(key)) {
                throw MachineError.failed(
                        "The certificate authority key already exists at " + key + ", but its certificate is missing from " + certificate + ". Restore the certificate, or move the key to create a new certificate authority.");
            }
            makeAuthority();
        }
        if (!Files.exists(clientCertificate()) || !Files.exists(clientKey())) {
            makeClient();
        }
        check();
    }

    /**
     * Replaces expired certificates, as Docker Machine does. A valid CA is kept, because a new one would make every
     * machine that this command does not name unreachable.
     */
    public void renew() throws InterruptedException {
        alone(() -> {
            if (end(authority()).isPresent()) {
                makeAuthority();
                makeClient();
            } else if (end(clientCertificate()).isPresent()) {
                makeClient();
            }
            complete();
        });
    }

    /**
     * Copies the Docker client's TLS files into the machine's directory, which is where {@code env} points the client.
     */
    public void copyTo(MachineConfig machine) {
        Path folder = call.store().folder(machine.name());
        call.store().write(folder.resolve("ca.pem"), text(call.certificate(machine, "tls-ca-cert", "ca.pem")));
        call.store().write(folder.resolve("cert.pem"), text(call.certificate(machine, "tls-client-cert", "cert.pem")));
        call.store().write(folder.resolve("key.pem"), text(call.certificate(machine, "tls-client-key", "key.pem")));
    }

    private void check() {
        end(authority()).ifPresent(end -> {
            throw MachineError.failed("The certificate authority " + authority() + " " + end + ". To replace it, run `" + call.program() + " regenerate-certs --client-certs` with the names of all machines.");
        });
    }

    /** Returns a phrase that says when the certificate expired, or empty if it has not expired or does not exist. */
    private Optional<String> end(Path certificate) {
        if (!Files.exists(certificate)) {
            return Optional.empty();
        }
        try {
            return new StoreAuthority(text(certificate), "")
                    .trouble(call.around().pace().now())
                    .filter(each -> each.startsWith("expired"));
        } catch (IOException broken) {
            throw MachineError.failed("cannot read " + certificate + ": " + broken.getMessage());
        }
    }

    private void makeAuthority() {
        call.out().println("Creating CA: " + authority());
        StoreAuthority made =
                StoreAuthority.made(user(), VALID, call.around().pace().now());
        call.store().write(authorityKey(), made.key());
        call.store().write(authority(), made.certificate());
    }

    private void makeClient() {
        call.out().println("Creating client certificate: " + clientCertificate());
        try {
            StoreAuthority.Pair client =
                    read().client(user(), VALID, call.around().pace().now());
            call.store().write(clientKey(), client.key());
            call.store().write(clientCertificate(), client.certificate());
        } catch (IOException broken) {
            throw MachineError.failed("cannot sign the client certificate with " + authority() + " and " + authorityKey() + ": " + broken.getMessage());
        }
    }

    private StoreAuthority read() {
        return new StoreAuthority(text(authority()), text(authorityKey()));
    }

    private String user() {
        return call.around().environment().getOrDefault("USER", "docker-machine");
    }

    Path authority() {
        return call.certificate("tls-ca-cert", "ca.pem");
    }

    Path authorityKey() {
        return call.certificate("tls-ca-key", "ca-key.pem");
    }

    private Path clientCertificate() {
        return call.certificate("tls-client-cert", "cert.pem");
    }

    private Path clientKey() {
        return call.certificate("tls-client-key", "key.pem");
    }

    /**
     * Returns the paths for a machine's config, in this order: CA certificate, CA key, client certificate, client key.
     */
    public List<Path> files() {
        return List.of(authority(), authorityKey(), clientCertificate(), clientKey());
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read " + file, failed);
        }
    }
}
