package io.skep.drivers.virtualbox;

import io.skep.drivers.LocalMutex;
import io.skep.drivers.Site;
import io.skep.drivers.vm.CloudImage;
import io.skep.drivers.vm.Qcow2;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Provides the base disks that host disks are cloned from. There is one per image, created once and shared by all of a
 * user's topologies. VirtualBox may delete a base disk when the last machine that uses it is removed and that machine
 * has snapshots. The disk is then recreated on next use.
 */
record TemplateDisk(VBoxManage vboxManage, Path cacheDirectory) {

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
        site.say("Creating a base disk for all hosts from " + file.getFileName());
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
