package io.skep.plans.resource;

import java.util.Set;

/**
 * The kinds that modules refer to across their borders, as addresses and stored files name them. A kind that only its own
 * module knows keeps its name beside its type.
 */
public final class Kinds {
    public static final String HOST = "host";
    public static final String ENGINE = "engine";
    public static final String ARCHIVE = "archive";
    public static final String FIREWALL = "firewall";
    public static final String SWARM_FIREWALL = "swarm_firewall";
    public static final String PACKAGE = "package";
    public static final String RESTIC = "restic";
    public static final String USER = "user";
    public static final String FILE = "file";
    public static final String UNIT = "unit";
    public static final String LINK = "link";
    public static final String DOWNLOAD = "download";
    public static final String DIRECTORY = "directory";
    public static final String MOUNT = "mount";
    public static final String WIREGUARD = "wireguard";
    public static final String SWARM = "swarm";
    public static final String NODE = "node";
    public static final String LEGACY_SWARM = "legacy_swarm";
    public static final String NETWORK = "network";
    public static final String CONFIG_NETWORK = "config_network";
    public static final String VOLUME = "volume";
    public static final String BACKUP = "backup";

    public static final String SECRET = "secret";
    public static final String CONFIG = "config";
    public static final String IMAGE = "image";

    public static final String NODE_IMAGES = "node_images";
    public static final String SERVICE = "service";
    public static final String JOB_TIMERS = "job_timers";

    /** The user data and keys of a machine that a provider creates. */
    public static final String CLOUD_INIT = "cloud_init";

    /** A provider configuration, named {@code aws} or {@code aws.ALIAS}. */
    public static final String PROVIDER = "provider";

    /** A data source, named {@code TYPE.NAME}. */
    public static final String DATA = "data";

    /** No resource: the validation of a variable has such an address while it waits for a value. */
    public static final String VARIABLE = "var";

    /** The one resource type that serves all kinds for which {@link #isProviderResource} holds. No address has it. */
    public static final String RESOURCE = "resource";

    private static final Set<String> OWN_WITH_UNDERSCORE = Set.of(
            LEGACY_SWARM, JOB_TIMERS, CLOUD_INIT, CONFIG_NETWORK, NODE_IMAGES, SWARM_FIREWALL, "firewall_member");

    private Kinds() {}

    /** Returns whether a kind is a provider's resource type, whose name is the provider's, an underscore and more. */
    public static boolean isProviderResource(String kind) {
        return kind.indexOf('_') > 0 && !OWN_WITH_UNDERSCORE.contains(kind);
    }

    /** Returns whether a kind is a host setting that may give its host a network interface or an address. */
    public static boolean mayAddInterface(String kind) {
        return Set.of(UNIT, "command", "line", FILE, WIREGUARD).contains(kind);
    }

    /** Returns whether a resource may move from one kind to the other. Only providers convert between types. */
    public static boolean canMove(String from, String to) {
        return from.equals(to) || (isProviderResource(from) && isProviderResource(to));
    }

    /** Returns whether a kind is a provider's resource, data source or configuration. */
    public static boolean isFromProvider(String kind) {
        return isPassive(kind) || isProviderResource(kind);
    }

    /** Returns whether a provider's type is a disk, or attaches one. Only its name tells. */
    public static boolean isStorage(String kind) {
        return kind.matches(".*_(volume|disk|storage)(_.*)?");
    }

    /** Returns whether a provider's type is a reserved public address, or assigns one. Only its name tells. */
    public static boolean bindsAddress(String kind) {
        return kind.matches(".*_(eip|floating_?ip|reserved_ip)(_.*)?");
    }

    /** Returns whether a provider's type exists only in the state or on the user's machine, as triggers and inventories do. */
    public static boolean isLocal(String kind) {
        return kind.matches("(terraform|null|local|random|time|tls|template|archive|ansible)_.*");
    }

    /** Returns whether a kind stands for nothing that skep creates. It enters and leaves the state without a change. */
    public static boolean isPassive(String kind) {
        return kind.equals(PROVIDER) || kind.equals(DATA);
    }
}
