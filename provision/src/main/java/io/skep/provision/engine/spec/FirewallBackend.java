package io.skep.provision.engine.spec;

import java.util.function.Function;

/** Docker Engine 29's nftables backend, which the engine refuses in swarm mode. */
public final class FirewallBackend {

    public static final String KEY = "firewall-backend";

    /** The ways out, as the start of a sentence. */
    public static final String REMEDY =
            "Set firewall-backend = \"iptables\" in the engine block's options or, with Docker"
                    + " Engine 29.6 or later, features = { swarm-nftables = true }";

    private FirewallBackend() {}

    /**
     * Returns whether an engine with these settings can neither start in a swarm nor join one.
     *
     * @param settings returns the value of a {@code daemon.json} key, such as {@code features.swarm-nftables}, as text
     * @param version the engine's version or a constraint; empty if it is not known
     */
    public static boolean isRefusedInSwarm(Function<String, String> settings, String version) {
        boolean hasFeature = !VersionNote.Topic.SWARM_NFTABLES.excludes(version);
        return settings.apply(KEY).equals("nftables")
                && !settings.apply("iptables").equals("false")
                && !(hasFeature && settings.apply("features.swarm-nftables").equals("true"));
    }
}
