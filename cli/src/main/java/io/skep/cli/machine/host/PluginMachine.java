package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.store.GoJson;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.store.MachineError;
import io.skep.drivers.machine.Plugin;
import io.skep.drivers.machine.Plugin.Power;
import io.skep.drivers.machine.Plugins;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.io.PrintWriter;
import java.time.Duration;

/**
 * A machine that a plugin looks after. All that the plugin knows of it is the block {@code Driver} of the machine's record, where Docker Machine
 * keeps it, too.
 *
 * @param call for whom
 */
record PluginMachine(MachineInvocation call, Plugins plugins, MachineConfig machine) {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** What a plugin is asked. */
    interface Question<T> {
        T answer() throws RemoteException, InterruptedException;
    }

    /** What a plugin at work is asked. */
    interface Asking<T> {
        T of(Plugin plugin) throws RemoteException, InterruptedException;
    }

    /** The answer to a question; a refusal ends the command in the plugin's words, behind others. */
    static <T> T answered(String before, Question<T> question) {
        try {
            return question.answer();
        } catch (RemoteException | UserError refused) {
            throw MachineError.failed(before + refused.getMessage());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw MachineError.failed(before + "it was interrupted.");
        }
    }

    /** Starts a plugin that knows of no machine yet; what it says to people goes where it is told. */
    Plugin started(PrintWriter listener) throws RemoteException, InterruptedException {
        return plugins.start(machine.driverName(), line -> listener.println("(" + machine.name() + ") " + line));
    }

    /** Asks a plugin that knows what is recorded of the machine. What it says is no part of a command's answer. */
    <T> T ask(Asking<T> asking) {
        return answered("", () -> {
            try (Plugin plugin = started(call.err())) {
                plugin.load(GoJson.line(machine.value("Driver")));
                return asking.of(plugin);
            }
        });
    }

    /** Records what the plugin knows of the machine now. */
    void learn(String config) {
        machine.replace("Driver", GoJson.read(config));
        call.store().save(machine);
    }

    /** Waits until the machine stands as it should, and records what the plugin knows of it then. */
    void await(Plugin plugin, Power wanted) throws RemoteException, InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (plugin.power() != wanted) {
            if (System.nanoTime() > end) {
                throw new RemoteException(
                        "Machine \"" + machine.name() + "\" is not " + MachineState.of(wanted) + " after "
                                + PATIENCE.toMinutes() + " minutes; its plugin says: "
                                + MachineState.of(plugin.power()),
                        false);
            }
            Thread.sleep(PAUSE);
        }
        learn(plugin.config());
    }
}
