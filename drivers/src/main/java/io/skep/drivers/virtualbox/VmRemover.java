package io.skep.drivers.virtualbox;

import io.skep.drivers.Site;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.nio.file.Files;

/** Removes a machine with all that was made for it, the machine itself last, so that it is found again until nothing is left. */
record VmRemover(VBoxManage box, Site site) {

    void remove(VirtualMachine machine) throws RemoteException, InterruptedException {
        new VmPower(box, site).cutPower(machine);
        if (machine.holds(machine.seed())) {
            box.need(VBoxCommands.detachSeed(machine.id()));
        }
        if (Files.exists(machine.seed())) {
            box.need(VBoxCommands.forgetSeed(machine.seed()));
        }
        try {
            Files.deleteIfExists(machine.seed());
            Files.deleteIfExists(machine.console());
        } catch (IOException failed) {
            throw new RemoteException("cannot empty " + machine.folder() + ": " + failed.getMessage(), false, failed);
        }
        if (!machine.hasSnapshots() && Files.exists(machine.disk())) {
            if (machine.holds(machine.disk())) {
                box.need(VBoxCommands.detachDisk(machine.id()));
            }
            box.need(VBoxCommands.deleteDisk(machine.disk()));
        }
        box.need(VBoxCommands.remove(machine.id()));
    }
}
