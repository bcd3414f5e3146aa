package io.skep.swarm.warning;

import io.skep.plans.hcl.diagnostic.Risk;
import io.skep.plans.warning.WarningType;

/** The warnings about services and their images. */
public final class ServiceWarnings {
    public static final WarningType NO_SUITABLE_NODE = WarningType.hazard(
                    Risk.OUTAGE,
                    "no-suitable-node",
                    "Tasks will have no node",
                    "After the plan, the nodes cannot run all the tasks of a service. Those tasks stay pending, and a"
                            + " global service gets none. An existing server keeps its own hostname, whatever the topology calls it. A"
                            + " service that is constrained to the host name of a server that the plan lets go of runs again"
                            + " only on a node of the same name.",
                    "Compare the service's constraints, platforms, host-mode ports, reservations and"
                            + " `max_per_node` with the nodes' labels, roles, availability and size.")
            .refusing();

    public static final WarningType UPSTREAM_UNREACHABLE = WarningType.hazard(
            Risk.OUTAGE,
            "upstream-unreachable",
            "Service cannot be reached",
            "A site of `skep/caddy`, or an entry of a service's `upstreams`, names a service that the topology"
                    + " does not have, or one that shares no network with the proxy. Every request for it fails.",
            "Write a reference in place of the name, such as `service.app` or `stack.shop.services.web`, and"
                    + " give that service a network. If another tool deploys the service, accept this warning.");

    public static final WarningType UPSTREAM_AMBIGUOUS = WarningType.hazard(
            Risk.OUTAGE,
            "upstream-ambiguous",
            "Several services have this name",
            "A site of `skep/caddy`, or an entry of a service's `upstreams`, has a name that several services"
                    + " answer to, such as `web` in two stacks. Requests may reach the wrong application.",
            "Write a reference, such as `stack.shop.services.web`, or the service's full name, such as"
                    + " `shop_web`. If the services share an alias on purpose, accept this warning.");

    public static final WarningType UPSTREAM_NAME_PUBLIC = WarningType.hazard(
            Risk.EXPOSURE,
            "upstream-name-public",
            "A service is named like a top-level domain",
            "A proxy finds a service's tasks under `tasks.NAME`. While the service has no task, Docker asks public DNS for"
                    + " that name. If `NAME` is a top-level domain, such as `app` or `shop`, requests could reach a stranger."
                    + " `skep/caddy` then uses `tasks.NAME.NETWORK`, unless the network is named like a top-level domain too,"
                    + " has a dot or a capital in its name, or is not known.",
            "Rename the service, or for `skep/caddy` its network. A name with a dash or an underscore is safe, and so is"
                    + " every service of a stack. If your own proxy uses `tasks.NAME.NETWORK`, accept this warning.");

    public static final WarningType PUBLIC_PORT_CLOSED = WarningType.hazard(
            Risk.OUTAGE,
            "public-port-closed",
            "Clients cannot reach a public port",
            "A port of `skep/caddy`, or one in a service's `public_ports`, is closed on every host that serves"
                    + " it: by the host's firewall, by the cloud's, or because the service has only internal"
                    + " networks. No client reaches the sites, and Caddy may get no certificates.",
            "List the port in an `allow` block of the host's `firewall`, and in the `open_ports` of a cloud"
                    + " driver. If a tunnel, a load balancer or a rule of your own lets clients in, accept this"
                    + " warning.");

    public static final WarningType CERTIFICATE_LIMIT = WarningType.notice(
            "certificate-rate-limit",
            "Let's Encrypt may refuse certificates",
            "Each host of `skep/caddy` orders its own certificates. Let's Encrypt issues five at once for one domain, and"
                    + " then one every 34 hours. The plan discards the certificates of one of several proxies, or adds so many"
                    + " proxies that they may pass the limit. A proxy without a certificate fails its clients' handshakes.",
            "Count the recent certificates, which skep does not know. If too few are left, wait 34 hours for each, or"
                    + " keep a new host out of DNS until it has its certificates. With `acme.email` and no `acme.directory`,"
                    + " Caddy falls back on ZeroSSL. For trials, set `acme.directory` to the staging server.");

    public static final WarningType TASKS_NOT_RESCHEDULED = WarningType.hazard(
                    Risk.OUTAGE,
                    "tasks-not-rescheduled",
                    "Drain stops tasks permanently",
                    "A node that is removed for good runs a task that Swarm would not replace, because its"
                            + " restart condition is `none` or it has used up `max_attempts`. The service is then short of"
                            + " that task. For a node that stays, this is an error.",
                    "Apply another restart policy before you remove the node. Afterward, `docker service update"
                            + " --force` starts the tasks again.")
            .outsidePlans();

    public static final WarningType START_FIRST_BLOCKED = WarningType.hazard(
            Risk.FAILURE,
            "start-first-blocked",
            "Update has no capacity for a new task",
            "A `start-first` update needs room for one more task. `max_per_node`, a host-mode port or the"
                    + " reservations leave none, or an old task from a failed update uses it up. The old tasks keep"
                    + " running, and the apply fails.",
            "Set `update { order = \"stop-first\" }`, or add a node. If a failed update is the cause, one"
                    + " apply with `stop-first` is enough.");

    public static final WarningType LOCAL_DATA_LOST = WarningType.hazard(
            Risk.DATA,
            "local-data-lost",
            "A volume's data may be lost",
            "The plan deletes a machine on which a service may have data that skep cannot move: in a bind mount, or in a"
                    + " volume of which each node has its own. Data that the service only reads refuses nothing, and neither does the removal of a"
                    + " global service's node.",
            "Keep the machine until you have copied the data off it. If the service can do without the data, list it in"
                    + " `disposable_volumes`.");

    public static final WarningType MOUNT_REMOVED = WarningType.hazard(
                    Risk.DATA,
                    "mount-removed",
                    "Local volume data will be left behind",
                    "A service no longer mounts a local volume or a host's path, or may not, because the mount's"
                            + " source is known only after apply. The data stays on its node, and the new tasks start"
                            + " without it.",
                    "If the service still needs the data, keep the mount or copy the data first. To learn an"
                            + " unknown source, apply the resource that gives it with `-target`.")
            .withoutRefusal();

    public static final WarningType BIND_SOURCE_MISSING = WarningType.hazard(
            Risk.OUTAGE,
            "bind-source-missing",
            "Bind sources may be missing",
            "Swarm does not create the source of a bind mount, and a task fails on a node that does not"
                    + " have it. An active node that may run the service lacks the path, or the plan removes the"
                    + " block that provides it. skep cannot see into a new host or a new mount. There it counts on"
                    + " the declared paths, and on a new host also on the engine's socket and data root and the"
                    + " paths of any Linux system, such as `/proc` and `/var/log`.",
            "Declare the source in a `directory`, `file` or `mount` block, or constrain the service to"
                    + " the nodes that have it. Accept the warning if something else provides the path, such as the"
                    + " image of the host.");

    public static final WarningType BIND_SOURCE_REMOVED = WarningType.hazard(
            Risk.OUTAGE,
            "bind-source-removed",
            "Bind source is removed while in use",
            "A block whose `path` changes leaves the old path before it creates the new one. A service"
                    + " mounts the old path until its update, so a task that restarts or rolls back in between may"
                    + " fail.",
            "Give the block a new label too. skep then removes the old path after the update.");

    public static final WarningType HOST_PORTS_SHARE_TARGET = WarningType.hazard(
            Risk.OUTAGE,
            "host-ports-share-target",
            "Host-mode ports share a target",
            "Docker Engine publishes only one host-mode port for each `target` and `protocol`: the"
                    + " highest. The others do not respond.",
            "Give each port its own target, or publish the others through the routing mesh, with `mode ="
                    + " \"ingress\"`.");

    public static final WarningType REPLICAS_IGNORED = WarningType.notice(
            "replicas-ignored",
            "Global service ignores replicas",
            "A global service or job runs one task on each suitable node, whatever its `replicas` says.",
            "Remove `replicas`, or remove `mode` to run that number of tasks.");

    public static final WarningType DNS_SERVER_NOT_IP = WarningType.notice(
            "dns-server-not-ip",
            "DNS server is not an IP address",
            "A service's DNS server is a name or a malformed address. Earlier engines accept such a"
                    + " service, but Docker Engine 29 refuses it.",
            "Use the server's IP address.");

    public static final WarningType SECRET_OR_CONFIG_IN_USE = WarningType.hazard(
            Risk.FAILURE,
            "secret-or-config-in-use",
            "Secret or config is still in use",
            "The plan removes or rotates a secret or config that a service outside the topology uses."
                    + " skep does not change that service, so it keeps the old content, and the apply fails at the"
                    + " removal.",
            "Move the service with `docker service update`, or import it so that skep updates it too.");

    public static final WarningType FIRST_START_VARIABLE = WarningType.hazard(
            Risk.LOCKOUT,
            "first-start-variable-changed",
            "Database ignores the new value",
            "The images of PostgreSQL, MySQL, MariaDB, MongoDB, RabbitMQ and others read their password, user and"
                    + " database name only when the data directory is empty. This service keeps its files, so the"
                    + " database would keep the old values, and lock out the clients that use the new ones.",
            "Restore the deployed value. To change it, do so in the running database first, as with"
                    + " `ALTER ROLE name PASSWORD '...'` in PostgreSQL, and then accept the warning for one run.");

    public static final WarningType POSTGRES_MAJOR_VERSION = WarningType.hazard(
            Risk.DATA,
            "postgres-major-version",
            "PostgreSQL changes its major version",
            "A service would start PostgreSQL on the files of another major version. It cannot read them, so it would"
                    + " not start, or start with an empty database.",
            "Keep the version of the files. To upgrade, stop the database's clients, save a dump with `pg_dumpall`, give"
                    + " the new version a new volume, and load the dump there. `docs/guides/backups.md` has the commands."
                    + " Accept the warning only for an image that upgrades the files itself.");

    public static final WarningType IMAGE_NOT_RESOLVED = WarningType.hazard(
                    Risk.OUTAGE,
                    "image-not-resolved",
                    "Cannot resolve image",
                    "The registry is unreachable, denies access or does not have the image, so skep cannot pin it"
                            + " to a digest. The swarm gets the name as written, and tasks start only on nodes that already"
                            + " have the image. If it is certain that neither the registry nor such a node has it, skep refuses instead.",
                    "Follow the advice in the warning: run `docker login`, add a registry with plain HTTP to the engines'"
                            + " `insecure_registries`, or write its CA's certificate to `/etc/docker/certs.d` with a `file` block."
                            + " If the image is in no registry, add its archive to the engines' `preload`.")
            .outsidePlans();

    public static final WarningType REGISTRY_LOGIN_UNREADABLE = WarningType.notice(
                    "registry-login-unreadable",
                    "Cannot read registry credentials",
                    "skep could not read the registry's credentials from Docker's `config.json` or from its"
                            + " credential helper. It goes on without them, which works only for a public image.",
                    "Run `docker login` on the machine that runs skep, or set `registry_auth = false`.")
            .outsidePlans();

    public static final WarningType IMAGE_PLATFORM_MISMATCH = WarningType.hazard(
            Risk.OUTAGE,
            "image-platform-mismatch",
            "Some nodes cannot run the image",
            "The image is not built for the platform of some nodes that the service's constraints allow."
                    + " A task fails if the swarm places it there.",
            "Set `platforms` so that the swarm skips those nodes, or use a multi-platform image. In a global service, use a"
                    + " constraint on `node.platform.arch` instead of `platforms`.");

    public static final WarningType GLOBAL_TASKS_PENDING = WarningType.hazard(
            Risk.FAILURE,
            "global-tasks-pending",
            "A global service's updates will not finish",
            "Swarm gives a global service a task on each node that meets its constraints, even if `platforms` excludes the"
                    + " node. That task stays pending, and each rolling update waits for it forever.",
            "Exclude those nodes with a constraint, such as `node.platform.arch==x86_64` or `node.platform.arch==aarch64`.");

    public static final WarningType BUILD_ENGINE_UNREACHABLE = WarningType.hazard(
                    Risk.FAILURE,
                    "build-engine-unreachable",
                    "Cannot reach the build engine",
                    "An image must be built, and the engine that builds it does not respond. The apply fails at"
                            + " the build unless the engine is back by then.",
                    "Start Docker Engine, or set `build_host` to build on one of the hosts.")
            .outsidePlans()
            .withoutRefusal();

    public static final WarningType BUILD_PRELOAD_MISSING = WarningType.hazard(
            Risk.FAILURE,
            "build-preload-missing",
            "Image archive not found",
            "An `image` block lists a file in `preload` that does not exist. The build fails unless"
                    + " something creates it first.",
            "Correct `preload`. If an `archive` block builds the file, refer to it as"
                    + " `archive.NAME.file`. Accept the warning if a hook creates it.");

    public static final WarningType SENSITIVE_BUILD_ARGUMENT = WarningType.hazard(
            Risk.EXPOSURE,
            "sensitive-build-argument",
            "Build argument is sensitive",
            "Docker records the build arguments in the image's history, where everyone who can inspect the image reads"
                    + " them. A plan that gives an image a new sensitive argument, or a new value for one, is refused.",
            "Move the value from `args` to `secrets`, and read it with `RUN --mount=type=secret,id=NAME`. If an image"
                    + " was built with the value, change it.");

    public static final WarningType SECRET_FILE_IN_IMAGE = WarningType.hazard(
            Risk.EXPOSURE,
            "secret-file-in-image",
            "Image would contain the stack's secrets",
            "A service's Dockerfile copies a file from which the stack takes variables or a secret, such as `.env`. The"
                    + " image then has all of its values, also those of other services. skep cannot leave the file out by"
                    + " itself, because the build may read it. Only an image's first build is refused.",
            "List the file in `.dockerignore`. Give the service its values with `environment` or `env_file`, and the build"
                    + " its values with `args` or `secrets`.");

    public static final WarningType SECRET_OR_CONFIG_MISSING = WarningType.hazard(
            Risk.FAILURE,
            "secret-or-config-missing",
            "Secret or config is not declared",
            "A service uses a secret or config that the topology does not declare, as with `external: true` in a Compose"
                    + " file. The plan creates the swarm, which has none yet, so the apply fails at that service.",
            "Declare it. Accept the warning if a hook creates it first.");

    public static final WarningType RELEASE_HELD = WarningType.notice(
            "release-held",
            "A rollback holds the stack",
            "`skep rollback` has taken the stack or service back to its earlier release, and the topology still has the one that failed. Each value that was rolled back stays so until you change it, and every other edit applies.",
            "Release new code, or run `skep rollback -lift` to release the topology as it is.");

    public static final WarningType OLDER_IMAGE_ON_VOLUME = WarningType.hazard(
            Risk.DATA,
            "older-image-on-volume",
            "An older image gets newer data",
            "A service would start MySQL, MariaDB, MongoDB or another database on files that a newer release series, or"
                    + " another product, has written. The server would refuse those files, or damage them.",
            "Keep the version of the files. To go back, save a dump, give the service a new volume, and load the dump"
                    + " there. Accept the warning if you have restored the older files, or prepared the downgrade as the"
                    + " database's manual says.");

    private ServiceWarnings() {}
}
