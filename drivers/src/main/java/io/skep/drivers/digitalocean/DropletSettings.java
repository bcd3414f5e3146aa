package io.skep.drivers.digitalocean;

import static io.skep.drivers.support.DriverSchemas.BOOL;
import static io.skep.drivers.support.DriverSchemas.STRINGS;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.replacing;
import static io.skep.plans.schema.Attribute.required;

import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.CloudPorts;
import io.skep.drivers.support.JumpHost;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The settings of a {@code driver "digitalocean"} block. */
record DropletSettings(
        String region,
        String size,
        String image,
        Optional<String> vpc,
        String user,
        Optional<Boolean> ipv6,
        Optional<Boolean> backups,
        Optional<Boolean> monitoring,
        Optional<String> userData,
        List<String> tags,
        List<String> sshKeys,
        List<String> sshFrom,
        List<String> openPorts,
        @Default("true") boolean publicAddress,
        @Default("22") int port,
        Optional<JumpHost> jump)
        implements CloudAccess {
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

    static final String SIZE = "size";
    /** The size to assume if none is configured or has been chosen from DigitalOcean's catalog. */
    static final String USUAL_SIZE = "s-1vcpu-2gb";

    static final int MAX_USER_DATA_BYTES = 64 * 1024;
    static final int MAX_TAG_LENGTH = 255;

    static final Schema SCHEMA = CloudAccess.schema(
                    required("region", TEXT, "Region, such as fra1.").replacing(),
                    replacing(
                            SIZE,
                            TEXT,
                            "Size of the Droplet. Default: the cheapest on offer with 2 GB and a disk of 50 GB."),
                    replacing("image", TEXT, Values.text("debian-13-x64"), "The image's slug or ID."),
                    replacing("vpc", TEXT, "The VPC's ID. Default: the region's default VPC."),
                    USER,
                    replacing("ipv6", BOOL, "Whether to enable IPv6."),
                    replacing("backups", BOOL, "Whether to enable DigitalOcean's backups."),
                    replacing("monitoring", BOOL, "Whether to install DigitalOcean's monitoring agent."),
                    USER_DATA,
                    replacing("tags", STRINGS, "Tags, in addition to skep's own."),
                    replacing(
                            "ssh_keys",
                            STRINGS,
                            "IDs or fingerprints of the account's SSH keys that may also log in as root."),
                    SSH_FROM,
                    OPEN_PORTS,
                    PUBLIC_ADDRESS)
            .withAliases("digitalocean-", MACHINE_FLAGS);

    private static final SpecReader<DropletSettings> READER = SpecReader.of(DropletSettings.class, SCHEMA);
    private static final SpecReader<DropletSettings> WITHOUT_DEFAULTS = SpecReader.of(DropletSettings.class);

    static DropletSettings of(Entries settings) {
        return READER.readKnownParts(
                Entries.NONE.with(SIZE, Values.text(USUAL_SIZE)).overlaidWith(settings));
    }

    /**
     * Reads the settings without the schema's defaults. A setting whose value is not known yet
     * stays empty, so that a check does not test the default in its place.
     */
    static DropletSettings known(Entries settings) {
        return WITHOUT_DEFAULTS.readKnownParts(settings);
    }

    List<String> problems(Entries given) {
        List<String> problems = accessProblems();
        if (lacksSshFrom(given) && !usesTopologyJumpHost()) {
            problems.add(
                    "No address is allowed to connect by SSH. Add a range, such as ssh_from = [\"198.51.100.7/32\"].");
        }
        if (!publicAddress && ipv6.orElse(false)) {
            problems.add(
                    "ipv6 gives a Droplet a public address, but public_address = false. Remove one of the two settings.");
        }
        for (String tag : tags) {
            if (!tag.matches("[A-Za-z0-9_:-]+") || tag.length() > MAX_TAG_LENGTH) {
                problems.add("tags: \"" + tag + "\" is not a valid tag. Use at most " + MAX_TAG_LENGTH
                        + " letters, digits, colons, dashes and underscores.");
            }
        }
        if (userData.orElse("").getBytes(StandardCharsets.UTF_8).length > MAX_USER_DATA_BYTES) {
            problems.add("user_data is larger than the 64 KiB that DigitalOcean allows. Shorten it.");
        }
        return problems;
    }

    /** Accepts every protocol but SCTP. Port 0 is valid too: DigitalOcean reads it as all ports. */
    @Override
    public boolean accepts(CloudPorts ports) {
        return !ports.protocol().equals("sctp");
    }
}
