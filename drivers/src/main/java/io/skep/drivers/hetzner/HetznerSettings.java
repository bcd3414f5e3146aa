package io.skep.drivers.hetzner;

import static io.skep.drivers.support.DriverSchemas.BOOL;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.isSet;
import static io.skep.drivers.support.DriverSchemas.replacing;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.drivers.CloudInit;
import io.skep.drivers.SshKey;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.CloudPorts;
import io.skep.drivers.support.JumpHost;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of a {@code driver "hetzner"} block. */
record HetznerSettings(
        String location,
        String serverType,
        String image,
        String user,
        String network,
        boolean spread,
        Map<String, String> labels,
        String userData,
        List<String> sshFrom,
        List<String> openPorts,
        @Default("true") boolean publicAddress,
        @Default("22") int port,
        Optional<JumpHost> jump)
        implements CloudAccess {
    static final String SERVER_TYPE = "server_type";
    /**
     * The server type to assume if none is configured or has been chosen from Hetzner's catalog.
     */
    static final String USUAL_TYPE = "cx23";

    private static final int MAX_USER_DATA = 32 * 1024;

    static final Schema SCHEMA = CloudAccess.schema(
            required("location", TEXT, "Location, such as fsn1.").replacing(),
            replacing(
                    SERVER_TYPE,
                    TEXT,
                    "The server type's name. Default: the cheapest x86 type on offer with 2 cores and 4 GB."),
            replacing("image", TEXT, Values.text("debian-13"), "The image's name or ID."),
            USER,
            replacing("network", TEXT, "The name of an existing private network. Default: one that skep creates."),
            replacing("spread", BOOL, "Whether to join a spread placement group of up to 10 servers."),
            optional("labels", new Type.MapOf(TEXT, false), "Labels, in addition to skep's own."),
            USER_DATA,
            SSH_FROM,
            OPEN_PORTS,
            PUBLIC_ADDRESS);

    private static final SpecReader<HetznerSettings> READER = SpecReader.of(HetznerSettings.class, SCHEMA);
    private static final SpecReader<HetznerSettings> WITHOUT_DEFAULTS = SpecReader.of(HetznerSettings.class);

    static HetznerSettings of(Entries settings) {
        return READER.readKnownParts(
                Entries.NONE.with(SERVER_TYPE, Values.text(USUAL_TYPE)).overlaidWith(settings));
    }

    /**
     * Reads the settings without the schema's defaults. A setting whose value is not known yet
     * stays empty, so that a check does not test the default in its place.
     */
    static HetznerSettings known(Entries settings) {
        return WITHOUT_DEFAULTS.readKnownParts(settings);
    }

    String cloudInit(String hostname, SshKey hostKey, String loginLine) {
        CloudInit cloudInit = new CloudInit(hostname, user, hostKey, loginLine);
        return userData.isEmpty() ? cloudInit.userData() : cloudInit.userData(userData);
    }

    static boolean isTooLarge(String userData) {
        return userData.getBytes(StandardCharsets.UTF_8).length > MAX_USER_DATA;
    }

    /** Returns the rules of the public interface. Swarm traffic uses the private network, which firewalls do not filter. */
    List<Map<String, Object>> firewallRules() {
        return openings().stream()
                .filter(opening -> !opening.sources().isEmpty())
                .map(opening -> Map.<String, Object>of(
                        "direction",
                        "in",
                        "protocol",
                        opening.ports().protocol(),
                        "port",
                        opening.ports().spelling(),
                        "source_ips",
                        opening.sources().stream()
                                .map(HetznerSettings::withoutHostBits)
                                .distinct()
                                .toList()))
                .distinct()
                .toList();
    }

    /**
     * Turns a range such as {@code 192.0.2.7/24} into {@code 192.0.2.0/24}, because Hetzner refuses
     * host bits.
     */
    private static String withoutHostBits(String range) {
        return Cidr.parseBlockOrAddress(range).map(Cidr::toCompressedString).orElse(range);
    }

    List<String> problems(Entries given) {
        List<String> problems = accessProblems();
        if (!publicAddress) {
            Stream.of("ssh_from", "open_ports")
                    .filter(name -> isSet(given, name))
                    .forEach(
                            name -> problems.add(
                                    name
                                            + " has no effect with public_address = false, because Hetzner's firewalls filter only public traffic. Remove it."));
        } else if ((lacksSshFrom(given) && jump.isEmpty()) || sshFrom.size() > 100) {
            problems.add("ssh_from needs 1 to 100 ranges, such as 198.51.100.7/32.");
        }
        if (openPorts.stream().map(CloudPorts::parse).distinct().count() > 49) {
            problems.add("open_ports has more than 49 entries, which a Hetzner firewall cannot hold. Use port ranges.");
        }
        if (!userData.isEmpty()) {
            SshKey sample = SshKey.generate("skep");
            if (isTooLarge(cloudInit("host", sample, sample.publicLine()))) {
                problems.add("user_data and skep's own exceed Hetzner's limit of 32 KiB. Shorten it.");
            }
        }
        labels.forEach((key, value) -> {
            if (key.startsWith(HetznerLabels.RESERVED_PREFIX)) {
                problems.add("labels: the key " + key + " is reserved for skep. Rename it.");
            } else if (key.isEmpty()
                    || !HetznerLabels.VALUE
                            .matcher(key.substring(key.indexOf('/') + 1))
                            .matches()
                    || !HetznerLabels.VALUE.matcher(value).matches()) {
                problems.add(
                        "labels: " + key
                                + " is invalid. Keys and values have up to 63 letters, digits, dots, hyphens and underscores, and start and end with a letter or digit.");
            }
        });
        return problems;
    }

    /** Also rejects a port number that starts with a zero, at either end of a range. */
    @Override
    public boolean accepts(CloudPorts ports) {
        return CloudAccess.super.accepts(ports) && !ports.spelling().matches("(.*-)?0.*");
    }
}
