package io.skep.swarm.warning;

import io.skep.plans.hcl.diagnostic.Risk;
import io.skep.plans.warning.WarningType;

/** The warnings about stacks and their Compose files. */
public final class StackWarnings {
    public static final WarningType PORT_ON_ALL_ADDRESSES = WarningType.hazard(
            Risk.EXPOSURE,
            "port-on-all-addresses",
            "Port is published on all addresses",
            "A Compose file limits a port to one host address, as in `127.0.0.1:5432:5432` or with `host_ip`. A"
                    + " swarm cannot do that. It publishes the port on all addresses, so everyone who can reach the node"
                    + " can connect to it. skep refuses a plan that would newly publish"
                    + " the port, unless a firewall closes it on every node or this warning is accepted.",
            "Remove the entry from `ports`. Services on the same network, such as a reverse proxy, reach each"
                    + " other without published ports. If the port is meant to be public, remove only the address. Accept"
                    + " the warning if a firewall keeps the port closed.");

    public static final WarningType ISOLATION_IGNORED = WarningType.hazard(
            Risk.EXPOSURE,
            "compose-isolation-ignored",
            "Service runs with less isolation",
            "A Compose file confines a service in a way that a swarm does not support: with a `network_mode`"
                    + " that names another container, such as a VPN client, or with a `runtime` or an AppArmor profile"
                    + " of its own. The service runs without that confinement. `skep status` also names a service that"
                    + " skep 0.7 or earlier deployed without its `network_mode: none` or `host`, until its next release.",
            "To keep a service behind a proxy, attach it only to a network with `internal: true`. Set a runtime as the"
                    + " default of the engines. If the service needs the confinement and neither helps, run it outside the"
                    + " swarm.");

    public static final WarningType HOST_ACCESS_IGNORED = WarningType.hazard(
            Risk.OUTAGE,
            "compose-host-access-ignored",
            "Service gets no host access",
            "A Compose file gives a service access to its host that a swarm does not grant, with a key such as"
                    + " `privileged`, `devices`, `gpus` or `pid`. The service starts without that"
                    + " access, and fails if it needs it.",
            "Use `cap_add` for capabilities, and generic resources for devices. If the service works without the"
                    + " access, remove the key.");

    public static final WarningType VOLUMES_FROM_IGNORED = WarningType.hazard(
            Risk.DATA,
            "volumes-from-ignored",
            "Service does not get its volumes",
            "A swarm does not support `volumes_from`. The service does not see the files of the other one, and"
                    + " what it writes to those paths is lost with its task. A plan that creates such a service is refused.",
            "List the volumes under `volumes` in both services. Declare each in a `volume` block, which keeps"
                    + " both services on the volume's host.");

    public static final WarningType NAME_NOT_RESOLVED = WarningType.hazard(
            Risk.OUTAGE,
            "compose-name-not-resolved",
            "Host name will not resolve",
            "In a swarm, a service is reachable by its name and its network aliases, but not by its"
                    + " `container_name` or by an alias in `links`. skep warns of such an alias, and of a `container_name`"
                    + " that the stack's environment variables, commands or configs use as a host name. It cannot see a"
                    + " use in an image, in a bind mount or in another stack.",
            "Connect to the service by its name in the Compose file, or add the other name to `aliases` under"
                    + " the service's `networks`.");

    public static final WarningType RESTART_IGNORED = WarningType.notice(
            "compose-restart-ignored",
            "Service restarts whenever it exits",
            "A swarm ignores `restart`, and by default starts a new task whenever one exits. That matches"
                    + " `always` and `unless-stopped`. With `no` or `on-failure`, a command that is meant to run once runs"
                    + " again and again. A misspelled policy is taken for `always`.",
            "Set `deploy.restart_policy.condition` to `none`, `on-failure` or `any`. For a command that runs"
                    + " once, set `deploy.mode` to `replicated-job`.");

    public static final WarningType PROJECT_DIFFERS = WarningType.notice(
            "compose-project-differs",
            "docker compose reads the project differently",
            "`docker compose up` would use another project name, more files, more profiles or other values than"
                    + " the stack. The topology decides what is deployed, so the stack stays as it is. Under another"
                    + " name, it does not see the data in the project's volumes.",
            "Set the stack's `name`, `compose` or `profiles`, as the warning says. Accept the warning if the"
                    + " difference is meant, as with a profile for development.");

    public static final WarningType EDIT_NOT_DEPLOYED = WarningType.notice(
            "compose-edit-not-deployed",
            "Edits do not reach the service",
            "A volume or a copy on a host takes the place of a mounted directory, because the stack's `directories` says so."
                    + " The service does not see what you edit on this machine. A copy of its sources also hides the code of each new image."
                    + " So does a named volume over files that a Dockerfile copies, because Docker fills a volume only once.",
            "Copy the edited files to the host, update the directory's entry in `copied`, and run `skep restart -service=NAME`."
                    + " If the service only reads the files,"
                    + " mount them with `ro` and remove them from `directories`. If its image has them, set their place to `\"(image)\"`."
                    + " In place of a named volume, copy the files into the image of each service that reads them. Accept the warning if they only seed the volume.");

    public static final WarningType BUILD_IGNORED = WarningType.notice(
            "compose-build-ignored",
            "Image is not built",
            "A service has a `build` key, but the `stack` block does not set `build = true`. The nodes run the"
                    + " image that `image` names, which may lack your latest changes.",
            "Set `build = true` in the `stack` block. Accept the warning if something else builds and pushes"
                    + " the image.");

    public static final WarningType DEPENDENCY_IGNORED = WarningType.notice(
            "compose-dependency-ignored",
            "Apply does not wait for service",
            "An entry of `depends_on` names a service that the stack does not have, or waits for the completion"
                    + " of a service that is not a job. The apply does not wait for it.",
            "Correct the name or enable the service's profile. To wait until a service has completed, set its"
                    + " `deploy.mode` to `replicated-job`.");

    public static final WarningType KEY_IGNORED = WarningType.notice(
            "compose-key-ignored",
            "Ignored in a swarm",
            "A Compose file has a setting that a swarm does not support, such as `cpu_shares`, a fixed"
                    + " `ipv4_address`, a lifecycle hook or an SELinux label for a bind mount. skep deploys the stack"
                    + " without it. Keys that change nothing in a swarm, such as `expose`, get no warning.",
            "Use the alternative that the warning names, or remove the key. Accept the warning if the file also"
                    + " serves `docker compose` and the service works without the setting.");

    public static final WarningType DIFFERS_FROM_STACK_DEPLOY = WarningType.notice(
            "differs-from-stack-deploy",
            "Differs from docker stack deploy",
            "Docker's two tools read this part of a Compose file or an env file differently, and skep mostly"
                    + " follows `docker compose`. If `docker stack deploy` has deployed the file so far, a value may"
                    + " change.",
            "Write the value as the warning says, so that both tools agree. Accept the warning if the file was"
                    + " written for `docker compose`.");

    public static final WarningType LOG_DRIVER_NOT_SET = WarningType.notice(
            "compose-log-driver-not-set",
            "Logging driver not set",
            "A service has `logging` options but no `driver`. skep uses `json-file`, even if the engine logs"
                    + " elsewhere. `docker stack deploy` uses the engine's default.",
            "Set `logging.driver` to the driver that the options are for.");

    public static final WarningType VARIABLE_NOT_SET = WarningType.notice(
            "compose-variable-not-set",
            "Variable not set",
            "A Compose file or an env file uses a variable that is set neither in the stack's `environment`,"
                    + " nor in skep's environment, nor in `.env`. skep substitutes an empty string. This also shortens a"
                    + " password with a dollar sign, such as `tiger$lily9`.",
            "Set the variable. Write `${NAME:-}` if it may be empty, `${NAME:?why}` to make it required, and"
                    + " `$$` for a literal dollar sign.");

    public static final WarningType DEPLOYED_VALUE_LOST = WarningType.hazard(
            Risk.DATA,
            "deployed-value-lost",
            "Deployed value would be lost",
            "A service of a stack was deployed with a value from `.env`, an `env_file` or the shell, which is missing on"
                    + " this machine, as in a fresh clone. The service would get an empty string or a default instead.",
            "Copy the env file from where the stack was deployed, or set the variable. To clear a variable, or to use"
                    + " its `${NAME:-default}`, set it to the empty string.");

    public static final WarningType ENV_FILE_MALFORMED = WarningType.notice(
            "env-file-malformed",
            "Env file is malformed",
            "An env file has bytes that are not valid UTF-8, which skep replaces; a carriage return without a"
                    + " line feed, which does not end the line; a Markdown code fence; a no-break space in a name; or text after a closing quote, which makes the value"
                    + " literal, quotes included. The warning gives only line numbers, because the values may be"
                    + " passwords.",
            "Save the file as UTF-8 with LF or CRLF line endings. Escape a quote inside a value with a"
                    + " backslash. Remove a fence or a no-break space.");

    public static final WarningType MODE_IS_DECIMAL = WarningType.notice(
            "compose-mode-decimal",
            "File mode is decimal",
            "As in Docker, a number in a Compose file is octal only with a leading zero. `mode: 440` is"
                    + " decimal, and gives the file the mode 0670.",
            "Add the leading zero, as in `mode: 0440`.");

    public static final WarningType NOTHING_IGNORED = WarningType.notice(
            "stack-field-not-ignored",
            "Nothing is ignored",
            "The `ignore_changes` of a stack names a field of the `stack` block itself, such as `environment`."
                    + " Only the fields of the stack's services can be ignored.",
            "Name a field of the `service` block, such as `env` or `services.web.image`, or remove the entry.");

    public static final WarningType STACK_RENAMED = WarningType.hazard(
            Risk.OUTAGE,
            "stack-renamed",
            "Services move to another stack",
            "Docker cannot rename a stack. A new label or `name` destroys the stack's services and creates new"
                    + " ones, and they may be down in between.",
            "To keep the stack, set `name` in its block to the name that it has now.");

    public static final WarningType STACK_VOLUMES_RENAMED = WarningType.hazard(
            Risk.DATA,
            "stack-volumes-renamed",
            "Renamed stack gets empty volumes",
            "Docker cannot rename a stack, and the names of its volumes start with the stack's name. The"
                    + " services of the new stack start with empty volumes, and the data stays in the old ones. They may"
                    + " also be down in between.",
            "To keep the stack, set `name` in its block to the name that it has now. To keep only a volume,"
                    + " give it its present name in the Compose file, as in `volumes: { data: { name: shop_data } }`.");

    public static final WarningType CONTAINER_SHARES_DATA = WarningType.hazard(
            Risk.DATA,
            "container-shares-data",
            "Data is in use by a container",
            "A service will write to a volume or a bind mount that a running standalone container can write to,"
                    + " as when a Compose project moves into the swarm. A stopped one counts if it has `restart: always`."
                    + " Two database servers on one directory corrupt it.",
            "Stop the container, with `docker update --restart=no` and `docker stop`. Remove it only after a service has"
                    + " taken over its anonymous volumes. Accept the warning if both are made to share the data.");

    public static final WarningType VOLUME_LEFT_BEHIND = WarningType.hazard(
                    Risk.DATA,
                    "compose-volume-left-behind",
                    "Service does not get its container's files",
                    "A Compose project moves into the swarm, and one of its containers has an anonymous volume that the new"
                            + " service does not mount. Once the container is gone, a prune erases that volume. Or the project had another name than the stack, so that its named volumes do too.",
                    "Give a named volume its present `name` in the Compose file. Declare an anonymous one under its generated name, with the lines that the plan prints. If you do not need"
                            + " its files, remove it together with its container.")
            .outsidePlans();

    public static final WarningType PORT_NOT_PUBLISHED = WarningType.notice(
            "compose-port-not-published",
            "Port is not published",
            "A Compose file limits a port to one address, or gives it no fixed number. A stack with `adapt` does not"
                    + " publish it, so programs on the host cannot connect to it. Other services still can.",
            "If that is enough, list the port in the `adapt` block's `unpublished`. Otherwise publish it with a number"
                    + " and without an address, and let a `firewall` on each node keep it closed.");

    public static final WarningType CONTAINER_USES_PORT = WarningType.hazard(
                    Risk.OUTAGE,
                    "container-uses-port",
                    "Port is in use by a container",
                    "A service will publish a port that a running standalone container publishes on one of the nodes."
                            + " Only one of them gets the traffic there. In host mode, the task does not start there, and"
                            + " skep refuses the plan if that leaves it no node.",
                    "Stop the container before you apply, or publish another port.")
            .refusing();

    public static final WarningType PROGRAM_USES_PORT = WarningType.hazard(
                    Risk.OUTAGE,
                    "program-uses-port",
                    "Port is in use by a program",
                    "A service will publish a port on which a program listens on one of the nodes."
                            + " Only one of them gets the traffic there. In host mode, the task does not start there, and"
                            + " skep refuses the plan if that leaves it no node.",
                    "Stop the program before you apply, or publish another port. A `unit` block"
                            + " with `running = false` stops a program in the same apply, if the service `depends_on` it.")
            .refusing();

    public static final WarningType LOCAL_NETWORK_NAME = WarningType.hazard(
                    Risk.OUTAGE,
                    "local-network-same-name",
                    "A local network has the same name",
                    "A new swarm network has the name of a local network on a node, such as the `shop_default` of a"
                            + " Compose project. Tasks on the new network cannot start on that node.",
                    "Stop the local network's containers and remove it with `docker network rm` before you apply, or"
                            + " choose another name.")
            .refusing();

    private StackWarnings() {}
}
