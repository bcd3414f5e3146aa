package io.skep.drivers.machine;

import io.skep.drivers.machine.gob.GobInterfaceValue;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.eval.function.JsonDecoder;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The plugin {@code folder} in memory. Its cloud knows machines by ids only, and a process of it goes on until it is ended. */
final class FakePlugins implements Plugins {

    /** What each machine is doing, by its id. */
    final Map<String, Plugin.Power> machines = new TreeMap<>();

    /** What the plugins were asked for, in order. */
    final List<String> calls = new ArrayList<>();

    /** What they do not do, with spaces between. */
    String refuses = "";

    private final Map<Entries, Running> processes = new TreeMap<>(java.util.Comparator.comparing(Entries::toString));
    private int last;

    @Override
    public boolean has(String name) {
        return name.equals("folder");
    }

    @Override
    public Plugin start(String name, Consumer<String> lines) {
        Running plugin = new Running(Entries.NONE.with("pid", Values.number(++last)));
        processes.put(plugin.process(), plugin);
        return plugin;
    }

    @Override
    public Optional<String> ended(Entries process) {
        return Optional.ofNullable(processes.remove(process)).map(plugin -> JsonEncoder.of(plugin.config));
    }

    int running() {
        return processes.size();
    }

    private final class Running implements Plugin {
        private final Entries process;
        private Entries config = Entries.NONE;

        Running(Entries process) {
            this.process = process;
        }

        private void called(String what) throws RemoteException {
            calls.add(what);
            if (List.of(refuses.split(" ")).contains(what)) {
                throw new RemoteException("The plugin folder says: no", false);
            }
        }

        @Override
        public List<PluginFlag> flags() {
            return List.of(
                    new PluginFlag("folder-token", PluginFlag.Kind.TEXT, List.of("FOLDER_TOKEN"), Values.text(""), ""),
                    new PluginFlag("folder-size", PluginFlag.Kind.WHOLE, List.of(), Values.number(512), ""));
        }

        @Override
        public void load(String text) {
            config = (Entries) JsonDecoder.value(text);
        }

        @Override
        public String config() {
            return JsonEncoder.of(config);
        }

        @Override
        public void configure(Entries options) throws RemoteException {
            called("configure");
            options.entries()
                    .forEach((name, value) ->
                            config = config.with(name, GobInterfaceValue.of(value).value()));
        }

        @Override
        public void check() throws RemoteException {
            called("check");
        }

        @Override
        public void create(Consumer<String> learned) throws RemoteException {
            String id = "m" + ++last;
            machines.put(id, Power.RUNNING);
            config = config.with("ID", Values.text(id));
            called("create");
            learned.accept(config());
        }

        private String id() {
            return Values.textOf(config, "ID").orElse("");
        }

        @Override
        public void start() throws RemoteException {
            called("start");
            machines.replace(id(), Power.RUNNING);
        }

        @Override
        public void stop() throws RemoteException {
            called("stop");
            machines.replace(id(), Power.STOPPED);
        }

        @Override
        public void kill() throws RemoteException {
            called("kill");
            machines.replace(id(), Power.STOPPED);
        }

        @Override
        public void restart() throws RemoteException {
            called("restart");
        }

        @Override
        public String url() throws RemoteException {
            return power() == Power.RUNNING ? "tcp://127.0.0.1:2376" : "";
        }

        @Override
        public String address() {
            return "127.0.0.1";
        }

        @Override
        public void remove() throws RemoteException {
            called("remove");
            machines.remove(id());
        }

        @Override
        public Power power() throws RemoteException {
            Power power = machines.get(id());
            if (power == null) {
                throw new RemoteException("The plugin folder says: there is no such machine", false);
            }
            return power;
        }

        @Override
        public Login login() {
            return new Login("127.0.0.1", 2222, "folder", "/key");
        }

        @Override
        public Entries process() {
            return process;
        }

        @Override
        public void close() {
            processes.remove(process);
        }
    }
}
