package io.skep.drivers.virtualbox;

import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.vm.FreePort;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;

/**
 * Controls the power state of a fully created VirtualBox machine: starts, resumes and stops it, and restarts it to
 * apply a new size or SSH key.
 */
record VmPower(VBoxManage box, Site site) {

    private static final RetryPolicy SHUTDOWN = RetryPolicy.ofAttempts(91, Duration.ofSeconds(1));

    /**
     * Ensures that the machine is running with the desired size and SSH key. Returns whether it had to be started or
     * resumed.
     */
    boolean bringUp(HostTag tag, VirtualBoxSettings settings) throws RemoteException, InterruptedException {
        VirtualMachine machine = read(tag);
        boolean known = machine.lets(new LoginKey(site, "virtualbox"));
        if (!known || !machine.hasSizeOf(settings.machine())) {
            shutDown(machine);
            if (!known) {
                String address = machine.privateAddress().orElseThrow();
                String access = new FirstBootConfig(site).prepare(machine, tag, settings, address);
                box.need(VBoxCommands.mark(machine.id(), VirtualMachine.ACCESS, access));
            }
            box.need(VBoxCommands.resize(machine.id(), settings.machine()));
            machine = read(tag);
        }
        if (machine.running()) {
            return false;
        }
        if (machine.state().equals("paused")) {
            box.need(VBoxCommands.resume(machine.id()));
            return true;
        }
        start(machine, tag);
        return true;
    }

    private void start(VirtualMachine machine, HostTag tag) throws RemoteException, InterruptedException {
        int port = machine.sshPort().orElse(0);
        // Another process may have taken the port while the machine was off. A saved machine cannot be reconfigured.
        if (!machine.saved() && (port == 0 || !FreePort.free(port))) {
            int other = FreePort.choose(VirtualMachines.list(box).sshPorts(), tag);
            if (port != 0) {
                box.need(VBoxCommands.forgetSshPort(machine.id()));
            }
            box.need(VBoxCommands.sshPort(machine.id(), other));
        }
        box.need(VBoxCommands.start(machine.id()));
    }

    /** Shuts the machine down gracefully, and forces it off if that times out. */
    void shutDown(VirtualMachine machine) throws RemoteException, InterruptedException {
        String id = machine.id();
        if (machine.saved()) {
            box.need(VBoxCommands.start(id));
        } else if (machine.state().equals("paused")) {
            box.need(VBoxCommands.resume(id));
        } else if (machine.off()) {
            return;
        }
        site.say("Shutting down " + machine.id());
        box.need(VBoxCommands.powerButton(id));
        if (!SHUTDOWN.await(() -> VirtualMachines.list(box).read(id).off())) {
            box.need(VBoxCommands.powerOff(id));
        }
    }

    /** Saves the machine's memory to a file and stops it. */
    void save(VirtualMachine machine) throws RemoteException, InterruptedException {
        if (!machine.off() && !machine.saved()) {
            box.need(VBoxCommands.save(machine.id()));
        }
    }

    /** Forces the machine off immediately and discards any saved state. */
    void cutPower(VirtualMachine machine) throws RemoteException, InterruptedException {
        if (machine.saved()) {
            box.need(VBoxCommands.discardSaved(machine.id()));
        } else if (!machine.off()) {
            try {
                box.need(VBoxCommands.powerOff(machine.id()));
            } catch (RemoteException refused) {
                // The command fails if the machine has just stopped by itself, which is also a success.
                if (!VirtualMachines.list(box).read(machine.id()).off()) {
                    throw refused;
                }
            }
        }
    }

    private VirtualMachine read(HostTag tag) throws RemoteException, InterruptedException {
        return VirtualMachines.list(box).of(tag).orElseThrow();
    }
}
