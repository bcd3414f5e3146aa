package io.skep.drivers.aws;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Checks settings that already match the schema and reports each problem in complete sentences. Makes no API requests
 * and skips values that are not known yet.
 */
record AwsSettingsValidator(Entries settings, List<String> problems) {

    private static final long GIB = 1L << 30;
    // EC2 allows 50 tags on a resource, and skep puts six on an instance.
    private static final int MAX_TAGS = 44;
    private static final int MAX_TAG_KEY = 128;
    private static final int MAX_TAG_VALUE = 256;

    AwsSettingsValidator(Entries settings) {
        this(settings, new ArrayList<>());
    }

    List<String> validate() {
        checkSshAccess();
        checkRangesAndPorts();
        checkPlacement();
        checkDisks();
        checkJump();
        if (isSet("image_owner") && text("image").startsWith("ami-")) {
            problems.add("image_owner applies only to a name pattern, but " + text("image")
                    + " is an AMI ID. Remove image_owner.");
        }
        if (isSet("spot_price") && !Values.boolOf(settings, "spot").orElse(false)) {
            problems.add("spot_price applies only to spot instances. Set spot = true as well.");
        }
        checkTags();
        return problems;
    }

    private void checkTags() {
        Map<String, String> tags = Values.textMapOf(settings, "tags");
        tags.forEach((key, value) -> {
            if (key.startsWith("aws:") || key.startsWith("io.skep.") || key.equals("Name")) {
                problems.add("tags: \"" + key + "\" is reserved for AWS or skep. Use another key.");
            }
            if (key.codePointCount(0, key.length()) > MAX_TAG_KEY
                    || value.codePointCount(0, value.length()) > MAX_TAG_VALUE) {
                problems.add("tags: \"" + key + "\" is too long. EC2 allows " + MAX_TAG_KEY
                        + " characters in a key and " + MAX_TAG_VALUE + " in a value.");
            }
        });
        if (tags.size() > MAX_TAGS) {
            problems.add("tags has " + tags.size() + " entries, but EC2 has room for " + MAX_TAGS
                    + " besides skep's own. Remove some.");
        }
    }

    private void checkSshAccess() {
        boolean managesGroups = !isSet("security_groups");
        boolean hasPublicAddress = Values.boolOf(settings, "public_address").orElse(true);
        boolean hasJumpHost = !(Values.entriesOf(settings, "jump").get("host") instanceof Value.Nothing);
        if (managesGroups && hasPublicAddress && !hasJumpHost && !isSet("ssh_from")) {
            problems.add(
                    "No address is allowed to connect by SSH, so skep could not log in. Set ssh_from = [\"ADDRESS/32\"]"
                            + " with your public IP address. Run `curl https://checkip.amazonaws.com` to find it.");
        }
        for (String setting : List.of("ssh_from", "engine_from", "open_ports")) {
            if (!managesGroups && isSet(setting)) {
                problems.add(
                        setting + " has no effect with security_groups, because skep does not modify existing groups.");
            }
        }
    }

    private void checkRangesAndPorts() {
        for (String setting : List.of("ssh_from", "engine_from")) {
            for (String range : Values.textsOf(settings, setting)) {
                if (Cidr.parseBlockOrAddress(range).isEmpty()) {
                    problems.add(setting + ": \"" + range
                            + "\" is not a valid CIDR range. Use a value such as \"10.0.0.0/8\".");
                }
            }
        }
        for (String port : Values.textsOf(settings, "open_ports")) {
            if (IngressPorts.parse(port).isEmpty()) {
                problems.add("open_ports: \"" + port
                        + "\" is not a valid port. Use a value such as \"443\", \"53/udp\" or \"8000-8010\".");
            }
        }
    }

    private void checkPlacement() {
        String region = text("region");
        for (String zone : Values.textsOf(settings, "zones")) {
            if (zone.length() != 1 && !region.isEmpty() && !isSet("endpoint") && !zone.startsWith(region)) {
                problems.add("zones: \"" + zone + "\" is not in the region " + region
                        + ". Use a zone letter, such as \"a\".");
            }
        }
        if (isSet("subnet") && (isSet("zones") || isSet("vpc"))) {
            problems.add("subnet determines the zone and the VPC. Set either subnet, or zones and vpc.");
        }
        if (text("reached_by").equals("public")
                && !Values.boolOf(settings, "public_address").orElse(true)) {
            problems.add(
                    "reached_by = \"public\" requires a public address, but public_address = false. Remove one of the two settings.");
        }
    }

    private void checkDisks() {
        for (String setting : List.of("disk_size", "data_size")) {
            Values.longOf(settings, setting)
                    .filter(bytes -> bytes < GIB || bytes % GIB != 0)
                    .ifPresent(
                            bytes -> problems.add(setting + " must be a whole number of gibibytes, such as \"20g\"."));
        }
        if (isSet("disk_key") && !Values.boolOf(settings, "disk_encrypted").orElse(true)) {
            problems.add("disk_key is set, but disk_encrypted = false. Remove one of the two settings.");
        }
    }

    private void checkJump() {
        if (settings.get("jump") instanceof Entries jump) {
            boolean hasHost = !(jump.get("host") instanceof Value.Nothing);
            if (hasHost != jump.get("address") instanceof Value.Nothing) {
                problems.add(
                        "jump: set exactly one of host (another host of the topology) and address (an external machine).");
            }
        }
    }

    private boolean isSet(String setting) {
        return !(settings.get(setting) instanceof Value.Nothing);
    }

    private String text(String setting) {
        return Values.textOf(settings, setting).orElse("");
    }
}
