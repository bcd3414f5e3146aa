package io.skep.cli;

import java.util.List;
import java.util.Optional;

/**
 * Says what to do in skep when a user types a command or a flag of Docker, Compose, kubectl, Helm, Ansible or Kamal.
 * For example, the hint for {@code skep up} is to run {@code skep apply}. The switches below return null for a word
 * that has no hint.
 */
final class OtherToolsHints {
    private static final String APPLY = "To create or update what the topology describes, run `skep apply`.";
    private static final String FROM_COMPOSE =
            "To write a first topology for a Compose file, run `skep init -compose=compose.yaml root@ADDRESS`.";
    private static final String DEPLOY = APPLY + " " + FROM_COMPOSE;
    private static final String STACK =
            "To deploy a Compose file, add `stack \"app\" { compose = \"compose.yaml\" }` to the topology, and run `skep apply`. "
                    + FROM_COMPOSE;
    private static final String STATUS =
            "To list the hosts, nodes and services, run `skep status`. `skep ps` lists the tasks, and `skep state list` every resource.";
    private static final String REMOVE =
            "To remove one thing, delete its block and run `skep apply`, or run `skep destroy -target=service.NAME`. To remove everything, run `skep destroy`.";
    private static final String JOIN =
            "To make a host a node or change its role, put `swarm { role = \"manager\" }` or \"worker\" in its host block, and run `skep apply`. skep creates the swarm and handles the join tokens.";
    private static final String RESTART =
            "To restart a service's tasks, run `skep restart -service=SERVICE`. To reboot a host, run `skep restart HOST`.";
    private static final String VARIABLES =
            "To set variables, pass -var NAME=VALUE or -var-file=FILE, or set SKEP_VAR_name.";

    private OtherToolsHints() {}

    /** Returns a hint for a command that skep does not have. The arguments start with its name. */
    static Optional<String> forCommand(List<String> arguments) {
        String command = arguments.getFirst();
        List<String> words = arguments.stream()
                .skip(1)
                .filter(argument -> !argument.startsWith("-"))
                .toList();
        boolean namesYamlFile = arguments.stream().anyMatch(argument -> argument.matches(".*\\.ya?ml"));
        if (meansApply(command) && namesYamlFile) {
            return Optional.of(STACK);
        }
        if (command.equals("get") && !words.isEmpty()) {
            return Optional.of(STATUS);
        }

        Optional<String> nounHint = forNoun(command);
        if (nounHint.isEmpty()) {
            return TerraformHints.forCommand(command).or(() -> forVerb(command));
        }
        // For "service ls", the verb gives a more exact hint than the noun.
        return words.stream()
                .flatMap(verb -> forSubcommand(command, verb).stream())
                .findFirst()
                .or(() -> nounHint);
    }

    private static boolean meansApply(String verb) {
        return forVerb(verb)
                .filter(hint -> hint.equals(APPLY) || hint.equals(DEPLOY))
                .isPresent();
    }

    private static Optional<String> forSubcommand(String noun, String verb) {
        boolean isAboutFile = noun.matches("stacks?|(docker-)?compose");
        if (isAboutFile && verb.matches("deploy|up|create")) {
            return Optional.of(STACK);
        } else if (isAboutFile && verb.equals("run")) {
            return forVerb(verb);
        }
        return verb.matches("create|add|new|run|update|set") ? Optional.empty() : forVerb(verb);
    }

    private static Optional<String> forNoun(String noun) {
        return Optional.ofNullable(
                switch (noun) {
                    case "stack", "stacks", "compose", "docker-compose" -> STACK;
                    case "service", "services", "app", "container", "containers", "pods", "accessory" ->
                        "To create or change a service, edit its block, such as `service \"web\" { image = \"nginx:1.27\" }`, and run `skep apply`. To list the services, run `skep status`.";
                    case "node", "nodes", "host", "hosts", "server", "servers", "cluster" ->
                        "To add or change a node, edit its host block and run `skep apply`. To list the nodes, run `skep status`. To empty one, run `skep drain HOST`.";
                    case "network", "networks", "secret", "secrets", "image", "images" -> {
                        String block = noun.replaceFirst("s$", "");
                        yield "Write a block for each " + block + ", and run `skep apply`. `skep explain " + block
                                + "` lists its fields, and `skep state list` those that exist.";
                    }
                    case "rollout" ->
                        "`skep apply` waits for each update, and `skep status` shows one that is under way.";
                    case "docker" -> "To point the Docker CLI at the swarm, run `eval \"$(skep env)\"`.";
                    default -> null;
                });
    }

    private static Optional<String> forVerb(String verb) {
        return Optional.ofNullable(
                switch (verb) {
                    case "up", "deploy" -> DEPLOY;
                    case "redeploy", "provision", "sync", "converge", "install", "release" -> APPLY;
                    case "setup", "bootstrap" ->
                        "`skep apply` installs Docker, creates the swarm and deploys the services. To write a first topology, run `skep init -example`.";
                    case "create", "add", "new", "generate" ->
                        "Add a block to the topology, and run `skep apply`. To write a first topology, run `skep init -example`.";
                    case "run" ->
                        "To run a one-off command in a new container, use `skep run -service=SERVICE -- COMMAND`.";
                    case "down", "teardown", "uninstall" ->
                        "To remove everything, including the hosts that skep created, run `skep destroy`. To remove one service or stack, delete its block and run `skep apply`.";
                    case "delete", "rm", "remove", "kill", "leave" -> REMOVE;
                    case "rollback", "undo", "revert" ->
                        "To take a stack or a service back to its previous complete release, run `skep rollback NAME`.";
                    case "upgrade", "update", "edit", "set", "patch" ->
                        "Change the topology, such as a service's image or a host's `engine { version = \"28\" }`, and run `skep apply`. To update modules and providers, run `skep init -upgrade`.";
                    case "scale" ->
                        "Set `replicas = 3` in the service's block, or `count = 3` in a host's, and run `skep apply`.";
                    case "restart", "reload" -> RESTART;
                    case "reboot" -> "To reboot a host, run `skep restart HOST`.";
                    case "ls", "list", "info", "details", "overview", "health", "services", "inventory", "ip" -> STATUS;
                    case "ps", "top", "tasks" -> "To list the tasks, run `skep ps [SERVICE]`.";
                    case "logs", "log", "tail", "attach" ->
                        "To read a service's log, run `skep logs SERVICE`, with -f to follow it.";
                    case "describe", "inspect" ->
                        "To see a resource, run `skep state show ADDRESS`, such as service.web. To see why tasks do not run, run `skep ps SERVICE`.";
                    case "diff", "preview", "dry-run", "drift" -> "To see what would change, run `skep plan`.";
                    case "check", "lint", "verify" ->
                        "To check the files, run `skep validate`. To check the hosts, run `skep doctor`.";
                    case "ping" -> "To check that every host can be reached, run `skep doctor`.";
                    case "format" -> "To format the files, run `skep fmt`.";
                    case "build", "push" ->
                        "`skep apply` builds the images. Declare `image \"app\" { context = \"./app\" }`, or set `build = true` in a stack.";
                    case "pull" ->
                        "`skep apply` has the nodes pull the images. To follow a tag that has moved, set `resolve_image = \"always\"` in the service.";
                    case "join", "join-token", "init", "promote", "demote" -> JOIN;
                    case "cordon", "drain" -> "To move a node's tasks away and keep it empty, run `skep drain HOST`.";
                    case "uncordon" -> "To let a node take tasks again, run `skep activate HOST`.";
                    case "shell", "sh", "bash", "connect", "exec" ->
                        "For a shell on a host, run `skep ssh HOST`. To run a command in a task, use `skep exec -service=SERVICE -- COMMAND`, with -tty for a terminal.";
                    case "port-forward", "tunnel" ->
                        "To reach a service's port from this machine, run `skep forward SERVICE [LOCAL:]REMOTE`.";
                    case "cp", "copy" -> "To copy files to or from a host, run `skep scp FILE HOST:PATH`.";
                    case "backup", "restore", "volumes" ->
                        "For a volume's data, see `skep volume -help`. For the swarm's own, see `skep swarm -help`.";
                    case "prune", "clean", "cleanup" ->
                        "To remove unused images regularly, put `engine { prune {} }` in the host block, and run `skep apply`.";
                    case "unlock" ->
                        "To release the state's lock, run `skep force-unlock ID`. To unlock the swarm, run `skep swarm unlock`.";
                    case "events" ->
                        "To list the earlier applies, run `skep history`. For the present, run `skep status`.";
                    case "dashboard", "watch" -> "To watch the cluster in a browser, run `skep ui`.";
                    case "docs", "doc", "man" -> "To look up a block or a field, run `skep explain NAME`.";
                    default -> null;
                });
    }

    /**
     * Returns a hint for each argument that a command refused.
     *
     * @param command the command's words after {@code skep}, such as {@code state list}
     */
    static List<String> forArguments(String command, List<String> refused) {
        List<String> forFlags = refused.stream()
                .flatMap(argument -> forFlag(command, argument.replaceFirst("(?s)=.*", "")).stream())
                .distinct()
                .toList();
        boolean hasFlag = refused.stream().anyMatch(argument -> argument.startsWith("-"));
        return hasFlag || refused.isEmpty()
                ? forFlags
                : forWord(command, refused.getFirst()).stream().toList();
    }

    private static Optional<String> forWord(String command, String word) {
        return switch (command) {
            case "plan", "apply", "validate", "destroy" ->
                Optional.of(
                        word.matches(".*(\\.(hcl|tf|ya?ml|json)|/.*)|\\.+") || command.equals("validate")
                                ? topologyFile(command)
                                : "To limit it to one resource, run `skep " + command
                                        + " -target=ADDRESS`, such as -target=service.NAME.");
            case "init" ->
                Optional.of(
                        "To start from an example, run `skep init -example`. For another directory, run `skep -chdir=DIR init`.");
            case "status" ->
                Optional.of("`skep status` shows the whole cluster. For one service, run `skep ps SERVICE`.");
            case "swarm" -> word.matches("ls|list|info|status|inspect") ? Optional.of(STATUS) : forVerb(word);
            case "state", "workspace", "volume" -> forUnknownSubcommand(command, word);
            default -> Optional.empty();
        };
    }

    private static Optional<String> forUnknownSubcommand(String command, String word) {
        return switch (word) {
            case "ls" -> Optional.of("Run `skep " + command + " list`.");
            case "use", "switch" -> Optional.of("To change the workspace, run `skep workspace select NAME`.");
            case "create", "rm", "remove", "delete" -> Optional.of(howToAddOrRemove(command));
            default -> Optional.empty();
        };
    }

    private static String howToAddOrRemove(String command) {
        return switch (command) {
            case "volume" ->
                "Add or delete a block such as `volume \"data\" { host = host.alpha }`, and run `skep apply`.";
            case "workspace" -> "Run `skep workspace new NAME` or `skep workspace delete NAME`.";
            default -> "To forget a resource without destroying it, run `skep state rm ADDRESS`.";
        };
    }

    private static String topologyFile(String command) {
        return "skep reads the topology from the *.hcl files of the current directory, so name no file. For another directory, run `skep -chdir=DIR "
                + (command.isEmpty() ? "COMMAND" : command) + "`. " + STACK;
    }

    private static Optional<String> forFlag(String command, String flag) {
        boolean changes = command.matches("apply|destroy");
        boolean plans = changes || command.equals("plan");
        return Optional.ofNullable(
                switch (flag) {
                    case "-f", "--file", "--filename", "-c", "--compose-file", "--config-file" -> {
                        if (flag.equals("-f") && command.equals("destroy")) {
                            yield "To skip the approval, use -auto-approve.";
                        }
                        boolean readsTopology = plans || command.isEmpty() || command.matches("validate|init");
                        yield readsTopology ? topologyFile(command) : null;
                    }
                    case "-C", "--dir", "--directory", "--project-directory", "--cwd" ->
                        "To use another directory, run `skep -chdir=DIR COMMAND`.";
                    case "-y", "--yes", "--assume-yes", "--approve", "--confirm", "--no-confirm", "--non-interactive" ->
                        changes || command.matches("rebalance|rollback|stop|start|restart|recover|orphans")
                                ? "To skip the approval, use -auto-approve."
                                : null;
                    case "--auto-approve" ->
                        command.equals("plan")
                                ? "A plan changes nothing, so it needs no approval. Omit this flag."
                                : null;
                    case "--dry-run", "--check", "--diff", "--preview", "--noop" ->
                        plans
                                ? "To see what would change, run `skep plan"
                                        + (command.equals("destroy") ? " -destroy`." : "`.")
                                : null;
                    case "-d", "--detach", "--wait", "--no-wait" ->
                        plans
                                ? "`skep apply` always waits until the services run, and then leaves them running. Omit this flag."
                                : null;
                    case "--prune", "--remove-orphans" ->
                        "`skep apply` always removes what has left the topology. Omit this flag.";
                    case "--rm" ->
                        command.equals("run") ? "`skep run` always removes its container. Omit this flag." : null;
                    case "--build" -> forVerb("build").orElseThrow();
                    case "--pull" -> forVerb("pull").orElseThrow();
                    case "--force-recreate", "--recreate" ->
                        "To replace a resource, run `skep apply -replace=ADDRESS`.";
                    case "--scale", "--replicas" -> forVerb("scale").orElseThrow();
                    case "--with-registry-auth" -> "Set `registry_auth = true` in the service's block.";
                    case "-e", "--env", "--extra-vars", "--set", "--env-file", "--values", "--vars", "--variable" ->
                        VARIABLES;
                    case "-i", "--inventory", "--it", "--ti", "-t", "--interactive", "--tty" -> {
                        if (command.equals("exec")) {
                            yield "Run `skep exec -service=SERVICE -- COMMAND`, with -tty for a terminal. For a shell on a host, run `skep ssh HOST`.";
                        }
                        yield flag.matches("-i|--inventory")
                                ? "The hosts are blocks of the topology. To generate them, run `skep init -ansible=INVENTORY`."
                                : null;
                    }
                    case "-l", "--limit", "--only", "--host", "--hosts", "--service", "--tags" ->
                        plans
                                ? "To limit it to one resource, pass -target=ADDRESS, such as host.NAME or service.NAME."
                                : null;
                    case "-n", "--lines", "--namespace", "--destination", "--context" ->
                        command.equals("logs") && flag.matches("-n|--lines")
                                ? "To limit the lines, pass -tail=N."
                                : "To choose among copies of the topology, pass -workspace=NAME, or run `skep workspace select NAME`.";
                    case "-o", "--output", "--format" ->
                        "For output that programs read, pass -json"
                                + (command.equals("plan") ? ". To save the plan, pass -out=FILE." : ".");
                    case "-a", "-A" ->
                        command.equals("ps") ? "To list the tasks that have ended too, pass -all." : null;
                    case "-w", "--watch" -> forVerb("watch").orElseThrow();
                    case "--version", "-V" -> "To see the version, run `skep version`.";
                    case "-v", "--vv", "--vvv", "--verbose", "--debug" ->
                        command.isEmpty() && flag.equals("-v") ? null : "For a debug log, set SKEP_LOG=debug.";
                    case "--compose" -> STACK;
                    default -> null;
                });
    }
}
