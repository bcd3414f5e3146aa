package io.skep.drivers.qemu;

import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.vm.LocalVms;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.drivers.vm.NoCloudSeed;
import io.skep.drivers.vm.Qcow2;
import io.skep.drivers.vm.VmAddresses;
import io.skep.drivers.vm.VmSettings;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Creates, starts, stops and removes one QEMU machine in its directory. The machine's metadata is written first and
 * deleted last.
 */
record QemuMachine(Qemu qemu, QemuDirectories directories, Site site) {

    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Creates a machine without starting it. The completion marker is written last, so a partly created machine does
     * not have it.
     */
    void create(HostTag tag, QemuSettings settings, Path image) throws RemoteException, InterruptedException {
        VmSettings vmSettings = settings.vmSettings();
        Set<String> usedAddresses = directories.ownedBy(tag.owner()).stream()
                .map(QemuDirectory::privateAddress)
                .collect(Collectors.toSet());
        String address =
                vmSettings.address().orElseGet(() -> VmAddresses.firstFree(vmSettings.subnet(), usedAddresses));
        Entries metadata = Entries.NONE
                .with(QemuDirectory.PRIVATE_ADDRESS, Values.text(address))
                .with(
                        QemuDirectory.NAT_NETWORK,
                        Values.text(vmSettings.natNetwork().toString()));
        QemuDirectory directory = new QemuDirectory(MachineDirectory.create(directories.pathOf(tag), tag, metadata));
        try {
            boolean isQcow2 = Qcow2.isQcow2(image);
            qemu.runChecked(QemuCommands.createDisk(image, isQcow2, directory.disk(), vmSettings.diskMb()));
        } catch (IOException e) {
            throw new RemoteException("Cannot create the disk of host " + tag.name() + ": " + e.getMessage(), false, e);
        }
        writeSeed(directory, tag, settings).saveMetadata(QemuDirectory.COMPLETE, Values.bool(true));
    }

    /**
     * Ensures that a fully created machine is running with the desired size and SSH key. Restarts it if either has
     * changed.
     */
    void ensureRunning(HostTag tag, QemuSettings settings) throws RemoteException, InterruptedException {
        QemuDirectory directory = directories.find(tag).orElseThrow();
        boolean keyAuthorized = directory.acceptsKey(new LoginKey(site, "qemu"));
        Entries desired = VmSettings.storableSettings(site.settings());
        Entries current = directory.metadata().settings();
        if (keyAuthorized && QemuSettings.haveSameRestartSettings(current, desired) && isRunning(directory)) {
            // Has no effect unless the machine is paused.
            qemu.sendQmp(directory.socket(), "cont");
            return;
        }
        shutDown(directory);
        QemuDirectory seeded = keyAuthorized ? directory : writeSeed(directory, tag, settings);
        Set<Integer> usedPorts = directories.all().stream()
                .filter(other -> !other.path().equals(directory.path()))
                .map(QemuDirectory::sshPort)
                .collect(Collectors.toSet());
        int port = seeded.sshPort();
        if (port == 0 || !LocalVms.isFree(port)) {
            port = LocalVms.choosePort(usedPorts, tag);
        }
        QemuDirectory updated = seeded.saveMetadata(QemuDirectory.SSH_PORT, Values.number(port))
                .saveMetadata(QemuDirectory.SETTINGS, desired);
        NoCloudSeed.NetworkConfig lan = settings.vmSettings().networkConfig(updated.privateAddress());
        qemu.runChecked(QemuCommands.start(updated, settings, lan, port, tag.owner()));
    }

    boolean isRunning(QemuDirectory directory) throws RemoteException, InterruptedException {
        return qemu.sendQmp(directory.socket(), "query-status").isPresent();
    }

    boolean isPaused(QemuDirectory directory) throws RemoteException, InterruptedException {
        return qemu.sendQmp(directory.socket(), "query-status")
                .filter(response -> response.contains("\"paused\""))
                .isPresent();
    }

    private QemuDirectory writeSeed(QemuDirectory directory, HostTag tag, QemuSettings settings) {
        NoCloudSeed.NetworkConfig lan = settings.vmSettings().networkConfig(directory.privateAddress());
        LocalVms.SeedKeys keys =
                LocalVms.writeSeed(directory.seed(), tag, new LoginKey(site, "qemu"), lan, Optional.empty());
        return directory
                .saveMetadata(QemuDirectory.HOST_KEY, Values.text(keys.hostKey()))
                .saveMetadata(QemuDirectory.AUTHORIZED_KEY, Values.text(keys.authorizedKey()));
    }

    /** Shuts the machine down gracefully, and forces it off if that times out. */
    void shutDown(QemuDirectory directory) throws RemoteException, InterruptedException {
        if (!isRunning(directory)) {
            return;
        }

        qemu.sendQmp(directory.socket(), "cont");
        qemu.sendQmp(directory.socket(), "system_powerdown");
        if (!LocalVms.awaitShutdown(site, directory.tag().orElseThrow().name(), () -> !isRunning(directory))) {
            powerOff(directory);
        }
    }

    void powerOff(QemuDirectory directory) throws RemoteException, InterruptedException {
        qemu.sendQmp(directory.socket(), "quit");
        if (!RetryPolicy.ofTimeout(TimeLimits.scale(EXIT_TIMEOUT), Duration.ofMillis(100))
                .await(() -> !isRunning(directory))) {
            throw new RemoteException(
                    "The QEMU process of the machine in " + directory.path() + " did not exit "
                            + TimeLimits.within(EXIT_TIMEOUT) + ". See the PID file in that directory",
                    true);
        }
    }

    /** Removes a machine and all its files, deleting its metadata last. */
    void remove(QemuDirectory directory) throws RemoteException, InterruptedException {
        if (isRunning(directory)) {
            powerOff(directory);
        }
        directory.machineDirectory().clear();
        try {
            Files.delete(directory.path());
        } catch (IOException e) {
            throw new RemoteException("Cannot remove " + directory.path() + ": " + e.getMessage(), false, e);
        }
    }
}
