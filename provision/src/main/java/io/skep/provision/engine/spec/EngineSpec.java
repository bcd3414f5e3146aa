package io.skep.provision.engine.spec;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.image.RebuiltTags;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A typed view of an engine's spec or observed values, with the attributes' names, their schema, and the rules by which two specs
 * are merged and compared. The view holds sensitive values in clear, so steps store the {@link Entries} instead. Some attributes
 * have two components: the whole value, which is sent to the host, and the parts that skep itself reads.
 *
 * @param source where the engine comes from; if empty, an existing engine is accepted wherever it came from
 * @param bundle the raw {@code bundle} block; {@link #bundled} reads its fields
 * @param variables the known values in {@code environment}
 * @param knownOptions the entries of {@code options} that affect what skep itself does
 * @param listener the fields of {@code tls} that say where the engine listens and under which names
 * @param running in observed values, whether the engine runs; in a desired spec, always true
 * @param restartsFor the blocks of the host settings whose changes restart the engine or its host
 */
public record EngineSpec(
        MaybeKnown<String> version,
        MaybeKnown<EngineSource> source,
        Repository repository,
        SourceFile archive,
        SourceFile script,
        Entries bundle,
        MaybeKnown<OnFailure> onFailure,
        MaybeKnown<OnDestroy> onDestroy,
        MaybeKnown<String> patchLevel,
        @Default("needed") MaybeKnown<Reboot> reboot,
        MaybeKnown<String> storageDriver,
        PartlyKnown<List<String>> storageOpts,
        MaybeKnown<String> dataRoot,
        MaybeKnown<String> logDriver,
        PartlyKnown<Entries> environment,
        @Named("environment") PartlyKnown<SortedMap<String, String>> variables,
        Proxy proxy,
        PartlyKnown<Entries> options,
        @Named("options") PartlyKnown<KnownOptions> knownOptions,
        MaybeKnown<String> hardening,
        PartlyKnown<List<String>> preload,

        PartlyKnown<List<String>> users,

        @Named("rootless") MaybeKnown<String> rootlessUser,
        Optional<Entries> tls,
        @Named("tls") Listener listener,
        boolean running,
        List<String> restartsFor) {
    public static final String HARDENING = "hardening";
    public static final String OPTIONS = "options";
    public static final String ROOTLESS = "rootless";

    /** The attribute of an {@code engine} block that names a profile: settings that several engines share. */
    public static final String PROFILE = "profile";

    public static final String RUNNING = "running";

    /** The attribute that tells whether the packages are held at the spec's version. Only false is observed. */
    public static final String HELD = "held";

    /**
     * The attribute that is observed if an interrupted change can be finished only by a restart. It
     * makes the plan show that restart.
     */
    public static final String INTERRUPTED_CHANGE = "interrupted_change";

    /**
     * The attribute that is observed if local image archives have changed since the engine loaded
     * them. That is a change of the desired state, not drift. The attribute holds the archives'
     * content IDs, by their position in the observed {@code preload} list.
     */
    public static final String CHANGED_ARCHIVES = "changed_archives";

    public static final String RESTARTS_FOR = "restarts_for";
    public static final String VERSION = "version";
    public static final String PRELOAD = "preload";
    public static final String USERS = "users";
    public static final String ON_FAILURE = "on_failure";
    public static final String ON_DESTROY = "on_destroy";
    public static final String PATCH_LEVEL = "patch_level";
    public static final String REBOOT = "reboot";
    public static final String TLS = "tls";
    public static final String LISTEN = "listen";
    public static final String SANS = "sans";
    public static final String KEY_TYPE = "key_type";
    public static final String VALID = "valid";
    public static final String PEER = "peer";

    /** The field that skep adds to {@code tls}, so that a new value of {@code rotate} changes the engine. */
    public static final String ROTATION = "rotation";

    /** The field that skep adds to {@code tls} for the certificate's status, which should be valid. */
    public static final String CERTIFICATE = "certificate";

    public static final Value TRUE = Values.bool(true);

    /** The attributes that identify the engine's binaries. A change to any of them installs different ones. */
    public static final Set<String> INSTALL_ATTRIBUTES =
            Set.of(VERSION, EngineSource.ATTRIBUTE, EngineSource.ARCHIVE.keyword(), EngineSource.BUNDLE.keyword());

    /** Every other attribute is a setting, which skep writes into the engine's configuration files. */
    private static final Set<String> NON_SETTING_ATTRIBUTES = Set.of(
            VERSION,
            PRELOAD,
            RebuiltTags.ATTRIBUTE,
            USERS,
            ROOTLESS,
            RUNNING,
            HELD,
            INTERRUPTED_CHANGE,
            CHANGED_ARCHIVES,
            RESTARTS_FOR,
            ON_FAILURE,
            ON_DESTROY,
            PATCH_LEVEL,
            REBOOT,
            EngineSource.ATTRIBUTE,
            EngineSource.REPOSITORY,
            EngineSource.ARCHIVE.keyword(),
            EngineSource.BUNDLE.keyword(),
            EngineSource.SCRIPT.keyword());

    private static final Type STRING_LIST = new Type.ListOf(new Type.Text(), /* ordered= */ true);
    private static final Type UNORDERED_STRING_LIST = new Type.ListOf(new Type.Text(), /* ordered= */ false);
    private static final Type STRING_MAP = new Type.MapOf(new Type.Text(), /* shared= */ false);

    private static final Schema PROXY = Schema.of(
            optional("http", new Type.Text(), "The engine's HTTP_PROXY."),
            optional("https", new Type.Text(), "The engine's HTTPS_PROXY."),
            optional(
                    "no_proxy",
                    UNORDERED_STRING_LIST,
                    "The engine's NO_PROXY. Default: the host itself and private networks."));

    private static final Schema TLS_SCHEMA = Schema.of(
            optional(
                    LISTEN,
                    new Type.Text(),
                    "The address on which the engine accepts TLS clients, with a port if it is not 2376."),
            optional(
                    SANS,
                    UNORDERED_STRING_LIST,
                    "Subject alternative names, in addition to the host's own names and addresses."),
            optional(KEY_TYPE, new Type.OneOf(List.of("ec", "rsa")), "The type of the engine's key. Default: \"ec\"."),
            optional(VALID, new Type.Duration(), "The validity period of new server certificates. Default: \"8760h\"."),
            optional(
                    PEER,
                    new Type.Bool(),
                    "Whether the certificate is also a client certificate for other engines. Default: false."));

    /** The attributes and blocks of a profile. An engine's spec consists of these and the attributes that skep adds. */
    public static final Schema SCHEMA = Schema.of(
                    optional(
                            "version",
                            new Type.Text(),
                            "A version, a prefix (\"20.10\" matches 20.10.x) or a range (\"~> 28.5\", \">= 28\"). The packages are held at that version."),
                    optional(
                            EngineSource.ATTRIBUTE,
                            new Type.OneOf(EngineSource.keywords()),
                            "Where the engine is installed from. Default: \"distribution\"."),
                    optional(
                            ON_FAILURE,
                            new Type.OneOf(List.of("stop", "rollback")),
                            "The action to take if an engine upgrade fails: \"rollback\" reinstalls the previous one."),
                    optional(
                            ON_DESTROY,
                            new Type.OneOf(List.of("keep", "uninstall")),
                            "Whether to uninstall the engine when it is destroyed but its host is kept. Default: \"keep\"."),
                    optional(
                            PATCH_LEVEL,
                            new Type.Text(),
                            "Change this value, for example to today's date, to upgrade the system's other packages."),
                    optional(
                            REBOOT,
                            new Type.OneOf(List.of("needed", "always", "never")),
                            "Whether to reboot after a patch_level upgrade. Default: \"needed\"."),
                    optional("storage_driver", new Type.Text(), "The storage driver, such as \"overlay2\"."),
                    optional("storage_opts", STRING_LIST, "Options of the storage driver, each \"name=value\"."),
                    optional("data_root", new Type.Text(), "The directory for images, containers and volumes."),
                    optional("labels", new Type.MapOf(new Type.Text(), /* shared= */ true), "Labels of the engine."),
                    optional(
                            "registry_mirrors",
                            STRING_LIST,
                            "Mirrors of Docker Hub, in the order in which they are tried."),
                    optional(
                            "insecure_registries",
                            UNORDERED_STRING_LIST,
                            "Registries that may use HTTP or an untrusted certificate."),
                    optional("log_driver", new Type.Text(), "The default log driver for containers."),
                    optional("log_opts", STRING_MAP, "Options of the log driver."),
                    optional("environment", STRING_MAP, "Environment variables of the engine."),
                    optional(
                            "options",
                            new Type.MapOf(new Type.Anything(), /* shared= */ false),
                            "Any other daemon.json settings, under their own names."),
                    optional(
                            HARDENING,
                            new Type.OneOf(List.of("cis")),
                            "\"cis\" applies the CIS Docker Benchmark settings that are compatible with a swarm. Explicit options take precedence."),
                    optional(
                            "preload",
                            UNORDERED_STRING_LIST,
                            "Image archives to load, relative to the topology's directory."),
                    optional(
                            USERS,
                            UNORDERED_STRING_LIST,
                            "Users to add to the docker group. This gives them root access to the host."),
                    optional(
                            ROOTLESS,
                            new Type.Text(),
                            "Run the engine in rootless mode as this user. Not possible in a swarm."))
            .withBlock(
                    EngineSource.REPOSITORY,
                    /* required= */ false,
                    /* repeated= */ false,
                    EngineSource.REPOSITORY_SCHEMA)
            .withBlock(
                    EngineSource.ARCHIVE.keyword(),
                    /* required= */ false,
                    /* repeated= */ false,
                    EngineSource.FILE_SCHEMA)
            .withBlock(
                    EngineSource.BUNDLE.keyword(),
                    /* required= */ false,
                    /* repeated= */ false,
                    EngineSource.BUNDLE_SCHEMA)
            .withBlock(
                    EngineSource.SCRIPT.keyword(),
                    /* required= */ false,
                    /* repeated= */ false,
                    EngineSource.FILE_SCHEMA)
            .withBlock("proxy", /* required= */ false, /* repeated= */ false, PROXY)
            .withBlock(PruneSpec.BLOCK, /* required= */ false, /* repeated= */ false, PruneSpec.SCHEMA)
            .withBlock(TLS, /* required= */ false, /* repeated= */ false, TLS_SCHEMA);

    private static final SpecReader<EngineSpec> READER = SpecReader.of(
            EngineSpec.class,
            SCHEMA.withAttributes(
                    List.of(optional(RUNNING, new Type.Bool(), ""), optional(RESTARTS_FOR, STRING_LIST, ""))));

    /** The spec that sets nothing. */
    public static final EngineSpec NONE = of(Entries.NONE);

    public enum OnFailure {
        STOP,
        ROLLBACK
    }

    public enum OnDestroy {
        KEEP,
        UNINSTALL
    }

    public enum Reboot {
        NEEDED,
        ALWAYS,
        NEVER
    }

    public record Repository(
            @Default("stable") MaybeKnown<String> channel, MaybeKnown<String> url, MaybeKnown<String> fingerprint) {}

    public record SourceFile(MaybeKnown<String> file, MaybeKnown<String> url, MaybeKnown<String> sha256) {}

    public record Proxy(
            MaybeKnown<String> http,
            MaybeKnown<String> https,
            PartlyKnown<List<String>> noProxy,
            @Named("no_proxy") Value rawNoProxy) {}

    public record Listener(MaybeKnown<String> listen, PartlyKnown<List<String>> sans) {}

    public record KnownOptions(
            @Named("live-restore") MaybeKnown<Boolean> liveRestore,
            @Default("true") MaybeKnown<Boolean> iptables,
            @Default("true") MaybeKnown<Boolean> ip6tables,
            @Named(FirewallBackend.KEY) MaybeKnown<String> firewallBackend,
            PartlyKnown<Features> features) {}

    public record Features(@Named("containerd-snapshotter") MaybeKnown<Boolean> containerdSnapshotter) {}

    /**
     * The {@code bundle} block. The user sets only {@code file}, and planning adds the rest from
     * the bundle.
     *
     * @param archive the name of the bundle's engine, if that is an archive of static binaries
     * @param packages the name of the bundle's engine, if that is a set of Debian packages
     * @param sha256 the checksum of the bundle's engine
     */
    public record BundleBlock(
            MaybeKnown<String> file, Optional<String> archive, Optional<String> packages, Optional<String> sha256) {
        private static final SpecReader<BundleBlock> READER = SpecReader.of(BundleBlock.class);
    }

    public static EngineSpec of(Entries values) {
        return READER.read(values);
    }

    public BundleBlock bundled() {
        return BundleBlock.READER.read(bundle);
    }

    /** Returns the source to install from. */
    public EngineSource sourceOrDefault() {
        return source.known().orElse(EngineSource.DISTRIBUTION);
    }

    /** Returns whether the spec names this source. */
    public boolean comesFrom(EngineSource candidate) {
        return source.is(candidate);
    }

    /**
     * Returns whether a version satisfies the spec. If the spec sets no version, every version
     * does.
     */
    public boolean allowsVersion(String actual) {
        return version.known()
                .map(constraint -> EngineVersion.matches(constraint, actual))
                .orElse(true);
    }

    /** Returns whether the spec sets {@code rootless}, even if the value is not known yet. */
    public boolean isRootless() {
        return rootlessUser.isSet();
    }

    /** Returns whether {@code preload} lists an archive, or has parts that are still unknown. */
    public boolean mayPreload() {
        return !preload.known().isEmpty() || !preload.isComplete();
    }

    /** Returns whether a failed version change is rolled back to the previous version. */
    public boolean rollsBack() {
        return onFailure.is(OnFailure.ROLLBACK);
    }

    /** Returns the TLS listen address of a fully resolved spec, if it has one. */
    public Optional<ListenAddress> listenAddress() {
        return listener.listen().known().flatMap(ListenAddress::parse);
    }

    /** Returns the settings of {@code before} that {@code after} no longer has, which must be removed from the host. */
    public static Entries removedSettings(Entries before, Entries after) {
        TreeMap<String, Value> removed = new TreeMap<>();
        before.entries().forEach((name, value) -> {
            if (NON_SETTING_ATTRIBUTES.contains(name)) {
                return;
            }
            if (value instanceof Entries map) {
                Entries removedKeys = Parts.withoutKeys(
                        map, key -> Values.entriesOf(after, name).entries().containsKey(key));
                if (!removedKeys.equals(Entries.NONE)) {
                    removed.put(name, removedKeys);
                }
            } else if (after.get(name) instanceof Nothing && !(value instanceof Nothing)) {
                removed.put(name, value);
            }
        });
        return new Entries(removed);
    }

    /** Returns the union of two specs, with maps merged by key. Values in {@code overrides} take precedence. */
    public static Entries union(Entries defaults, Entries overrides) {
        TreeMap<String, Value> result = new TreeMap<>(defaults.entries());
        overrides.entries().forEach((name, value) -> result.put(name, merge(defaults.get(name), value)));
        return new Entries(result);
    }

    /**
     * Returns {@code override}, or {@code profile} if the override is unset. Two maps are merged by
     * key.
     */
    public static Value merge(Value profile, Value override) {
        if (override instanceof Nothing) {
            return profile;
        }
        return override instanceof Entries overrides && profile instanceof Entries defaults
                ? defaults.overlaidWith(overrides)
                : override;
    }
}
