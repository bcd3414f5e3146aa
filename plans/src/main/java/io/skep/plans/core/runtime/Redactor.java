package io.skep.plans.core.runtime;

import io.skep.plans.log.DebugLog;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Removes the secrets that were revealed to steps from everything that the steps return: outputs, errors and progress
 * lines. Very short secrets are not redacted, because they also occur in ordinary words. Thread-safe.
 */
public final class Redactor {
    private static final int MIN_SECRET_LENGTH = 4;
    private static final int MIN_LINE_LENGTH = 8;
    private static final String PLACEHOLDER = "(sensitive value)";

    /**
     * Sorted longest first, so that redacting a secret contained in another does not leave the rest of the longer one
     * visible.
     */
    private final NavigableSet<String> secrets = new ConcurrentSkipListSet<>(
            Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    /** Registers every string in a value as a secret to redact. */
    public void register(Value secret) {
        switch (secret) {
            case Text(String text) -> register(text);
            case Items(var items) -> items.forEach(this::register);
            case Unique(var members) -> members.forEach(this::register);
            case Entries(var entries) -> entries.values().forEach(this::register);
            case Value.Secret(Value inner, var _) -> register(inner);
            case Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Later _, Value.Masked _ -> {}
        }
    }

    /**
     * Registers only the secrets within a value. A secret that cannot be computed yet is skipped, because it has not
     * reached any host.
     */
    public void registerSecretsIn(Value value, DeferredValues deferredValues) {
        switch (value) {
            case Items(var items) -> items.forEach(item -> registerSecretsIn(item, deferredValues));
            case Entries(var entries) -> entries.values().forEach(entry -> registerSecretsIn(entry, deferredValues));
            case Value.Secret _ -> register(deferredValues.resolveKnown(value));
            case Value.Masked masked -> deferredValues.tryUnmask(masked).ifPresent(this::register);
            case Text _, Unique _, Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Later _ -> {}
        }
    }

    private void register(String text) {
        if (text.length() >= MIN_SECRET_LENGTH) {
            add(text);
        }
        // Output arrives line by line, so a multi-line key would never match as a whole.
        text.lines().filter(line -> line.length() >= MIN_LINE_LENGTH).forEach(this::add);
    }

    private void add(String secret) {
        secrets.add(secret);
        DebugLog.hide(secret);
    }

    /** Returns the text with every registered secret replaced by a placeholder. */
    public String redact(String text) {
        String redacted = text;
        for (String secret : secrets) {
            redacted = redacted.replace(secret, PLACEHOLDER);
        }
        return redacted;
    }

    /** Returns the entries with every registered secret replaced by a placeholder. */
    public Entries redact(Entries entries) {
        if (secrets.isEmpty()) {
            return entries;
        }
        TreeMap<String, Value> redacted = new TreeMap<>();
        entries.entries().forEach((key, value) -> redacted.put(redact(key), redact(value)));
        return new Entries(redacted);
    }

    private Value redact(Value value) {
        return switch (value) {
            case Text(String text) -> new Text(redact(text));
            case Items(var items) -> new Items(items.stream().map(this::redact).toList());
            case Entries entries -> redact(entries);
            case Unique(var members) -> {
                TreeSet<String> redacted = new TreeSet<>();
                members.forEach(member -> redacted.add(redact(member)));
                yield new Unique(redacted);
            }
            case Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Later _, Value.Secret _, Value.Masked _ -> value;
        };
    }
}
