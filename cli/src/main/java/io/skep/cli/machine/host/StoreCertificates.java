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
 * The certificate authority and the client certificate of a store, for all of its machines: made with the first machine, and anew only where
 * that is asked for.
 *
 * @param call for whom
 */
public record StoreCertificates(MachineInvocation call) {
    /** As long as those of Docker Machine. */
    private static final Duration VALID = Duration.ofDays(1080);

    /** Makes what is missing. An authority that has ended is no reason to make another: every machine would be out of reach. */
    public void prepare() throws InterruptedException {
        alone(this::complete);
    }

    /** Commands that begin at the same time in an empty store would each make an authority, and each other's machines would be out of reach. */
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
                        "The certificate authority key already exists at " + key + ", and its certificate is not at "
                                + certificate + ". Please put it there, or move the key away.");
            }
            makeAuthority();
        }
        if (!Files.exists(clientCertificate()) || !Files.exists(clientKey())) {
            makeClient();
        }
        check();
    }

    /**
     * Makes anew what has ended, as Docker Machine does. An authority that still counts stays: another one would put every machine out of reach
     * that is not named now.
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

    /** Puts what the docker client needs beside a machine's own file, where {@code env} tells it to look. */
    public void copyTo(MachineConfig machine) {
        Path folder = call.store().folder(machine.name());
        call.store().write(folder.resolve("ca.pem"), text(call.certificate(machine, "tls-ca-cert", "ca.pem")));
        call.store().write(folder.resolve("cert.pem"), text(call.certificate(machine, "tls-client-cert", "cert.pem")));
        call.store().write(folder.resolve("key.pem"), text(call.certificate(machine, "tls-client-key", "key.pem")));
    }

    private void check() {
        end(authority()).ifPresent(end -> {
            throw MachineError.failed("The certificate authority " + authority() + " " + end
                    + ". All machines need another one: " + call.program()
                    + " regenerate-certs --client-certs and the names of all machines.");
        });
    }

    /** Since when a certificate counts no longer; empty where it does, or there is none. */
    private Optional<String> end(Path certificate) {
        if (!Files.exists(certificate)) {
            return Optional.empty();
        }
        try {
            return new StoreAuthority(text(certificate), "")
                    .trouble(call.around().pace().now())
                    .filter(each -> each.startsWith("expired"));
        } catch (IOException broken) {
            throw MachineError.failed(certificate + " cannot be read: " + broken.getMessage());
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
            throw MachineError.failed(authority() + " and " + authorityKey() + " cannot sign: " + broken.getMessage());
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

    /** All files there are, for a machine's record. */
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
