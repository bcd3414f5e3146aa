package io.skep.drivers.qemu;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LocalMutex;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.vm.CloudImage;
import io.skep.drivers.vm.SshReadiness;
import io.skep.drivers.vm.VmSettings;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The {@code qemu} driver, whose hosts are local QEMU virtual machines that boot from a cloud image. Each machine has
 * its own directory.
 */
public final class QemuDriver implements Driver, PowerControl {

    private final Qemu qemu;
    private final SshReadiness sshReadiness;
    private final Path cacheDirectory;
    private final QemuDirectories directories;

    /** Creates a driver that uses the local QEMU and stores machines in {@code ~/.local/share/skep/qemu}. */
    public QemuDriver() {
        this(
                new QemuProcess(),
                SshReadiness.ofMachine(),
                CloudImage.cacheDirectory(),
                LocalPaths.home().resolve(".local/share/skep/qemu"));
    }

    QemuDriver(Qemu qemu, SshReadiness sshReadiness, Path cacheDirectory, Path machinesDirectory) {
        this.qemu = qemu;
        this.sshReadiness = sshReadiness;
        this.cacheDirectory = cacheDirectory;
        this.directories = new QemuDirectories(machinesDirectory);
    }

    @Override
    public String name() {
        return "qemu";
    }

    @Override
    public int maxConcurrentCreates() {
        return 4;
    }

    @Override
    public Schema settings() {
        return QemuSettings.SCHEMA;
    }

    @Override
    public List<String> problems(Entries settings) {
        return VmSettings.validate(settings);
    }

    @Override
    public List<String> restartedBy() {
        return QemuSettings.RESTART_SETTINGS;
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<QemuDirectory> directory = directories.find(tag);
        return directory.isEmpty() ? Optional.empty() : Optional.of(observe(directory.get(), site));
    }

    private Found observe(QemuDirectory directory, Site site) throws RemoteException, InterruptedException {
        QemuMachine machine = new QemuMachine(qemu, directories, site);
        return directory.toFound(machine.isRunning(directory) && !machine.isPaused(directory), loginKey(site));
    }

    @Override
    public List<Tagged> listHosts(Site site) throws RemoteException, InterruptedException {
        List<Tagged> hosts = new ArrayList<>();
        for (QemuDirectory directory : directories.all()) {
            HostTag tag = directory.tag().orElseThrow();
            if (tag.owner().topology().equals(site.owner().topology())) {
                hosts.add(new Tagged(tag, observe(directory, site)));
            }
        }
        return hosts;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        QemuSettings settings = QemuSettings.of(site.settings());
        QemuMachine machine = new QemuMachine(qemu, directories, site);
        boolean complete =
                directories.find(tag).filter(QemuDirectory::isComplete).isPresent();
        Optional<Path> image = complete
                ? Optional.empty()
                : Optional.of(settings.vmSettings().image().fetch(site, cacheDirectory.resolve("images")));
        withLock(() -> {
            if (image.isPresent()) {
                Optional<QemuDirectory> incomplete = directories.find(tag);
                if (incomplete.isPresent()) {
                    machine.remove(incomplete.get());
                }
                machine.create(tag, settings, image.get());
            }
            machine.ensureRunning(tag, settings);
            return true;
        });
        QemuDirectory directory = directories.find(tag).orElseThrow();
        Found host = observe(directory, site);
        site.progress("Waiting for SSH on host " + tag.name());
        SshReadiness readiness = complete ? sshReadiness : sshReadiness.onFirstBoot();
        readiness.await(
                tag.name(),
                host.endpoint()
                        .orElseThrow(() -> new RemoteException(
                                "The virtual machine of host " + tag.name()
                                        + " stopped immediately after starting. See its console log: "
                                        + directory.consoleLog(),
                                false)));
        return host;
    }

    @Override
    public Set<Power> supportedPowerStates(Entries settings) {
        return Set.of(Power.OFF, Power.KILLED, Power.ON);
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        QemuMachine machine = new QemuMachine(qemu, directories, site);
        Optional<QemuDirectory> directory = directories.find(tag);
        if (directory.isEmpty()) {
            return;
        }
        if (desired == Power.ON && !directory.get().isComplete()) {
            throw new UserError(
                    "The machine of host " + tag.name() + " was not fully created.", NextStep.skep("apply"));
        }
        switch (desired) {
            case ON -> create(site, tag);
            case KILLED -> machine.powerOff(directory.get());
            case OFF, SAVED -> machine.shutDown(directory.get());
        }
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        withLock(() -> {
            Optional<QemuDirectory> existing = directories.all().stream()
                    .filter(directory -> directory.tag().equals(Optional.of(tag)))
                    .findFirst();
            if (existing.isPresent()) {
                if (directories.ownedBy(tag.owner()).size() == 1) {
                    loginKey(site).remove();
                }
                new QemuMachine(qemu, directories, site).remove(existing.get());
            }
            return true;
        });
    }

    /** Runs an action under a machine-wide lock, so that no port or address is assigned twice. */
    private void withLock(LocalMutex.LockedAction<Boolean> action) throws RemoteException, InterruptedException {
        try {
            LocalMutex.withLock(cacheDirectory.resolve("qemu.lock"), action);
        } catch (IOException e) {
            throw new RemoteException("cannot lock " + cacheDirectory + ": " + e.getMessage(), false, e);
        }
    }

    private static LoginKey loginKey(Site site) {
        return new LoginKey(site, "qemu");
    }
}
