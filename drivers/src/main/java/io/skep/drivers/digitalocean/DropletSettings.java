package io.skep.drivers.digitalocean;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Defines the settings of a {@code driver "digitalocean"} block and provides typed access to them. */
record DropletSettings(Entries written) {
    /** Maps Docker Machine's flags to the equivalent settings. */
    private static final String FLAGS = """
            region      region
            size        size
            image       image
            ipv6        ipv6
            backups     backups
            monitoring  monitoring
            tags        tags
            ssh-user    user
            """;

    static final String USUAL_USER = "skep";
    private static final String USUAL_SIZE = "s-1vcpu-2gb";
    private static final String USUAL_IMAGE = "debian-13-x64";
    private static final Type TEXTS = new Type.ListOf(new Type.Text(), false);
    private static final Pattern PORTS = Pattern.compile("(\\d{1,5}(?:-\\d{1,5})?)(?:/(tcp|udp))?");

    static final Schema SCHEMA = Schema.of(
                    required("region", new Type.Text(), "Region, such as fra1.").replacing(),
                    defaulted("size", new Type.Text(), Values.text(USUAL_SIZE), "Size of the Droplet.")
                            .replacing(),
                    defaulted("image", new Type.Text(), Values.text(USUAL_IMAGE), "The image's slug or ID.")
                            .replacing(),
                    optional("vpc", new Type.Text(), "The VPC's ID. Default: the region's default VPC.")
                            .replacing(),
                    defaulted(
                                    "user",
                                    new Type.Text(),
                                    Values.text(USUAL_USER),
                                    "The SSH user; created if the image lacks it.")
                            .replacing(),
                    optional("ipv6", new Type.Bool(), "Whether to enable IPv6.").replacing(),
                    optional("backups", new Type.Bool(), "Whether to enable DigitalOcean's backups.")
                            .replacing(),
                    optional("monitoring", new Type.Bool(), "Whether DigitalOcean's agent is installed.")
                            .replacing(),
                    optional(
                            "user_data",
                            new Type.Text(),
                            "A cloud-config or script for the first boot, in addition to skep's own."),
                    optional("tags", TEXTS, "Tags, in addition to skep's own.").replacing(),
                    required("ssh_from", TEXTS, "CIDR ranges that may connect by SSH, such as [\"198.51.100.7/32\"]."),
                    optional(
                            "open_ports",
                            TEXTS,
                            "Ports open to the internet, such as \"443\", \"53/udp\" or \"30000-30100\"."))
            .withAliases("digitalocean-", FLAGS);

    /**
     * Ports that the given address ranges may connect to.
     *
     * @param ports a port or a range, such as {@code 22} or {@code 8000-8010}
     */
    record Opening(String protocol, String ports, List<String> from) {}

    String text(String name, String usual) {
        return Values.textOf(written, name).orElse(usual);
    }

    String user() {
        return text("user", USUAL_USER);
    }

    String size() {
        return text("size", USUAL_SIZE);
    }

    String image() {
        return text("image", USUAL_IMAGE);
    }

    Optional<Boolean> truth(String name) {
        return Values.boolOf(written, name);
    }

    /** Returns the rules for inbound traffic from outside the topology. */
    List<Opening> openings() {
        List<Opening> openings = new ArrayList<>();
        openings.add(new Opening("tcp", "22", Values.textsOf(written, "ssh_from")));
        for (String port : Values.textsOf(written, "open_ports")) {
            String[] both = port.split("/", 2);
            openings.add(new Opening(both.length > 1 ? both[1] : "tcp", both[0], List.of("0.0.0.0/0", "::/0")));
        }
        return openings;
    }

    static List<String> problems(Entries settings) {
        List<String> problems = new ArrayList<>();
        if (settings.get("ssh_from") instanceof Value.Items(List<Value> from) && from.isEmpty()) {
            problems.add("No address is allowed to connect by SSH. Add a range, such as ssh_from = [\"198.51.100.7/32\"].");
        }
        for (String port : Values.textsOf(settings, "open_ports")) {
            if (!PORTS.matcher(port).matches()) {
                problems.add("open_ports: \"" + port + "\" is not a valid port. Use a value such as \"443\", \"53/udp\" or \"8000-8010\".");
            }
        }
        return problems;
    }
}
