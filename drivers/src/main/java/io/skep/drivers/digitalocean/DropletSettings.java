package io.skep.drivers.digitalocean;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Defines the settings of a {@code driver "digitalocean"} block and provides typed access to them. */
record DropletSettings(Entries entries) {
    /** Maps Docker Machine's flags to the equivalent settings. */
    private static final String MACHINE_FLAGS = """
            region      region
            size        size
            image       image
            ipv6        ipv6
            backups     backups
            monitoring  monitoring
            tags        tags
            ssh-user    user
            """;

    static final int MAX_USER_DATA_BYTES = 64 * 1024;
    static final int MAX_TAG_LENGTH = 255;

    static final String DEFAULT_USER = "skep";
    private static final String DEFAULT_SIZE = "s-1vcpu-2gb";
    private static final String DEFAULT_IMAGE = "debian-13-x64";
    private static final Type STRING_LIST = new Type.ListOf(new Type.Text(), false);
    private static final Pattern PORTS = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?(?:/(tcp|udp))?");

    static final Schema SCHEMA = Schema.of(
                    required("region", new Type.Text(), "Region, such as fra1.").replacing(),
                    defaulted("size", new Type.Text(), Values.text(DEFAULT_SIZE), "Size of the Droplet.")
                            .replacing(),
                    defaulted("image", new Type.Text(), Values.text(DEFAULT_IMAGE), "The image's slug or ID.")
                            .replacing(),
                    optional("vpc", new Type.Text(), "The VPC's ID. Default: the region's default VPC.")
                            .replacing(),
                    defaulted(
                                    "user",
                                    new Type.Text(),
                                    Values.text(DEFAULT_USER),
                                    "The SSH user. Created if it does not exist in the image.")
                            .replacing(),
                    optional("ipv6", new Type.Bool(), "Whether to enable IPv6.").replacing(),
                    optional("backups", new Type.Bool(), "Whether to enable DigitalOcean's backups.")
                            .replacing(),
                    optional("monitoring", new Type.Bool(), "Whether to install DigitalOcean's monitoring agent.")
                            .replacing(),
                    optional(
                            "user_data",
                            new Type.Text(),
                            "A cloud-config or script for the first boot, in addition to skep's own."),
                    optional("tags", STRING_LIST, "Tags, in addition to skep's own.")
                            .replacing(),
                    optional(
                                    "ssh_keys",
                                    STRING_LIST,
                                    "IDs or fingerprints of the account's SSH keys that may also log in as root.")
                            .replacing(),
                    required(
                            "ssh_from",
                            STRING_LIST,
                            "CIDR ranges that may connect by SSH, such as [\"198.51.100.7/32\"]."),
                    optional(
                            "open_ports",
                            STRING_LIST,
                            "Ports open to the internet, such as \"443\", \"53/udp\" or \"30000-30100\"."))
            .withAliases("digitalocean-", MACHINE_FLAGS);

    /**
     * Ports that the given address ranges may connect to.
     *
     * @param ports a port or a range, such as {@code 22} or {@code 8000-8010}
     */
    record InboundRule(String protocol, String ports, List<String> sources) {}

    String text(String name, String defaultValue) {
        return Values.textOf(entries, name).orElse(defaultValue);
    }

    String user() {
        return text("user", DEFAULT_USER);
    }

    String size() {
        return text("size", DEFAULT_SIZE);
    }

    String image() {
        return text("image", DEFAULT_IMAGE);
    }

    Optional<Boolean> bool(String name) {
        return Values.boolOf(entries, name);
    }

    /** Returns the rules for inbound traffic from outside the topology. */
    List<InboundRule> inboundRules() {
        List<InboundRule> rules = new ArrayList<>();
        rules.add(new InboundRule("tcp", "22", Values.textsOf(entries, "ssh_from")));
        for (String port : Values.textsOf(entries, "open_ports")) {
            String[] parts = port.split("/", 2);
            rules.add(new InboundRule(parts.length > 1 ? parts[1] : "tcp", parts[0], List.of("0.0.0.0/0", "::/0")));
        }
        return rules;
    }

    static List<String> validate(Entries settings) {
        List<String> problems = new ArrayList<>();
        if (settings.get("ssh_from") instanceof Value.Items(List<Value> sources) && sources.isEmpty()) {
            problems.add(
                    "No address is allowed to connect by SSH. Add a range, such as ssh_from = [\"198.51.100.7/32\"].");
        }
        for (String source : Values.textsOf(settings, "ssh_from")) {
            if (Cidr.parseBlockOrAddress(source).isEmpty()) {
                problems.add("ssh_from: \"" + source
                        + "\" is not a valid CIDR range. Use a value such as \"198.51.100.7/32\".");
            }
        }
        for (String port : Values.textsOf(settings, "open_ports")) {
            if (!isValidPort(port)) {
                problems.add("open_ports: \"" + port
                        + "\" is not a valid port. Use a value such as \"443\", \"53/udp\" or \"8000-8010\".");
            }
        }
        for (String tag : Values.textsOf(settings, "tags")) {
            if (!tag.matches("[A-Za-z0-9_:-]+") || tag.length() > MAX_TAG_LENGTH) {
                problems.add("tags: \"" + tag + "\" is not a valid tag. Use at most " + MAX_TAG_LENGTH
                        + " letters, digits, colons, dashes and underscores.");
            }
        }
        if (Values.textOf(settings, "user_data").orElse("").getBytes(StandardCharsets.UTF_8).length
                > MAX_USER_DATA_BYTES) {
            problems.add("user_data is larger than the 64 KiB that DigitalOcean allows. Shorten it.");
        }
        return problems;
    }

    /** Port 0 is valid: DigitalOcean reads it as all ports. */
    private static boolean isValidPort(String portSpec) {
        Matcher matcher = PORTS.matcher(portSpec);
        if (!matcher.matches()) {
            return false;
        }
        int first = Integer.parseInt(matcher.group(1));
        int last = matcher.group(2) == null ? first : Integer.parseInt(matcher.group(2));
        return first <= last && last <= 65535;
    }
}
