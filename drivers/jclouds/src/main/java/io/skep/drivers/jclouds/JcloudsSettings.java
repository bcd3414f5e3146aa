package io.skep.drivers.jclouds;

import static io.skep.drivers.support.DriverSchemas.SIZE;
import static io.skep.drivers.support.DriverSchemas.STRINGS;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.WHOLE;
import static io.skep.drivers.support.DriverSchemas.isSet;
import static io.skep.drivers.support.DriverSchemas.replacing;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.drivers.CloudInit;
import io.skep.drivers.SshKey;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.JumpHost;
import io.skep.drivers.support.StoredSettings;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The settings of a {@code driver "jclouds"} block. */
record JcloudsSettings(
        @Named("provider") String providerId,
        Optional<String> endpoint,
        Optional<String> region,
        String image,
        Optional<String> hardware,
        @Default("1") int cpus,
        Optional<Long> memory,
        List<String> networks,
        List<String> securityGroups,
        String user,
        Optional<String> userData,
        Map<String, String> metadata,
        @Default("true") boolean publicAddress,
        @Default("22") int port,
        Optional<JumpHost> jump)
        implements CloudAccess {
    static final Schema SCHEMA = CloudAccess.schema(
            required("provider", new Type.OneOf(JcloudsProvider.ids()), "The jclouds provider or API ID.")
                    .replacing(),
            replacing(
                    "endpoint",
                    TEXT,
                    "URL of the cloud's API. Default: the provider's endpoint, or its environment variable."),
            replacing("region", TEXT, "Region or zone. Default: the first one that the provider lists."),
            required("image", TEXT, "The image's ID, name, or a name pattern such as \"debian-13*\".")
                    .replacing(),
            replacing(
                    "hardware",
                    TEXT,
                    "The hardware profile's ID or name. Default: the smallest that satisfies cpus and memory."),
            replacing("cpus", WHOLE, "Minimum number of CPUs, if hardware is not set."),
            replacing("memory", SIZE, "Minimum memory, if hardware is not set."),
            optional("networks", STRINGS, "IDs of the networks to attach. Default: chosen by the cloud."),
            optional("security_groups", STRINGS, "Existing security groups that allow SSH. This driver creates none."),
            USER,
            USER_DATA,
            optional("metadata", new Type.MapOf(TEXT, true), "Metadata or tags, in addition to skep's own."),
            PUBLIC_ADDRESS);

    static final StoredSettings STORED = new StoredSettings(SCHEMA);

    private static final SpecReader<JcloudsSettings> READER = SpecReader.of(JcloudsSettings.class, SCHEMA);

    static JcloudsSettings of(Entries settings) {
        return READER.readKnownParts(settings);
    }

    JcloudsProvider provider() {
        return JcloudsProvider.fromId(providerId);
    }

    int memoryInMegabytes() {
        return (int) Math.ceilDiv(memory.orElse(1L), 1 << 20);
    }

    String describeSize() {
        return hardware.orElseGet(() -> "machine with " + cpus() + (cpus() == 1 ? " CPU" : " CPUs")
                + (memory.isPresent() ? " and " + memoryInMegabytes() + " MiB" : ""));
    }

    /** Returns the complete user data: skep's own, and the host's. */
    String userData(CloudInit cloudInit) {
        return userData.map(cloudInit::userData).orElseGet(cloudInit::userData);
    }

    static List<String> validate(Entries given) {
        JcloudsSettings settings = of(given);
        List<String> problems = settings.accessProblems();
        if (isSet(given, "hardware") && (isSet(given, "cpus") || isSet(given, "memory"))) {
            problems.add("hardware already determines cpus and memory. Set either hardware, or cpus and memory.");
        }
        if (JcloudsProvider.ids().contains(settings.providerId)) {
            if (!settings.publicAddress && settings.provider() != JcloudsProvider.CLOUDSTACK) {
                problems.add(
                        "public_address = false works only with provider cloudstack. Elsewhere, networks decides which addresses a machine gets.");
            }
            problems.addAll(ProviderLimits.of(settings.provider()).problems(settings, STORED.encode(given)));
        }
        return problems;
    }

    /**
     * What a provider accepts as metadata and user data.
     *
     * @param keyRule describes {@code keyPattern} for the user
     * @param maxUserData in bytes, before Base64 encoding
     */
    private record ProviderLimits(String keyPattern, String keyRule, int maxValue, int maxUserData) {

        static ProviderLimits of(JcloudsProvider provider) {
            return switch (provider) {
                case AZURE ->
                    new ProviderLimits(
                            "[^<>%&\\\\?/]{1,512}", "up to 512 characters, without < > % & \\ ? /", 256, 65535);
                // jclouds sends the user data in the URL, and refuses more than 2 KiB.
                case CLOUDSTACK -> new ProviderLimits(".{1,255}", "up to 255 characters", 255, 2048);
                // Nova takes 65,535 bytes of Base64. jclouds refuses a key of 255 bytes, which Nova allows.
                case OPENSTACK, RACKSPACE ->
                    new ProviderLimits(
                            "[a-zA-Z0-9_:. -]{1,254}", "up to 254 letters, digits, spaces and -_:.", 255, 49149);
            };
        }

        List<String> problems(JcloudsSettings settings, Map<String, String> storedSettings) {
            List<String> problems = new ArrayList<>();
            Map<String, String> stored = new TreeMap<>(storedSettings);
            settings.metadata().forEach((key, value) -> {
                if (!key.matches(keyPattern)) {
                    problems.add("metadata: \"" + key + "\" is not a valid key. This provider allows " + keyRule);
                }
                stored.put("metadata: the value of \"" + key + "\"", value);
            });
            stored.forEach((subject, value) -> {
                if (value.codePointCount(0, value.length()) > maxValue) {
                    problems.add(subject + " is longer than the " + maxValue
                            + " characters that this provider stores with a machine. Shorten it.");
                }
            });
            if (settings.userData().isPresent()) {
                SshKey sample = SshKey.generate("host");
                int size = settings.userData(new CloudInit("host", settings.user(), sample, sample.publicLine()))
                        .getBytes(StandardCharsets.UTF_8)
                        .length;
                if (size > maxUserData) {
                    problems.add("user_data is too large: with skep's own cloud-config it has " + size
                            + " bytes, and this provider allows " + maxUserData
                            + ". Shorten it, or let it download the rest.");
                }
            }
            return problems;
        }
    }
}
