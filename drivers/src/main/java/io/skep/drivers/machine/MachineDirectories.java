package io.skep.drivers.machine;

import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

/**
 * The folders of all machines of a user, whatever topology they belong to.
 *
 * @param store what plugins call the storage path; they expect machines in its folder {@code machines}
 */
record MachineDirectories(Path store) {

    private static final int LONGEST = 63;

    /** Where a host's folder is; its name is the machine's, so it may be a name in a network. */
    Path of(HostTag tag) {
        String name = (tag.owner().topology() + "-" + tag.name())
                .replaceAll("[^A-Za-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        return store.resolve("machines")
                .resolve(
                        name.length() <= LONGEST
                                ? name
                                : name.substring(0, LONGEST - 9) + "-" + "%08x".formatted(name.hashCode()));
    }

    /**
     * A host's folder, empty where its machine was removed; refuses one that is not the host's. Where there is none, its machine may have been
     * made on another computer: {@link DriverUnavailableException}.
     */
    Optional<MachineDirectory> find(HostTag tag) throws DriverUnavailableException {
        Path path = of(tag);
        if (!Files.exists(path)) {
            throw new DriverUnavailableException("Nothing on this computer tells of a machine " + path.getFileName()
                    + ". What plugins know of machines stays where these were made: copy the folder " + path
                    + " from there");
        }
        if (MachineDirectory.isEmpty(path)) {
            return Optional.empty();
        }
        MachineDirectory folder = MachineDirectory.read(path);
        Optional<HostTag> its = folder.tag();
        if (its.equals(Optional.of(tag))) {
            return Optional.of(folder);
        }
        String whose = its.map(other -> "it belongs to " + other.address() + " of topology \""
                        + other.owner().topology() + "\" with lineage "
                        + other.owner().lineage()
                        + ". Nothing else leads to the machine behind it: take that down first (skep orphans), or name")
                .orElse("skep did not make it. Remove it, or name");
        throw new ForeignHost("There is a folder " + path + " already, and " + whose
                + " this topology otherwise with skep { name = \"...\" }.");
    }

    /** Makes a host's folder where there is none: while that is empty, it is known that there is no machine. */
    void begin(HostTag tag) {
        Path path = of(tag);
        try {
            // Plugins write what they like beside their keys.
            Files.createDirectories(
                    path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException failed) {
            throw new UserError("Cannot make " + path + ": " + failed.getMessage(), failed);
        }
    }

    /** Those of all machines that are there. */
    List<MachineDirectory> all() {
        return MachineDirectory.in(store.resolve("machines"));
    }
}
