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
 * Completes settings from an OpenSSH configuration: what is written in the driver block counts, what is not is taken from the file. It is
 * done while the topology is read, so that a plan shows what was taken, and keeps it.
 *
 * @param file the configuration
 * @param person whose it is
 */
public record SshConfigDefaults(Path file, LocalUser person) {

    private static final int LONGEST_WAY = 16;

    /** The settings of a host whose address is its name in the configuration. What is wrong is a {@link UserError}. */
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

    /** A jump's own way counts for the first of them; the others are reached through the one before. */
    private List<Value> jumps(SshHostConfig host, int left) {
        if (left == 0) {
            throw new UserError(host.place("proxy").orElse(file.toString()) + ": the jumps lead in a circle");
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

    /** ssh skips files that do not exist, but a .pub file is enough to select a key of the agent. */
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

    /** Of several files the first that is there, as ssh would pass over the others. */
    private Optional<Value> one(List<Path> files) {
        return files.stream()
                .filter(Files::exists)
                .findFirst()
                .or(() -> files.stream().findFirst())
                .map(this::text);
    }

    /** Below the home folder it is written with a tilde, so that plans of several people are alike. */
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
