package io.skep.cli;

import io.skep.cli.command.connect.ConfigCommand;
import io.skep.cli.command.connect.ContextCommand;
import io.skep.cli.command.connect.EnvCommand;
import io.skep.cli.command.connect.ExecCommand;
import io.skep.cli.command.connect.ForwardCommand;
import io.skep.cli.command.connect.RunCommand;
import io.skep.cli.command.connect.ScpCommand;
import io.skep.cli.command.connect.SshCommand;
import io.skep.cli.command.inspect.AuditCommand;
import io.skep.cli.command.inspect.DoctorCommand;
import io.skep.cli.command.inspect.GraphCommand;
import io.skep.cli.command.inspect.HistoryCommand;
import io.skep.cli.command.inspect.LogsCommand;
import io.skep.cli.command.inspect.OutputCommand;
import io.skep.cli.command.inspect.PsCommand;
import io.skep.cli.command.inspect.ReleasesCommand;
import io.skep.cli.command.inspect.ShowCommand;
import io.skep.cli.command.inspect.StatsCommand;
import io.skep.cli.command.inspect.StatusCommand;
import io.skep.cli.command.inspect.UiCommand;
import io.skep.cli.command.operate.ActivateCommand;
import io.skep.cli.command.operate.DrainCommand;
import io.skep.cli.command.operate.PowerCommand;
import io.skep.cli.command.operate.RebalanceCommand;
import io.skep.cli.command.operate.RollbackCommand;
import io.skep.cli.command.operate.SwarmCommand;
import io.skep.cli.command.operate.VolumeCommand;
import io.skep.cli.command.state.AdoptCommand;
import io.skep.cli.command.state.ForceUnlockCommand;
import io.skep.cli.command.state.ImportCommand;
import io.skep.cli.command.state.LockCommand;
import io.skep.cli.command.state.OrphansCommand;
import io.skep.cli.command.state.RecoverCommand;
import io.skep.cli.command.state.StateCommand;
import io.skep.cli.command.state.WorkspaceCommand;
import io.skep.cli.command.tools.BundleCommand;
import io.skep.cli.command.tools.CompletionCommand;
import io.skep.cli.command.tools.ConsoleCommand;
import io.skep.cli.command.tools.ExplainCommand;
import io.skep.cli.command.tools.FmtCommand;
import io.skep.cli.command.tools.LspCommand;
import io.skep.cli.command.tools.MachineStubCommand;
import io.skep.cli.command.tools.RehearseCommand;
import io.skep.cli.command.tools.SchemaCommand;
import io.skep.cli.command.tools.TestCommand;
import io.skep.cli.command.workflow.ApplyCommand;
import io.skep.cli.command.workflow.DestroyCommand;
import io.skep.cli.command.workflow.InitCommand;
import io.skep.cli.command.workflow.PlanCommand;
import io.skep.cli.command.workflow.ValidateCommand;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lists every subcommand in the order of {@code skep --help}. A run creates only the one that it needs, because
 * creating all of them is slow.
 */
final class Subcommands {
    /** A subcommand's name and the factory of its picocli command. */
    record Subcommand(String name, Supplier<Object> factory) {}

    /** Commands that the help lists under one heading. */
    record HelpGroup(String heading, List<Subcommand> commands) {}

    static final List<HelpGroup> GROUPS = List.of(
            new HelpGroup(
                    "Everyday commands",
                    List.of(
                            new Subcommand("init", InitCommand::new),
                            new Subcommand("plan", PlanCommand::new),
                            new Subcommand("apply", ApplyCommand::new),
                            new Subcommand("status", StatusCommand::new),
                            new Subcommand("ps", PsCommand::new),
                            new Subcommand("logs", LogsCommand::new),
                            new Subcommand("exec", ExecCommand::new),
                            new Subcommand("run", RunCommand::new),
                            new Subcommand("restart", PowerCommand.Restart::new),
                            new Subcommand("rollback", RollbackCommand::new),
                            new Subcommand("ssh", SshCommand::new),
                            new Subcommand("destroy", DestroyCommand::new))),
            new HelpGroup(
                    "Inspect the cluster",
                    List.of(
                            new Subcommand("ui", UiCommand::new),
                            new Subcommand("stats", StatsCommand::new),
                            new Subcommand("output", OutputCommand::new),
                            new Subcommand("show", ShowCommand::new),
                            new Subcommand("history", HistoryCommand::new),
                            new Subcommand("releases", ReleasesCommand::new),
                            new Subcommand("doctor", DoctorCommand::new),
                            new Subcommand("audit", AuditCommand::new))),
            new HelpGroup(
                    "Operate hosts and services",
                    List.of(
                            new Subcommand("scp", ScpCommand::new),
                            new Subcommand("forward", ForwardCommand::new),
                            new Subcommand("drain", DrainCommand::new),
                            new Subcommand("activate", ActivateCommand::new),
                            new Subcommand("rebalance", RebalanceCommand::new),
                            new Subcommand("stop", PowerCommand.Stop::new),
                            new Subcommand("start", PowerCommand.Start::new),
                            new Subcommand("volume", VolumeCommand::new),
                            new Subcommand("swarm", SwarmCommand::new))),
            new HelpGroup(
                    "Write a topology",
                    List.of(
                            new Subcommand("validate", ValidateCommand::new),
                            new Subcommand("explain", ExplainCommand::new),
                            new Subcommand("schema", SchemaCommand::new),
                            new Subcommand("fmt", FmtCommand::new),
                            new Subcommand("lsp", LspCommand::new),
                            new Subcommand("test", TestCommand::new),
                            new Subcommand("rehearse", RehearseCommand::new),
                            new Subcommand("console", ConsoleCommand::new),
                            new Subcommand("graph", GraphCommand::new),
                            new Subcommand("import", ImportCommand::new),
                            new Subcommand("adopt", AdoptCommand::new),
                            new Subcommand("bundle", BundleCommand::new))),
            new HelpGroup(
                    "Manage the state",
                    List.of(
                            new Subcommand("state", StateCommand::new),
                            new Subcommand("workspace", WorkspaceCommand::new),
                            new Subcommand("lock", LockCommand::new),
                            new Subcommand("force-unlock", ForceUnlockCommand::new),
                            new Subcommand("recover", RecoverCommand::new),
                            new Subcommand("orphans", OrphansCommand::new))),
            new HelpGroup(
                    "Connect the Docker CLI",
                    List.of(
                            new Subcommand("env", EnvCommand::new),
                            new Subcommand("config", ConfigCommand::new),
                            new Subcommand("context", ContextCommand::new))),
            new HelpGroup(
                    "Other commands",
                    List.of(
                            new Subcommand("machine", MachineStubCommand::new),
                            new Subcommand("completion", () -> new CompletionCommand(CommandLines::withAllSubcommands)),
                            new Subcommand("version", VersionCommand::new))));

    static final List<Subcommand> ALL =
            GROUPS.stream().flatMap(group -> group.commands().stream()).toList();

    private Subcommands() {}

    static Optional<Subcommand> find(String name) {
        return ALL.stream().filter(subcommand -> subcommand.name().equals(name)).findFirst();
    }

    static List<String> names() {
        return ALL.stream().map(Subcommand::name).toList();
    }
}
