package io.skep.provision.engine.daemon.security;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.Map;
import java.util.TreeMap;

/**
 * The engine settings that {@code hardening = "cis"} applies, following the CIS Docker Benchmark. Includes only
 * settings that work in a swarm and have no prerequisites. docs/guides/audit.md explains which are omitted and why.
 */
public final class Hardening {

    /** The hardened settings, keyed by their names in daemon.json. */
    public static final Entries SETTINGS = Entries.of(Map.of(
            "icc", Values.bool(false),
            "log-level", Values.text("info"),
            "no-new-privileges", Values.bool(true),
            "userland-proxy", Values.bool(false)));

    /**
     * The error for options that cannot be merged with these settings without revealing a secret.
     */
    public static final String CANNOT_MERGE_ERROR =
            "hardening cannot be merged with options that are sensitive as a whole. List the keys of options individually;"
                    + " only the value of a key may be an output or a secret";

    private Hardening() {}

    /**
     * Merges the hardened settings into the options of a spec that enables hardening. Explicit options take precedence.
     * If merging is impossible, the returned spec still has the {@code hardening} attribute, which validation reports
     * as {@link #CANNOT_MERGE_ERROR}.
     */
    public static Entries applyTo(Entries spec) {
        EngineSpec engine = EngineSpec.of(spec);
        if (engine.hardening().require().isEmpty() || OpaqueValues.isSecret(spec.get(EngineSpec.OPTIONS))) {
            return spec;
        }
        Entries options = engine.options().require();
        return spec.with(EngineSpec.HARDENING, Value.NOTHING)
                .with(
                        EngineSpec.OPTIONS,
                        compatibleSettings(engine.knownOptions().known()).overlaidWith(options));
    }

    /**
     * Returns the hardened settings that are compatible with the given options. If {@code iptables} or {@code ip6tables}
     * is off, two settings are left out. Such an engine does not start with {@code icc = false}, and its published ports
     * are unreachable without the userland proxy.
     */
    private static Entries compatibleSettings(EngineSpec.KnownOptions options) {
        boolean managesFirewall =
                options.iptables().mayBe(true) && options.ip6tables().mayBe(true);
        return managesFirewall ? SETTINGS : SETTINGS.with("icc", Value.NOTHING).with("userland-proxy", Value.NOTHING);
    }

    /**
     * Returns the daemon.json settings that an engine's spec requests, whether they come from the topology or from
     * hardening.
     */
    public static Entries daemonSettings(Entries spec) {
        TreeMap<String, Value> settings =
                new TreeMap<>(EngineSpec.of(spec).options().known().entries());
        spec.entries().forEach((name, value) -> DaemonSettings.keyOf(name).ifPresent(key -> settings.put(key, value)));
        return new Entries(settings);
    }
}
