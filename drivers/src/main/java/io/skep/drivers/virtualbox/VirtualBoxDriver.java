package io.skep.drivers.virtualbox;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LocalMutex;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.support.HostLabels;
import io.skep.drivers.vm.CloudImage;
import io.skep.drivers.vm.LocalVms;
import io.skep.drivers.vm.NoCloudSeed;
import io.skep.drivers.vm.Qcow2;
import io.skep.drivers.vm.SshReadiness;
import io.skep.drivers.vm.VmAddresses;
import io.skep.drivers.vm.VmSettings;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The {@code virtualbox} driver, whose hosts are local VirtualBox virtual machines that boot from a cloud image. */
public final class VirtualBoxDriver implements Driver, PowerControl {

    private final VBoxManage vboxManage;
    private final SshReadiness sshReadiness;
    private final Path cacheDirectory;

    /** Creates a driver that uses the local VirtualBox installation. */
    public VirtualBoxDriver() {
        this(new VBoxProcess("VBoxManage"), SshReadiness.ofMachine(), CloudImage.cacheDirectory());
    }

    VirtualBoxDriver(VBoxManage vboxManage, SshReadiness sshReadiness, Path cacheDirectory) {
        this.vboxManage = vboxManage;
        this.sshReadiness = sshReadiness;
        this.cacheDirectory = cacheDirectory;
    }

    @Override
    public String name() {
        return "virtualbox";
    }

    @Override
    public int maxConcurrentCreates() {
        return 4;
    }

    @Override
    public Schema settings() {
        return VirtualBoxSettings.SCHEMA;
    }

    @Override
    public List<String> problems(Entries settings) {
        return VirtualBoxSettings.validate(settings);
    }

    @Override
    public List<String> restartedBy() {
        return List.of("cpus", "memory");
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return VirtualMachines.list(vboxManage).find(tag).map(machine -> machine.toFound(loginKey(site)));
    }

    @Override
    public List<Tagged> listHosts(Site site) throws RemoteException, InterruptedException {
        List<Tagged> hosts = new ArrayList<>();
        for (VirtualMachine machine :
                VirtualMachines.list(vboxManage).ofTopology(site.owner().topology())) {
            hosts.add(new Tagged(machine.tag().orElseThrow(), machine.toFound(loginKey(site))));
        }
        return hosts;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        boolean complete = isComplete(tag);
        vboxManage.unavailableReason().ifPresent(reason -> {
            throw new UserError(reason);
        });
        VirtualBoxSettings settings = VirtualBoxSettings.of(
                VirtualBoxSettings.isHostOnly(site.settings())
                        ? withLock(() -> HostOnlyNetwork.ensure(vboxManage)).applyTo(site.settings())
                        : site.settings());
        TemplateDisk templateDisk = new TemplateDisk(vboxManage, cacheDirectory);
        if (!complete) {
            // Creating the base disk can take minutes, so do it outside the lock. The call below then finds it.
            templateDisk.ensure(settings.vmSettings().image(), site);
        }
        withLock(() -> {
            if (!complete) {
                createMachine(
                        site,
                        tag,
                        settings,
                        templateDisk.ensure(settings.vmSettings().image(), site));
            }
            new VmPower(vboxManage, site).ensureRunning(tag, settings);
            return true;
        });
        VirtualMachine machine = VirtualMachines.list(vboxManage).find(tag).orElseThrow();
        Found host = machine.toFound(loginKey(site));
        site.progress("Waiting for SSH on host " + tag.name());
        SshReadiness readiness = complete ? sshReadiness : sshReadiness.onFirstBoot();
        readiness.await(
                tag.name(),
                host.endpoint()
                        .orElseThrow(() -> new RemoteException(
                                "The virtual machine of host " + tag.name() + " is " + machine.state()
                                        + " immediately after starting. Its console log is in " + machine.directory(),
                                false)));
        return host;
    }

    private boolean isComplete(HostTag tag) throws RemoteException, InterruptedException {
        return VirtualMachines.list(vboxManage)
                .find(tag)
                .filter(VirtualMachine::isComplete)
                .isPresent();
    }

    @Override
    public Set<Power> supportedPowerStates(Entries settings) {
        return Set.of(Power.values());
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        VmPower power = new VmPower(vboxManage, site);
        Optional<VirtualMachine> machine = VirtualMachines.list(vboxManage).find(tag);
        if (machine.isEmpty()) {
            return;
        }
        if (desired == Power.ON && !machine.get().isComplete()) {
            throw new UserError(
                    "The machine of host " + tag.name() + " was not fully created.", NextStep.skep("apply"));
        }
        switch (desired) {
            case ON -> create(site, tag);
            case OFF -> power.shutDown(machine.get());
            case KILLED -> power.powerOff(machine.get());
            case SAVED -> power.save(machine.get());
        }
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        withLock(() -> {
            VirtualMachines machines = VirtualMachines.list(vboxManage);
            if (machines.contains(tag)) {
                if (machines.isLast(tag)) {
                    loginKey(site).remove();
                }
                remove(site, machines.find(tag).orElseThrow());
            }
            return true;
        });
    }

    /**
     * Runs an action under a machine-wide lock. VirtualBox rejects a command while another one is using a disk, and no
     * port or address may be assigned twice.
     */
    private <T> T withLock(LocalMutex.LockedAction<T> action) throws RemoteException, InterruptedException {
        try {
            return LocalMutex.withLock(cacheDirectory.resolve("virtualbox").resolve("lock"), action);
        } catch (IOException e) {
            throw new RemoteException("cannot lock VirtualBox in " + cacheDirectory + ": " + e.getMessage(), false, e);
        }
    }

    private static LoginKey loginKey(Site site) {
        return new LoginKey(site, "virtualbox");
    }

    /**
     * Removes a machine and everything created for it. The machine itself goes last, so that an interrupted removal can
     * find it again.
     */
    private void remove(Site site, VirtualMachine machine) throws RemoteException, InterruptedException {
        new VmPower(vboxManage, site).powerOff(machine);
        if (machine.isAttached(machine.seed())) {
            vboxManage.runChecked(VBoxCommands.detachSeed(machine.id()));
        }
        if (Files.exists(machine.seed())) {
            vboxManage.runChecked(VBoxCommands.unregisterSeed(machine.seed()));
        }
        try {
            Files.deleteIfExists(machine.seed());
            Files.deleteIfExists(machine.consoleLog());
        } catch (IOException e) {
            throw new RemoteException("cannot empty " + machine.directory() + ": " + e.getMessage(), false, e);
        }
        if (!machine.hasSnapshots() && Files.exists(machine.disk())) {
            if (machine.isAttached(machine.disk())) {
                vboxManage.runChecked(VBoxCommands.detachDisk(machine.id()));
            }
            vboxManage.runChecked(VBoxCommands.deleteDisk(machine.disk()));
        }
        vboxManage.runChecked(VBoxCommands.remove(machine.id()));
    }

    /**
     * Creates one machine without starting it. {@link VirtualMachine#ACCESS} is written last, so its absence identifies a
     * partly created machine.
     */
    private void createMachine(Site site, HostTag tag, VirtualBoxSettings settings, Path baseDisk)
            throws RemoteException, InterruptedException {
        Optional<VirtualMachine> incomplete = VirtualMachines.list(vboxManage).find(tag);
        if (incomplete.isPresent()) {
            remove(site, incomplete.get());
        }
        VirtualMachines machines = VirtualMachines.list(vboxManage);
        // A host-only network is shared with other topologies.
        Set<String> usedAddresses = machines.readAccessible().stream()
                .filter(other -> settings.adapter().isPresent() || other.belongsTo(tag.owner()))
                .flatMap(other -> other.privateAddress().stream())
                .collect(Collectors.toSet());
        String address = settings.vmSettings()
                .address()
                .orElseGet(() -> VmAddresses.firstFree(settings.vmSettings().subnet(), usedAddresses));
        int port = LocalVms.choosePort(machines.sshPorts(), tag);
        String id = VBoxCommands.idOf(tag);

        vboxManage.runChecked(VBoxCommands.create(HostLabels.localName(tag), id));
        String metadata = VirtualMachine.metadataJson(tag, address, VmSettings.storableSettings(site.settings()));
        vboxManage.runChecked(VBoxCommands.setExtraData(id, VirtualMachine.METADATA, metadata));
        VirtualMachine machine = machines.read(id);
        NoCloudSeed.NetworkConfig lan = settings.vmSettings().networkConfig(address);
        vboxManage.runChecked(VBoxCommands.resize(id, settings.vmSettings()));
        vboxManage.runChecked(VBoxCommands.configureHardware(
                id,
                settings,
                lan,
                "skep-" + HostLabels.sanitizeName(tag.owner().topology()),
                port,
                machine.consoleLog()));
        for (Map.Entry<String, String> sharedFolder : settings.sharedFolders().entrySet()) {
            vboxManage.runChecked(VBoxCommands.addSharedFolder(
                    id, VirtualBoxSettings.shareName(sharedFolder.getKey()), site.path(sharedFolder.getValue())));
        }
        vboxManage.runChecked(VBoxCommands.addStorageController(id));
        vboxManage.runChecked(VBoxCommands.cloneDisk(baseDisk, machine.disk()));
        vboxManage.runChecked(
                VBoxCommands.enlargeDisk(machine.disk(), settings.vmSettings().diskMb()));
        vboxManage.runChecked(VBoxCommands.attachDisk(id, machine.disk()));
        String access = machine.writeSeed(tag, loginKey(site), settings, address);
        vboxManage.runChecked(VBoxCommands.attachSeed(id, machine.seed()));
        vboxManage.runChecked(VBoxCommands.setExtraData(id, VirtualMachine.ACCESS, access));
    }

    /**
     * Provides the base disks that host disks are cloned from. There is one per image, created once and shared by all of a
     * user's topologies. VirtualBox may delete a base disk when the last machine that uses it is removed and that machine
     * has snapshots. The disk is then recreated on next use.
     */
    private record TemplateDisk(VBoxManage vboxManage, Path cacheDirectory) {

        /** Returns the base disk for an image, and creates it if it does not exist. */
        Path ensure(CloudImage image, Site site) throws RemoteException, InterruptedException {
            Path disk = cacheDirectory.resolve("virtualbox").resolve(image.id(site) + ".vdi");
            try {
                return LocalMutex.withLock(disk.resolveSibling(disk.getFileName() + ".lock"), () -> {
                    if (!Files.exists(disk)) {
                        create(image, site, disk);
                    }
                    return disk;
                });
            } catch (IOException e) {
                throw new UserError("Cannot create a disk from the image " + image.source() + ": " + e.getMessage(), e);
            }
        }

        private void create(CloudImage image, Site site, Path disk)
                throws RemoteException, IOException, InterruptedException {
            Path file = image.fetch(site, cacheDirectory.resolve("images"));
            site.progress("Creating a base disk for all hosts from " + file.getFileName());
            Path raw = disk.resolveSibling(disk.getFileName() + ".raw");
            Path temporary = disk.resolveSibling("half-" + disk.getFileName());
            try {
                Files.deleteIfExists(temporary);
                boolean isQcow2 = Qcow2.isQcow2(file);
                if (isQcow2) {
                    Qcow2.convertToRaw(file, raw);
                }
                vboxManage.runChecked(VBoxCommands.convert(isQcow2 ? raw : file, temporary, image.id(site)));
                AtomicFile.moveIntoPlace(temporary, disk);
            } finally {
                Files.deleteIfExists(raw);
                Files.deleteIfExists(temporary);
            }
        }
    }
}
