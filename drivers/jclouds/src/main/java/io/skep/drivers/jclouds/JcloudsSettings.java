package io.skep.drivers.jclouds;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.drivers.CloudInit;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The schema of the {@code driver "jclouds" {}} block, and typed access to its values. */
record JcloudsSettings(Entries values) {

    private static final String DEFAULT_USER = "skep";
    private static final Type TEXT_SET = new Type.ListOf(new Type.Text(), false);

    static final Schema SCHEMA = Schema.of(
            required("provider", new Type.OneOf(JcloudsProvider.ids()), "The jclouds provider or API ID.")
                    .replacing(),
            optional(
                            "endpoint",
                            new Type.Text(),
                            "URL of the cloud's API. Default: the provider's endpoint, or its environment variable.")
                    .replacing(),
            optional("region", new Type.Text(), "Region or zone. Default: the first one that the provider lists.")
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
            optional("networks", TEXT_SET, "IDs of the networks to attach. Default: chosen by the cloud."),
            optional("security_groups", TEXT_SET, "Existing security groups that allow SSH. This driver creates none."),
            defaulted(
                            "user",
                            new Type.Text(),
                            Values.text(DEFAULT_USER),
                            "The SSH user. Created if it does not exist in the image.")
                    .replacing(),
            optional(
                    "user_data",
                    new Type.Text(),
                    "A cloud-config or script for the first boot, in addition to skep's own."),
            optional(
                    "metadata", new Type.MapOf(new Type.Text(), true), "Metadata or tags, in addition to skep's own."));

    Optional<String> text(String name) {
        return Values.textOf(values, name);
    }

    JcloudsProvider provider() {
        return JcloudsProvider.fromId(text("provider").orElse(""));
    }

    List<String> texts(String name) {
        return Values.textsOf(values, name);
    }

    String user() {
        return text("user").orElse(DEFAULT_USER);
    }

    int cpus() {
        return Values.longOf(values, "cpus").orElse(1L).intValue();
    }

    int memoryInMegabytes() {
        return Values.longOf(values, "memory")
                .map(bytes -> (bytes + (1 << 20) - 1) >> 20)
                .orElse(1L)
                .intValue();
    }

    String describeSize() {
        return text("hardware")
                .orElseGet(() -> "machine with " + cpus() + (cpus() == 1 ? " CPU" : " CPUs")
                        + (text("memory").isPresent() ? " and " + memoryInMegabytes() + " MiB" : ""));
    }

    /** Returns the complete user data: skep's own, and the host's. */
    String userData(CloudInit cloudInit) {
        return text("user_data").map(cloudInit::userData).orElseGet(cloudInit::userData);
    }

    /**
     * Returns the non-secret settings that force replacement when they change. They are stored in the machine's
     * metadata so that a lost state can be recovered.
     */
    Map<String, String> storableSettings() {
        TreeMap<String, String> storable = new TreeMap<>();
        for (Attribute attribute : SCHEMA.attributes()) {
            if (attribute.replaces() && !(values.get(attribute.name()) instanceof Value.Secret)) {
                text(attribute.name()).ifPresent(text -> storable.put(attribute.name(), text));
            }
        }
        return storable;
    }

    /** Parses a value returned by {@link #storableSettings}. */
    static Value parseStored(String name, String text) {
        boolean numeric = name.equals("cpus") || name.equals("memory");
        return numeric ? Numeric.spelled(text) : Values.text(text);
    }

    static List<String> validate(Entries settings) {
        boolean conflicting = !(settings.get("hardware") instanceof Value.Nothing)
                && !(settings.get("cpus") instanceof Value.Nothing && settings.get("memory") instanceof Value.Nothing);
        List<String> problems = new ArrayList<>();
        if (conflicting) {
            problems.add("hardware already determines cpus and memory. Set either hardware, or cpus and memory.");
        }
        JcloudsSettings typed = new JcloudsSettings(settings);
        if (typed.text("provider").filter(JcloudsProvider.ids()::contains).isPresent()) {
            problems.addAll(ProviderLimits.of(typed.provider()).problems(typed));
        }
        return problems;
    }
}
