package io.skep.drivers.machine;

import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.support.HostLabels;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

/**
 * The directories of all of a user's plugin-managed machines, across all topologies.
 *
 * @param storagePath the storage path, as plugins call it; they expect machines in its {@code machines} subdirectory
 */
record MachineDirectories(Path storagePath) {

    private static final int MAX_NAME_LENGTH = 63;

    /**
     * Returns the path of a host's directory. The directory name is also the machine's name, so it must be a valid host
     * name.
     */
    Path pathOf(HostTag tag) {
        String name = (tag.owner().topology() + "-" + tag.name())
                .replaceAll("[^A-Za-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        return storagePath
                .resolve("machines")
                .resolve(
                        name.length() <= MAX_NAME_LENGTH
                                ? name
                                : name.substring(0, MAX_NAME_LENGTH - 9) + "-" + "%08x".formatted(name.hashCode()));
    }

    /**
     * Returns a host's directory, or empty if its machine was removed.
     *
     * @throws ForeignHost if the directory belongs to something else
     * @throws DriverUnavailableException if the directory does not exist, because the machine may have been created on
     *     another computer
     */
    Optional<MachineDirectory> find(HostTag tag) throws DriverUnavailableException {
        Path path = pathOf(tag);
        if (!Files.exists(path)) {
            throw new DriverUnavailableException("This computer has no data for machine " + path.getFileName()
                    + ". Plugins keep their data on the computer that created the machine, so copy the directory "
                    + path + " from there");
        }
        if (MachineDirectory.isEmpty(path)) {
            return Optional.empty();
        }
        MachineDirectory directory = MachineDirectory.read(path);
        Optional<HostTag> storedTag = directory.tag();
        if (storedTag.equals(Optional.of(tag))) {
            return Optional.of(directory);
        }
        String ownerAndAdvice = HostLabels.describeOwner(storedTag)
                + (storedTag.isPresent()
                        ? ". It is the only record of that machine. Destroy the machine first (see `skep orphans`), or"
                        : ". Remove it, or");
        throw new ForeignHost("The directory " + path + " already exists, and " + ownerAndAdvice
                + " rename this topology with skep { name = \"...\" }.");
    }

    /** Creates a host's directory if it does not exist. An empty directory records that there is no machine. */
    void createEmpty(HostTag tag) {
        Path path = pathOf(tag);
        try {
            // Restrict the directory to its owner, because plugins write arbitrary files there next to their keys.
            Files.createDirectories(
                    path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException e) {
            throw new UserError("Cannot create " + path + ": " + e.getMessage(), e);
        }
    }

    /** Returns the directories of all existing machines. */
    List<MachineDirectory> all() {
        return MachineDirectory.listAll(storagePath.resolve("machines"));
    }
}
