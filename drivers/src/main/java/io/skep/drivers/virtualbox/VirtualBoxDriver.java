package io.skep.drivers.virtualbox;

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
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The {@code virtualbox} driver, whose hosts are local VirtualBox virtual machines that boot from a cloud image. */
public final class VirtualBoxDriver implements Driver, PowerControl {

    private final VBoxManage vboxManage;
    private final SshReadiness sshReadiness;
    private final Path cacheDirectory;

    /** Creates a driver that uses the local VirtualBox installation. */
    public VirtualBoxDriver() {
        this(new VBoxProcess("VBoxManage"), SshReadiness.DEFAULT, CloudImage.cacheDirectory());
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
    public int atOnce() {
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
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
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
            return new VmPower(vboxManage, site).ensureRunning(tag, settings);
        });
        VirtualMachine machine = VirtualMachines.list(vboxManage).find(tag).orElseThrow();
        Found host = machine.toFound(loginKey(site));
        site.say("Waiting for SSH on host " + tag.name());
        sshReadiness.await(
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

    private void createMachine(Site site, HostTag tag, VirtualBoxSettings settings, Path baseDisk)
            throws RemoteException, InterruptedException {
        Optional<VirtualMachine> incomplete = VirtualMachines.list(vboxManage).find(tag);
        if (incomplete.isPresent()) {
            new VmRemover(vboxManage, site).remove(incomplete.get());
        }
        new VmCreator(vboxManage, VirtualMachines.list(vboxManage), site).create(tag, settings, baseDisk);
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
                new VmRemover(vboxManage, site).remove(machines.find(tag).orElseThrow());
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
}
