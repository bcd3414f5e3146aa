package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.host.MachineLifecycle;
import io.skep.cli.machine.host.MachineState;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import java.util.Locale;

/** The {@code start}, {@code stop}, {@code kill} and {@code restart} commands. */
public record MachinePowerCommand(PowerOperation operation) implements MachineCommand {

    /** A power operation, with its help text and progress messages. */
    public enum PowerOperation {
        START("Start a machine", "Starting", "was started"),
        STOP("Stop a machine", "Stopping", "was stopped"),
        KILL("Kill a machine", "Killing", "was killed"),
        RESTART("Restart a machine", "Restarting", "was restarted");

        private final String usage;
        private final String progressVerb;
        private final String completionText;

        PowerOperation(String usage, String progressVerb, String completionText) {
            this.usage = usage;
            this.progressVerb = progressVerb;
            this.completionText = completionText;
        }
    }

    @Override
    public Help help() {
        return new Help(
                operation.name().toLowerCase(Locale.ROOT),
                operation.usage,
                "Argument(s) are one or more machine names.");
    }

    @Override
    public void run(MachineInvocation invocation) throws InterruptedException {
        ParallelMachineRunner.runOnTargets(invocation, machine -> changePowerState(invocation, machine));
        if (operation == PowerOperation.START || operation == PowerOperation.RESTART) {
            invocation
                    .out()
                    .println(
                            (operation == PowerOperation.START ? "Started" : "Restarted")
                                    + " machines may have new IP addresses. You may need to re-run the `docker-machine env` command.");
        }
    }

    private void changePowerState(MachineInvocation invocation, MachineConfig machine) throws InterruptedException {
        invocation.out().println(operation.progressVerb + " \"" + machine.name() + "\"...");
        invocation.out().flush();
        MachineLifecycle lifecycle = invocation.drivers().lifecycle(machine);
        switch (operation) {
            case START -> {
                failIfAlready(MachineState.RUNNING, "running", lifecycle, machine);
                lifecycle.start();
            }
            case STOP -> {
                failIfAlready(MachineState.STOPPED, "stopped", lifecycle, machine);
                lifecycle.stop();
            }
            case KILL -> {
                failIfAlready(MachineState.STOPPED, "stopped", lifecycle, machine);
                lifecycle.kill();
            }
            case RESTART -> lifecycle.restart();
        }
        invocation.out().println("Machine \"" + machine.name() + "\" " + operation.completionText + ".");
    }

    private static void failIfAlready(
            MachineState state, String stateName, MachineLifecycle lifecycle, MachineConfig machine) {
        if (lifecycle.state() == state) {
            throw MachineError.failed("Machine \"" + machine.name() + "\" is already " + stateName + ".");
        }
    }
}
