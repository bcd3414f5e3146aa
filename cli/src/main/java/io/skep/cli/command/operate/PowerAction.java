package io.skep.cli.command.operate;

import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.OutputOptions;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.drivers.PowerControl.Power;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** What {@code stop}, {@code start} and {@code restart} do: ask, turn hosts off or on with lock and journal, and say what comes of it. */
enum PowerAction {
    STOP("stop", "stopped"),
    KILL("stop -kill", "killed"),
    SAVE("stop -save", "saved"),
    START("start", "started"),
    RESTART("restart", "restarted");

    private final String word;
    private final String done;

    PowerAction(String word, String done) {
        this.word = word;
        this.done = done;
    }

    /** Does it; the result is the exit code. */
    int doing(SessionOptions options, PowerOptions power) throws Exception {
        return options.doing(work -> work.withTopology(
                (topology, project) -> carryOut(work, options.shown(), power, topology, new SwarmOperationRunner(work, project))));
    }

    private ExitCode carryOut(CommandSession work, OutputOptions shown, PowerOptions power, Topology topology, SwarmOperationRunner operating)
            throws InterruptedException {
        Optional<State> state = operating.state();
        if (state.isEmpty()) {
            return ExitCode.FAILED;
        }
        ReadContext window = operating.recorded(state.get());
        SortedSet<Address> hosts = power.hosts(window);
        PowerSteps.Intended intended = intended(new PowerSteps(state.get(), window, topology), hosts, power.all());
        if (intended.refusal().isPresent()) {
            operating.refuse("Nothing was done: " + intended.refusal().get());
            return ExitCode.REFUSED;
        }
        operating.warn(intended.warnings());
        String typed = work.skep().typed() + " " + word + " " + power.typed();
        if (!power.approved() && !agrees(work, shown, hosts, typed + " -auto-approve")) {
            operating.say("Nothing was done.");
            return ExitCode.FAILED;
        }
        Optional<ExitCode> failed = operating.carriedOut(intended.steps(), typed);
        if (failed.isEmpty()) {
            operating.say("\n" + DrainCommand.shown(hosts) + " " + done + "." + next(work, power));
        }
        return failed.orElse(ExitCode.SUCCESS);
    }

    private PowerSteps.Intended intended(PowerSteps steps, SortedSet<Address> hosts, boolean all)
            throws InterruptedException {
        try {
            return switch (this) {
                case STOP -> all ? steps.stopAll(hosts, Power.OFF) : steps.stop(hosts, Power.OFF);
                case KILL -> all ? steps.stopAll(hosts, Power.KILLED) : steps.stop(hosts, Power.KILLED);
                case SAVE -> all ? steps.stopAll(hosts, Power.SAVED) : steps.stop(hosts, Power.SAVED);
                case START -> steps.start(hosts);
                case RESTART -> steps.restart(hosts);
            };
        } catch (RemoteException silent) {
            throw new UserError(
                    "Nothing was done: " + silent.getMessage()
                            + ". Hosts that are off are turned on by skep start; all are turned off by skep stop -all",
                    silent);
        }
    }

    private boolean agrees(CommandSession work, OutputOptions shown, SortedSet<Address> hosts, String typed) {
        if (!shown.mayAsk()) {
            throw new UserError("Nobody may be asked, so nothing was done. To have it done, type: " + typed);
        }
        String names = hosts.stream().map(Address::label).collect(Collectors.joining(", "));
        return ConfirmationPrompt.yes(work.skep().around(), "\nShall " + names + " be " + done + "?")
                .agrees(typed);
    }

    private String next(CommandSession work, PowerOptions power) {
        return switch (this) {
            case STOP, KILL, SAVE ->
                " The next plan shows that, and apply starts what is stopped. So does: "
                        + work.skep().typed() + " start " + power.typed();
            case START, RESTART -> "";
        };
    }
}
