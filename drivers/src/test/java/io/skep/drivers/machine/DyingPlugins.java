package io.skep.drivers.machine;

import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Wraps plugins to simulate skep being killed after a given number of operations. The running plugin then continues
 * without skep.
 */
record DyingPlugins(Plugins others, AtomicInteger left) implements Plugins {

    @Override
    public boolean has(String name) {
        return others.has(name);
    }

    @Override
    public Plugin start(String name, Consumer<String> lines) throws RemoteException, InterruptedException {
        return new Dying(others.start(name, lines), left);
    }

    @Override
    public Optional<String> ended(Entries process) throws InterruptedException {
        return others.ended(process);
    }

    private record Dying(Plugin plugin, AtomicInteger left) implements Plugin {

        private void acted(String what) {
            if (left.decrementAndGet() == 0) {
                throw new Killed(what);
            }
        }

        @Override
        public List<PluginFlag> flags() throws RemoteException {
            return plugin.flags();
        }

        @Override
        public void load(String config) throws RemoteException {
            plugin.load(config);
        }

        @Override
        public String config() throws RemoteException {
            return plugin.config();
        }

        @Override
        public void configure(Entries options) throws RemoteException {
            plugin.configure(options);
        }

        /**
         * Counts as an operation although it changes nothing in the cloud, because it is the last moment before a
         * change.
         */
        @Override
        public void check() throws RemoteException {
            plugin.check();
            acted("check");
        }

        @Override
        public void create(Consumer<String> learned) throws RemoteException {
            plugin.create(config -> {});
            acted("create, before any config was reported");
            learned.accept(plugin.config());
            acted("create");
        }

        @Override
        public void start() throws RemoteException {
            plugin.start();
            acted("start");
        }

        @Override
        public void stop() throws RemoteException {
            plugin.stop();
            acted("stop");
        }

        @Override
        public void kill() throws RemoteException {
            plugin.kill();
            acted("kill");
        }

        @Override
        public void restart() throws RemoteException {
            plugin.restart();
            acted("restart");
        }

        @Override
        public String url() throws RemoteException {
            return plugin.url();
        }

        @Override
        public String address() throws RemoteException {
            return plugin.address();
        }

        @Override
        public void remove() throws RemoteException {
            plugin.remove();
            acted("remove");
        }

        @Override
        public Power power() throws RemoteException {
            return plugin.power();
        }

        @Override
        public Login login() throws RemoteException {
            return plugin.login();
        }

        @Override
        public Entries process() {
            return plugin.process();
        }

        @Override
        public void close() {
            if (left.get() > 0) {
                plugin.close();
            }
        }
    }
}
