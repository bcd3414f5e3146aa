package io.skep.drivers.qemu;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.support.HostLabels;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.apply.Ownership;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The directories of all of a user's QEMU machines, across all topologies. */
record QemuDirectories(Path root) {

    /** Returns the path of a host's directory, which is named {@code <topology>-<host>}. */
    Path pathOf(HostTag tag) {
        return root.resolve(HostLabels.localName(tag));
    }

    /** Returns a host's directory if it exists. Throws {@link ForeignHost} if it belongs to something else. */
    Optional<QemuDirectory> find(HostTag tag) {
        Path path = pathOf(tag);
        if (!Files.exists(path) || MachineDirectory.isEmpty(path)) {
            return Optional.empty();
        }
        QemuDirectory directory = new QemuDirectory(MachineDirectory.read(path));
        Optional<HostTag> storedTag = directory.tag();
        if (storedTag.equals(Optional.of(tag))) {
            return Optional.of(directory);
        }

        throw new ForeignHost("The directory " + path + " already exists, and " + HostLabels.describeOwner(storedTag)
                + ". Remove it, or rename this topology with skep { name = \"...\" }.");
    }

    List<QemuDirectory> all() {
        return MachineDirectory.listAll(root).stream().map(QemuDirectory::new).toList();
    }

    List<QemuDirectory> ownedBy(Ownership owner) {
        return all().stream()
                .filter(directory -> directory.tag().orElseThrow().owner().equals(owner))
                .toList();
    }
}
