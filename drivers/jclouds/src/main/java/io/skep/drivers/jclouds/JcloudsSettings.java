package io.skep.drivers.jclouds;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What may be written in {@code driver "jclouds" {}}, by what it means. */
record JcloudsSettings(Entries written) {

    private static final String USUAL_USER = "skep";
    private static final Type TEXTS = new Type.ListOf(new Type.Text(), false);

    static final Schema SCHEMA = Schema.of(
            required("provider", new Type.OneOf(JcloudsProvider.ids()), "The jclouds provider or API ID.")
                    .replacing(),
            optional(
                            "endpoint",
                            new Type.Text(),
                            "URL of the cloud's API. Default: the provider's endpoint, or its environment variable.")
                    .replacing(),
            optional("region", new Type.Text(), "Region or zone. Default: the cloud's first.")
                    .replacing(),
            required("image", new Type.Text(), "The image's ID, name, or a name pattern such as \"debian-13*\".")
                    .replacing(),
            optional(
                            "hardware",
                            new Type.Text(),
                            "The hardware profile's ID or name. Default: the smallest that satisfies cpus and memory.")
                    .replacing(),
            optional("cpus", new Type.Number(true), "Minimum number of CPUs, if hardware is not set.")
                    .replacing(),
            optional("memory", new Type.Size(), "Minimum memory, if hardware is not set.")
                    .replacing(),
            optional("networks", TEXTS, "IDs of the networks to attach. Default: chosen by the cloud."),
            optional("security_groups", TEXTS, "Existing security groups that allow SSH. This driver creates none."),
            defaulted("user", new Type.Text(), Values.text(USUAL_USER), "The SSH user; created if the image lacks it.")
                    .replacing(),
            optional(
                    "user_data",
                    new Type.Text(),
                    "A cloud-config or script for the first boot, in addition to skep's own."),
            optional(
                    "metadata", new Type.MapOf(new Type.Text(), true), "Metadata or tags, in addition to skep's own."));

    Optional<String> text(String name) {
        return Values.textOf(written, name);
    }

    JcloudsProvider provider() {
        return JcloudsProvider.named(text("provider").orElse(""));
    }

    List<String> texts(String name) {
        return Values.textsOf(written, name);
    }

    String user() {
        return text("user").orElse(USUAL_USER);
    }

    int cpus() {
        return Values.longOf(written, "cpus").orElse(1L).intValue();
    }

    int memoryInMegabytes() {
        return Values.longOf(written, "memory")
                .map(bytes -> (bytes + (1 << 20) - 1) >> 20)
                .orElse(1L)
                .intValue();
    }

    /** The settings that make it this very machine, which are written on it, so that a lost record can be made good. */
    Map<String, String> lasting() {
        TreeMap<String, String> lasting = new TreeMap<>();
        for (Attribute attribute : SCHEMA.attributes()) {
            if (attribute.replaces() && !(written.get(attribute.name()) instanceof Value.Secret)) {
                text(attribute.name()).ifPresent(text -> lasting.put(attribute.name(), text));
            }
        }
        return lasting;
    }

    /** Reads one that {@link #lasting} wrote. */
    static Value read(String name, String text) {
        boolean number = name.equals("cpus") || name.equals("memory");
        return number ? Numeric.spelled(text) : Values.text(text);
    }

    static List<String> problems(Entries settings) {
        boolean both = !(settings.get("hardware") instanceof Value.Nothing)
                && !(settings.get("cpus") instanceof Value.Nothing && settings.get("memory") instanceof Value.Nothing);
        return both ? List.of("The hardware settles cpus and memory: write either the hardware or these.") : List.of();
    }
}
