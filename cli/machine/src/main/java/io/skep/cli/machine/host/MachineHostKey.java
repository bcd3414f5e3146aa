package io.skep.cli.machine.host;

import io.skep.cli.connection.HostConnections;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.HostKeyReplacement;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.pace.SshPort;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.KnownHostsFile;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manages a machine's {@code known_hosts} file. Docker Machine has no flag for a host key, so skep trusts the key on
 * first use and accepts no other key afterward.
 *
 * @param machine the machine that the key belongs to
 */
public record MachineHostKey(MachineContext context, MachineConfig machine) {
    private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(3);

    /**
     * Scans and stores the machine's host keys unless they are already known. Waits for a machine that is still
     * booting.
     */
    void scanIfUnknown(MachineAccess access) throws InterruptedException {
        if (Files.exists(file())) {
            updateAddress(access);
            return;
        }
        try {
            String line = SshPort.of(machine.name(), access.address(), access.port())
                    .scanKey(BOOT_TIMEOUT, command -> scan(command));
            context.store().write(file(), line + "\n");
        } catch (RemoteException e) {
            throw MachineError.failed("no SSH server responds at " + access.address() + " port " + access.port() + " "
                    + TimeLimits.within(BOOT_TIMEOUT) + ": " + e.getMessage()
                    + ". Check that the machine is running and that its SSH port is open.");
        }
    }

    /** Stores the public host keys that the machine may present. */
    void save(MachineAccess access, String... publicKeys) {
        context.store()
                .write(
                        file(),
                        Stream.of(publicKeys)
                                .map(key -> access.knownHostsName() + " " + key + "\n")
                                .collect(Collectors.joining()));
    }

    /**
     * Replaces the key that the driver reports with one that is generated on the machine, unless the driver's key is no
     * longer trusted. The file lists both keys during the switch, so a run that was killed can resume.
     */
    void replaceFirstKey(MachineAccess access, Endpoint ssh) {
        if (!(ssh.trust() instanceof HostTrust.PublicKey(String firstKey)) || !isTrusted(firstKey)) {
            return;
        }
        context.announce("Replacing the SSH host key...");
        DriverClient.callOrFail("", () -> {
            try (HostConnections connections = openConnections()) {
                HostKeyReplacement replacement =
                        new HostKeyReplacement(machine.name(), connectAfterBoot(connections, ssh));
                String newKey = replacement.generate().next();
                save(access, firstKey, newKey);
                replacement.activate(newKey);
                save(access, newKey);
                return newKey;
            }
        });
    }

    /** Waits until a machine that is booting admits skep, and presents a key of this file. */
    void awaitLogin(Endpoint ssh) throws RemoteException, InterruptedException {
        try (HostConnections connections = openConnections()) {
            connectAfterBoot(connections, ssh);
        }
    }

    private HostConnections openConnections() {
        return context.connect(context.store().directory(machine.name()));
    }

    private Connection connectAfterBoot(HostConnections connections, Endpoint ssh)
            throws RemoteException, InterruptedException {
        Address host = Address.of(Kinds.HOST, MachineTopology.HOST_NAME);
        Entries outputs = ssh.with(new HostTrust.KnownHosts(file()))
                .toOutputs()
                .overlaidWith(Values.textEntries(Map.of("name", machine.name())));
        connections.expectBoot(host);
        return connections.connect(host, outputs);
    }

    private boolean isTrusted(String publicKey) {
        String encoded = publicKey.split(" ", -1)[1];
        try {
            return KnownHostsFile.read(file()).lines().stream()
                    .anyMatch(line -> line.key().equals(encoded));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file(), e);
        }
    }

    /** Rewrites the stored keys for the machine's current address, which may have changed. */
    public void updateAddress(MachineAccess access) {
        if (!Files.exists(file())) {
            return;
        }
        try {
            String current = Files.readString(file());
            String updated = current.lines()
                    .map(line -> access.knownHostsName() + line.substring(Math.max(0, line.indexOf(' '))) + "\n")
                    .collect(Collectors.joining());
            if (!updated.equals(current)) {
                context.store().write(file(), updated);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file(), e);
        }
    }

    /** Deletes the stored keys, so that the next host with this name may present different ones. */
    void delete() {
        try {
            Files.deleteIfExists(file());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + file(), e);
        }
    }

    /** Returns the machine's {@code known_hosts} file, which does not exist before the first connection. */
    public Path file() {
        return context.store().directory(machine.name()).resolve("known_hosts");
    }

    private static CommandResult scan(List<String> command) throws InterruptedException {
        try {
            return LocalProcess.quiet(command, Duration.ofMinutes(1)).run();
        } catch (IOException e) {
            throw MachineError.failed(
                    "You must have a copy of the ssh-keyscan binary locally (package openssh-client)");
        }
    }
}
