package io.skep.cli.machine.host;

import io.skep.cli.machine.store.GoJson;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.machine.Plugin;
import io.skep.drivers.machine.Plugin.Power;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.eval.function.JsonDecoder;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How a plugin makes a machine, and how one goes that may be half made. Until a machine is whole its record has a block {@code Making}, which Docker
 * Machine passes over: what the plugin was told, and the process that makes the machine, as only that knows what a cloud answers it late.
 *
 * @param made the machine
 */
record PluginMaking(PluginMachine made) {
    private static final String MAKING = "Making";
    private static final String OPTIONS = "Options";
    private static final String PROCESS = "Process";

    /** Tells a plugin which machine it is to make. */
    static void tell(Plugin plugin, String name, Path store, Entries options) throws RemoteException {
        plugin.load(GoJson.line(Map.of("MachineName", name, "StorePath", store.toString())));
        plugin.configure(options);
    }

    /** Notes what is to be made, before it is begun. */
    void intend(Entries options) {
        note(JsonEncoder.of(options), "");
    }

    private void note(String options, String process) {
        machine().replace(MAKING, new TreeMap<>(Map.of(OPTIONS, options, PROCESS, process)));
    }

    private MachineConfig machine() {
        return made.machine();
    }

    private boolean unfinished() {
        return machine().value(MAKING) != null;
    }

    /** Lets a plugin that was told of the machine make it. */
    void make(Plugin plugin) throws RemoteException, InterruptedException {
        String options = machine().text(MAKING, OPTIONS);
        note(options, JsonEncoder.of(plugin.process()));
        made.learn(plugin.config());
        plugin.createOrRemove(made::learn, () -> forget(options));
        machine().replace(MAKING, null);
        made.learn(plugin.config());
        made.call().out().println("Waiting for machine to be running, this may take a few minutes...");
        made.await(plugin, Power.RUNNING);
    }

    /** Makes a machine that is not whole anew, once what there is of it is removed. */
    void finish() {
        if (!unfinished()) {
            return;
        }
        remove();
        new MachineHostKey(made.call(), machine()).forget();
        Entries options = (Entries) JsonDecoder.value(machine().text(MAKING, OPTIONS));
        PluginMachine.answered("Error creating machine: ", () -> {
            try (Plugin plugin = made.started(made.call().out())) {
                tell(plugin, machine().name(), made.call().store().root(), options);
                plugin.check();
                make(plugin);
                return machine();
            }
        });
    }

    /** Removes what there is of the machine, which is nothing where its making was not begun. */
    void remove() {
        String process = machine().text(MAKING, PROCESS);
        if (unfinished() && process.isEmpty()) {
            return;
        }
        if (unfinished()) {
            settle((Entries) JsonDecoder.value(process));
        }
        made.ask(plugin -> {
            plugin.remove();
            return machine();
        });
        if (unfinished()) {
            forget(machine().text(MAKING, OPTIONS));
        }
    }

    /** Records that nothing is there of the machine any more, which may still be made. */
    private void forget(String options) {
        note(options, "");
        made.call().store().save(machine());
    }

    /** Takes the last words of a plugin that a killed run left at work. */
    private void settle(Entries process) {
        Optional<String> last = PluginMachine.answered("", () -> made.plugins().ended(process));
        last.ifPresentOrElse(
                made::learn,
                () -> made.call()
                        .err()
                        .println("WARNING: \"" + machine().name() + "\" was being made when its plugin ended. What that"
                                + " told is removed now; please look whether there is another machine of that name."));
    }
}
