package io.skep.drivers.virtualbox;

import io.skep.drivers.LocalMutex;
import io.skep.drivers.Site;
import io.skep.drivers.vm.CloudImage;
import io.skep.drivers.vm.Qcow2;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Provides the base disks that host disks are cloned from. There is one per image, created once and shared by all of a
 * user's topologies. VirtualBox deletes a base disk together with the last machine that has snapshots of a clone of it;
 * the disk is then recreated.
 */
record BaseDisk(VBoxManage box, Path cache) {

    /** Returns the base disk for an image, and creates it if it does not exist. */
    Path ensure(CloudImage image, Site site) throws RemoteException, InterruptedException {
        Path disk = cache.resolve("virtualbox").resolve(image.id(site) + ".vdi");
        try {
            return LocalMutex.in(disk.resolveSibling(disk.getFileName() + ".lock"), () -> {
                if (!Files.exists(disk)) {
                    make(image, site, disk);
                }
                return disk;
            });
        } catch (IOException failed) {
            throw new UserError(
                    "Cannot create a disk from the image " + image.source() + ": " + failed.getMessage(), failed);
        }
    }

    private void make(CloudImage image, Site site, Path disk)
            throws RemoteException, IOException, InterruptedException {
        Path file = image.file(site, cache.resolve("images"));
        site.say("Creating a base disk for all hosts from " + file.getFileName());
        Path raw = disk.resolveSibling(disk.getFileName() + ".raw");
        Path half = disk.resolveSibling("half-" + disk.getFileName());
        try {
            Files.deleteIfExists(half);
            boolean packed = Qcow2.isOne(file);
            if (packed) {
                Qcow2.unpack(file, raw);
            }
            box.need(VBoxCommands.convert(packed ? raw : file, half, image.id(site)));
            Files.move(half, disk, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(raw);
            Files.deleteIfExists(half);
        }
    }
}
