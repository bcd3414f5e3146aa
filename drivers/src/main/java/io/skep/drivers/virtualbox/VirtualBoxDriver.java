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

/** Hosts are virtual machines of VirtualBox on this machine, started from a cloud image. */
public final class VirtualBoxDriver implements Driver, PowerControl {

    private final VBoxManage box;
    private final SshReadiness greeting;
    private final Path cache;

    /** The driver on this machine's VirtualBox. */
    public VirtualBoxDriver() {
        this(new VBoxProcess("VBoxManage"), SshReadiness.REAL, CloudImage.cache());
    }

    VirtualBoxDriver(VBoxManage box, SshReadiness greeting, Path cache) {
        this.box = box;
        this.greeting = greeting;
        this.cache = cache;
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
        return VirtualBoxSettings.problems(settings);
    }

    @Override
    public List<String> restartedBy() {
        return List.of("cpus", "memory");
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return VirtualMachines.list(box).of(tag).map(machine -> machine.found(loginKey(site)));
    }

    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        List<Tagged> ours = new ArrayList<>();
        for (VirtualMachine machine : VirtualMachines.list(box).ofTopology(site.owner().topology())) {
            ours.add(new Tagged(machine.tag().orElseThrow(), machine.found(loginKey(site))));
        }
        return ours;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        boolean whole = isWhole(tag);
        box.hindrance().ifPresent(why -> {
            throw new UserError(why);
        });
        VirtualBoxSettings settings = VirtualBoxSettings.of(
                VirtualBoxSettings.hostOnly(site.settings())
                        ? alone(() -> HostOnlyNetwork.ensure(box)).in(site.settings())
                        : site.settings());
        BaseDisk base = new BaseDisk(box, cache);
        if (!whole) {
            // What may take minutes is done while others may work; below, it is there.
            base.ensure(settings.machine().image(), site);
        }
        alone(() -> {
            if (!whole) {
                make(site, tag, settings, base.ensure(settings.machine().image(), site));
            }
            return new VmPower(box, site).bringUp(tag, settings);
        });
        VirtualMachine machine = VirtualMachines.list(box).of(tag).orElseThrow();
        Found host = machine.found(loginKey(site));
        greeting.await(
                tag.name(),
                host.endpoint()
                        .orElseThrow(() -> new RemoteException(
                                "The virtual machine of host " + tag.name() + " is " + machine.state()
                                        + " right after its start; its console is in " + machine.folder(),
                                false)));
        return host;
    }

    private boolean isWhole(HostTag tag) throws RemoteException, InterruptedException {
        return VirtualMachines.list(box).of(tag).filter(VirtualMachine::whole).isPresent();
    }

    private void make(Site site, HostTag tag, VirtualBoxSettings settings, Path base)
            throws RemoteException, InterruptedException {
        Optional<VirtualMachine> half = VirtualMachines.list(box).of(tag);
        if (half.isPresent()) {
            new VmRemover(box, site).remove(half.get());
        }
        new VmCreator(box, VirtualMachines.list(box), site).make(tag, settings, base);
    }

    @Override
    public Set<Power> powers(Entries settings) {
        return Set.of(Power.values());
    }

    @Override
    public void power(Site site, HostTag tag, Power wanted) throws RemoteException, InterruptedException {
        VmPower power = new VmPower(box, site);
        Optional<VirtualMachine> machine = VirtualMachines.list(box).of(tag);
        if (machine.isEmpty()) {
            return;
        }
        if (wanted == Power.ON && !machine.get().whole()) {
            throw new UserError("The machine of host " + tag.name() + " was never finished; skep apply makes it anew");
        }
        switch (wanted) {
            case ON -> create(site, tag);
            case OFF -> power.shutDown(machine.get());
            case KILLED -> power.cutPower(machine.get());
            case SAVED -> power.save(machine.get());
        }
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        alone(() -> {
            VirtualMachines machines = VirtualMachines.list(box);
            if (machines.has(tag)) {
                if (machines.isLast(tag)) {
                    loginKey(site).remove();
                }
                new VmRemover(box, site).remove(machines.of(tag).orElseThrow());
            }
            return true;
        });
    }

    /** VirtualBox refuses what comes while a disk is in use by another call, and ports and addresses must not be given twice. */
    private <T> T alone(LocalMutex.Work<T> work) throws RemoteException, InterruptedException {
        try {
            return LocalMutex.in(cache.resolve("virtualbox").resolve("lock"), work);
        } catch (IOException failed) {
            throw new RemoteException("cannot lock VirtualBox in " + cache + ": " + failed.getMessage(), false, failed);
        }
    }

    private static LoginKey loginKey(Site site) {
        return new LoginKey(site, "virtualbox");
    }
}
