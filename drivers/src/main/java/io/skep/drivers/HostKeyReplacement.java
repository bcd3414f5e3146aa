package io.skep.drivers;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import java.util.List;

/**
 * Replaces the SSH host key that a host got in its user data with one that is generated on the host. The caller must
 * store both keys durably after {@link #generate}, and drop the first one after {@link #activate}. It can then verify
 * the host wherever a run is killed. Both operations are safe to repeat.
 *
 * @param name the host's name, for error messages
 */
public record HostKeyReplacement(String name, Connection connection) {

    /** Outside {@code ssh_host_*}, which cloud-init overwrites whenever it takes the host for a new instance. */
    private static final String KEY_FILE = "/etc/ssh/skep_host_ed25519_key";

    private static final String DROP_IN_FILE = "/etc/ssh/sshd_config.d/00-skep-host-key.conf";
    private static final String PUBLIC_KEY_PATTERN = "ssh-ed25519 [A-Za-z0-9+/]{68}";

    /** Generates the new key unless it exists. Returns its public key, and the one that the host presents now. */
    public HostTrust.EitherKey generate() throws RemoteException, InterruptedException {
        List<String> lines = run("generate", "").stdout().lines().toList();
        // A login script may print lines of its own first.
        List<String> keys = lines.subList(Math.max(0, lines.size() - 2), lines.size());
        if (keys.size() != 2 || !keys.stream().allMatch(key -> key.matches(PUBLIC_KEY_PATTERN))) {
            throw failure("the host did not report its Ed25519 public keys");
        }
        return new HostTrust.EitherKey(keys.getFirst(), keys.getLast());
    }

    /** Makes sshd present the generated key instead of the first one. Open connections are not affected. */
    public void activate(String publicKey) throws RemoteException, InterruptedException {
        run("activate", publicKey);
    }

    /**
     * Returns a command for every boot, which removes a generated key that came with the image. Otherwise, a host that
     * starts from another host's snapshot would present that host's key.
     *
     * <p>The file {@code KEY_FILE.for} says which host the generated key belongs to, by the end of that host's first key. If it
     * names another host, or is missing, the command deletes the generated key and both places that can point sshd to it, the
     * drop-in and the line in {@code sshd_config}. It then records this host, so that later boots keep the host's own key.
     */
    static String discardInheritedKey(SshKey firstKey) {
        String encoded = firstKey.publicLine().split(" ", -1)[1];
        String id = encoded.substring(encoded.length() - 16);
        // sed's address is delimited by commas, because the path has slashes.
        return ("k=%1$s; grep -qsF %2$s $k.for || { rm -f $k* %3$s;"
                        + " sed -i \"\\,^HostKey $k,d\" /etc/ssh/sshd_config; echo %2$s > $k.for; }")
                .formatted(KEY_FILE, id, DROP_IN_FILE);
    }

    private CommandResult run(String operation, String publicKey) throws RemoteException, InterruptedException {
        String script = Scripts.load(HostKeyReplacement.class, "replace-host-key.sh");
        CommandResult result = connection.run(
                Command.mutating("sh", "-c", script, "sh", operation, KEY_FILE, DROP_IN_FILE, publicKey));
        if (!result.isSuccess()) {
            throw failure(
                    result.stderr().isBlank()
                            ? "the command exited with code " + result.exitCode()
                            : result.stderr().strip());
        }
        return result;
    }

    private RemoteException failure(String reason) {
        return new RemoteException("cannot replace the SSH host key of " + name + ": " + reason, false);
    }
}
