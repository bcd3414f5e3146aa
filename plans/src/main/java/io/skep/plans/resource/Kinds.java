package io.skep.plans.resource;

/**
 * The kinds that modules refer to across their borders, as addresses and stored files name them. A kind that only its own
 * module knows keeps its name beside its type.
 */
public final class Kinds {
    public static final String HOST = "host";
    public static final String ENGINE = "engine";
    public static final String ARCHIVE = "archive";
    public static final String FIREWALL = "firewall";
    public static final String PACKAGE = "package";
    public static final String USER = "user";
    public static final String FILE = "file";
    public static final String DIRECTORY = "directory";
    public static final String MOUNT = "mount";
    public static final String SWARM = "swarm";
    public static final String NODE = "node";
    public static final String LEGACY_SWARM = "legacy_swarm";
    public static final String NETWORK = "network";
    public static final String VOLUME = "volume";
    public static final String BACKUP = "backup";
    public static final String SECRET = "secret";
    public static final String CONFIG = "config";
    public static final String IMAGE = "image";
    public static final String SERVICE = "service";
    public static final String JOB_TIMERS = "job_timers";

    private Kinds() {}
}
