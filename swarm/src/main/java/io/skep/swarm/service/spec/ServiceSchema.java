package io.skep.swarm.service.spec;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.Ping;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The schema of the {@code service} block. */
public final class ServiceSchema {
    /** An observed value that only a service has which {@code skep rollback} has taken back. */
    public static final String ROLLED_BACK = "rolled_back";

    /** An observed value that only a service has which an interrupted run has left stopped between its old and its new tasks. */
    public static final String STOPPED = "stopped";

    private static final Type TEXT = new Type.Text();
    private static final Type INTEGER = new Type.Number(/* whole= */ true);
    private static final Type DURATION = new Type.Duration();
    private static final Type TEXTS = new Type.ListOf(TEXT, /* ordered= */ true);
    private static final Value NO_ITEMS = Values.texts(List.of());

    /** The attributes that each map to a single field of the Engine API's service spec. */
    static final FieldTable FIELDS = ContainerFields.TABLE.concat(TaskFields.TABLE);

    static final Schema NETWORK = Schema.of(
            required("source", new Type.Reference(Kinds.NETWORK), "The network to attach: network.NAME.")
                    .neededToPlan(),
            defaulted(
                    "aliases",
                    new Type.ListOf(TEXT, /* ordered= */ false),
                    NO_ITEMS,
                    "Additional DNS names of the service on this network."),
            defaulted(
                    "options",
                    new Type.MapOf(TEXT, /* shared= */ false),
                    Entries.NONE,
                    "Options of the network's driver."));

    static final Schema PORT = Schema.of(
            required("target", INTEGER, "The port the container listens on."),
            optional("published", INTEGER, "The port published on the nodes. Default: chosen by the swarm."),
            defaulted("protocol", oneOf("tcp", "udp", "sctp"), Values.text("tcp"), "The protocol."),
            defaulted(
                    "mode",
                    oneOf("ingress", "host"),
                    Values.text("ingress"),
                    "The publish mode: on every node via the routing mesh (ingress), or only where a task runs (host)."));

    private static final Type MODE = new Type.Form("[0-7]{3,4}", "octal digits such as \"0440\"");

    static final Schema SECRET_FILE = fileSchema(Kinds.SECRET, "/run/secrets/NAME");

    private static Schema fileSchema(String kind, String defaultPath) {
        return Schema.of(
                required("source", new Type.Reference(kind), "The source of the file's content: " + kind + ".NAME.")
                        .neededToPlan(),
                optional("target", TEXT, "The file's path in the container. Default: " + defaultPath + "."),
                defaulted("uid", TEXT, Values.text("0"), "The user ID of the file's owner."),
                defaulted("gid", TEXT, Values.text("0"), "The file's group ID."),
                defaulted("mode", MODE, Values.text("0444"), "The file's permissions, in octal."));
    }

    private static final Schema HEALTH = Schema.of(
            required("command", TEXTS, "The health check's command. Its first element may be CMD-SHELL or NONE."),
            optional("interval", DURATION, "The time between health checks."),
            optional("timeout", DURATION, "The maximum time that one health check may run."),
            optional("retries", INTEGER, "How many consecutive failures make the task unhealthy."),
            optional("start_period", DURATION, "The start-up time during which failures do not count."));

    private static final Schema RESTART = Schema.of(
            defaulted(
                    "condition",
                    oneOf("any", "on-failure", "none"),
                    Values.text("any"),
                    "The condition under which a task is restarted."),
            optional("delay", DURATION, "The delay between restart attempts."),
            optional("max_attempts", INTEGER, "The maximum number of restarts."),
            optional("window", DURATION, "The period within which max_attempts is counted."));

    private static final Schema LOG = Schema.of(
            required("driver", TEXT, "The log driver."),
            defaulted(
                    "options", new Type.MapOf(TEXT, /* shared= */ false), Entries.NONE, "Options of the log driver."));

    /** Its default is that of {@link FailureAction}. */
    private static final Attribute UPDATE_FAILURE = optional(
            "failure_action",
            oneOf("pause", "continue", "rollback"),
            "What to do when the update fails. Default: \"rollback\".");

    private static final Attribute ROLLBACK_FAILURE = defaulted(
            "failure_action", oneOf("pause", "continue"), Values.text("pause"), "What to do when tasks fail.");

    /** An attribute of the {@code service} and {@code stack} blocks that is no part of a service's planned spec. */
    public static final String KEEP_IMAGE = "keep_image";

    public static final Schema SCHEMA = Schema.of(
                    required("image", TEXT, "The container image."),
                    defaulted(
                            "resolve_image",
                            new Type.OneOf(ImagePolicy.NAMES),
                            Values.text("changed"),
                            "When to resolve the image's tag to a digest: when the image changes, on every plan, or never."),
                    defaulted(
                            "registry_auth",
                            new Type.Bool(),
                            Values.bool(true),
                            "Whether to send the registry credentials from Docker's config to the swarm."),
                    defaulted("env", new Type.MapOf(TEXT, /* shared= */ false), Entries.NONE, "Environment variables."),
                    defaulted(
                                    "mode",
                                    oneOf("replicated", "global", "replicated-job", "global-job"),
                                    Values.text("replicated"),
                                    "The service mode: a fixed number of tasks (replicated) or one per node (global). Jobs run to completion.")
                            .replacing(),
                    defaulted("replicas", INTEGER, Values.number(1), "The number of tasks of a replicated service."),
                    optional("max_concurrent", INTEGER, "How many tasks of a replicated job run at once. Default: 1.")
                            .since("1.41"),
                    optional(
                            "schedule",
                            TEXT,
                            "When to run a job, in cron syntax. Apply does not run a job that has one."),
                    optional(
                            "time_zone",
                            TEXT,
                            "The schedule's time zone, such as \"Europe/Berlin\". Default: \"UTC\"."),
                    defaulted(
                            "networks",
                            new Type.ListOf(new Type.Reference(Kinds.NETWORK), /* ordered= */ false),
                            NO_ITEMS,
                            "The networks to attach."),
                    defaulted(
                            "endpoint_mode",
                            oneOf("vip", "dnsrr"),
                            Values.text("vip"),
                            "Whether the service's name resolves to a virtual IP (vip) or to its tasks (dnsrr)."),
                    defaulted(
                            "labels", new Type.MapOf(TEXT, /* shared= */ true), Entries.NONE, "Labels of the service."),
                    defaulted(
                            "wait",
                            DURATION,
                            Values.text("5m"),
                            "How long apply waits for a rollout that makes no progress."))
            .withAttributes(FIELDS.attributesOf(""))
            .withBlock("port", /* required= */ false, /* repeated= */ true, PORT)
            .withBlock("mount", /* required= */ false, /* repeated= */ true, MountFields.SCHEMA)
            .withBlock("network", /* required= */ false, /* repeated= */ true, NETWORK)
            .withBlock("secret", /* required= */ false, /* repeated= */ true, SECRET_FILE)
            .withBlock("config", /* required= */ false, /* repeated= */ true, fileSchema(Kinds.CONFIG, "/NAME"))
            .withBlock("update", /* required= */ false, /* repeated= */ false, rolloutSchema("5s", UPDATE_FAILURE))
            .withBlock("rollback", /* required= */ false, /* repeated= */ false, rolloutSchema("5s", ROLLBACK_FAILURE))
            .withBlock("restart", /* required= */ false, /* repeated= */ false, RESTART)
            .withBlock(
                    "health",
                    /* required= */ false,
                    /* repeated= */ false,
                    HEALTH.withAttributes(FIELDS.attributesOf("health")))
            .withBlock("dns", /* required= */ false, /* repeated= */ false, blockSchema("dns"))
            .withBlock(
                    "resources",
                    /* required= */ false,
                    /* repeated= */ false,
                    Schema.EMPTY
                            .withBlock(
                                    "limits",
                                    /* required= */ false,
                                    /* repeated= */ false,
                                    blockSchema("resources.limits"))
                            .withBlock(
                                    "reservations",
                                    /* required= */ false,
                                    /* repeated= */ false,
                                    blockSchema("resources.reservations")))
            .withBlock(
                    "privileges",
                    /* required= */ false,
                    /* repeated= */ false,
                    blockSchema("privileges")
                            .withBlock(
                                    "seccomp",
                                    /* required= */ false,
                                    /* repeated= */ false,
                                    blockSchema("privileges.seccomp"))
                            .withBlock(
                                    "selinux",
                                    /* required= */ false,
                                    /* repeated= */ false,
                                    blockSchema("privileges.selinux"))
                            .withBlock(
                                    "credential_spec",
                                    /* required= */ false,
                                    /* repeated= */ false,
                                    blockSchema("privileges.credential_spec")
                                            .withAttributes(List.of(FileMapper.CREDENTIAL_CONFIG))))
            .withBlock("log", /* required= */ false, /* repeated= */ false, LOG)
            .withBlock(Ping.BLOCK, /* required= */ false, /* repeated= */ false, Ping.SCHEMA);

    /**
     * The {@code update} block of a stack. It monitors for longer than Swarm does, because many Compose files have no health
     * check, and an application may need some seconds to find out that it cannot run.
     */
    public static final Schema STACK_UPDATE = rolloutSchema("30s", UPDATE_FAILURE);

    /** The attributes that only tell skep what to do. The swarm does not store them. */
    static final List<String> NOT_STORED = List.of(Ping.BLOCK, "wait", "resolve_image", "registry_auth");

    /** The attributes that {@link ServiceDocument} itself writes outside the task template and the endpoint. */
    private static final List<String> SERVICE_LEVEL =
            List.of("replicas", "max_concurrent", "labels", "schedule", "time_zone");

    /**
     * The JSON pointers of the objects that nested blocks map to. If any attribute of a block is deleted, {@link
     * RemovedFields} clears its fields, and the attributes that remain in the spec are written again.
     */
    private static final Map<String, String> BLOCK_POINTERS = Map.ofEntries(
            Map.entry("health", "/TaskTemplate/ContainerSpec/Healthcheck"),
            Map.entry("dns", "/TaskTemplate/ContainerSpec/DNSConfig"),
            Map.entry("privileges", "/TaskTemplate/ContainerSpec/Privileges"),
            Map.entry("restart", "/TaskTemplate/RestartPolicy"),
            Map.entry("resources", "/TaskTemplate/Resources"),
            Map.entry("log", "/TaskTemplate/LogDriver"),
            Map.entry("update", "/UpdateConfig"),
            Map.entry("rollback", "/RollbackConfig"));

    private ServiceSchema() {}

    /** Returns where an attribute or block is in the Engine API's service spec, if it is in one place. */
    static Optional<String> pointerOf(String attribute) {
        return Optional.ofNullable(BLOCK_POINTERS.get(attribute)).or(() -> FIELDS.pointerOf(attribute));
    }

    /**
     * Returns whether the swarm can change an attribute or block without replacing tasks. That is the case for
     * everything outside the task template and the endpoint.
     */
    public static boolean leavesTasksAlone(String attribute) {
        return pointerOf(attribute)
                .map(pointer -> !pointer.startsWith("/TaskTemplate/") && !pointer.startsWith("/EndpointSpec/"))
                .orElse(NOT_STORED.contains(attribute)
                        || SERVICE_LEVEL.contains(attribute)
                        || attribute.equals(ROLLED_BACK)
                        || attribute.equals(STOPPED));
    }

    /** Returns whether a change of this attribute alone replaces only the tasks on nodes that break the new constraints. */
    public static boolean isPlacement(String attribute) {
        return pointerOf(attribute).orElse("").startsWith("/TaskTemplate/Placement/");
    }

    private static Schema blockSchema(String block) {
        return Schema.EMPTY.withAttributes(FIELDS.attributesOf(block));
    }

    private static Schema rolloutSchema(String monitor, Attribute failureAction) {
        List<Attribute> attributes = List.of(
                defaulted("parallelism", INTEGER, Values.number(1), "How many tasks to update at once; 0 for all."),
                defaulted("delay", DURATION, Values.text("0s"), "The delay between batches of tasks."),
                failureAction,
                defaulted(
                        "monitor", DURATION, Values.text(monitor), "How long each new task is monitored for failure."),
                defaulted(
                        "max_failure_ratio",
                        new Type.Number(/* whole= */ false),
                        Values.number(0),
                        "The fraction of tasks that may fail."),
                defaulted(
                        "order",
                        oneOf("stop-first", "start-first"),
                        Values.text("stop-first"),
                        "Whether the old task stops before or after the new one starts."));
        return new Schema(attributes, List.of());
    }

    private static Type oneOf(String... choices) {
        return new Type.OneOf(List.of(choices));
    }
}
