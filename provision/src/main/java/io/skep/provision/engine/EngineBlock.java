package io.skep.provision.engine;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.NestedBlockType;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.Hardening;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.KnownBadVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * Defines the schema of the {@code engine} block inside a host, and of the profiles ({@code engine "small" { ... }})
 * that such blocks refer to. A profile does not create a resource.
 */
public final class EngineBlock implements BlockType {

    private static final Type STRING_LIST = new Type.ListOf(new Type.Text(), true);
    private static final Type UNORDERED_STRING_LIST = new Type.ListOf(new Type.Text(), false);
    private static final Type STRING_MAP = new Type.MapOf(new Type.Text(), false);

    private static final Schema PROXY = Schema.of(
            optional("http", new Type.Text(), "The engine's HTTP_PROXY."),
            optional("https", new Type.Text(), "The engine's HTTPS_PROXY."),
            optional(
                    "no_proxy",
                    UNORDERED_STRING_LIST,
                    "The engine's NO_PROXY. Default: the host itself and private networks."));

    private static final Schema TLS = Schema.of(
            optional(
                    EngineSpec.LISTEN,
                    new Type.Text(),
                    "The address on which the engine accepts TLS clients, with a port if it is not 2376."),
            optional(
                    EngineSpec.SANS,
                    UNORDERED_STRING_LIST,
                    "Subject alternative names, in addition to the host's own names and addresses."),
            optional(
                    EngineSpec.KEY_TYPE,
                    new Type.OneOf(List.of("ec", "rsa")),
                    "The type of the engine's key. Default: \"ec\"."),
            optional(
                    EngineSpec.VALID,
                    new Type.Duration(),
                    "The validity period of new server certificates. Default: \"8760h\"."),
            optional(
                    EngineSpec.PEER,
                    new Type.Bool(),
                    "Whether the certificate is also a client certificate for other engines. Default: false."));

    /** The attributes and blocks of a profile. An engine's spec consists of these and the attributes that skep adds. */
    static final Schema SETTINGS = Schema.of(
                    optional(
                            "version",
                            new Type.Text(),
                            "A version, a prefix (\"20.10\" matches 20.10.x) or a range (\"~> 28.5\"). The packages are held at that version."),
                    optional(
                            EngineSource.ATTRIBUTE,
                            new Type.OneOf(EngineSource.keywords()),
                            "Where the engine is installed from. Default: \"distribution\"."),
                    optional(
                            EngineSpec.ON_FAILURE,
                            new Type.OneOf(List.of("stop", EngineSpec.ROLLBACK)),
                            "The action to take if an engine upgrade fails: \"rollback\" reinstalls the previous one."),
                    optional(
                            EngineSpec.ON_DESTROY,
                            new Type.OneOf(List.of("keep", EngineSpec.UNINSTALL)),
                            "Whether to uninstall the engine when it is destroyed but its host is kept. Default: \"keep\"."),
                    optional(
                            EngineSpec.PATCH_LEVEL,
                            new Type.Text(),
                            "Change this value, for example to today's date, to upgrade the system's other packages."),
                    optional(
                            EngineSpec.REBOOT,
                            new Type.OneOf(List.of("needed", "always", "never")),
                            "Whether to reboot after a patch_level upgrade. Default: \"needed\"."),
                    optional("storage_driver", new Type.Text(), "The storage driver, such as \"overlay2\"."),
                    optional("storage_opts", STRING_LIST, "Options of the storage driver, each \"name=value\"."),
                    optional("data_root", new Type.Text(), "The directory for images, containers and volumes."),
                    optional("labels", new Type.MapOf(new Type.Text(), true), "Labels of the engine."),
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
                            new Type.MapOf(new Type.Anything(), false),
                            "Any other daemon.json settings, under their own names."),
                    optional(
                            Hardening.ATTRIBUTE,
                            new Type.OneOf(List.of(Hardening.CIS)),
                            "\"cis\" applies the CIS Docker Benchmark settings that are compatible with a swarm. Explicit options take precedence."),
                    optional(
                            "preload",
                            UNORDERED_STRING_LIST,
                            "Image archives to load, relative to the topology's directory."),
                    optional(
                            EngineSpec.USERS,
                            UNORDERED_STRING_LIST,
                            "Users to add to the docker group. This gives them root access to the host."),
                    optional(
                            EngineSpec.ROOTLESS,
                            new Type.Text(),
                            "Run the engine in rootless mode as this user. Not possible in a swarm."))
            .withBlock(EngineSource.REPOSITORY, false, false, EngineSource.REPOSITORY_SCHEMA)
            .withBlock(EngineSource.ARCHIVE.keyword(), false, false, EngineSource.FILE_SCHEMA)
            .withBlock(EngineSource.BUNDLE.keyword(), false, false, EngineSource.BUNDLE_SCHEMA)
            .withBlock(EngineSource.SCRIPT.keyword(), false, false, EngineSource.FILE_SCHEMA)
            .withBlock("proxy", false, false, PROXY)
            .withBlock(EngineSpec.TLS, false, false, TLS);

    private static final Attribute PROFILE = optional(
            EngineSpec.PROFILE,
            new Type.Anything(),
            "An engine profile (engine.NAME) that provides defaults for unset fields.");

    private static final Attribute RUNNING =
            Attribute.defaulted(EngineSpec.RUNNING, new Type.Bool(), EngineSpec.TRUE, "Whether the engine is running.");

    /** The schema of the block inside a host. */
    public static final Schema HOST_BLOCK_SCHEMA = settingsWith(PROFILE);

    /** The schema of the resource. */
    static final Schema RESOURCE_SCHEMA = settingsWith(RUNNING);

    /** The block inside a host. */
    public static final NestedBlockType IN_HOST = new NestedBlockType() {
        @Override
        public String name() {
            return EngineType.KIND;
        }

        @Override
        public Schema schema() {
            return HOST_BLOCK_SCHEMA;
        }

        @Override
        public Resource resource(EvaluatedBlock host, Entries body) {
            Resource engine = EngineType.resource(
                    host.address(),
                    body,
                    host.dependencies(),
                    range(host),
                    range(host, EngineSpec.VERSION),
                    host.diagnostics());
            if (host.body().get(Kinds.SWARM) instanceof Entries) {
                EngineType.validateSwarmMember(engine, range(host, "options"), host.diagnostics());
            }
            return engine;
        }
    };

    private static Schema settingsWith(Attribute attribute) {
        List<Attribute> attributes = new ArrayList<>(SETTINGS.attributes());
        attributes.add(attribute);
        return new Schema(attributes, SETTINGS.blocks());
    }

    @Override
    public String name() {
        return EngineType.KIND;
    }

    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return SETTINGS;
    }

    @Override
    public List<String> outputs() {
        return List.of();
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        EngineSpecReader.validate(block.body())
                .forEach(problem -> block.diagnostics()
                        .error("Invalid engine settings", block.address() + ": " + problem + ".", block.range()));
        SourceRange version = block.sourceRanges().getOrDefault(EngineSpec.VERSION, block.range());
        KnownBadVersion.warning(block.address(), block.body(), version).ifPresent(block.diagnostics()::add);
        return List.of();
    }
}
