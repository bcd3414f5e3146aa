package io.skep.swarm.cluster.legacy;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;

/**
 * A host's {@code legacy_swarm} block, which has the equivalents of docker-machine's {@code --swarm*} flags.
 *
 * @param role empty if it is not known
 * @param unlike how the containers differ from those that skep creates; only a refresh sets it
 */
public record LegacySpec(
        Optional<LegacyRole> role,
        boolean agent,
        String discovery,
        String strategy,
        String image,
        String listen,
        List<String> options,
        List<String> joinOptions,
        boolean experimental,
        boolean tls,
        Optional<String> advertiseAddr,
        long enginePort,
        List<String> unlike) {
    static final String ROLE = "role";
    static final String AGENT = "agent";
    static final String DISCOVERY = "discovery";
    static final String STRATEGY = "strategy";
    static final String IMAGE = "image";
    static final String LISTEN = "listen";
    static final String OPTIONS = "options";
    static final String JOIN_OPTIONS = "join_options";
    static final String EXPERIMENTAL = "experimental";
    static final String TLS = "tls";
    static final String ADVERTISE = "advertise_addr";
    static final String ENGINE_PORT = "engine_port";
    static final String RUNNING = "running";
    static final String UNLIKE = "unlike";

    private static final Type TEXT = new Type.Text();
    private static final Type TEXTS = new Type.ListOf(TEXT, true);

    /** The attributes that a host's {@code legacy_swarm} block accepts. */
    public static final Schema BLOCK = Schema.of(
            required(
                    ROLE,
                    new Type.OneOf(List.of(LegacyRole.MANAGER.keyword(), LegacyRole.AGENT.keyword())),
                    "Manager or agent, as docker-machine's --swarm-master and --swarm."),
            defaulted(
                    AGENT,
                    new Type.Bool(),
                    Values.bool(true),
                    "Whether a manager also runs an agent, like --swarm with --swarm-master."),
            required(
                    DISCOVERY,
                    new Type.Form(
                            "(token|nodes|file|consul|etcd|zk)://.+",
                            "a discovery URL such as \"nodes://10.0.0.5:2376,10.0.0.6:2376\" or \"consul://10.0.0.9:8500/swarm\""),
                    "The discovery service URL."),
            defaulted(
                    STRATEGY,
                    new Type.OneOf(List.of("spread", "binpack", "random")),
                    Values.text("spread"),
                    "The scheduling strategy."),
            defaulted(IMAGE, TEXT, Values.text("swarm:1.2.9"), "The Swarm image."),
            defaulted(
                    LISTEN,
                    new Type.Form("tcp://[^:/]+:[1-9][0-9]{0,4}", "an address such as \"tcp://0.0.0.0:3376\""),
                    Values.text("tcp://0.0.0.0:3376"),
                    "The address on which a manager listens. The host publishes its port."),
            defaulted(
                    OPTIONS,
                    TEXTS,
                    Values.texts(List.of()),
                    "Additional manager flags, without dashes, such as \"heartbeat=30s\"."),
            defaulted(
                    JOIN_OPTIONS,
                    TEXTS,
                    Values.texts(List.of()),
                    "Additional agent flags, without dashes, such as \"ttl=120s\"."),
            defaulted(EXPERIMENTAL, new Type.Bool(), Values.bool(false), "Whether experimental features are on."),
            defaulted(
                    TLS,
                    new Type.Bool(),
                    Values.bool(true),
                    "Whether a manager uses TLS, with the certificates in the host's /etc/docker."),
            optional(
                    ADVERTISE,
                    TEXT,
                    "The address to advertise: an IP address, or an interface or subnet (CIDR) of the host."),
            defaulted(
                    ENGINE_PORT,
                    new Type.Number(true),
                    Values.number(2376),
                    "The port on which managers reach the engine."));

    static final Schema SCHEMA = BLOCK.withAttributes(List.of(
            defaulted(RUNNING, new Type.Bool(), Values.bool(true), "Whether the Swarm containers are running."),
            defaulted(
                    UNLIKE,
                    new Type.ListOf(TEXT, false),
                    Values.texts(List.of()),
                    "How the Swarm containers differ from those that skep creates.")));

    private static final SpecReader<LegacySpec> READER = SpecReader.of(LegacySpec.class, SCHEMA);

    public static LegacySpec of(Entries spec) {
        return READER.readKnownParts(spec);
    }

    public boolean isManager() {
        return role.equals(Optional.of(LegacyRole.MANAGER));
    }

    /** Returns the roles for which the host runs a container, manager first. */
    List<LegacyRole> roles() {
        if (!isManager()) {
            return List.of(LegacyRole.AGENT);
        }
        return agent ? List.of(LegacyRole.MANAGER, LegacyRole.AGENT) : List.of(LegacyRole.MANAGER);
    }
}
