package io.skep.plans.remote;

import java.nio.file.Path;

/**
 * Specifies how a host's SSH key is verified, starting with the first connection. There is no option to accept any key.
 */
public sealed interface HostTrust {

    /** The exact public key, as a line such as {@code ssh-ed25519 AAAA...}. Used for hosts whose key skep generated. */
    record PublicKey(String line) implements HostTrust {}

    /** Either of two public keys, while the host's key is being replaced. Drivers do not return this. */
    record EitherKey(String current, String next) implements HostTrust {}

    /** The key's fingerprint, {@code SHA256:...}, as ssh-keygen -l prints it. */
    record Fingerprint(String text) implements HostTrust {}

    /** An OpenSSH known_hosts file that must list the host. */
    record KnownHosts(Path file) implements HostTrust {}
}
