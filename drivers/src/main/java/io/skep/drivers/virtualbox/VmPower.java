package io.skep.drivers.virtualbox;

import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.vm.LocalVms;
import io.skep.plans.remote.RemoteException;

/**
 * Controls the power state of a fully created VirtualBox machine: starts, resumes and stops it, and restarts it to
 * apply a new size or SSH key.
 */
record VmPower(VBoxManage vbox, Site site) {

    /** Ensures that the machine is running with the desired size and SSH key. */
    void ensureRunning(HostTag tag, VirtualBoxSettings settings) throws RemoteException, InterruptedException {
        VirtualMachine machine = read(tag);
        boolean keyAuthorized = machine.acceptsKey(new LoginKey(site, "virtualbox"));
        if (!keyAuthorized || !machine.hasSizeOf(settings.vmSettings())) {
            shutDown(machine);
            if (!keyAuthorized) {
                String address = machine.privateAddress().orElseThrow();
                String access = machine.writeSeed(tag, new LoginKey(site, "virtualbox"), settings, address);
                vbox.runChecked(VBoxCommands.setExtraData(machine.id(), VirtualMachine.ACCESS, access));
            }
            vbox.runChecked(VBoxCommands.resize(machine.id(), settings.vmSettings()));
            machine = read(tag);
        }
        if (machine.state().equals("paused")) {
            vbox.runChecked(VBoxCommands.resume(machine.id()));
        } else if (!machine.isRunning()) {
            start(machine, tag);
        }
    }

    private void start(VirtualMachine machine, HostTag tag) throws RemoteException, InterruptedException {
        int port = machine.sshPort().orElse(0);
        // Another process may have taken the port while the machine was off. A saved machine cannot be reconfigured.
        if (!machine.isSaved() && (port == 0 || !LocalVms.isFree(port))) {
            int newPort = LocalVms.choosePort(VirtualMachines.list(vbox).sshPorts(), tag);
            if (port != 0) {
                vbox.runChecked(VBoxCommands.removeSshForward(machine.id()));
            }
            vbox.runChecked(VBoxCommands.addSshForward(machine.id(), newPort));
        }
        vbox.runChecked(VBoxCommands.start(machine.id()));
    }

    /** Shuts the machine down gracefully, and forces it off if that times out. */
    void shutDown(VirtualMachine machine) throws RemoteException, InterruptedException {
        String id = machine.id();
        if (machine.isSaved()) {
            vbox.runChecked(VBoxCommands.start(id));
        } else if (machine.state().equals("paused")) {
            vbox.runChecked(VBoxCommands.resume(id));
        } else if (machine.isOff()) {
            return;
        }

        vbox.runChecked(VBoxCommands.pressPowerButton(id));
        if (!LocalVms.awaitShutdown(
                site,
                machine.tag().orElseThrow().name(),
                () -> VirtualMachines.list(vbox).read(id).isOff())) {
            vbox.runChecked(VBoxCommands.powerOff(id));
        }
    }

    /** Saves the machine's memory to a file and stops it. */
    void save(VirtualMachine machine) throws RemoteException, InterruptedException {
        if (!machine.isOff() && !machine.isSaved()) {
            vbox.runChecked(VBoxCommands.save(machine.id()));
        }
    }

    /** Forces the machine off immediately and discards any saved state. */
    void powerOff(VirtualMachine machine) throws RemoteException, InterruptedException {
        if (machine.isSaved()) {
            vbox.runChecked(VBoxCommands.discardSaved(machine.id()));
        } else if (!machine.isOff()) {
            try {
                vbox.runChecked(VBoxCommands.powerOff(machine.id()));
            } catch (RemoteException e) {
                // The command fails if the machine has just stopped by itself, which is also a success.
                if (!VirtualMachines.list(vbox).read(machine.id()).isOff()) {
                    throw e;
                }
            }
        }
    }

    private VirtualMachine read(HostTag tag) throws RemoteException, InterruptedException {
        return VirtualMachines.list(vbox).find(tag).orElseThrow();
    }
}
