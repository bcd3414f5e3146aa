package io.skep.swarm.cluster;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;

/** The schema of the {@code swarm} block. */
final class SwarmSchema {

    private static final Type TEXT = new Type.Text();

    private static final Schema EXTERNAL_CA = Schema.of(
            required("url", TEXT, "The HTTPS URL to which signing requests are sent."),
            defaulted(
                    "protocol",
                    new Type.OneOf(List.of("cfssl")),
                    Values.text("cfssl"),
                    "The protocol of the external CA."),
            defaulted("options", new Type.MapOf(TEXT, false), Entries.NONE, "Options for the external CA."),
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

    static final Schema SCHEMA = Schema.of(
                    optional(
                                    "default_addr_pool",
                                    new Type.ListOf(TEXT, true),
                                    "The address pools from which overlay subnets are allocated.")
                            .replacing(),
                    optional(
                                    "subnet_size",
                                    new Type.Number(true),
                                    "The prefix length of subnets allocated from the pools.")
                            .replacing(),
                    optional("data_path_port", new Type.Number(true), "The UDP port of overlay traffic.")
                            .replacing(),
                    optional("labels", new Type.MapOf(TEXT, true), "Labels of the swarm."),
                    optional(
                            Rotation.AFTER_JOIN,
                            new Type.Bool(),
                            "Whether to rotate the join tokens after each apply that joins nodes."))
            .withAttributes(
                    SwarmSetting.ALL.stream().map(SwarmSetting::attribute).toList())
            .withBlock("external_ca", false, true, EXTERNAL_CA)
            .withBlock("ca", false, false, CA)
            .withBlock("rotate", false, false, ROTATE)
            .withBlock(UpgradePolicy.BLOCK, false, false, UpgradePolicy.SCHEMA)
            .withBlock(DefaultLogging.BLOCK, false, false, DefaultLogging.SCHEMA);

    private SwarmSchema() {}
}
