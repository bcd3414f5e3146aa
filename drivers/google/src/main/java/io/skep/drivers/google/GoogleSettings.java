package io.skep.drivers.google;

import static io.skep.drivers.support.DriverSchemas.BOOL;
import static io.skep.drivers.support.DriverSchemas.SIZE;
import static io.skep.drivers.support.DriverSchemas.STRINGS;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.isSet;
import static io.skep.drivers.support.DriverSchemas.replacing;
import static io.skep.plans.schema.Attribute.optional;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.CloudPorts;
import io.skep.drivers.support.JumpHost;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * The settings of a {@code driver "google"} block. {@link #SCHEMA} describes each one. Sizes are in
 * bytes.
 *
 * @param givenProject the raw value of {@code project}, which tells an unset project from one that
 *     is not known yet
 * @param jump the {@code jump} block, or the jump host that the shorthand {@code via} names
 */
record GoogleSettings(
        Optional<String> project,
        @Named("project") Value givenProject,
        Optional<String> zone,
        List<String> zones,
        String machineType,
        Optional<String> image,
        Optional<String> imageFamily,
        Optional<String> imageProject,
        Optional<String> network,
        Optional<String> subnetwork,
        boolean privateOnly,
        Optional<String> externalAddress,
        boolean reachPrivately,
        Optional<String> via,
        @Named("firewall") @Default("true") boolean managesFirewall,
        @Default("true") boolean defaultDeny,
        List<String> sshFrom,
        List<String> engineFrom,
        List<String> openPorts,
        List<String> tags,
        Optional<String> serviceAccount,
        List<String> scopes,
        Optional<Long> disk,
        Optional<String> diskType,
        Optional<Long> dataDisk,
        Optional<String> dataDiskType,
        boolean spot,
        @Default("skep") String user,
        String userData,
        Map<String, String> labels,
        Map<String, String> metadata,
        Optional<String> endpoint,
        @Default("22") int port,
        Optional<JumpHost> jump)
        implements CloudAccess {
    /** Maps Docker Machine's flags to the equivalent settings. */
    private static final String MACHINE_FLAGS = """
            project               project
            zone                  zone
            machine-type          machine_type
            machine-image         image
            username              user
            network               network
            subnetwork            subnetwork
            use-internal-ip-only  private_only
            use-internal-ip       reach_privately
            address               external_address
            open-port             open_ports
            tags                  tags
            service-account       service_account
            scopes                scopes
            disk-size             disk  g
            disk-type             disk_type
            preemptible           spot
            """;

    private static final Type TEXT_MAP = new Type.MapOf(TEXT, true);

    static final Schema SCHEMA = CloudAccess.schema(
                    replacing(
                            "project",
                            TEXT,
                            "The project ID. Default: GOOGLE_CLOUD_PROJECT, or the project of the credentials."),
                    replacing("zone", TEXT, "The zone, such as \"europe-west1-b\"."),
                    optional("zones", new Type.ListOf(TEXT, true), "Zones across which hosts are spread by name."),
                    replacing(
                            "machine_type", TEXT, Values.text("e2-medium"), "The machine type, such as \"e2-small\"."),
                    replacing("image", TEXT, "An image name in image_project, or projects/PROJECT/global/images/NAME."),
                    replacing(
                            "image_family",
                            TEXT,
                            "An image family, whose newest image is used. Default: debian-13, or debian-13-arm64."),
                    replacing("image_project", TEXT, "The project that owns the image. Default: debian-cloud."),
                    replacing("network", TEXT, "The network's name or path. Default: default."),
                    replacing("subnetwork", TEXT, "The subnetwork's name in the zone's region, or its path."),
                    replacing("private_only", BOOL, "Whether to create the instance without an external IP."),
                    replacing("external_address", TEXT, "A reserved static external IP address, or its name."),
                    optional(
                            "reach_privately",
                            BOOL,
                            "Whether skep connects to the private address even if there is an external one."),
                    optional(
                            "via",
                            new Type.Reference(Kinds.HOST),
                            "A host of the topology to use as a jump host: short for jump { host = ... }."),
                    optional("firewall", BOOL, "Whether skep creates firewall rules. Default: true."),
                    optional(
                            "default_deny",
                            BOOL,
                            "Whether skep overrides the permissive rules of the default network. Default: true."),
                    optional("ssh_from", STRINGS, "IPv4 ranges that may connect by SSH, such as \"203.0.113.7/32\"."),
                    optional("engine_from", STRINGS, "IPv4 ranges that may connect to the engine's TLS port 2376."),
                    optional("open_ports", STRINGS, "Ports open to the internet, such as \"80\" or \"8000-8010/udp\"."),
                    optional("tags", STRINGS, "Additional network tags, for your own firewall rules and routes."),
                    replacing(
                            "service_account", TEXT, "Email address of the instance's service account. Default: none."),
                    replacing(
                            "scopes",
                            STRINGS,
                            "The service account's access scopes, as URLs or short names. Default: cloud-platform."),
                    replacing("disk", SIZE, "Size of the boot disk. Default: the image's size."),
                    replacing(
                            "disk_type",
                            TEXT,
                            "Type of the boot disk. Default: pd-balanced, or hyperdisk-balanced if machine_type needs it."),
                    replacing("data_disk", SIZE, "Size of a separate disk for Docker's data. Default: none."),
                    replacing(
                            "data_disk_type",
                            TEXT,
                            "Type of the data disk. Default: pd-balanced, or hyperdisk-balanced if machine_type needs it."),
                    replacing("spot", BOOL, "Whether to create a Spot VM, which Google may stop at any time."),
                    replacing("user", TEXT, "The SSH user. Default: skep."),
                    optional("user_data", TEXT, "A script, starting with #!, that runs once as root on first boot."),
                    optional("labels", TEXT_MAP, "Labels of the instance and its disks."),
                    optional(
                            "metadata", TEXT_MAP, "Metadata of the instance, such as user-data or startup-script-url."),
                    optional("endpoint", TEXT, "URL of a Compute Engine emulator, which is used without credentials."))
            .withAliases("google-", MACHINE_FLAGS);

    private static final SpecReader<GoogleSettings> READER = SpecReader.of(GoogleSettings.class, SCHEMA);
    private static final SpecReader<GoogleSettings> WITHOUT_DEFAULTS = SpecReader.of(GoogleSettings.class);

    static GoogleSettings of(Entries settings) {
        return READER.readKnownParts(settings);
    }

    /**
     * Reads the settings without the schema's defaults. A setting whose value is not known yet
     * stays empty, so that a check does not test the default in its place.
     */
    static GoogleSettings known(Entries settings) {
        return WITHOUT_DEFAULTS.readKnownParts(settings);
    }

    GoogleSettings {
        jump = jump.or(() -> via.map(JumpHost::of));
    }

    /** Returns whether the project depends on a resource that does not exist yet. */
    boolean isProjectUnknown() {
        return !OpaqueValues.origins(List.of(givenProject)).isEmpty();
    }

    /** Converts a size to Google's GB, which are GiB, rounded up. */
    static long gigabytes(long bytes) {
        return Math.ceilDiv(bytes, 1L << 30);
    }

    /**
     * Returns the zone for the named host, or empty if it is not known yet. Hosts whose names end in a number are
     * assigned to the zones round-robin; other hosts are assigned by a hash of the name.
     */
    Optional<String> zone(String hostName) {
        if (zone.isPresent() || zones.isEmpty()) {
            return zone;
        }
        String numericSuffix = hostName.replaceFirst("^.*?(\\d{0,9})$", "$1");
        CRC32 prefixHash = new CRC32();
        prefixHash.update(hostName.substring(0, hostName.length() - numericSuffix.length())
                .getBytes(UTF_8));
        long index = prefixHash.getValue() + (numericSuffix.isEmpty() ? 0 : Long.parseLong(numericSuffix));
        return Optional.of(zones.get((int) (index % zones.size())));
    }

    /** Returns the region of a zone, such as {@code europe-west1} for {@code europe-west1-b}. */
    static String region(String zone) {
        return zone.replaceFirst("-[a-z]$", "");
    }

    MachineSeries series() {
        return new MachineSeries(machineType);
    }

    String diskTypeOrDefault() {
        return diskType.orElse(series().defaultDiskType());
    }

    String dataDiskTypeOrDefault() {
        return dataDiskType.orElse(series().defaultDiskType());
    }

    /** Returns the path of the image, or of the image family whose newest image is used. */
    String imagePath() {
        String imagesPath = "projects/" + imageProject.orElse("debian-cloud") + "/global/images/";
        return image
                // Docker Machine omits the leading "projects/".
                .map(name -> name.matches("[^/]+/global/images/.+") ? "projects/" + name : name)
                .map(name -> name.contains("/") ? name : imagesPath + name)
                .orElse(imagesPath + "family/" + imageFamily.orElse(series().defaultImageFamily()));
    }

    String networkPath() {
        String name = network.orElse("default");
        return name.contains("/") ? name : "global/networks/" + name;
    }

    Optional<String> subnetwork(String zone) {
        return subnetwork.map(name -> name.contains("/") ? name : "regions/" + region(zone) + "/subnetworks/" + name);
    }

    String networkName() {
        return networkPath().substring(networkPath().lastIndexOf('/') + 1);
    }

    /** Returns the project that owns the network, if its path names one, as in a Shared VPC. */
    Optional<String> networkProject() {
        Matcher path = Pattern.compile("projects/([^/]+)/").matcher(networkPath());
        return path.find() ? Optional.of(path.group(1)) : Optional.empty();
    }

    @Override
    public boolean publicAddress() {
        return !privateOnly;
    }

    @Override
    public boolean usesPrivateAddress() {
        return reachPrivately || CloudAccess.super.usesPrivateAddress();
    }

    @Override
    public boolean accepts(CloudPorts ports) {
        return true;
    }

    @Override
    public boolean acceptsSource(String range) {
        return Cidr.parseIpv4(range).isPresent();
    }

    @Override
    public String sourceSyntax() {
        return "an IPv4 range";
    }

    /** Checks settings that already match the schema, before any request is sent to Google Cloud. */
    record Validator(Entries given, GoogleSettings settings, List<String> problems) {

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

        static List<String> validate(Entries settings) {
            Validator validator = new Validator(settings, GoogleSettings.of(settings), new ArrayList<>());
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
            if (!isSet(given, "zone") && !isSet(given, "zones")) {
                problems.add(
                        "A zone is required. Set zone = \"europe-west1-b\", or zones = [...] to spread hosts across zones.");
            }
            if (isSet(given, "zone") && isSet(given, "zones")) {
                problems.add(
                        "zone and zones are mutually exclusive. Use zone for a fixed zone, or zones to spread hosts.");
            }
            if (isSet(given, "image") && isSet(given, "image_family")) {
                problems.add("image and image_family are mutually exclusive. Use image for a specific image,"
                        + " or image_family for the newest in a family.");
            }
        }

        private void checkNetwork() {
            if (isSet(given, "subnetwork") && !isSet(given, "network")) {
                problems.add(
                        "subnetwork requires network, because skep creates firewall rules there. Set network = \"...\".");
            }
        }

        private void checkAccess() {
            boolean firewall = settings.managesFirewall();
            if (firewall && !isSet(given, "ssh_from") && !isSet(given, "via") && !settings.usesTopologyJumpHost()) {
                problems.add(
                        "No address is allowed to connect by SSH. Set ssh_from = [\"203.0.113.7/32\"] with your own address"
                                + " (\"0.0.0.0/0\" allows everyone), or firewall = false if the network already has rules.");
            }
            for (String setting : List.of("ssh_from", "engine_from", "open_ports")) {
                if (!firewall && isSet(given, setting)) {
                    problems.add(setting + " requires a firewall rule, but skep creates none with firewall = false.");
                }
            }
            problems.addAll(settings.accessProblems());
            if (isSet(given, "via") && isSet(given, "jump")) {
                problems.add("via is short for jump { host = ... }. Remove one of the two.");
            }
            if (settings.privateOnly() && isSet(given, "external_address")) {
                problems.add("external_address cannot be set on a private_only host. Remove one of the two settings.");
            }
        }

        private void checkUserLabelsAndMetadata() {
            Optional.of(settings.user())
                    .filter(user -> !USER.matcher(user).matches() || user.equals("root"))
                    .ifPresent(user -> problems.add(
                            "user: \"" + user + "\" cannot log in to Google's images. Use a name other than root"
                                    + " that consists of lowercase letters and digits."));
            settings.labels().forEach((label, value) -> {
                if (!LABEL_KEY.matcher(label).matches()
                        || !LABEL_VALUE.matcher(value).matches()) {
                    problems.add("labels: " + label + " = \"" + value
                            + "\" is invalid. Label keys and values may have at most 63"
                            + " lowercase letters, digits, underscores and hyphens. Keys must start with a letter.");
                } else if (label.startsWith(GoogleLabels.PREFIX)) {
                    problems.add("labels: " + label + " is reserved. skep uses such labels to find its hosts.");
                }
            });
            for (String key : keysOf("metadata")) {
                if (RESERVED_METADATA.contains(key) || key.startsWith(GoogleLabels.PREFIX)) {
                    problems.add("metadata: " + key
                            + " is reserved for skep. You can use startup-script-url and user-data.");
                }
            }
        }

        private void checkTagsAndCounts() {
            List<String> tags = settings.tags();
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
            if (keysOf("labels").size() > MAX_LABELS) {
                problems.add(
                        "labels: at most " + MAX_LABELS + " are allowed, because skep needs the rest of Google's 64.");
            }
        }

        private void checkMetadataSizes() {
            // user_data is stored in the metadata in base64, which turns three bytes into four.
            long total = Math.ceilDiv(settings.userData().getBytes(UTF_8).length, 3) * 4L;
            for (Map.Entry<String, String> entry : settings.metadata().entrySet()) {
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
            if (!settings.userData().isEmpty() && !settings.userData().startsWith("#!")) {
                problems.add(
                        "user_data must be a script that starts with #!. For a cloud-config, choose an image that has cloud-init"
                                + " and set metadata = { user-data = ... }.");
            }
            if (settings.userData().getBytes(UTF_8).length > MAX_USER_DATA_KIB * 1024) {
                problems.add("user_data may have at most " + MAX_USER_DATA_KIB
                        + " KiB. Make the script download larger content.");
            }
        }

        /** Returns the keys of a map, including those whose values are not known yet. */
        private Set<String> keysOf(String name) {
            return Values.entriesOf(given, name).entries().keySet();
        }
    }
}
