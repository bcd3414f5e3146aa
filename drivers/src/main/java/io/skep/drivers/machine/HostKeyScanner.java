package io.skep.drivers.machine;

import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.pace.SshPort;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Fetches a machine's SSH host key on first contact, because plugins do not report it. */
interface HostKeyScanner {

    /** Polls with ssh-keyscan for up to ten minutes while the machine boots. */
    HostKeyScanner DEFAULT = (address, port) -> await(address, port, Duration.ofMinutes(10));

    /** Returns the public host key, such as {@code ssh-ed25519 AAAA...}. */
    String fetch(String address, int port) throws RemoteException, InterruptedException;

    private static String await(String address, int port, Duration timeout)
            throws RemoteException, InterruptedException {
        String line;
        try {
            line = SshPort.of(address, address, port).scanKey(timeout, HostKeyScanner::scan);
        } catch (RemoteException e) {
            throw new RemoteException(
                    "No SSH server responded at " + address + ":" + port + " " + TimeLimits.within(timeout) + ": "
                            + e.getMessage() + ". Check that this computer can reach that port.",
                    false,
                    e);
        }
        return preferredKey(line)
                .orElseThrow(() -> new RemoteException(
                        "The SSH server at " + address + ":" + port + " has no host key of a supported type.", false));
    }

    /** Returns the key of the type that OpenSSH prefers from the output of ssh-keyscan. */
    static Optional<String> preferredKey(String output) {
        return Stream.of(" ssh-ed25519 ", " ecdsa-sha2-nistp256 ", " ssh-rsa ")
                .flatMap(type -> output.lines()
                        .filter(line -> !line.startsWith("#") && line.contains(type))
                        .map(line -> line.substring(line.indexOf(type)).strip()))
                .findFirst();
    }

    private static CommandResult scan(List<String> args) throws InterruptedException {
        try {
            return LocalProcess.quiet(args, Duration.ofMinutes(1)).run();
        } catch (IOException e) {
            throw new UserError("Cannot run ssh-keyscan (" + e.getMessage()
                    + "). To install it, run: apt-get install openssh-client");
        }
    }
}
