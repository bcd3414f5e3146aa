package io.skep.cli.command.operate;

import static io.skep.plans.remote.Command.quoteAll;

import io.skep.cli.operate.PowerChoice;
import io.skep.cli.operate.RestartChoice;
import io.skep.cli.operation.CommandRun;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.drivers.PowerControl.Power;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.core.config.Topology;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.manager.HostLookup;
import io.skep.swarm.service.RestartService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that power hosts off and on. */
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.INPUT, SessionFlags.IMPACT})
public abstract class PowerCommand extends TopologyCommand {

    @Parameters(arity = "0..*", paramLabel = "HOST", description = "Host names or resource addresses.")
    private final List<String> hostNames = new ArrayList<>();

    @Option(names = "--all", description = "Select every host in the state.")
    boolean all;

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    boolean autoApprove;

    /**
     * What one of these commands does, with its flags.
     *
     * @param command the command that does it again, without the hosts
     * @param done the word for its result, such as {@code stopped}
     */
    record PowerAction(String command, String done, Choice choice) {}

    /** Chooses the steps for some hosts. */
    interface Choice {
        ChosenSteps of(AppliedCluster cluster, Topology topology, SortedSet<Address> hosts)
                throws RemoteException, InterruptedException;
    }

    abstract PowerAction action();

    /** Only {@code restart} has this flag. */
    PreflightOption preflight() {
        return new PreflightOption();
    }

    /** Returns what follows the result in the last line. */
    String nextStepHint() {
        return "";
    }

    @Override
    public Integer call() throws Exception {
        PowerAction action = action();
        return CommandRun.run(options, /* mayAsk= */ !autoApprove, run -> execute(action, run));
    }

    private ExitCode execute(PowerAction action, CommandRun run) throws InterruptedException {
        SortedSet<Address> selected = selectHosts(run.storedView());
        AppliedCluster cluster = run.refresh();
        SortedSet<Address> hosts = existing(selected, cluster, run);
        ChosenSteps chosen;
        try {
            chosen = preflight().applyTo(action.choice().of(cluster, run.topology(), hosts));
        } catch (RemoteException e) {
            throw new UserError(
                    "Nothing was changed: " + e.getMessage()
                            + ". To power on stopped hosts, run `skep start`. To power off all hosts, run `skep stop -all`.",
                    e);
        }

        NextStep resume = NextStep.skep(action.command(), preflight().addTo(hostArguments()));
        String question = DrainCommand.names(hosts) + " will be " + action.done() + ". Continue?";
        return run.complete(
                cluster,
                chosen,
                run.confirmation(question, resume, autoApprove),
                resume,
                () -> DrainCommand.subjectWithVerb(hosts) + " " + action.done() + "." + nextStepHint());
    }

    private SortedSet<Address> selectHosts(ReadContext context) {
        if (all == !hostNames.isEmpty()) {
            throw new UserError("Specify either host names or -all.");
        }
        return all ? new TreeSet<>(context.outputs(Kinds.HOST).keySet()) : HostLookup.resolve(context, hostNames);
    }

    /** Returns the host selection as command-line arguments, for suggesting a command. */
    List<String> hostArguments() {
        return all ? List.of("-all") : hostNames;
    }

    /** Leaves a host that no longer exists out of {@code -all}, and refuses one that the user has named. */
    private SortedSet<Address> existing(SortedSet<Address> selected, AppliedCluster cluster, CommandRun run) {
        SortedSet<Address> existing = new TreeSet<>(selected);
        List<Address> gone = selected.stream()
                .filter(host -> cluster.view().observed(host) instanceof Observed.Absent)
                .toList();
        existing.removeIf(gone::contains);
        if (gone.isEmpty()) {
            return existing;
        }
        String problem = DrainCommand.subjectWithVerb(gone) + " gone";
        if (!all || existing.isEmpty()) {
            throw new PreflightFailure(problem + ". Nothing was changed.", NextStep.skep("apply"));
        }
        run.print(problem + ", and left out. The next apply creates missing hosts again.");
        return existing;
    }

    /** Drains hosts and powers them off. */
    @Command(
            name = "stop",
            description = {
                "Drain hosts and power them off.",
                "The hosts keep their disks, and the next apply starts them again. Exits with 8 and changes nothing if a service would lose tasks or the managers would lose quorum."
            },
            footer = {"  skep stop worker-1", "  skep stop -all"})
    public static final class Stop extends PowerCommand {
        @Option(
                names = "--kill",
                description = "Force a power-off instead of a graceful shutdown (lab, qemu, virtualbox).")
        private boolean kill;

        @Option(
                names = "--save",
                description = "Suspend the hosts: save their memory so that they resume on start (virtualbox).")
        private boolean save;

        @Override
        PowerAction action() {
            if (kill && save) {
                throw new UserError("-kill and -save are mutually exclusive. Specify only one of them.");
            }
            if (kill) {
                return new PowerAction("stop -kill", "killed", stopping(Power.KILLED));
            }
            return save
                    ? new PowerAction("stop -save", "saved", stopping(Power.SAVED))
                    : new PowerAction("stop", "stopped", stopping(Power.OFF));
        }

        private Choice stopping(Power power) {
            return (cluster, topology, hosts) -> {
                PowerChoice choice = new PowerChoice(cluster, topology);
                return all ? choice.stopAll(hosts, power) : choice.stop(hosts, power);
            };
        }

        @Override
        String nextStepHint() {
            return " The next apply will start stopped hosts again. To start them yourself, run: " + skep().invocation()
                    + " start " + quoteAll(hostArguments());
        }
    }

    /** Powers on stopped hosts. */
    @Command(
            name = "start",
            description = "Power on stopped hosts and activate their nodes.",
            footer = "  skep start -all")
    public static final class Start extends PowerCommand {
        @Override
        PowerAction action() {
            return new PowerAction(
                    "start", "started", (cluster, topology, hosts) -> new PowerChoice(cluster, topology).start(hosts));
        }
    }

    /** Drains and reboots hosts in the order of an upgrade, or replaces the tasks of a service. */
    @Command(
            name = "restart",
            description = {
                "Drain and reboot hosts, or restart a service's tasks.",
                "Hosts restart in the order of an upgrade. Waits for the services to recover before the next host. A host that was drained stays drained.",
                "A node that does not answer counts against upgrade.batch, but one host can always restart.",
                "Exits with 8 and changes nothing if a service would lose tasks or the managers would lose quorum."
            },
            footer = {"  skep restart worker-1 worker-2", "  skep restart -service=web"})
    public static final class Restart extends PowerCommand {
        @Option(names = "--force", description = "Restart even if services lose tasks until the host is back.")
        private boolean force;

        @Option(
                names = "--service",
                paramLabel = "SERVICE",
                description =
                        "Replace this service's tasks, following its update settings, instead of rebooting hosts.")
        private @Nullable String service;

        @Mixin
        private final PreflightOption preflight = new PreflightOption();

        @Override
        public Integer call() throws Exception {
            String name = service;
            if (name == null) {
                return super.call();
            }
            if (force || !hostArguments().isEmpty()) {
                throw new UserError("-service restarts tasks, so it cannot be combined with hosts, -all or -force.");
            }
            return CommandRun.run(options, /* mayAsk= */ !autoApprove, run -> restartService(run, name));
        }

        private ExitCode restartService(CommandRun run, String name) throws InterruptedException {
            AppliedCluster cluster = run.refresh();
            Optional<RestartService> step = run.read("Nothing was changed", () -> RestartService.of(cluster, name));
            if (step.isEmpty()) {
                run.print("No changes. Service " + name + " is scaled to zero, so it has no task to restart.");
                return ExitCode.SUCCESS;
            }
            String subject = "Service " + step.get().dockerName();
            NextStep resume = NextStep.skep("restart", "-service=" + name);
            return run.complete(
                    cluster,
                    ChosenSteps.inOrder(List.of(step.get())),
                    run.confirmation(subject + " will be restarted. Continue?", resume, autoApprove),
                    resume,
                    () -> subject + " is restarted.");
        }

        @Override
        PreflightOption preflight() {
            return preflight;
        }

        @Override
        PowerAction action() {
            return new PowerAction(
                    force ? "restart -force" : "restart",
                    "restarted",
                    (cluster, topology, hosts) -> new RestartChoice(cluster, topology, force).restart(hosts));
        }
    }
}
