package io.skep.cli.machine.host;

import static io.skep.cli.machine.host.DriverMapping.DRIVER_BLOCK;

import io.skep.cli.machine.host.MachineLifecycle.Restartable;
import io.skep.cli.machine.store.GoJson;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.machine.Plugin;
import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.drivers.machine.Plugin.SshAccess;
import io.skep.drivers.machine.Plugins;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
import io.skep.plans.text.value.Value.Entries;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Implements {@link Driver} for one machine that a docker-machine plugin manages. As in docker-machine, the plugin's
 * state is stored in the {@code Driver} block of {@code config.json}.
 *
 * <p>While the host is being created, the file also has a {@code Making} block, which docker-machine ignores. That
 * block holds the plugin's options and identifies the plugin process, so that an interrupted creation can be cleaned up
 * and retried.
 *
 * @param configuredPlugin the plugin process that was configured for this machine, if the machine is new
 */
record StoredPluginDriver(
        MachineContext context, Plugins plugins, MachineConfig machine, Optional<Plugin> configuredPlugin)
        implements Driver, PowerControl, Restartable, StatusReporter {
    private static final String PENDING_BLOCK = "Making";
    private static final String OPTIONS_FIELD = "Options";
    private static final String PROCESS_FIELD = "Process";
    private static final String CREATE_ERROR_PREFIX = "Error creating machine: ";
    private static final Duration POWER_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Override
    public String name() {
        return machine.driverName();
    }

    @Override
    public Schema settings() {
        return Schema.of();
    }

    @Override
    public List<String> problems(Entries settings) {
        try {
            if (configuredPlugin.isPresent()) {
                configuredPlugin.get().preCreateCheck();
            }
            return List.of();
        } catch (RemoteException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        if (isCreationNotStarted()) {
            return Optional.empty();
        }
        try (Plugin plugin = launchWithStoredState()) {
            return Optional.of(describeHost(plugin));
        }
    }

    private Found describeHost(Plugin plugin) throws RemoteException {
        Optional<Endpoint> endpoint = Optional.empty();
        if (plugin.state() == MachineState.RUNNING) {
            HostTrust trust = new HostTrust.KnownHosts(new MachineHostKey(context, machine).file());
            endpoint = Optional.of(plugin.sshAccess().toEndpoint(trust));
        }
        return new Found(
                machine.name(), endpoint.isPresent() && !isPending(), endpoint, Optional.empty(), Entries.NONE);
    }

    /**
     * Creates the host. A partially created host is replaced, because a plugin cannot resume a creation. A fully
     * created host is left unchanged, even if it is stopped.
     */
    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        if (!isPending()) {
            return find(site, tag).orElseThrow();
        }
        if (configuredPlugin.isPresent()) {
            return DriverClient.callOrFail(CREATE_ERROR_PREFIX, () -> createWith(configuredPlugin.get()));
        }
        destroy(site, tag);
        new MachineHostKey(context, machine).delete();
        return DriverClient.callOrFail(CREATE_ERROR_PREFIX, () -> {
            try (Plugin plugin = launch(context.out())) {
                configure(plugin, (Entries) JsonDecoder.decode(machine.text(PENDING_BLOCK, OPTIONS_FIELD)));
                plugin.preCreateCheck();
                return createWith(plugin);
            }
        });
    }

    /** Sends a plugin the options of the host to create, and marks the machine as pending. */
    void configure(Plugin plugin, Entries options) throws RemoteException {
        plugin.loadConfig(GoJson.compact(Map.of(
                "MachineName",
                machine.name(),
                "StorePath",
                context.store().root().toString())));
        plugin.configure(options);
        machine.replaceBlock(
                PENDING_BLOCK, new TreeMap<>(Map.of(OPTIONS_FIELD, JsonEncoder.encode(options), PROCESS_FIELD, "")));
    }

    private Found createWith(Plugin plugin) throws RemoteException, InterruptedException {
        machine.put(JsonEncoder.encode(plugin.processIdentity()), PENDING_BLOCK, PROCESS_FIELD);
        savePluginState(plugin.config());
        plugin.createOrRemove(this::savePluginState, this::markRemoved);
        machine.replaceBlock(PENDING_BLOCK, null);
        savePluginState(plugin.config());
        context.out().println("Waiting for machine to be running, this may take a few minutes...");
        awaitPowerState(plugin, MachineState.RUNNING);
        return describeHost(plugin);
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        if (isCreationNotStarted()) {
            return;
        }
        if (isPending()) {
            // An interrupted run may have left its plugin process running. That process may hold the only record of the
            // cloud resources that were created.
            plugins.terminateOrphan((Entries) JsonDecoder.decode(machine.text(PENDING_BLOCK, PROCESS_FIELD)))
                    .ifPresentOrElse(this::savePluginState, this::warnOfOrphan);
        }
        try (Plugin plugin = launchWithStoredState()) {
            plugin.remove();
        }
        if (isPending()) {
            markRemoved();
        }
    }

    private void warnOfOrphan() {
        context.err()
                .println("WARNING: the plugin exited while it was creating \"" + machine.name()
                        + "\". skep is removing the host that the plugin had reported."
                        + " Check your provider for another machine with this name.");
    }

    @Override
    public Set<Power> supportedPowerStates(Entries settings) {
        return Set.of(Power.ON, Power.OFF, Power.KILLED);
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        try (Plugin plugin = launchWithStoredState()) {
            switch (desired) {
                case ON -> plugin.start();
                case OFF -> plugin.stop();
                case KILLED -> plugin.kill();
                case SAVED -> throw new IllegalArgumentException("a plugin cannot suspend a host");
            }
            awaitPowerState(plugin, desired == Power.ON ? MachineState.RUNNING : MachineState.STOPPED);
        }
    }

    @Override
    public void restart(Site site, HostTag tag) throws RemoteException, InterruptedException {
        try (Plugin plugin = launchWithStoredState()) {
            if (plugin.state() == MachineState.STOPPED) {
                plugin.start();
            } else {
                plugin.restart();
            }
            awaitPowerState(plugin, MachineState.RUNNING);
        }
    }

    @Override
    public MachineState state(Site site, HostTag tag) throws RemoteException, InterruptedException {
        try (Plugin plugin = launchWithStoredState()) {
            return plugin.state();
        }
    }

    @Override
    public String address(Site site, HostTag tag) throws RemoteException, InterruptedException {
        try (Plugin plugin = launchWithStoredState()) {
            return plugin.address();
        }
    }

    @Override
    public String engineUrl(Site site, HostTag tag) throws RemoteException, InterruptedException {
        try (Plugin plugin = launchWithStoredState()) {
            // Check the state first, because each plugin words this error differently.
            String url = plugin.state() == MachineState.RUNNING ? plugin.url() : "";
            if (url.isEmpty()) {
                throw new RemoteException(DriverClient.NOT_RUNNING_MESSAGE, false);
            }
            return url;
        }
    }

    @Override
    public MachineAccess access(Site site, HostTag tag) throws RemoteException, InterruptedException {
        try (Plugin plugin = launchWithStoredState()) {
            SshAccess login = plugin.sshAccess();
            int port = URI.create(plugin.url()).getPort();
            return new MachineAccess(
                    login.address(),
                    login.port(),
                    login.user(),
                    login.key(),
                    port < 0 ? MachineAccess.DEFAULT_ENGINE_PORT : port);
        }
    }

    /** Starts an unconfigured plugin process that logs to the given stream. */
    Plugin launch(PrintWriter log) throws RemoteException, InterruptedException {
        return plugins.start(name(), line -> log.println("(" + machine.name() + ") " + line));
    }

    /** Starts a plugin process with the stored state. It logs to stderr, because scripts parse stdout. */
    private Plugin launchWithStoredState() throws RemoteException, InterruptedException {
        return launch(context.err()).restoring(GoJson.compact(machine.value(DRIVER_BLOCK)));
    }

    /** Waits for a power state, then saves the plugin's state. */
    private void awaitPowerState(Plugin plugin, MachineState desired) throws RemoteException, InterruptedException {
        if (!RetryPolicy.ofTimeout(TimeLimits.scale(POWER_TIMEOUT), POLL_INTERVAL)
                .await(() -> plugin.state() == desired)) {
            throw new RemoteException(
                    "Machine \"" + machine.name() + "\" is not " + desired + " "
                            + TimeLimits.within(POWER_TIMEOUT) + ". Its plugin reports: "
                            + plugin.state(),
                    false);
        }
        savePluginState(plugin.config());
    }

    private boolean isPending() {
        return machine.value(PENDING_BLOCK) != null;
    }

    private boolean isCreationNotStarted() {
        return isPending() && machine.text(PENDING_BLOCK, PROCESS_FIELD).isEmpty();
    }

    private void markRemoved() {
        machine.put("", PENDING_BLOCK, PROCESS_FIELD);
        context.store().save(machine);
    }

    private void savePluginState(String pluginState) {
        machine.replaceBlock(DRIVER_BLOCK, GoJson.parseObject(pluginState));
        context.store().save(machine);
    }
}
