package io.skep.cli.machine.host;

import static io.skep.cli.machine.host.DriverMapping.DRIVER_BLOCK;

import io.skep.cli.machine.cloud.MachineCloud;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.store.MachineStore;
import io.skep.drivers.CloudAccount;
import io.skep.drivers.Driver;
import io.skep.drivers.ExternalHosts;
import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.ExternalHosts.Status;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Implements {@link Driver} for one machine in a cloud. A machine that skep created is created and destroyed by its
 * tags, like a host of a topology. One that Docker Machine created has no tags. The status and power of both go by the
 * cloud's ID in {@code config.json}.
 *
 * @param driver skep's driver for the cloud, with the machine's credentials
 */
record CloudMachineDriver(MachineStore store, MachineCloud cloud, MachineConfig machine, Driver driver)
        implements Driver, PowerControl, StatusReporter {

    private static final int SSH_PORT = 22;

    @Override
    public String name() {
        return machine.driverName();
    }

    @Override
    public Schema settings() {
        return driver.settings();
    }

    @Override
    public List<String> problems(Entries settings) {
        return driver.problems(settings);
    }

    @Override
    public Optional<CloudAccount> checkAccount(Site site) throws RemoteException, InterruptedException {
        return driver.checkAccount(site);
    }

    @Override
    public boolean exposesHostKey() {
        return driver.exposesHostKey();
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        if (machine.hasLineage()) {
            return driver.find(site, tag);
        }
        return findById(site).map(host -> {
            Optional<Endpoint> endpoint = cloud.address(machine, host)
                    .filter(_ -> host.status() == Status.RUNNING)
                    .map(this::accessAt)
                    .map(access -> new Endpoint(
                            access.address(),
                            access.port(),
                            access.user(),
                            Optional.of(access.key())
                                    .filter(key -> !key.isEmpty())
                                    .map(Path::of),
                            new HostTrust.KnownHosts(
                                    store.directory(machine.name()).resolve("known_hosts"))));
            return new Found(requireId(), endpoint.isPresent(), endpoint, host.privateAddress(), Entries.NONE);
        });
    }

    /** Leaves a machine that Docker Machine created unchanged, even if it is stopped. */
    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        if (!machine.hasLineage()) {
            return find(site, tag).orElseThrow(CloudMachineDriver::missing);
        }
        Found host = driver.create(site, tag);
        cloud.recordId(machine, host);
        return host;
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        if (machine.hasLineage()) {
            driver.destroy(site, tag);
        } else if (cloud.isAdopted(machine)) {
            site.progress("The instance stays, because it existed before Docker Machine adopted it.");
        } else if (cloud.id(machine).isEmpty()) {
            site.progress(
                    "Docker Machine recorded no instance. Check the account for an instance or SSH key with this name.");
        } else {
            external().destroyExternal(site, requireId(), cloud.ownKeyPair(machine));
        }
    }

    /** Adds {@code KILLED} wherever a host can be stopped, because Docker Machine stops one that cannot be killed. */
    @Override
    public Set<Power> supportedPowerStates(Entries settings) {
        return driver instanceof PowerControl power
                        && power.supportedPowerStates(settings).contains(Power.OFF)
                ? Set.of(Power.ON, Power.OFF, Power.KILLED)
                : Set.of(Power.ON);
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        external().setExternalPower(site, requireId(), desired);
        if (desired == Power.ON) {
            machine.put(address(site, tag), DRIVER_BLOCK, "IPAddress");
            store.save(machine);
        }
    }

    @Override
    public MachineState state(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return switch (require(site).status()) {
            case STARTING -> MachineState.STARTING;
            case RUNNING -> MachineState.RUNNING;
            case STOPPING -> MachineState.STOPPING;
            case STOPPED -> MachineState.STOPPED;
            case ERROR -> MachineState.ERROR;
        };
    }

    @Override
    public String address(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return addressOf(require(site));
    }

    @Override
    public String engineUrl(Site site, HostTag tag) throws RemoteException, InterruptedException {
        ExternalHost host = require(site);
        if (host.status() != Status.RUNNING) {
            throw new UserError(DriverClient.NOT_RUNNING_MESSAGE);
        }
        return accessAt(addressOf(host)).engineUrl();
    }

    @Override
    public MachineAccess access(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return accessAt(address(site, tag));
    }

    /** Docker Machine leaves the port and the key empty until it first needs them. */
    private MachineAccess accessAt(String address) {
        int port = machine.number(DRIVER_BLOCK, "SSHPort");
        Path defaultKey = store.directory(machine.name()).resolve(MachineCloud.KEY_FILE);
        return new MachineAccess(
                address,
                port == 0 ? SSH_PORT : port,
                machine.text(DRIVER_BLOCK, "SSHUser"),
                MachineCloud.field(machine, "SSHKeyPath").orElse(Files.exists(defaultKey) ? defaultKey.toString() : ""),
                MachineAccess.DEFAULT_ENGINE_PORT);
    }

    private String addressOf(ExternalHost host) {
        return cloud.address(machine, host)
                .orElseThrow(() -> new UserError(
                        host.status() == Status.RUNNING
                                ? "Machine \"" + machine.name()
                                        + "\" is running but has no address. Assign one in the cloud's console."
                                : DriverClient.NOT_RUNNING_MESSAGE));
    }

    private ExternalHost require(Site site) throws RemoteException, InterruptedException {
        return findById(site).orElseThrow(CloudMachineDriver::missing);
    }

    private Optional<ExternalHost> findById(Site site) throws RemoteException, InterruptedException {
        return external().findExternal(site, requireId());
    }

    private String requireId() {
        return cloud.id(machine)
                .orElseThrow(() -> new UserError("Machine \"" + machine.name() + "\" was not fully created. "
                        + (machine.hasLineage()
                                ? "To resume, run: docker-machine provision "
                                : "To remove it, run: docker-machine rm ")
                        + machine.name()));
    }

    private static UserError missing() {
        return new UserError("machine does not exist");
    }

    private ExternalHosts external() {
        return (ExternalHosts) driver;
    }
}
