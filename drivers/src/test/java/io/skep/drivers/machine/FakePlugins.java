package io.skep.drivers.machine;

import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.drivers.machine.gob.GobInterfaceValue;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * An in-memory version of the {@code folder} plugin. Its cloud knows machines only by ID, and each process runs until
 * it is terminated.
 */
final class FakePlugins implements Plugins {

    /** The state of each machine, by ID. */
    final Map<String, MachineState> machines = new TreeMap<>();

    /** The calls that the plugins received, in order. */
    final List<String> calls = new ArrayList<>();

    /** The calls that fail, separated by spaces. */
    String failingCalls = "";

    private final Map<Entries, FakeProcess> processes =
            new TreeMap<>(java.util.Comparator.comparing(Entries::toString));
    private int lastId;

    @Override
    public boolean isInstalled(String name) {
        return name.equals("folder");
    }

    @Override
    public Plugin start(String name, Consumer<String> progress) {
        FakeProcess plugin = new FakeProcess(Entries.NONE.with("pid", Values.number(++lastId)));
        processes.put(plugin.processIdentity(), plugin);
        return plugin;
    }

    @Override
    public Optional<String> terminateOrphan(Entries process) {
        return Optional.ofNullable(processes.remove(process)).map(plugin -> JsonEncoder.encode(plugin.config));
    }

    int runningCount() {
        return processes.size();
    }

    private final class FakeProcess implements Plugin {
        private final Entries process;
        private Entries config = Entries.NONE;

        FakeProcess(Entries process) {
            this.process = process;
        }

        private void recordCall(String call) throws RemoteException {
            calls.add(call);
            if (List.of(failingCalls.split(" ")).contains(call)) {
                throw new RemoteException("The plugin folder failed: no", false);
            }
        }

        @Override
        public List<PluginFlag> flags() {
            return List.of(
                    new PluginFlag(
                            "folder-token", PluginFlag.FlagType.STRING, List.of("FOLDER_TOKEN"), Values.text(""), ""),
                    new PluginFlag("folder-size", PluginFlag.FlagType.INT, List.of(), Values.number(512), ""));
        }

        @Override
        public void loadConfig(String text) {
            config = (Entries) JsonDecoder.decode(text);
        }

        @Override
        public String config() {
            return JsonEncoder.encode(config);
        }

        @Override
        public void configure(Entries options) throws RemoteException {
            recordCall("configure");
            options.entries()
                    .forEach((name, value) -> config =
                            config.with(name, GobInterfaceValue.of(value).value()));
        }

        @Override
        public void preCreateCheck() throws RemoteException {
            recordCall("check");
        }

        @Override
        public void create(Consumer<String> configListener) throws RemoteException {
            String id = "m" + ++lastId;
            machines.put(id, MachineState.RUNNING);
            config = config.with("ID", Values.text(id));
            recordCall("create");
            configListener.accept(config());
        }

        private String id() {
            return Values.textOf(config, "ID").orElse("");
        }

        @Override
        public void start() throws RemoteException {
            recordCall("start");
            machines.replace(id(), MachineState.RUNNING);
        }

        @Override
        public void stop() throws RemoteException {
            recordCall("stop");
            machines.replace(id(), MachineState.STOPPED);
        }

        @Override
        public void kill() throws RemoteException {
            recordCall("kill");
            machines.replace(id(), MachineState.STOPPED);
        }

        @Override
        public void restart() throws RemoteException {
            recordCall("restart");
        }

        @Override
        public String url() throws RemoteException {
            return state() == MachineState.RUNNING ? "tcp://127.0.0.1:2376" : "";
        }

        @Override
        public String address() {
            return "127.0.0.1";
        }

        @Override
        public void remove() throws RemoteException {
            recordCall("remove");
            machines.remove(id());
        }

        @Override
        public MachineState state() throws RemoteException {
            MachineState power = machines.get(id());
            if (power == null) {
                throw new RemoteException("The plugin folder failed: there is no such machine", false);
            }
            return power;
        }

        @Override
        public SshAccess sshAccess() {
            return new SshAccess("127.0.0.1", 2222, "folder", "/key");
        }

        @Override
        public Entries processIdentity() {
            return process;
        }

        @Override
        public void close() {
            processes.remove(process);
        }
    }
}
