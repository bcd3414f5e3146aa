package io.skep.cli.machine.host;

import static io.skep.cli.machine.host.DriverMapping.DRIVER_BLOCK;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Creates, starts, stops and removes one machine through its {@link Driver}, and keeps its {@code config.json} up to
 * date.
 */
public final class MachineLifecycle {
    private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final MachineContext context;
    private final DriverMapping mapping;
    private final MachineConfig machine;
    private final Driver driver;
    private final DriverClient client;

    public MachineLifecycle(MachineContext context, DriverMapping mapping, MachineConfig machine) {
        this.context = context;
        this.mapping = mapping;
        this.machine = machine;
        this.driver = mapping.driver(machine);
        this.client = new DriverClient(context, mapping);
    }

    /** Runs the pre-create check, which changes nothing. Fails with {@link MachineError#preCreateCheckFailed}. */
    public void runPreCreateCheck() {
        try {
            List<String> problems = mapping.preCreateProblems(machine);
            if (!problems.isEmpty()) {
                throw MachineError.failed(String.join(" ", problems));
            }
            client.run(
                    machine,
                    (site, _) -> driver.checkAccount(site).ifPresent(account -> {
                        site.progress("Using " + account.description());
                        account.warnings().forEach(warning -> context.err().println("WARNING: " + warning));
                        if (!account.denials().isEmpty()) {
                            throw MachineError.failed(String.join(" ", account.denials()));
                        }
                    }));
            // Fails if the provider is unreachable or the name is taken.
            client.query(machine, driver::find);
        } catch (MachineError e) {
            throw MachineError.preCreateCheckFailed("Error with pre-create check: \"" + e.getMessage() + "\"");
        }
    }

    /** Creates the host, or completes an interrupted creation. Safe to repeat. */
    public void create() {
        if (machine.hasLineage() && !machine.text(DRIVER_BLOCK, "IPAddress").isEmpty()) {
            mapping.refresh(machine, client.find(machine).settings());
        }
        Found host = client.query(machine, driver::create);
        if (machine.hasLineage()) {
            Endpoint ssh = mapping.endpoint(host);
            saveEndpoint(ssh);
            if (driver.exposesHostKey()) {
                new MachineHostKey(context, machine).replaceFirstKey(client.access(machine), ssh);
            }
        }
    }

    private void saveEndpoint(Endpoint ssh) {
        boolean firstContact = machine.text(DRIVER_BLOCK, "IPAddress").isEmpty();
        machine.put(ssh.address(), DRIVER_BLOCK, "IPAddress");
        machine.put(ssh.user(), DRIVER_BLOCK, "SSHUser");
        machine.put(ssh.port(), DRIVER_BLOCK, "SSHPort");
        machine.put(ssh.credentials().key().map(Path::toString).orElse(""), DRIVER_BLOCK, "SSHKeyPath");
        if (driver.exposesHostKey() && !firstContact) {
            // The driver still reports the first key, which must not be trusted again.
            new MachineHostKey(context, machine).updateAddress(client.access(machine));
        } else if (ssh.trust() instanceof HostTrust.PublicKey(String line)) {
            new MachineHostKey(context, machine).save(client.access(machine), line);
        }
        context.store().save(machine);
    }

    public MachineState state() {
        return client.state(machine);
    }

    /** Returns this object, and fails if the machine already is in the state that the caller would put it in. */
    public MachineLifecycle unlessAlready(MachineState desired) {
        if (state() == desired) {
            String stateName = desired.toString().toLowerCase(Locale.ROOT);
            throw MachineError.failed("Machine \"" + machine.name() + "\" is already " + stateName + ".");
        }
        return this;
    }

    /** Starts a stopped machine, and waits for its engine and, if skep created it, its SSH server. */
    public void start() throws InterruptedException {
        if (machine.hasLineage() && driver instanceof PowerControl) {
            // Driver.create starts a stopped host too, and returns its endpoint, which may have changed.
            create();
            awaitEngine();
            awaitSsh();
        } else {
            setPower(Power.ON, "start", "started");
            awaitEngine();
        }
    }

    /** On a cloud image, sshd waits for cloud-init, and the engine does not. A machine without SSH still serves Docker. */
    private void awaitSsh() throws InterruptedException {
        Endpoint ssh = mapping.endpoint(client.find(machine));
        try {
            if (ssh.trust() instanceof HostTrust.PublicKey) {
                new MachineHostKey(context, machine).awaitLogin(ssh);
            }
        } catch (RemoteException e) {
            context.err().println("WARNING: " + e.getMessage());
        }
    }

    public void stop() {
        setPower(Power.OFF, "stop", "stopped");
    }

    public void kill() {
        setPower(Power.KILLED, "kill", "killed");
    }

    /**
     * Restarts the machine and waits for its engine. Uses the driver's restart operation if it has one, otherwise stops
     * and starts the machine, and reboots it over SSH if that is impossible or would change its address.
     */
    public void restart() throws InterruptedException {
        if (driver instanceof Restartable restartable) {
            client.run(machine, restartable::restart);
            awaitEngine();
        } else if (driver instanceof PowerControl) {
            if (state() != MachineState.RUNNING) {
                start();
            } else if (mapping.restartsOverSsh()) {
                rebootOverSsh();
            } else {
                stop();
                start();
            }
        } else if (mapping.hasSsh()) {
            rebootOverSsh();
        } else {
            throw unsupportedError("restart", "restarted");
        }
    }

    /** Destroys the host. The machine's directory stays in the store. */
    public void remove() {
        client.run(machine, driver::destroy);
    }

    private void setPower(Power desired, String verb, String participle) {
        if (!(driver instanceof PowerControl powerControl)
                || !powerControl.supportedPowerStates(mapping.settings(machine)).contains(desired)) {
            throw unsupportedError(verb, participle);
        }
        client.run(machine, (site, tag) -> powerControl.setPower(site, tag, desired));
    }

    private MachineError unsupportedError(String verb, String participle) {
        return MachineError.failed(
                mapping.hasSsh()
                        ? machine.driverName() + " driver does not support " + verb
                        : "hosts without a driver cannot be " + participle);
    }

    /**
     * Waits until the engine's port is open. Does not verify TLS, because the certificate may not cover a new address;
     * the {@code env} command reports that problem.
     */
    private void awaitEngine() throws InterruptedException {
        new MachineHostKey(context, machine).updateAddress(client.access(machine));
        URI engineUrl = URI.create(client.url(machine));
        if (!bootPolicy().await(() -> MachineAccess.isPortOpen(engineUrl.getHost(), engineUrl.getPort()))) {
            throw MachineError.failed(
                    "Machine \"" + machine.name() + "\" is running, but no Docker Engine is listening at " + engineUrl
                            + " " + TimeLimits.within(BOOT_TIMEOUT) + ". To provision the machine, run: "
                            + context.program() + " provision " + machine.name());
        }
    }

    private void rebootOverSsh() throws InterruptedException {
        new MachineProvisioner(context, machine).reboot();
        // The host keeps responding briefly before it shuts down.
        Thread.sleep(POLL_INTERVAL.multipliedBy(3));
        Optional<String> reason = bootPolicy().last(this::unavailableReason, Optional::isEmpty);
        if (reason.isPresent()) {
            throw MachineError.failed("Machine \"" + machine.name() + "\" did not come back "
                    + TimeLimits.within(BOOT_TIMEOUT) + ": " + reason.get());
        }
    }

    private Optional<String> unavailableReason() {
        MachineState state = state();
        if (state != MachineState.RUNNING) {
            return Optional.of("its state is " + state);
        }
        try {
            context.drivers().verifiedUrl(machine, false);
            return Optional.empty();
        } catch (MachineError e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static RetryPolicy bootPolicy() {
        return RetryPolicy.ofTimeout(TimeLimits.scale(BOOT_TIMEOUT), POLL_INTERVAL);
    }

    /**
     * An optional capability of a {@link io.skep.drivers.Driver}: restarting a host without powering it off. This is
     * preferred because powering a host off can change its address.
     */
    interface Restartable {
        /** Restarts the host, or starts it if it is stopped, and returns once it is running. */
        void restart(Site site, HostTag tag) throws RemoteException, InterruptedException;
    }
}
