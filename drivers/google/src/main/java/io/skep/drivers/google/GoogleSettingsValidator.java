package io.skep.drivers.google;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks settings that already match the schema, before any request is sent to Google Cloud. */
final class GoogleSettingsValidator {

    private static final Pattern USER = Pattern.compile("[a-z_][a-z0-9_-]{0,31}");
    private static final Pattern LABEL_KEY = Pattern.compile("[a-z][a-z0-9_-]{0,62}");
    private static final Pattern LABEL_VALUE = Pattern.compile("[a-z0-9_-]{0,63}");
    private static final Set<String> RESERVED_METADATA =
            Set.of("enable-guest-attributes", "enable-oslogin", "ssh-keys", "startup-script");

    private static final Pattern NETWORK_TAG = Pattern.compile("[a-z](?:[-a-z0-9]{0,61}[a-z0-9])?");
    private static final Pattern METADATA_KEY = Pattern.compile("[a-zA-Z0-9_-]{1,127}");

    /** Google allows 64 labels, and skep adds three. */
    private static final int MAX_LABELS = 61;

    /** Google allows 64 network tags, and skep adds one for each of up to five firewall rules. */
    private static final int MAX_TAGS = 59;

    private static final int MAX_METADATA_VALUE_KIB = 256;

    /** Google allows 512 KB in total, which includes skep's own entries. */
    private static final int MAX_METADATA_KIB = 480;

    /** Leaves room in one metadata value for the base64 encoding and the rest of the startup script. */
    private static final int MAX_USER_DATA_KIB = 180;

    private final Entries settings;
    private final List<String> problems = new ArrayList<>();

    private GoogleSettingsValidator(Entries settings) {
        this.settings = settings;
    }

    static List<String> validate(Entries settings) {
        GoogleSettingsValidator validator = new GoogleSettingsValidator(settings);
        validator.checkZoneAndImage();
        validator.checkNetwork();
        validator.checkAccess();
        validator.checkUserLabelsAndMetadata();
        validator.checkTagsAndCounts();
        validator.checkMetadataSizes();
        validator.checkUserData();
        return validator.problems;
    }

    private void checkZoneAndImage() {
        if (!isSet("zone") && !isSet("zones")) {
            problems.add(
                    "A zone is required. Set zone = \"europe-west1-b\", or zones = [...] to spread hosts across zones.");
        }
        if (isSet("zone") && isSet("zones")) {
            problems.add("zone and zones are mutually exclusive. Use zone for a fixed zone, or zones to spread hosts.");
        }
        if (isSet("image") && isSet("image_family")) {
            problems.add("image and image_family are mutually exclusive. Use image for a specific image,"
                    + " or image_family for the newest in a family.");
        }
    }

    private void checkNetwork() {
        if (isSet("subnetwork") && !isSet("network")) {
            problems.add(
                    "subnetwork requires network, because skep creates firewall rules there. Set network = \"...\".");
        }
    }

    private void checkAccess() {
        boolean firewall = Values.boolOf(settings, "firewall").orElse(true);
        if (firewall && !isSet("ssh_from") && !isSet("via")) {
            problems.add(
                    "No address is allowed to connect by SSH. Set ssh_from = [\"203.0.113.7/32\"] with your own address"
                            + " (\"0.0.0.0/0\" allows everyone), or firewall = false if the network already has rules.");
        }
        for (String setting : List.of("ssh_from", "engine_from", "open_ports")) {
            if (!firewall && isSet(setting)) {
                problems.add(setting + " requires a firewall rule, but skep creates none with firewall = false.");
            }
        }
        for (String setting : List.of("ssh_from", "engine_from")) {
            for (String range : Values.textsOf(settings, setting)) {
                if (Cidr.parseIpv4(range).isEmpty()) {
                    problems.add(
                            setting + ": \"" + range + "\" is not an IPv4 range. Use a value such as 203.0.113.0/24.");
                }
            }
        }
        for (String port : Values.textsOf(settings, "open_ports")) {
            if (!FirewallPorts.isValid(port)) {
                problems.add(
                        "open_ports: \"" + port + "\" is not a valid port. Use a value such as 80 or 8000-8010/udp.");
            }
        }
        if (Values.boolOf(settings, "private_only").orElse(false) && isSet("external_address")) {
            problems.add("external_address cannot be set on a private_only host. Remove one of the two settings.");
        }
    }

    private void checkUserLabelsAndMetadata() {
        Values.textOf(settings, "user")
                .filter(user -> !USER.matcher(user).matches() || user.equals("root"))
                .ifPresent(user -> problems.add(
                        "user: \"" + user + "\" cannot log in to Google's images. Use a name other than root"
                                + " that consists of lowercase letters and digits."));
        Values.textMapOf(settings, "labels").forEach((label, value) -> {
            if (!LABEL_KEY.matcher(label).matches()
                    || !LABEL_VALUE.matcher(value).matches()) {
                problems.add("labels: " + label + " = \"" + value
                        + "\" is invalid. Label keys and values may have at most 63"
                        + " lowercase letters, digits, underscores and hyphens. Keys must start with a letter.");
            } else if (label.startsWith(GoogleLabels.PREFIX)) {
                problems.add("labels: " + label + " is reserved. skep uses such labels to find its hosts.");
            }
        });
        for (String key : Values.entriesOf(settings, "metadata").entries().keySet()) {
            if (RESERVED_METADATA.contains(key) || key.startsWith(GoogleLabels.PREFIX)) {
                problems.add(
                        "metadata: " + key + " is reserved for skep. You can use startup-script-url and user-data.");
            }
        }
    }

    private void checkTagsAndCounts() {
        List<String> tags = Values.textsOf(settings, "tags");
        for (String tag : tags) {
            if (!NETWORK_TAG.matcher(tag).matches()) {
                problems.add("tags: \"" + tag
                        + "\" is invalid. A network tag may have at most 63 lowercase letters, digits and hyphens."
                        + " It must start with a letter and must not end with a hyphen.");
            }
        }
        if (tags.size() > MAX_TAGS) {
            problems.add("tags: at most " + MAX_TAGS + " are allowed, because skep needs the rest of Google's 64.");
        }
        if (Values.entriesOf(settings, "labels").entries().size() > MAX_LABELS) {
            problems.add("labels: at most " + MAX_LABELS + " are allowed, because skep needs the rest of Google's 64.");
        }
    }

    private void checkMetadataSizes() {
        long total = Math.ceilDiv(userData().getBytes(UTF_8).length, 3) * 4L;
        for (Map.Entry<String, String> entry :
                Values.textMapOf(settings, "metadata").entrySet()) {
            int size = entry.getValue().getBytes(UTF_8).length;
            total += entry.getKey().length() + size;
            if (!METADATA_KEY.matcher(entry.getKey()).matches()) {
                problems.add("metadata: the key \"" + entry.getKey()
                        + "\" is invalid. Keys may have at most 127 letters, digits, underscores and hyphens.");
            }
            if (size > MAX_METADATA_VALUE_KIB * 1024) {
                problems.add("metadata: " + entry.getKey() + " has " + size + " bytes, but Google allows at most "
                        + MAX_METADATA_VALUE_KIB + " KiB.");
            }
        }
        if (total > MAX_METADATA_KIB * 1024L) {
            problems.add("metadata and the encoded user_data have " + total + " bytes together, but at most "
                    + MAX_METADATA_KIB + " KiB fit into an instance's metadata.");
        }
    }

    private void checkUserData() {
        if (!userData().isEmpty() && !userData().startsWith("#!")) {
            problems.add(
                    "user_data must be a script that starts with #!. For a cloud-config, choose an image that has cloud-init"
                            + " and set metadata = { user-data = ... }.");
        }
        if (userData().getBytes(UTF_8).length > MAX_USER_DATA_KIB * 1024) {
            problems.add("user_data may have at most " + MAX_USER_DATA_KIB
                    + " KiB. Make the script download larger content.");
        }
    }

    private String userData() {
        return Values.textOf(settings, "user_data").orElse("");
    }

    private boolean isSet(String name) {
        return !(settings.get(name) instanceof Value.Nothing);
    }
}
