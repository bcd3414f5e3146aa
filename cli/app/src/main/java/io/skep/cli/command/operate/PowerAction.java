package io.skep.cli.command.operate;

import io.skep.cli.operate.PowerChoice;
import io.skep.cli.operate.RestartChoice;
import io.skep.cli.operation.CommandRun;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.drivers.PowerControl.Power;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.core.config.Topology;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Implements {@code stop}, {@code start} and {@code restart}: chooses their steps, and words the question and the result.
 */
enum PowerAction {
    STOP("stop", "stopped"),
    KILL("stop -kill", "killed"),
    SAVE("stop -save", "saved"),
    START("start", "started"),
    RESTART("restart", "restarted"),
    FORCED_RESTART("restart -force", "restarted");

    private final String command;
    private final String pastParticiple;

    PowerAction(String command, String pastParticiple) {
        this.command = command;
        this.pastParticiple = pastParticiple;
    }

    /** Runs the action and returns the exit code. */
    int run(SessionOptions options, PowerOptions power, PreflightOption preflight) throws Exception {
        return CommandRun.run(
                options, /* mayAsk= */ !power.isAutoApproved(), run -> execute(options, power, preflight, run));
    }

    private ExitCode execute(SessionOptions options, PowerOptions power, PreflightOption preflight, CommandRun run)
            throws InterruptedException {
        SortedSet<Address> selected = power.hosts(run.storedView());
        AppliedCluster cluster = run.refresh();
        SortedSet<Address> hosts = existing(selected, power.isAll(), cluster, run);
        ChosenSteps chosen = preflight.applyTo(choose(cluster, run.topology(), hosts, power.isAll()));

        NextStep resume = NextStep.skep(command, preflight.addTo(power.arguments()));
        String question = DrainCommand.names(hosts) + " will be " + pastParticiple + ". Continue?";
        return run.complete(
                cluster,
                chosen,
                run.confirmation(question, resume, power.isAutoApproved()),
                resume,
                () -> DrainCommand.subjectWithVerb(hosts) + " " + pastParticiple + "." + nextStepHint(options, power));
    }

    /** Leaves a host that no longer exists out of {@code -all}, and refuses one that the user has named. */
    private static SortedSet<Address> existing(
            SortedSet<Address> selected, boolean all, AppliedCluster cluster, CommandRun run) {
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

    private ChosenSteps choose(AppliedCluster cluster, Topology topology, SortedSet<Address> hosts, boolean all)
            throws InterruptedException {
        PowerChoice choice = new PowerChoice(cluster, topology);
        try {
            return switch (this) {
                case STOP -> all ? choice.stopAll(hosts, Power.OFF) : choice.stop(hosts, Power.OFF);
                case KILL -> all ? choice.stopAll(hosts, Power.KILLED) : choice.stop(hosts, Power.KILLED);
                case SAVE -> all ? choice.stopAll(hosts, Power.SAVED) : choice.stop(hosts, Power.SAVED);
                case START -> choice.start(hosts);
                case RESTART -> new RestartChoice(cluster, topology, /* force= */ false).restart(hosts);
                case FORCED_RESTART -> new RestartChoice(cluster, topology, /* force= */ true).restart(hosts);
            };
        } catch (RemoteException e) {
            throw new UserError(
                    "Nothing was changed: " + e.getMessage()
                            + ". To power on stopped hosts, run `skep start`. To power off all hosts, run `skep stop -all`.",
                    e);
        }
    }

    private String nextStepHint(SessionOptions options, PowerOptions power) {
        return switch (this) {
            case STOP, KILL, SAVE ->
                " The next apply will start stopped hosts again. To start them yourself, run: "
                        + options.skep().invocation() + " start " + Command.quoteAll(power.arguments());
            case START, RESTART, FORCED_RESTART -> "";
        };
    }
}
