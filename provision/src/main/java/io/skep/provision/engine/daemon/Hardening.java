package io.skep.provision.engine.daemon;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;
import java.util.TreeMap;

/**
 * Settings that {@code hardening = "cis"} asks of an engine, as the CIS Docker Benchmark wants them. Only those that a swarm goes on with and that
 * need nothing else: docs/guides/audit.md tells which are left out, and why.
 */
public final class Hardening {

    public static final String ATTRIBUTE = "hardening";
    public static final String CIS = "cis";

    /** What is asked, under its names in daemon.json. */
    public static final Entries SETTINGS = Entries.of(Map.of(
            "icc", Values.bool(false),
            "log-level", Values.text("info"),
            "no-new-privileges", Values.bool(true),
            "userland-proxy", Values.bool(false)));

    /** What is wrong where these settings cannot be laid under the options: part of them would be lost, or a secret be shown. */
    public static final String UNFIT =
            "hardening needs to be known before anything is applied, and options with it; write the keys of options"
                    + " one by one, where only a key's own value may be an output or a secret";

    private static final String OPTIONS = "options";

    private Hardening() {}

    /**
     * A spec with these settings among its options where it asks for them; what is written there itself counts. Where that cannot be done the
     * spec still has the attribute: {@link #UNFIT}.
     */
    public static Entries under(Entries spec) {
        Value written = spec.get(OPTIONS);
        boolean readable = written instanceof Value.Nothing || written instanceof Entries;
        if (Values.textOf(spec, ATTRIBUTE).isEmpty() || !readable) {
            return spec;
        }
        Entries options = Values.entriesOf(spec, OPTIONS);
        return spec.with(ATTRIBUTE, Value.NOTHING).with(OPTIONS, beside(options).overlaidWith(options));
    }

    /**
     * The settings that go with what is written. An engine that may not write rules of the firewall does not start with {@code icc = false},
     * and without its proxy nobody reaches a published port there.
     */
    private static Entries beside(Entries options) {
        boolean rules = Values.boolOf(options, "iptables").orElse(true)
                && Values.boolOf(options, "ip6tables").orElse(true);
        return rules ? SETTINGS : SETTINGS.with("icc", Value.NOTHING).with("userland-proxy", Value.NOTHING);
    }

    /** What the spec of an engine asks of daemon.json, under the names there, whoever wrote it: the topology or this class. */
    public static Entries asked(Entries spec) {
        TreeMap<String, Value> asked =
                new TreeMap<>(Values.entriesOf(spec, OPTIONS).entries());
        spec.entries().forEach((name, value) -> DaemonSettings.keyOf(name).ifPresent(key -> asked.put(key, value)));
        return new Entries(asked);
    }
}
