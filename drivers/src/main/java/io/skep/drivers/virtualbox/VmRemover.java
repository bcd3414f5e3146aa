package io.skep.drivers.virtualbox;

import io.skep.drivers.Site;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.nio.file.Files;

/**
 * Removes a machine and everything created for it. The machine itself goes last, so that an interrupted removal can
 * find it again.
 */
record VmRemover(VBoxManage vboxManage, Site site) {

    void remove(VirtualMachine machine) throws RemoteException, InterruptedException {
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
}
