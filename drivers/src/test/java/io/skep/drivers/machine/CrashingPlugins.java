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
record CrashingPlugins(Plugins delegate, AtomicInteger remaining) implements Plugins {

    @Override
    public boolean isInstalled(String name) {
        return delegate.isInstalled(name);
    }

    @Override
    public Plugin start(String name, Consumer<String> progress) throws RemoteException, InterruptedException {
        return new CrashingPlugin(delegate.start(name, progress), remaining);
    }

    @Override
    public Optional<String> terminateOrphan(Entries process) throws InterruptedException {
        return delegate.terminateOrphan(process);
    }

    private record CrashingPlugin(Plugin plugin, AtomicInteger remaining) implements Plugin {

        private void countOperation(String operation) {
            if (remaining.decrementAndGet() == 0) {
                throw new Killed(operation);
            }
        }

        @Override
        public List<PluginFlag> flags() throws RemoteException {
            return plugin.flags();
        }

        @Override
        public void loadConfig(String config) throws RemoteException {
            plugin.loadConfig(config);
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
        public void preCreateCheck() throws RemoteException {
            plugin.preCreateCheck();
            countOperation("check");
        }

        @Override
        public void create(Consumer<String> configListener) throws RemoteException {
            plugin.create(config -> {});
            countOperation("create, before any config was reported");
            configListener.accept(plugin.config());
            countOperation("create");
        }

        @Override
        public void start() throws RemoteException {
            plugin.start();
            countOperation("start");
        }

        @Override
        public void stop() throws RemoteException {
            plugin.stop();
            countOperation("stop");
        }

        @Override
        public void kill() throws RemoteException {
            plugin.kill();
            countOperation("kill");
        }

        @Override
        public void restart() throws RemoteException {
            plugin.restart();
            countOperation("restart");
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
            countOperation("remove");
        }

        @Override
        public MachineState state() throws RemoteException {
            return plugin.state();
        }

        @Override
        public SshAccess sshAccess() throws RemoteException {
            return plugin.sshAccess();
        }

        @Override
        public Entries processIdentity() {
            return plugin.processIdentity();
        }

        @Override
        public void close() {
            if (remaining.get() > 0) {
                plugin.close();
            }
        }
    }
}
