package io.skep.drivers.aws;

import static io.skep.drivers.support.DriverSchemas.BOOL;
import static io.skep.drivers.support.DriverSchemas.SIZE;
import static io.skep.drivers.support.DriverSchemas.STRINGS;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.WHOLE;
import static io.skep.drivers.support.DriverSchemas.isSet;
import static io.skep.drivers.support.DriverSchemas.replacing;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.JumpHost;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * The settings of a {@code driver "aws"} block. {@link #SCHEMA} describes each one. Sizes are in
 * bytes.
 */
record AwsSettings(
        String instanceType,
        Optional<String> image,
        Optional<String> imageOwner,
        Optional<String> instanceProfile,
        boolean spot,
        Optional<String> spotPrice,
        boolean monitoring,
        String user,
        Optional<String> userData,
        SortedMap<String, String> tags,
        String region,
        List<String> zones,
        Optional<String> vpc,
        Optional<String> subnet,
        boolean publicAddress,
        Optional<String> endpoint,
        Optional<Long> diskSize,
        @Default("gp3") String diskType,
        Optional<Integer> diskIops,
        Optional<Integer> diskThroughput,
        boolean diskEncrypted,
        Optional<String> diskKey,
        Optional<Long> dataSize,
        List<String> sshFrom,
        List<String> engineFrom,
        List<String> openPorts,
        List<String> securityGroups,
        List<String> extraSecurityGroups,
        Optional<String> reachedBy,
        Optional<String> key,
        @Default("22") int port,
        Optional<JumpHost> jump)
        implements CloudAccess {
    /** Maps Docker Machine's flags to the equivalent settings. */
    private static final String MACHINE_FLAGS = """
            region                 region
            zone                   zones
            vpc-id                 vpc
            subnet-id              subnet
            ami                    image
            instance-type          instance_type
            iam-instance-profile   instance_profile
            monitoring             monitoring
            root-size              disk_size  g
            volume-type            disk_type
            open-port              open_ports
            request-spot-instance  spot
            spot-price             spot_price
            ssh-user               user
            ssh-keypath            key
            endpoint               endpoint
            """;

    private static final Pattern LAST_NUMBER = Pattern.compile("(\\d{1,9})\\D*$");

    private static final List<String> DISK_TYPES = List.of("gp2", "gp3", "io1", "io2", "sc1", "st1", "standard");

    static final Schema SCHEMA = CloudAccess.schema(
                    replacing("instance_type", TEXT, Values.text("t3.small"), "The EC2 instance type."),
                    replacing(
                            "image",
                            TEXT,
                            "An AMI ID, or a name pattern that selects the newest match. Default: Debian 13."),
                    replacing(
                            "image_owner",
                            TEXT,
                            "The AWS account that owns the AMIs to search. Default: Debian's, 136693071363."),
                    replacing("instance_profile", TEXT, "IAM instance profile, by name or ARN."),
                    replacing("spot", BOOL, "Whether to request a spot instance, which AWS may reclaim."),
                    replacing(
                            "spot_price",
                            TEXT,
                            "The maximum spot price in dollars per hour. Default: the on-demand price."),
                    replacing("monitoring", BOOL, "Whether to enable detailed (one-minute) monitoring."),
                    USER,
                    USER_DATA,
                    optional("tags", new Type.MapOf(TEXT, true), "Tags of the instance and its disks."),
                    required("region", TEXT, "Region, such as eu-central-1.").replacing(),
                    optional(
                            "zones",
                            new Type.ListOf(TEXT, true),
                            "Availability zones, such as [\"a\", \"b\", \"c\"]. New hosts are spread across them by name."),
                    replacing("vpc", TEXT, "The VPC. Default: the region's default VPC."),
                    replacing("subnet", TEXT, "The subnet, which also determines the zone and the VPC."),
                    replacing("public_address", BOOL, Values.bool(true), "Whether the instance gets a public address."),
                    replacing(
                            "endpoint",
                            TEXT,
                            "URL of the EC2 API, such as that of an emulator. Default: the region's endpoint."),
                    replacing("disk_size", SIZE, "Size of the root disk. Default: 16g, or the image's if larger."),
                    replacing("disk_type", new Type.OneOf(DISK_TYPES), "The EBS volume type. Default: gp3."),
                    replacing("disk_iops", WHOLE, "Provisioned IOPS, if the volume type supports them."),
                    replacing(
                            "disk_throughput",
                            WHOLE,
                            "Provisioned throughput in MiB/s, if the volume type supports it."),
                    replacing("disk_encrypted", BOOL, Values.bool(true), "Whether the disks are encrypted."),
                    replacing("disk_key", TEXT, "The KMS key that encrypts the disks. Default: the account's EBS key."),
                    replacing("data_size", SIZE, "Size of a separate disk for Docker's data."),
                    SSH_FROM,
                    optional(
                            "engine_from",
                            STRINGS,
                            "CIDR ranges that may connect to the engine's TLS port 2376. Default: none."),
                    OPEN_PORTS,
                    replacing(
                            "security_groups",
                            STRINGS,
                            "IDs or names of existing security groups, used unchanged instead of skep's own."),
                    replacing(
                            "extra_security_groups",
                            STRINGS,
                            "IDs or names of existing security groups, used unchanged in addition to skep's own."),
                    optional(
                            "reached_by",
                            new Type.OneOf(List.of("public", "private")),
                            "Which address skep connects to. Default: the public one, unless there is none or a jump host is set."),
                    optional("key", TEXT, "The SSH private key file. Default: a key that skep generates."))
            .withAliases("amazonec2-", MACHINE_FLAGS);

    private static final SpecReader<AwsSettings> READER = SpecReader.of(AwsSettings.class, SCHEMA);
    private static final SpecReader<AwsSettings> WITHOUT_DEFAULTS = SpecReader.of(AwsSettings.class);

    static AwsSettings of(Entries settings) {
        return READER.readKnownParts(settings);
    }

    /**
     * Reads the settings without the schema's defaults. A setting whose value is not known yet
     * stays empty, so that a check does not test the default in its place.
     */
    static AwsSettings known(Entries settings) {
        return WITHOUT_DEFAULTS.readKnownParts(settings);
    }

    /** Returns the full names of the zones, such as {@code eu-central-1a}. An empty list allows any zone. */
    List<String> zoneNames() {
        return zones.stream()
                .map(zone -> zone.length() == 1 ? region + zone : zone)
                .toList();
    }

    /**
     * Returns the zone for a host, based only on its name, so that an interrupted run makes the same choice again. Numbered
     * names, such as {@code manager-1} to {@code manager-3}, are assigned round-robin. Other names are hashed.
     *
     * @param zones the candidate zones; must not be empty
     */
    static String zoneOf(String hostName, List<String> zones) {
        Matcher matcher = LAST_NUMBER.matcher(hostName);
        long index = matcher.find() ? Long.parseLong(matcher.group(1)) : hash(hostName);
        return zones.get((int) (index % zones.size()));
    }

    private static long hash(String hostName) {
        CRC32 crc = new CRC32();
        crc.update(hostName.getBytes(StandardCharsets.UTF_8));
        return crc.getValue();
    }

    @Override
    public boolean usesPrivateAddress() {
        return reachedBy.map("private"::equals).orElseGet(CloudAccess.super::usesPrivateAddress);
    }

    /**
     * Checks settings that already match the schema and reports each problem in complete sentences. Makes no API requests
     * and skips values that are not known yet.
     */
    record Validator(Entries given, AwsSettings settings, List<String> problems) {

        private static final long GIB = 1L << 30;
        // EC2 allows 50 tags on a resource, and skep puts six on an instance.
        private static final int MAX_TAGS = 44;
        private static final int MAX_TAG_KEY = 128;
        private static final int MAX_TAG_VALUE = 256;

        Validator(Entries given) {
            this(given, AwsSettings.of(given), new ArrayList<>());
        }

        List<String> validate() {
            checkSshAccess();
            problems.addAll(settings.accessProblems());
            checkPlacement();
            checkDisks();

            String image = settings.image().orElse("");
            if (isSet(given, "image_owner") && image.startsWith("ami-")) {
                problems.add("image_owner applies only to a name pattern, but " + image
                        + " is an AMI ID. Remove image_owner.");
            }
            if (isSet(given, "spot_price") && !settings.spot()) {
                problems.add("spot_price applies only to spot instances. Set spot = true as well.");
            }
            checkTags();
            return problems;
        }

        private void checkTags() {
            Map<String, String> tags = settings.tags();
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
            boolean managesGroups = !isSet(given, "security_groups");

            if (managesGroups
                    && settings.publicAddress()
                    && !settings.usesTopologyJumpHost()
                    && !isSet(given, "ssh_from")) {
                problems.add(
                        "No address is allowed to connect by SSH, so skep could not log in. Set ssh_from = [\"ADDRESS/32\"]"
                                + " with your public IP address. Run `curl https://checkip.amazonaws.com` to find it.");
            }
            for (String setting : List.of("ssh_from", "engine_from", "open_ports")) {
                if (!managesGroups && isSet(given, setting)) {
                    problems.add(setting
                            + " has no effect with security_groups, because skep does not modify existing groups.");
                }
            }
        }

        private void checkPlacement() {
            String region = settings.region();
            for (String zone : settings.zones()) {
                if (zone.length() != 1 && !region.isEmpty() && !isSet(given, "endpoint") && !zone.startsWith(region)) {
                    problems.add("zones: \"" + zone + "\" is not in the region " + region
                            + ". Use a zone letter, such as \"a\".");
                }
            }
            if (isSet(given, "subnet") && (isSet(given, "zones") || isSet(given, "vpc"))) {
                problems.add("subnet determines the zone and the VPC. Set either subnet, or zones and vpc.");
            }
            if (settings.reachedBy().orElse("").equals("public") && !settings.publicAddress()) {
                problems.add(
                        "reached_by = \"public\" requires a public address, but public_address = false. Remove one of the two settings.");
            }
        }

        private void checkDisks() {
            checkSize("disk_size", settings.diskSize());
            checkSize("data_size", settings.dataSize());
            if (isSet(given, "disk_key") && !settings.diskEncrypted()) {
                problems.add("disk_key is set, but disk_encrypted = false. Remove one of the two settings.");
            }
        }

        private void checkSize(String setting, Optional<Long> size) {
            if (size.filter(bytes -> bytes < GIB || bytes % GIB != 0).isPresent()) {
                problems.add(setting + " must be a whole number of gibibytes, such as \"20g\".");
            }
        }
    }
}
