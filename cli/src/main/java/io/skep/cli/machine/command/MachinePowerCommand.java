package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.host.MachineLifecycle;
import io.skep.cli.machine.host.MachineState;
import io.skep.cli.machine.store.MachineConfig;
import java.util.Locale;

/** The {@code start}, {@code stop}, {@code kill} and {@code restart} commands. */
public record MachinePowerCommand(Act act) implements MachineCommand {

    /** A power operation, with its help text and progress messages. */
    public enum Act {
        START("Start a machine", "Starting", "was started"),
        STOP("Stop a machine", "Stopping", "was stopped"),
        KILL("Kill a machine", "Killing", "was killed"),
        RESTART("Restart a machine", "Restarting", "was restarted");

        private final String usage;
        private final String doing;
        private final String done;

        Act(String usage, String doing, String done) {
            this.usage = usage;
            this.doing = doing;
            this.done = done;
        }
    }

    @Override
    public String name() {
        return act.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String usage() {
        return act.usage;
    }

    @Override
    public String description() {
        return "Argument(s) are one or more machine names.";
    }

    @Override
    public void run(MachineInvocation call) throws InterruptedException {
        ParallelMachineAction.of(call, machine -> power(call, machine));
        if (act == Act.START || act == Act.RESTART) {
            call.out()
                    .println(
                            (act == Act.START ? "Started" : "Restarted")
                                    + " machines may have new IP addresses. You may need to re-run the `docker-machine env` command.");
        }
    }

    private void power(MachineInvocation call, MachineConfig machine) throws InterruptedException {
        call.out().println(act.doing + " \"" + machine.name() + "\"...");
        call.out().flush();
        MachineLifecycle lifecycle = call.drivers().lifecycle(machine);
        switch (act) {
            case START -> {
                refuseWhen(MachineState.RUNNING, "running", lifecycle, machine);
                lifecycle.start();
            }
            case STOP -> {
                refuseWhen(MachineState.STOPPED, "stopped", lifecycle, machine);
                lifecycle.stop();
            }
            case KILL -> {
                refuseWhen(MachineState.STOPPED, "stopped", lifecycle, machine);
                lifecycle.kill();
            }
            case RESTART -> lifecycle.restart();
        }
        call.out().println("Machine \"" + machine.name() + "\" " + act.done + ".");
    }

    private static void refuseWhen(MachineState state, String word, MachineLifecycle lifecycle, MachineConfig machine) {
        if (lifecycle.state() == state) {
            throw MachineError.failed("Machine \"" + machine.name() + "\" is already " + word + ".");
        }
    }
}
