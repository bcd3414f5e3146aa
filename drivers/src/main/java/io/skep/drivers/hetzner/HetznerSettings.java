package io.skep.drivers.hetzner;

import io.skep.drivers.CloudInit;
import io.skep.drivers.SshKey;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Defines the settings of a {@code driver "hetzner"} block and provides typed access to them. */
record HetznerSettings(Entries entries) {
    private static final Map<String, String> DEFAULTS =
            Map.of("server_type", "cx23", "image", "debian-13", "user", "skep");
    private static final int MAX_USER_DATA = 32 * 1024;
    private static final Type STRINGS = new Type.ListOf(new Type.Text(), false);
    private static final Pattern PORTS = Pattern.compile("([1-9][0-9]{0,4})(?:-([1-9][0-9]{0,4}))?(?:/(tcp|udp))?");

    static final Schema SCHEMA = Schema.of(
            Attribute.required("location", new Type.Text(), "Location, such as fsn1.")
                    .replacing(),
            defaulted("server_type", "The server type's name."),
            defaulted("image", "The image's name or ID."),
            defaulted("user", "The SSH user. Created if it does not exist in the image."),
            Attribute.optional(
                            "network",
                            new Type.Text(),
                            "The name of an existing private network. Default: one that skep creates.")
                    .replacing(),
            Attribute.optional(
                            "spread", new Type.Bool(), "Whether to join a spread placement group of up to 10 servers.")
                    .replacing(),
            Attribute.optional("labels", new Type.MapOf(new Type.Text(), false), "Labels, in addition to skep's own."),
            Attribute.optional(
                    "user_data",
                    new Type.Text(),
                    "A cloud-config or script for the first boot, in addition to skep's own."),
            Attribute.required("ssh_from", STRINGS, "CIDR ranges that may connect by SSH."),
            Attribute.optional(
                    "open_ports", STRINGS, "Ports open to the internet, such as 443, 53/udp or 30000-30100."));

    private static Attribute defaulted(String name, String description) {
        return Attribute.defaulted(name, new Type.Text(), Values.text(DEFAULTS.getOrDefault(name, "")), description)
                .replacing();
    }

    /** Returns a setting, its default or an empty string. */
    String text(String name) {
        return Values.textOf(entries, name).orElse(DEFAULTS.getOrDefault(name, ""));
    }

    String userData(String hostname, SshKey hostKey, String loginLine) {
        CloudInit cloudInit = new CloudInit(hostname, text("user"), hostKey, loginLine);
        return text("user_data").isEmpty() ? cloudInit.userData() : cloudInit.userData(text("user_data"));
    }

    static boolean isTooLarge(String userData) {
        return userData.getBytes(StandardCharsets.UTF_8).length > MAX_USER_DATA;
    }

    /** Returns the rules of the public interface. Swarm traffic uses the private network, which firewalls do not filter. */
    List<Map<String, Object>> firewallRules() {
        List<Map<String, Object>> rules = new ArrayList<>();
        // Hetzner refuses a range whose host bits are set.
        rules.add(rule(
                "tcp",
                "22",
                Values.textsOf(entries, "ssh_from").stream()
                        .map(source -> Cidr.parseBlockOrAddress(source)
                                .map(Cidr::toCompressedString)
                                .orElse(source))
                        .distinct()
                        .toList()));
        for (String port : Values.textsOf(entries, "open_ports")) {
            rules.add(rule(
                    port.endsWith("/udp") ? "udp" : "tcp", port.replaceAll("/.*", ""), List.of("0.0.0.0/0", "::/0")));
        }
        return rules.stream().distinct().toList();
    }

    private static Map<String, Object> rule(String protocol, String port, List<String> sources) {
        return Map.of("direction", "in", "protocol", protocol, "port", port, "source_ips", sources);
    }

    List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (entries.get("ssh_from") instanceof Value.Items(List<Value> sources)
                && (sources.isEmpty() || sources.size() > 100)) {
            problems.add("ssh_from needs 1 to 100 ranges, such as 198.51.100.7/32.");
        }
        for (String source : Values.textsOf(entries, "ssh_from")) {
            if (Cidr.parseBlockOrAddress(source).isEmpty()) {
                problems.add("ssh_from: " + source + " is not a CIDR range, such as 198.51.100.7/32.");
            }
        }
        for (String port : Values.textsOf(entries, "open_ports")) {
            if (!isValidPort(port)) {
                problems.add(
                        "open_ports: " + port + " is not a valid port. Use a value such as 443, 53/udp or 8000-8010.");
            }
        }
        if (firewallRules().size() > 50) {
            problems.add("open_ports has more than 49 entries, which a Hetzner firewall cannot hold. Use port ranges.");
        }
        if (!text("user_data").isEmpty()) {
            SshKey sample = SshKey.make("skep");
            if (isTooLarge(userData("host", sample, sample.publicLine()))) {
                problems.add("user_data and skep's own exceed Hetzner's limit of 32 KiB. Shorten it.");
            }
        }
        Values.textMapOf(entries, "labels").forEach((key, value) -> {
            if (key.startsWith(HetznerLabels.RESERVED_PREFIX)) {
                problems.add("labels: the key " + key + " is reserved for skep. Rename it.");
            } else if (key.isEmpty()
                    || !HetznerLabels.VALUE
                            .matcher(key.substring(key.indexOf('/') + 1))
                            .matches()
                    || !HetznerLabels.VALUE.matcher(value).matches()) {
                problems.add(
                        "labels: " + key
                                + " is invalid. Keys and values have up to 63 letters, digits, dots, hyphens and underscores, and start and end with a letter or digit.");
            }
        });
        return problems;
    }

    private static boolean isValidPort(String port) {
        Matcher matcher = PORTS.matcher(port);
        if (!matcher.matches()) {
            return false;
        }
        int first = Integer.parseInt(matcher.group(1));
        int last = matcher.group(2) == null ? first : Integer.parseInt(matcher.group(2));
        return first <= last && last <= 65535;
    }
}
