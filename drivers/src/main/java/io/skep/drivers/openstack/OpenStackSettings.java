package io.skep.drivers.openstack;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The settings of one host, by what they mean. */
record OpenStackSettings(Entries written) {

    Optional<String> text(String name) {
        return Values.textOf(written, name);
    }

    String image() {
        return text("image").orElse("");
    }

    String user() {
        return text("user").orElse(OpenStackSchema.USUAL_USER);
    }

    /** Least processors and MiB of memory. */
    long cpus() {
        return Values.longOf(written, "cpus").orElse(1L);
    }

    long memoryInMegabytes() {
        return Values.longOf(written, "memory")
                .map(bytes -> (bytes + (1 << 20) - 1) >> 20)
                .orElse(1L);
    }

    /** In GiB, as volumes are made; rounded up. */
    Optional<Long> diskInGigabytes() {
        return Values.longOf(written, "disk_size").map(bytes -> (bytes + (1 << 30) - 1) >> 30);
    }

    List<String> groups() {
        return Values.textsOf(written, "security_groups");
    }

    /** What the world may do with this host. */
    Set<OpenPorts> openings() {
        Set<OpenPorts> openings = new LinkedHashSet<>();
        Values.textsOf(written, "ssh_from").forEach(from -> openings.add(new OpenPorts("tcp", 22, 22, from)));
        Values.textsOf(written, "open_ports").forEach(port -> openings.add(OpenPorts.toEverybody(port)));
        return openings;
    }

    /** The settings that make it this very machine, as they are written on it, so that a lost record can be made good. */
    Map<String, String> lasting() {
        TreeMap<String, String> lasting = new TreeMap<>();
        for (Attribute attribute : OpenStackSchema.SCHEMA.attributes()) {
            String name = attribute.name();
            if (attribute.replaces() && !(written.get(name) instanceof Value.Secret)) {
                text(name).ifPresent(text -> lasting.put(name, text));
            }
        }
        return lasting;
    }

    /** Reads one that {@link #lasting} wrote; one of another skep that is not known here is kept as text. */
    static Value read(String name, String text) {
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

    static List<String> problems(Entries settings) {
        List<String> problems = new ArrayList<>();
        if (absent(settings, "ssh_from") && absent(settings, "security_groups")) {
            problems.add("Nobody could log in: write from where one may, ssh_from = [\"198.51.100.7/32\"],"
                    + " or security_groups that allow it.");
        }
        if (!absent(settings, "flavor") && !(absent(settings, "cpus") && absent(settings, "memory"))) {
            problems.add("A flavor settles cpus and memory: write either the flavor or these.");
        }
        for (String from : Values.textsOf(settings, "ssh_from")) {
            if (Cidr.parse(from).isEmpty()) {
                problems.add(
                        "ssh_from: \"" + from + "\" is no range of addresses; one looks like \"198.51.100.7/32\".");
            }
        }
        for (String port : Values.textsOf(settings, "open_ports")) {
            if (!OpenPorts.PORTS.matcher(port).matches()) {
                problems.add("open_ports: \"" + port
                        + "\" is no port; one looks like \"443\", \"53/udp\" or \"8000-8010\".");
            }
        }
        return problems;
    }

    private static boolean absent(Entries settings, String name) {
        return settings.get(name) instanceof Value.Nothing;
    }
}
