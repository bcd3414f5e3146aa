package io.skep.swarm.manager.settings;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Cluster;
import java.util.List;
import java.util.Map;

/**
 * The {@code swarm} block, or the settings that a refresh observed. Settings that skep only passes
 * on to the engine are in {@link SwarmSetting}. A component named {@code raw...} holds a field
 * without conversion, so that the caller can tell whether the field is unknown or sensitive.
 *
 * @param autolock empty if the topology does not manage the setting
 * @param rotate for each credential, the value whose change requests a rotation
 * @param log the default {@code log} block of services
 */
public record SwarmSpec(
        PartlyKnown<List<String>> defaultAddrPool,
        @Default("24") MaybeKnown<Long> subnetSize,

        @Default("1") MaybeKnown<Long> heartbeatTick,
        @Default("10") MaybeKnown<Long> electionTick,
        MaybeKnown<Boolean> autolock,
        MaybeKnown<Boolean> rotateAfterJoin,
        List<ExternalCa> externalCa,
        Ca ca,
        PartlyKnown<Map<String, String>> rotate,
        @Named("upgrade") UpgradePolicy.Given givenUpgrade,
        Log log,
        @Named("log") Entries rawLog,
        @Named("external_ca") List<Entries> rawExternalCa,
        @Named("rotate") Entries rawRotate) {

    public record Ca(
            MaybeKnown<String> certificate,
            MaybeKnown<String> key,
            @Named("certificate") Value rawCertificate,
            @Named("key") Value rawKey) {
        public boolean isSet() {
            return !rawCertificate.equals(Value.NOTHING) || !rawKey.equals(Value.NOTHING);
        }
    }

    public record ExternalCa(Value url) {}

    public record Log(MaybeKnown<String> driver) {}

    public static final String RESTRICT_PORTS = "restrict_ports";
    public static final String ADMIT = "admit";
    public static final String LOG_BLOCK = "log";
    public static final String ENCRYPT_DATA_PATH = "encrypt_data_path";

    private static final Type TEXT = new Type.Text();

    private static final Schema EXTERNAL_CA = Schema.of(
            required("url", TEXT, "The HTTPS URL to which signing requests are sent."),
            defaulted(
                    "protocol",
                    new Type.OneOf(List.of("cfssl")),
                    Values.text("cfssl"),
                    "The protocol of the external CA."),
            defaulted(
                    "options", new Type.MapOf(TEXT, /* shared= */ false), Entries.NONE, "Options for the external CA."),
            optional(
                    "ca_certificate",
                    TEXT,
                    "The root certificate that the external CA signs with, in PEM. Default: the swarm's."));

    private static final Schema CA = Schema.of(
            required("certificate", TEXT, "The root certificate of the swarm, in PEM."),
            optional("key", TEXT, "The root certificate's key, in PEM. Omit it if only an external_ca has the key."));

    private static final Schema ROTATE = Schema.of(
            optional(Rotation.ROOT_CA, TEXT, "Change this value to rotate the swarm's root CA."),
            optional(Rotation.JOIN_TOKENS, TEXT, "Change this value to rotate both join tokens."),
            optional(Rotation.UNLOCK_KEY, TEXT, "Change this value to rotate the unlock key."));

    private static final Schema LOG = Schema.of(
            required("driver", TEXT, "The log driver of services that have no log block."),
            defaulted(
                    "options", new Type.MapOf(TEXT, /* shared= */ false), Entries.NONE, "Options of the log driver."));

    public static final Schema SCHEMA = Schema.of(
                    optional(
                                    "default_addr_pool",
                                    new Type.ListOf(TEXT, /* ordered= */ true),
                                    "The address pools from which overlay subnets are allocated.")
                            .replacing(),
                    optional(
                                    "subnet_size",
                                    new Type.Number(/* whole= */ true),
                                    "The prefix length of subnets allocated from the pools.")
                            .replacing(),
                    optional("data_path_port", new Type.Number(/* whole= */ true), "The UDP port of overlay traffic.")
                            .replacing(),
                    optional(
                                    ENCRYPT_DATA_PATH,
                                    new Type.Bool(),
                                    "Whether WireGuard encrypts all overlay traffic. Default: yes, from the first new node or overlay on, if a node has a public address.")
                            .neededToPlan(),
                    optional("labels", new Type.MapOf(TEXT, /* shared= */ true), "Labels of the swarm."),
                    optional(
                                    RESTRICT_PORTS,
                                    new Type.Bool(),
                                    "Whether the swarm's ports admit only its members on hosts with a public address. Default: true.")
                            .neededToPlan(),
                    optional(
                                    ADMIT,
                                    new Type.ListOf(TEXT, /* ordered= */ false),
                                    "The IP addresses of machines that may join the swarm by hand.")
                            .neededToPlan(),
                    optional(
                                    Rotation.AFTER_JOIN,
                                    new Type.Bool(),
                                    "Whether to rotate the join tokens after each apply that joins nodes.")
                            .neededToPlan())
            .withAttributes(
                    SwarmSetting.ALL.stream().map(SwarmSetting::attribute).toList())
            .withBlock("external_ca", /* required= */ false, /* repeated= */ true, EXTERNAL_CA)
            .withBlock("ca", /* required= */ false, /* repeated= */ false, CA)
            .withBlock("rotate", /* required= */ false, /* repeated= */ false, ROTATE)
            .withBlock(
                    UpgradePolicy.BLOCK,
                    /* required= */ false,
                    /* repeated= */ false,
                    UpgradePolicy.SCHEMA.needed(Attribute.Need.PREFERABLY_TO_PLAN))
            .withBlock(LOG_BLOCK, /* required= */ false, /* repeated= */ false, LOG);

    private static final SpecReader<SwarmSpec> READER = SpecReader.of(SwarmSpec.class, SCHEMA);

    public static SwarmSpec of(Entries spec) {
        return READER.read(spec);
    }

    public UpgradePolicy upgrade() {
        return givenUpgrade.policy();
    }

    /** Returns the swarm of the topology, or the defaults if it has none. */
    public static SwarmSpec desired(PlanContext context) {
        return of(context.spec(Cluster.ADDRESS).orElse(Entries.NONE));
    }
}
