package io.skep.drivers.google;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** What is wrong with settings that fit the schema, told before anything is asked of Google. */
final class GoogleSettingsValidator {

    private static final Pattern USER = Pattern.compile("[a-z_][a-z0-9_-]{0,31}");
    private static final Pattern LABEL = Pattern.compile("[a-z][a-z0-9_-]{0,62}");
    private static final Pattern LABEL_VALUE = Pattern.compile("[a-z0-9_-]{0,63}");
    private static final Set<String> OWN_METADATA =
            Set.of("enable-guest-attributes", "enable-oslogin", "ssh-keys", "startup-script");

    private final Entries settings;
    private final List<String> problems = new ArrayList<>();

    private GoogleSettingsValidator(Entries settings) {
        this.settings = settings;
    }

    static List<String> of(Entries settings) {
        GoogleSettingsValidator found = new GoogleSettingsValidator(settings);
        found.place();
        found.network();
        found.ways();
        found.texts();
        return found.problems;
    }

    private void place() {
        if (!written("zone") && !written("zones")) {
            problems.add("Say where it runs: zone = \"europe-west1-b\", or zones = [...] to spread hosts.");
        }
        if (written("zone") && written("zones")) {
            problems.add("zone and zones exclude each other: one fixes where it runs, the other spreads hosts.");
        }
        if (written("image") && written("image_family")) {
            problems.add("image and image_family exclude each other: one names an image, the other takes the newest.");
        }
    }

    private void network() {
        if (written("subnetwork") && !written("network")) {
            problems.add("subnetwork needs its network too, because firewall rules are made there: network = \"...\".");
        }
    }

    private void ways() {
        boolean firewall = Values.boolOf(settings, "firewall").orElse(true);
        if (firewall && !written("ssh_from") && !written("via")) {
            problems.add("Say who may connect by SSH: ssh_from = [\"203.0.113.7/32\"] with your own address"
                    + " (\"0.0.0.0/0\" is everybody), or firewall = false where the network has rules already.");
        }
        for (String openings : List.of("ssh_from", "engine_from", "open_ports")) {
            if (!firewall && written(openings)) {
                problems.add(openings + " is a firewall rule, and firewall = false makes none.");
            }
        }
        for (String ranges : List.of("ssh_from", "engine_from")) {
            for (String range : Values.textsOf(settings, ranges)) {
                if (Cidr.parseIpv4(range).isEmpty()) {
                    problems.add(ranges + ": \"" + range + "\" is not an IPv4 range; one looks like 203.0.113.0/24.");
                }
            }
        }
        for (String port : Values.textsOf(settings, "open_ports")) {
            if (!FirewallPorts.FORM.matcher(port).matches()) {
                problems.add("open_ports: \"" + port + "\" is not a port; one looks like 80 or 8000-8010/udp.");
            }
        }
        if (Values.boolOf(settings, "private_only").orElse(false) && written("external_address")) {
            problems.add("private_only hosts have no external_address.");
        }
    }

    private void texts() {
        Values.textOf(settings, "user")
                .filter(user -> !USER.matcher(user).matches() || user.equals("root"))
                .ifPresent(user -> problems.add("user: \"" + user + "\" cannot log in to Google's images; take one of"
                        + " lower case letters and digits that is not root."));
        Values.textMapOf(settings, "labels").forEach((label, value) -> {
            if (!LABEL.matcher(label).matches() || !LABEL_VALUE.matcher(value).matches()) {
                problems.add("labels: " + label + " = \"" + value + "\": Google's labels have at most 63 lower case"
                        + " letters, digits, _ and -, and their names begin with a letter.");
            } else if (label.startsWith(GoogleLabels.PREFIX)) {
                problems.add("labels: " + label + " is one by which skep finds its hosts.");
            }
        });
        for (String key : Values.entriesOf(settings, "metadata").entries().keySet()) {
            if (OWN_METADATA.contains(key) || key.startsWith(GoogleLabels.PREFIX)) {
                problems.add("metadata: " + key + " is skep's own; startup-script-url and user-data are free.");
            }
        }
    }

    private boolean written(String name) {
        return !(settings.get(name) instanceof Value.Nothing);
    }
}
