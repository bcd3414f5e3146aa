package io.skep.cli.command.operate;

import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.drivers.PowerControl.Power;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.data.AnonymousVolumes;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * Implements {@code stop}, {@code start} and {@code restart}: asks for approval, powers the hosts off or on under the
 * state lock and with a journal, and reports the result.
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
    int run(SessionOptions options, PowerOptions power) throws Exception {
        return SwarmOperationRunner.run(
                options, (runner, topology, state) -> execute(options, power, runner, topology, state));
    }

    private ExitCode execute(
            SessionOptions options, PowerOptions power, SwarmOperationRunner runner, Topology topology, State state)
            throws InterruptedException {
        ReadContext context = runner.readContext(state);
        SortedSet<Address> hosts = power.hosts(context);
        PowerSteps.PowerPlan planned = planSteps(new PowerSteps(state, context, topology), hosts, power.isAll());
        if (this != START) {
            runner.warn(AnonymousVolumes.lostWithTasksOn(context, hosts));
        }
        if (planned.refusal().isPresent()) {
            runner.refuse("Nothing was changed: " + planned.refusal().get());
            return ExitCode.REFUSED;
        }
        runner.warn(planned.warnings());
        NextStep resume = NextStep.skep(command, power.arguments());
        String names = hosts.stream().map(Address::label).collect(Collectors.joining(", "));
        String question = "\n" + names + " will be " + pastParticiple + ". Continue?";
        if (!power.isAutoApproved() && !options.confirm(question, runner.commandLine(resume) + " -auto-approve")) {
            runner.print("Canceled. Nothing was changed.");
            return ExitCode.FAILED;
        }
        Optional<ExitCode> failure = runner.execute(planned.steps(), resume);
        if (failure.isEmpty()) {
            runner.print("\n" + DrainCommand.subjectWithVerb(hosts) + " " + pastParticiple + "."
                    + nextStepHint(options, power));
        }
        return failure.orElse(ExitCode.SUCCESS);
    }

    private PowerSteps.PowerPlan planSteps(PowerSteps steps, SortedSet<Address> hosts, boolean all)
            throws InterruptedException {
        try {
            return switch (this) {
                case STOP -> all ? steps.stopAll(hosts, Power.OFF) : steps.stop(hosts, Power.OFF);
                case KILL -> all ? steps.stopAll(hosts, Power.KILLED) : steps.stop(hosts, Power.KILLED);
                case SAVE -> all ? steps.stopAll(hosts, Power.SAVED) : steps.stop(hosts, Power.SAVED);
                case START -> steps.start(hosts);
                case RESTART -> steps.restart(hosts, /* force= */ false);
                case FORCED_RESTART -> steps.restart(hosts, /* force= */ true);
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
