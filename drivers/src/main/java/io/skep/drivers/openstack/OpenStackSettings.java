package io.skep.drivers.openstack;

import io.skep.drivers.CloudInit;
import io.skep.drivers.SshKey;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Provides typed access to the settings of one host. */
record OpenStackSettings(Entries entries) {
    private static final int MAX_USER_DATA = 65535;

    Optional<String> text(String name) {
        return Values.textOf(entries, name);
    }

    String image() {
        return text("image").orElse("");
    }

    String user() {
        return text("user").orElse(OpenStackSchema.DEFAULT_USER);
    }

    /** Returns the minimum number of CPUs. */
    long cpus() {
        return Values.longOf(entries, "cpus").orElse(1L);
    }

    long memoryInMegabytes() {
        return Values.longOf(entries, "memory")
                .map(bytes -> (bytes + (1 << 20) - 1) >> 20)
                .orElse(1L);
    }

    /** Returns the disk size rounded up to GiB, the unit in which volumes are created. */
    Optional<Long> diskInGigabytes() {
        return Values.longOf(entries, "disk_size").map(bytes -> (bytes + (1 << 30) - 1) >> 30);
    }

    List<String> securityGroups() {
        return Values.textsOf(entries, "security_groups");
    }

    /** Returns the ports that are open to sources outside the topology. */
    Set<OpenPorts> openPorts() {
        Set<OpenPorts> ports = new LinkedHashSet<>();
        Values.textsOf(entries, "ssh_from").forEach(range -> ports.add(new OpenPorts("tcp", 22, 22, range)));
        Values.textsOf(entries, "open_ports").forEach(port -> ports.add(OpenPorts.parsePublic(port)));
        return ports;
    }

    /**
     * Returns the non-secret settings whose change forces a replacement. They are stored in the server's metadata so
     * that a lost state can be recovered.
     */
    Map<String, String> immutableSettings() {
        TreeMap<String, String> settings = new TreeMap<>();
        for (Attribute attribute : OpenStackSchema.SCHEMA.attributes()) {
            String name = attribute.name();
            if (attribute.replaces() && !(entries.get(name) instanceof Value.Secret)) {
                text(name).ifPresent(text -> settings.put(name, text));
            }
        }
        return settings;
    }

    /**
     * Parses a value that {@link #immutableSettings} produced. An unknown setting from another version of skep is kept as text.
     */
    static Value parseSetting(String name, String text) {
        return switch (OpenStackSchema.SCHEMA
                .attribute(name)
                .map(Attribute::type)
                .orElseGet(Type.Text::new)) {
            case Type.Number _, Type.Size _ -> Numeric.spelled(text);
            case Type.Bool _ -> Values.bool(Boolean.parseBoolean(text));
            case Type.Text _,
                    Type.OneOf _,
                    Type.Form _,
                    Type.Duration _,
                    Type.Reference _,
                    Type.ListOf _,
                    Type.MapOf _,
                    Type.Anything _ -> Values.text(text);
        };
    }

    static List<String> validate(Entries settings) {
        List<String> problems = new ArrayList<>();
        if (isUnset(settings, "ssh_from") && isUnset(settings, "security_groups")) {
            problems.add(
                    "No address is allowed to connect by SSH. Set ssh_from, such as ssh_from = [\"198.51.100.7/32\"],"
                            + " or list security_groups that allow SSH.");
        }
        if (!isUnset(settings, "flavor") && !(isUnset(settings, "cpus") && isUnset(settings, "memory"))) {
            problems.add("flavor determines cpus and memory. Set either flavor, or cpus and memory.");
        }
        for (String range : Values.textsOf(settings, "ssh_from")) {
            if (Cidr.parse(range).isEmpty()) {
                problems.add("ssh_from: \"" + range
                        + "\" is not a valid CIDR range. Use a value such as \"198.51.100.7/32\".");
            }
        }
        for (String port : Values.textsOf(settings, "open_ports")) {
            if (!OpenPorts.isValid(port)) {
                problems.add("open_ports: \"" + port
                        + "\" is not a valid port. Use a value such as \"443\", \"53/udp\" or \"8000-8010\".");
            }
        }
        problems.addAll(new OpenStackSettings(settings).exceededLimits());
        return problems;
    }

    /** Returns the complete user data in Base64, as Nova takes it. */
    String encodedUserData(CloudInit cloudInit) {
        String text = text("user_data").map(cloudInit::userData).orElseGet(cloudInit::userData);
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private List<String> exceededLimits() {
        List<String> problems = new ArrayList<>();
        Values.textMapOf(entries, "metadata").forEach((key, value) -> {
            if (!key.matches("[a-zA-Z0-9_:. -]{1,255}")) {
                problems.add(
                        "metadata: \"" + key
                                + "\" is not a valid key. Use up to 255 letters, digits, spaces and the characters - _ : and period.");
            }
            if (isTooLong(value)) {
                problems.add("metadata: the value of \"" + key
                        + "\" is longer than the 255 bytes that Nova allows. Shorten it.");
            }
        });
        immutableSettings().forEach((name, value) -> {
            if (isTooLong(value)) {
                problems.add(
                        name + " is longer than the 255 bytes that Nova allows in a server's metadata. Shorten it.");
            }
        });
        if (text("user_data").isPresent()) {
            SshKey sample = SshKey.make("host");
            if (encodedUserData(new CloudInit("host", user(), sample, sample.publicLine()))
                            .length()
                    > MAX_USER_DATA) {
                problems.add(
                        "user_data is too large. Nova allows " + MAX_USER_DATA
                                + " bytes in Base64, including skep's own cloud-config. Shorten it, or let it download the rest.");
            }
        }
        return problems;
    }

    private static boolean isTooLong(String value) {
        return value.getBytes(StandardCharsets.UTF_8).length > OpenStackMetadata.MAX_BYTES;
    }

    private static boolean isUnset(Entries settings, String name) {
        return settings.get(name) instanceof Value.Nothing;
    }
}
