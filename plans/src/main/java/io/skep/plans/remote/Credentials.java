package io.skep.plans.remote;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The credentials for an SSH login. Without a key or a password, the SSH agent's keys and ssh's default identity files
 * are used. Secrets are held as {@link Value.Secret} or {@link Value.Masked}; they are revealed only while connecting
 * and are never written.
 *
 * @param key the private key file
 * @param certificate the OpenSSH certificate file for the key, such as {@code id_ed25519-cert.pub}
 * @param agent the SSH agent's socket; empty to use the one from the environment
 * @param passphrase the key file's passphrase
 * @param password the user's password, for servers that ask for one
 * @param sudoPassword the password for sudo; if empty, sudo must not ask for one
 * @param extraKeys private key files that are offered after {@code key}
 * @param fallback the keys that are offered after the key files
 */
public record Credentials(
        Optional<Path> key,
        Optional<Path> certificate,
        Optional<Path> agent,
        Optional<Value> passphrase,
        Optional<Value> password,
        Optional<Value> sudoPassword,
        List<Path> extraKeys,
        Fallback fallback) {

    /** The keys that are offered after the configured ones. */
    public enum Fallback {
        /** No other keys. */
        NONE,
        /** The SSH agent's keys. */
        AGENT,
        /** The SSH agent's keys, then ssh's default identity files. */
        ALL
    }

    public Credentials {
        extraKeys = List.copyOf(extraKeys);
    }

    /** Creates credentials with at most one key file. */
    public Credentials(
            Optional<Path> key,
            Optional<Path> certificate,
            Optional<Path> agent,
            Optional<Value> passphrase,
            Optional<Value> password,
            Optional<Value> sudoPassword) {
        this(key, certificate, agent, passphrase, password, sudoPassword, List.of(), Fallback.NONE);
    }

    /** Returns all configured key files, in the order in which they are offered. */
    public List<Path> keys() {
        return Stream.concat(key.stream(), extraKeys.stream()).distinct().toList();
    }

    /** Creates credentials that use the key file if present, and the agent's keys otherwise. */
    public static Credentials of(Optional<Path> key) {
        return new Credentials(
                key, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    void addTo(TreeMap<String, Value> outputs) {
        key.ifPresent(file -> outputs.put("key", new Text(file.toString())));
        certificate.ifPresent(file -> outputs.put("certificate", new Text(file.toString())));
        agent.ifPresent(socket -> outputs.put("agent", new Text(socket.toString())));
        passphrase.ifPresent(secret -> outputs.put("passphrase", secret));
        password.ifPresent(secret -> outputs.put("password", secret));
        sudoPassword.ifPresent(secret -> outputs.put("sudo_password", secret));
        if (!extraKeys.isEmpty()) {
            outputs.put(
                    "extra_keys",
                    Values.texts(extraKeys.stream().map(Path::toString).toList()));
        }
        if (fallback != Fallback.NONE) {
            outputs.put("fallback_keys", new Text(fallback == Fallback.AGENT ? "agent" : "all"));
        }
    }

    /** Returns the value under a key, if any, without revealing it. */
    public static Optional<Value> secret(Entries entries, String key) {
        Value value = entries.get(key);
        return value instanceof Value.Nothing ? Optional.empty() : Optional.of(value);
    }
}
