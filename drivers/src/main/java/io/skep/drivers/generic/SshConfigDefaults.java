package io.skep.drivers.generic;

import io.skep.drivers.generic.sshconfig.LocalUser;
import io.skep.drivers.generic.sshconfig.SshDestination;
import io.skep.drivers.generic.sshconfig.SshHostConfig;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Fills in missing driver settings from an OpenSSH client configuration. Settings in the driver block take precedence.
 *
 * <p>This happens while the topology is loaded, so a plan shows the values from the file and stores them.
 *
 * @param file the OpenSSH configuration file
 * @param person the user who owns the configuration
 */
public record SshConfigDefaults(Path file, LocalUser person) {

    private static final int LONGEST_WAY = 16;

    /**
     * Returns the settings with the values from the file added. The {@code address} setting is the host's alias in the
     * file.
     *
     * @throws UserError if the configuration is invalid or unsupported
     */
    public Entries completed(Entries settings) {
        Optional<String> alias = Values.textOf(settings, "address");
        if (alias.isEmpty()) {
            return settings;
        }
        SshDestination typed = new SshDestination(
                alias.get(),
                Values.textOf(settings, "user"),
                Values.longOf(settings, "port").map(Long::intValue));
        SshHostConfig known = SshHostConfig.of(file, typed, person);
        Entries all = described(settings, known).with("address", Values.text(known.hostName()));
        if (!(settings.get("jump") instanceof Value.Nothing)) {
            return all;
        }
        List<Value> jumps = jumps(known, LONGEST_WAY);
        return jumps.isEmpty() ? all : all.with("jump", new Items(jumps));
    }

    /**
     * Returns the jump hosts of a host. Only the first jump host uses its own jump configuration; each later one is
     * reached through its predecessor.
     */
    private List<Value> jumps(SshHostConfig host, int left) {
        if (left == 0) {
            throw new UserError(host.place("proxy").orElse(file.toString()) + ": the jump hosts form a cycle");
        }
        List<Value> jumps = new ArrayList<>();
        for (SshDestination hop : host.jumps()) {
            SshHostConfig known = SshHostConfig.of(file, hop, person);
            if (jumps.isEmpty()) {
                jumps.addAll(jumps(known, left - 1));
            }
            jumps.add(described(Entries.NONE, known).with("address", Values.text(known.hostName())));
        }
        return jumps;
    }

    private Entries described(Entries written, SshHostConfig known) {
        Entries all = filled(written, "user", Optional.of(Values.text(known.user())));
        all = filled(all, "port", Optional.of(Values.number(known.port())));
        boolean says = given(written, "key") || given(written, "agent") || given(written, "password");
        if (!says) {
            all = withKeys(filled(all, "agent", known.agent().map(this::text)), known);
        }
        boolean trusts =
                given(written, "host_key") || given(written, "host_fingerprint") || given(written, "known_hosts");
        return trusts ? all : withTrust(all, known);
    }

    private Entries withTrust(Entries settings, SshHostConfig known) {
        KnownHostsLookup trust = new KnownHostsLookup(known);
        if (known.hostKeyAlias().isPresent()) {
            return settings.with(
                    "host_key", Values.text(trust.keyOf(known.hostKeyAlias().get())));
        }
        Optional<Path> listing = trust.file();
        boolean byDefault = known.knownHosts().isEmpty()
                && listing.equals(Optional.of(person.home().resolve(".ssh/known_hosts")));
        return byDefault
                ? settings
                : filled(settings, "known_hosts", listing.map(this::text).or(() -> one(known.knownHosts())));
    }

    /**
     * Adds the configured keys and certificate. ssh skips files that do not exist, but a .pub file is enough to select
     * a key in the agent.
     */
    private Entries withKeys(Entries written, SshHostConfig known) {
        List<Path> present = known.keys().stream()
                .filter(key -> Files.exists(key) || Files.exists(Path.of(key + ".pub")))
                .toList();
        // If none exists, the first is kept so that a failed login names it.
        List<Path> keys = present.isEmpty() && known.agent().isEmpty()
                ? known.keys().stream().limit(1).toList()
                : present;
        Entries all = filled(written, "key", keys.stream().findFirst().map(this::text));
        if (keys.size() > 1) {
            all = filled(
                    all,
                    "extra_keys",
                    Optional.of(new Items(keys.stream().skip(1).map(this::text).toList())));
        }
        if (!keys.isEmpty() && known.identitiesOnly()) {
            all = filled(all, "identities_only", Optional.of(Values.bool(true)));
        }
        return filled(
                all,
                "certificate",
                known.certificates().stream().filter(Files::exists).findFirst().map(this::text));
    }

    /** Returns the first file that exists, because ssh skips missing ones. Falls back to the first file. */
    private Optional<Value> one(List<Path> files) {
        return files.stream()
                .filter(Files::exists)
                .findFirst()
                .or(() -> files.stream().findFirst())
                .map(this::text);
    }

    /** Formats a path, with a tilde for the home directory so that different users get identical plans. */
    private Value text(Path path) {
        return Values.text(path.startsWith(person.home()) ? "~/" + person.home().relativize(path) : path.toString());
    }

    private static Entries filled(Entries settings, String key, Optional<? extends Value> value) {
        return value.isEmpty() || given(settings, key) ? settings : settings.with(key, value.get());
    }

    private static boolean given(Entries settings, String key) {
        return !(settings.get(key) instanceof Value.Nothing);
    }
}
