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
 * The disks that those of all hosts are clones of: one for each image, made once and kept for all topologies of a user. VirtualBox itself
 * removes one with the last machine that has snapshots of its clone; it is then made again.
 */
record BaseDisk(VBoxManage box, Path cache) {

    /** The disk of an image, made now where it is not there. */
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
                    "No disk could be made of the image " + image.source() + ": " + failed.getMessage(), failed);
        }
    }

    private void make(CloudImage image, Site site, Path disk)
            throws RemoteException, IOException, InterruptedException {
        Path file = image.file(site, cache.resolve("images"));
        site.say("Making a disk of " + file.getFileName() + ", once for all hosts");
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
