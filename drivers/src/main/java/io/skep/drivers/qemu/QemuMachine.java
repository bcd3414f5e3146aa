package io.skep.drivers.qemu;

import io.skep.drivers.CloudInit;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.drivers.vm.FreePort;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.drivers.vm.NoCloudSeed;
import io.skep.drivers.vm.Qcow2;
import io.skep.drivers.vm.VmAddresses;
import io.skep.drivers.vm.VmSettings;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Creates, starts, stops and removes one QEMU machine in its directory. The machine's metadata is written first and
 * deleted last.
 */
record QemuMachine(Qemu qemu, QemuDirectories folders, Site site) {

    private static final RetryPolicy SHUTDOWN = RetryPolicy.ofAttempts(91, Duration.ofSeconds(1));

    /**
     * Creates a machine without starting it. The completion marker is written last, so a partly created machine does
     * not have it.
     */
    void make(HostTag tag, QemuSettings settings, Path image) throws RemoteException, InterruptedException {
        VmSettings machine = settings.machine();
        Set<String> taken =
                folders.of(tag.owner()).stream().map(QemuDirectory::privateAddress).collect(Collectors.toSet());
        String address = machine.address().orElseGet(() -> VmAddresses.firstFree(machine.subnet(), taken));
        Entries marks = Entries.NONE.with(QemuDirectory.PRIVATE_ADDRESS, Values.text(address));
        QemuDirectory folder = new QemuDirectory(MachineDirectory.make(folders.of(tag), tag, marks));
        try {
            boolean packed = Qcow2.isOne(image);
            qemu.need(QemuCommands.disk(image, packed, folder.disk(), machine.disk()));
        } catch (IOException failed) {
            throw new RemoteException(
                    "Cannot create the disk of host " + tag.name() + ": " + failed.getMessage(), false, failed);
        }
        seed(folder, tag, settings).marked(QemuDirectory.WHOLE, Values.bool(true));
    }

    /**
     * Ensures that a fully created machine is running with the desired size and SSH key. Restarts it if either has
     * changed.
     */
    void bringUp(HostTag tag, QemuSettings settings) throws RemoteException, InterruptedException {
        QemuDirectory folder = folders.find(tag).orElseThrow();
        boolean known = folder.lets(new LoginKey(site, "qemu"));
        Entries wanted = VmSettings.kept(site.settings());
        Entries has = Values.entriesOf(folder.marks(), QemuDirectory.SETTINGS);
        if (known && QemuSettings.runAlike(has, wanted) && runs(folder)) {
            // Has no effect unless the machine is paused.
            qemu.tell(folder.socket(), "cont");
            return;
        }
        shutDown(folder);
        QemuDirectory ready = known ? folder : seed(folder, tag, settings);
        Set<Integer> taken = folders.all().stream()
                .filter(other -> !other.path().equals(folder.path()))
                .map(QemuDirectory::sshPort)
                .collect(Collectors.toSet());
        int port = ready.sshPort();
        if (port == 0 || !FreePort.free(port)) {
            port = FreePort.choose(taken, tag);
        }
        QemuDirectory written =
                ready.marked(QemuDirectory.SSH_PORT, Values.number(port)).marked(QemuDirectory.SETTINGS, wanted);
        NoCloudSeed.Lan lan = settings.machine().lan(written.privateAddress());
        qemu.need(QemuCommands.start(written, settings, lan, port, tag.owner()));
    }

    boolean runs(QemuDirectory folder) throws RemoteException, InterruptedException {
        return qemu.tell(folder.socket(), "query-status").isPresent();
    }

    boolean isPaused(QemuDirectory folder) throws RemoteException, InterruptedException {
        return qemu.tell(folder.socket(), "query-status")
                .filter(answer -> answer.contains("\"paused\""))
                .isPresent();
    }

    private QemuDirectory seed(QemuDirectory folder, HostTag tag, QemuSettings settings) {
        String login = new LoginKey(site, "qemu").ensure();
        SshKey hostKey = SshKey.make(tag.name());
        CloudInit cloudInit = new CloudInit(tag.name(), VmSettings.USER, hostKey, login);
        NoCloudSeed seed = new NoCloudSeed(
                UUID.randomUUID().toString(),
                tag.name(),
                cloudInit.userData(),
                settings.machine().lan(folder.privateAddress()));
        AtomicFile.write(folder.seed(), seed.image());
        Value line = Values.text(hostKey.publicLine());
        return folder.marked(QemuDirectory.HOST_KEY, line).marked(QemuDirectory.LOGIN, Values.text(login));
    }

    /** Shuts the machine down gracefully, and forces it off if that times out. */
    void shutDown(QemuDirectory folder) throws RemoteException, InterruptedException {
        if (!runs(folder)) {
            return;
        }
        site.say("Shutting down " + folder.name());
        qemu.tell(folder.socket(), "cont");
        qemu.tell(folder.socket(), "system_powerdown");
        if (!SHUTDOWN.await(() -> !runs(folder))) {
            cutPower(folder);
        }
    }

    void cutPower(QemuDirectory folder) throws RemoteException, InterruptedException {
        qemu.tell(folder.socket(), "quit");
        if (!RetryPolicy.ofAttempts(101, Duration.ofMillis(100)).await(() -> !runs(folder))) {
            throw new RemoteException("The QEMU process of the machine in " + folder.path() + " did not exit. See the PID file in that directory", true);
        }
    }

    /** Removes a machine and all its files, deleting its metadata last. */
    void remove(QemuDirectory folder) throws RemoteException, InterruptedException {
        if (runs(folder)) {
            cutPower(folder);
        }
        folder.marked().empty();
        try {
            Files.delete(folder.path());
        } catch (IOException failed) {
            throw new RemoteException("Cannot remove " + folder.path() + ": " + failed.getMessage(), false, failed);
        }
    }
}
