package io.skep.drivers.openstack;

import static io.skep.drivers.support.DriverSchemas.BOOL;
import static io.skep.drivers.support.DriverSchemas.SIZE;
import static io.skep.drivers.support.DriverSchemas.STRINGS;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.WHOLE;
import static io.skep.drivers.support.DriverSchemas.isSet;
import static io.skep.drivers.support.DriverSchemas.replacing;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.drivers.CloudInit;
import io.skep.drivers.SshKey;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.JumpHost;
import io.skep.drivers.support.StoredSettings;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a {@code driver "openstack"} block.
 *
 * @param cpus the minimum number of CPUs
 * @param memory the minimum memory in bytes
 * @param diskSize the size of the boot volume in bytes; empty to boot from the flavor's own disk
 */
record OpenStackSettings(
        String image,
        Optional<String> flavor,
        @Default("1") long cpus,
        @Default("1") long memory,
        Optional<Long> diskSize,
        Optional<Boolean> configDrive,
        String user,
        Optional<String> userData,
        Map<String, String> metadata,
        Optional<String> authUrl,
        Optional<String> region,
        Optional<String> zone,
        Optional<String> network,
        Optional<String> floatingPool,
        List<String> sshFrom,
        List<String> openPorts,
        List<String> securityGroups,
        @Default("22") int port,
        Optional<JumpHost> jump)
        implements CloudAccess {
    private static final int MAX_USER_DATA = 65535;

    /** Maps Docker Machine's flags to the equivalent settings. */
    private static final String MACHINE_FLAGS = """
            auth-url           auth_url
            region             region
            image-id           image
            image-name         image
            flavor-id          flavor
            flavor-name        flavor
            net-id             network
            net-name           network
            availability-zone  zone
            floatingip-pool    floating_pool
            sec-groups         security_groups
            ssh-user           user
            config-drive       config_drive
            """;

    static final Schema SCHEMA = CloudAccess.schema(
                    required(
                                    "image",
                                    TEXT,
                                    "The image's ID, name, or a pattern such as \"debian-13*\" that selects the newest match.")
                            .replacing(),
                    replacing(
                            "flavor",
                            TEXT,
                            "The flavor's ID or name. Default: the smallest that satisfies cpus and memory."),
                    replacing("cpus", WHOLE, "Minimum number of CPUs, if flavor is not set."),
                    replacing("memory", SIZE, "Minimum memory, if flavor is not set."),
                    replacing("disk_size", SIZE, "Size of a volume to boot from. Default: the flavor's own disk."),
                    replacing(
                            "config_drive",
                            BOOL,
                            "Whether cloud-init reads a config drive instead of the metadata service."),
                    USER,
                    USER_DATA,
                    optional("metadata", new Type.MapOf(TEXT, true), "Server metadata, in addition to skep's own."),
                    replacing("auth_url", TEXT, "URL of Keystone. Default: OS_AUTH_URL."),
                    replacing("region", TEXT, "Region. Default: OS_REGION_NAME, or the only one."),
                    replacing("zone", TEXT, "Availability zone. Default: chosen by the cloud."),
                    replacing("network", TEXT, "The network's ID or name. Default: the project's only network."),
                    replacing(
                            "floating_pool",
                            TEXT,
                            "ID or name of the network to allocate a floating IP from. Default: no floating IP."),
                    SSH_FROM,
                    OPEN_PORTS,
                    optional(
                            "security_groups",
                            STRINGS,
                            "IDs or names of existing security groups, in addition to skep's own."))
            .withAliases("openstack-", MACHINE_FLAGS);

    static final StoredSettings STORED = new StoredSettings(SCHEMA);

    private static final SpecReader<OpenStackSettings> READER = SpecReader.of(OpenStackSettings.class, SCHEMA);

    static OpenStackSettings of(Entries settings) {
        return READER.readKnownParts(settings);
    }

    long memoryInMegabytes() {
        return Math.ceilDiv(memory, 1 << 20);
    }

    /** Returns the disk size rounded up to GiB, the unit in which volumes are created. */
    Optional<Long> diskInGigabytes() {
        return diskSize.map(bytes -> Math.ceilDiv(bytes, 1 << 30));
    }

    @Override
    public boolean publicAddress() {
        return floatingPool.isPresent();
    }

    @Override
    public List<String> anywhere() {
        return List.of("0.0.0.0/0");
    }

    @Override
    public boolean acceptsSource(String range) {
        return Cidr.parse(range).isPresent();
    }

    List<String> problems(Entries given) {
        List<String> problems = accessProblems();
        if (!isSet(given, "ssh_from") && !isSet(given, "security_groups") && !usesTopologyJumpHost()) {
            problems.add(
                    "No address is allowed to connect by SSH. Set ssh_from, such as ssh_from = [\"198.51.100.7/32\"],"
                            + " or list security_groups that allow SSH.");
        }
        if (isSet(given, "flavor") && (isSet(given, "cpus") || isSet(given, "memory"))) {
            problems.add("flavor determines cpus and memory. Set either flavor, or cpus and memory.");
        }
        addExceededLimits(given, problems);
        return problems;
    }

    /** Returns the complete user data in Base64, as Nova takes it. */
    String encodedUserData(CloudInit cloudInit) {
        String text = userData.map(cloudInit::userData).orElseGet(cloudInit::userData);
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private void addExceededLimits(Entries given, List<String> problems) {
        metadata.forEach((key, value) -> {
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
        STORED.encode(given).forEach((name, value) -> {
            if (isTooLong(value)) {
                problems.add(
                        name + " is longer than the 255 bytes that Nova allows in a server's metadata. Shorten it.");
            }
        });
        if (userData.isPresent()) {
            SshKey sample = SshKey.generate("host");
            if (encodedUserData(new CloudInit("host", user(), sample, sample.publicLine()))
                            .length()
                    > MAX_USER_DATA) {
                problems.add(
                        "user_data is too large. Nova allows " + MAX_USER_DATA
                                + " bytes in Base64, including skep's own cloud-config. Shorten it, or let it download the rest.");
            }
        }
    }

    private static boolean isTooLong(String value) {
        return value.getBytes(StandardCharsets.UTF_8).length > OpenStackMetadata.MAX_BYTES;
    }
}
