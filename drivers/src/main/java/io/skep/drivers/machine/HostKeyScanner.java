package io.skep.drivers.machine;

import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Learns the SSH host key of a machine when it is first reached: no plugin can tell it. */
interface HostKeyScanner {

    /** Asks until the machine has started, for ten minutes. */
    HostKeyScanner REAL = (address, port) -> await(address, port, Duration.ofMinutes(10));

    /** The public key, {@code ssh-ed25519 AAAA...}. */
    String learn(String address, int port) throws RemoteException, InterruptedException;

    private static String await(String address, int port, Duration limit) throws RemoteException, InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        while (true) {
            Optional<String> key =
                    best(scan(List.of("ssh-keyscan", "-T", "10", "-p", Integer.toString(port), address)));
            if (key.isPresent()) {
                return key.get();
            }
            if (System.nanoTime() > end) {
                throw new RemoteException(
                        "No SSH server answered at " + address + ":" + port + " within " + limit.toMinutes()
                                + " minutes; may this computer reach that port?",
                        false);
            }
            Thread.sleep(1000);
        }
    }

    /** The key that OpenSSH likes most among the lines of ssh-keyscan. */
    static Optional<String> best(String said) {
        return Stream.of(" ssh-ed25519 ", " ecdsa-sha2-nistp256 ", " ssh-rsa ")
                .flatMap(type -> said.lines()
                        .filter(line -> !line.startsWith("#") && line.contains(type))
                        .map(line -> line.substring(line.indexOf(type)).strip()))
                .findFirst();
    }

    private static String scan(List<String> words) throws InterruptedException {
        try {
            return LocalProcess.quiet(words, Duration.ofMinutes(1)).run().out();
        } catch (IOException missing) {
            throw new UserError("ssh-keyscan cannot be started (" + missing.getMessage()
                    + "); install it with: apt-get install openssh-client");
        }
    }
}
