package io.skep.drivers.qemu;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.apply.Ownership;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The folders of all machines of a user, whatever topology they belong to. */
record QemuDirectories(Path home) {

    /** Where a host's folder is: {@code <topology>-<host>}. */
    Path of(HostTag tag) {
        return home.resolve(nameable(tag.owner().topology()) + "-" + nameable(tag.name()));
    }

    private static String nameable(String name) {
        return name.replaceAll("[^A-Za-z0-9_.-]", "-").replaceFirst("^[^A-Za-z0-9]+", "");
    }

    /** A host's folder; refuses one that is not the host's. */
    Optional<QemuDirectory> find(HostTag tag) {
        Path path = of(tag);
        if (!Files.exists(path) || MachineDirectory.isEmpty(path)) {
            return Optional.empty();
        }
        QemuDirectory folder = new QemuDirectory(MachineDirectory.read(path));
        Optional<HostTag> its = folder.tag();
        if (its.equals(Optional.of(tag))) {
            return Optional.of(folder);
        }
        String whose = its.map(other -> "it belongs to " + other.address() + " of topology \""
                        + other.owner().topology() + "\" with lineage "
                        + other.owner().lineage())
                .orElse("skep did not make it");
        throw new ForeignHost("There is a folder " + path + " already, and " + whose
                + "; remove it, or name this topology otherwise with skep { name = \"...\" }.");
    }

    List<QemuDirectory> all() {
        return MachineDirectory.in(home).stream().map(QemuDirectory::new).toList();
    }

    List<QemuDirectory> of(Ownership owner) {
        return all().stream()
                .filter(folder -> folder.tag().orElseThrow().owner().equals(owner))
                .toList();
    }
}
