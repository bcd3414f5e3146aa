package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.invocation.MachineCommand;
import java.util.List;
import java.util.Optional;

/** Docker Machine's commands, with their help texts and flags. */
public final class MachineCommands {
    private static final String ONE_NAME = "Argument is a machine name.";
    private static final String NAMES = "Argument(s) are one or more machine names.";

    /** The selected driver adds its own flags to these. */
    public static final MachineCommand CREATE = new MachineCommand(
            "create",
            "Create a machine",
            "Run '%s create --driver name --help' to include the create flags for that driver in the help text.",
            MachineCreateCommand.FLAGS,
            MachineCreateCommand::run);

    /** Its arguments are not parsed, because any flags belong to the remote command. */
    public static final MachineCommand SSH = command(
            "ssh",
            "Log into or run a command on a machine with SSH.",
            "Arguments are [machine-name] [command]",
            SshPrograms::ssh);

    /** All commands, in the order in which the help shows them. */
    public static final List<MachineCommand> ALL = List.of(
            command(
                    "active",
                    "Print which machine is active",
                    "",
                    MachineQueries::active,
                    MachineFlag.number("timeout", 10, "Timeout in seconds, default to 10s")
                            .withShortName("t")),
            command(
                    "config",
                    "Print the connection config for machine",
                    ONE_NAME,
                    MachineQueries::config,
                    MachineFlag.bool("swarm", "Display the Swarm config instead of the Docker daemon")),
            CREATE,
            command(
                    "env",
                    "Display the commands to set up the environment for the Docker client",
                    ONE_NAME,
                    MachineEnvCommand::run,
                    MachineFlag.bool("swarm", "Display the Swarm config instead of the Docker daemon"),
                    MachineFlag.text(
                            "shell",
                            "",
                            "Force environment to be configured for a specified shell: [fish, cmd, powershell, tcsh, emacs],"
                                    + " default is auto-detect"),
                    MachineFlag.bool("unset", "Unset variables instead of setting them")
                            .withShortName("u"),
                    MachineFlag.bool("no-proxy", "Add machine IP to NO_PROXY environment variable")),
            command(
                    "inspect",
                    "Inspect information about a machine",
                    ONE_NAME,
                    MachineQueries::inspect,
                    MachineFlag.text("format", "", "Format the output using the given go template.")
                            .withShortName("f")),
            command("ip", "Get the IP address of a machine", NAMES, MachineQueries::ip),
            command("kill", "Kill a machine", NAMES, MachineChanges::kill),
            command(
                    "ls",
                    "List machines",
                    "",
                    MachineLsCommand::run,
                    MachineFlag.bool("quiet", "Enable quiet mode").withShortName("q"),
                    MachineFlag.list("filter", "Filter output based on conditions provided"),
                    MachineFlag.number("timeout", 10, "Timeout in seconds, default to 10s")
                            .withShortName("t"),
                    MachineFlag.text("format", "", "Pretty-print machines using a Go template")
                            .withShortName("f")),
            command("provision", "Re-provision existing machines", "", MachineChanges::provision),
            command(
                    "regenerate-certs",
                    "Regenerate TLS Certificates for a machine",
                    NAMES,
                    MachineChanges::regenerateCertificates,
                    MachineFlag.bool("force", "Force rebuild and do not prompt").withShortName("f"),
                    MachineFlag.bool("client-certs", "Also regenerate client certificates and CA.")),
            command("restart", "Restart a machine", NAMES, MachineChanges::restart),
            command(
                    "rm",
                    "Remove a machine",
                    NAMES,
                    MachineRmCommand::run,
                    MachineFlag.bool(
                                    "force",
                                    "Remove local configuration even if machine cannot be removed, also implies an automatic"
                                            + " yes (`-y`)")
                            .withShortName("f"),
                    MachineFlag.bool(
                            "y",
                            "Assumes automatic yes to proceed with remove, without prompting further user confirmation")),
            SSH,
            command(
                    "scp",
                    "Copy files between machines",
                    "Arguments are [[user@]machine:][path] [[user@]machine:][path].",
                    SshPrograms::scp,
                    MachineFlag.bool("recursive", "Copy files recursively (required to copy directories)")
                            .withShortName("r"),
                    MachineFlag.bool(
                                    "delta",
                                    "Reduce amount of data sent over network by sending only the differences (uses rsync)")
                            .withShortName("d"),
                    MachineFlag.bool(
                                    "quiet",
                                    "Disables the progress meter as well as warning and diagnostic messages from ssh")
                            .withShortName("q")),
            command(
                    "mount",
                    "Mount or unmount a directory from a machine with SSHFS.",
                    "Arguments are [machine:][path] [mountpoint]",
                    SshPrograms::mount,
                    MachineFlag.bool("unmount", "Unmount instead of mount").withShortName("u")),
            command("start", "Start a machine", NAMES, MachineChanges::start),
            command("status", "Get the status of a machine", ONE_NAME, MachineQueries::status),
            command("stop", "Stop a machine", NAMES, MachineChanges::stop),
            command("upgrade", "Upgrade a machine to the latest version of Docker", NAMES, MachineChanges::upgrade),
            command("url", "Get the URL of a machine", ONE_NAME, MachineQueries::url),
            command(
                    "version",
                    "Show the Docker Machine version or a machine docker version",
                    "",
                    MachineQueries::version));

    private MachineCommands() {}

    public static Optional<MachineCommand> named(String name) {
        return ALL.stream().filter(command -> command.name().equals(name)).findFirst();
    }

    private static MachineCommand command(
            String name, String usage, String description, MachineCommand.Action action, MachineFlag... flags) {
        return new MachineCommand(name, usage, description, List.of(flags), action);
    }
}
