package io.skep.drivers.qemu;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LocalMutex;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.machine.Plugin.Power;
import io.skep.drivers.vm.CloudImage;
import io.skep.drivers.vm.SshReadiness;
import io.skep.drivers.vm.VmSettings;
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

/** Hosts are virtual machines of QEMU on this machine, started from a cloud image; each has a folder of its own. */
public final class QemuDriver implements Driver, PowerControl {

    private final Qemu qemu;
    private final SshReadiness greeting;
    private final Path cache;
    private final QemuDirectories folders;

    /** The driver on this machine's QEMU, with machines in {@code ~/.local/share/skep/qemu}. */
    public QemuDriver() {
        this(
                new QemuProcess(),
                SshReadiness.REAL,
                CloudImage.cache(),
                LocalPaths.home().resolve(".local/share/skep/qemu"));
    }

    QemuDriver(Qemu qemu, SshReadiness greeting, Path cache, Path home) {
        this.qemu = qemu;
        this.greeting = greeting;
        this.cache = cache;
        this.folders = new QemuDirectories(home);
    }

    @Override
    public String name() {
        return "qemu";
    }

    @Override
    public int atOnce() {
        return 4;
    }

    @Override
    public Schema settings() {
        return QemuSettings.SCHEMA;
    }

    @Override
    public List<String> problems(Entries settings) {
        return VmSettings.problems(settings);
    }

    @Override
    public List<String> restartedBy() {
        return QemuSettings.FROM_START;
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<QemuDirectory> folder = folders.find(tag);
        return folder.isEmpty() ? Optional.empty() : Optional.of(found(folder.get(), site));
    }

    private Found found(QemuDirectory folder, Site site) throws RemoteException, InterruptedException {
        QemuMachine machine = new QemuMachine(qemu, folders, site);
        return folder.found(machine.runs(folder) && !machine.isPaused(folder), loginKey(site));
    }

    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        List<Tagged> ours = new ArrayList<>();
        for (QemuDirectory folder : folders.all()) {
            HostTag tag = folder.tag().orElseThrow();
            if (tag.owner().topology().equals(site.owner().topology())) {
                ours.add(new Tagged(tag, found(folder, site)));
            }
        }
        return ours;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        QemuSettings settings = QemuSettings.of(site.settings());
        QemuMachine machine = new QemuMachine(qemu, folders, site);
        boolean whole = folders.find(tag).filter(QemuDirectory::whole).isPresent();
        Optional<Path> image = whole
                ? Optional.empty()
                : Optional.of(settings.machine().image().file(site, cache.resolve("images")));
        alone(() -> {
            if (image.isPresent()) {
                Optional<QemuDirectory> half = folders.find(tag);
                if (half.isPresent()) {
                    machine.remove(half.get());
                }
                machine.make(tag, settings, image.get());
            }
            machine.bringUp(tag, settings);
            return true;
        });
        QemuDirectory folder = folders.find(tag).orElseThrow();
        Found host = found(folder, site);
        greeting.await(
                tag.name(),
                host.endpoint()
                        .orElseThrow(() -> new RemoteException(
                                "The virtual machine of host " + tag.name()
                                        + " does not run right after its start; its last lines are in "
                                        + folder.console(),
                                false)));
        return host;
    }

    @Override
    public Set<Power> powers(Entries settings) {
        return Set.of(Power.OFF, Power.KILLED, Power.ON);
    }

    @Override
    public void power(Site site, HostTag tag, Power wanted) throws RemoteException, InterruptedException {
        QemuMachine machine = new QemuMachine(qemu, folders, site);
        Optional<QemuDirectory> folder = folders.find(tag);
        if (folder.isEmpty()) {
            return;
        }
        if (wanted == Power.ON && !folder.get().whole()) {
            throw new UserError("The machine of host " + tag.name() + " was never finished; skep apply makes it anew");
        }
        switch (wanted) {
            case ON -> create(site, tag);
            case KILLED -> machine.cutPower(folder.get());
            case OFF, SAVED -> machine.shutDown(folder.get());
        }
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        alone(() -> {
            Optional<QemuDirectory> ours = folders.all().stream()
                    .filter(folder -> folder.tag().equals(Optional.of(tag)))
                    .findFirst();
            if (ours.isPresent()) {
                if (folders.of(tag.owner()).size() == 1) {
                    loginKey(site).remove();
                }
                new QemuMachine(qemu, folders, site).remove(ours.get());
            }
            return true;
        });
    }

    /** Ports and addresses must not be given twice. */
    private void alone(LocalMutex.Work<Boolean> work) throws RemoteException, InterruptedException {
        try {
            LocalMutex.in(cache.resolve("qemu.lock"), work);
        } catch (IOException failed) {
            throw new RemoteException("cannot lock " + cache + ": " + failed.getMessage(), false, failed);
        }
    }

    private static LoginKey loginKey(Site site) {
        return new LoginKey(site, "qemu");
    }
}
