package io.skep.swarm.stack.local;

import io.skep.swarm.service.mount.VolumeAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Chooses the owner and the mode of what stands in for an empty or missing directory, so that its services can write. */
public final class DirectoryAccess {
    private static final int DEFAULT_MODE = 0755;

    private DirectoryAccess() {}

    /**
     * Prefers the services' own user to the directory's owner, because a fresh clone belongs to the local user.
     *
     * @param users the {@code user} of each service that may write to the directory
     */
    public static VolumeAccess of(Path directory, List<String> users) {
        List<String> numeric = users.stream()
                .map(user -> user.replaceFirst(":[^0-9].*", ""))
                .filter(user -> user.matches(VolumeAccess.OWNER_PATTERN) && !user.matches("0(:.*)?"))
                .distinct()
                .toList();
        VolumeAccess local = read(directory);
        if (numeric.isEmpty() || (numeric.size() > 1 && local.isSet())) {
            return local;
        }
        return new VolumeAccess(Optional.of(numeric.getFirst()), local.mode());
    }

    private static VolumeAccess read(Path directory) {
        try {
            int mode = (Integer) Files.getAttribute(directory, "unix:mode") & 07777;
            if (System.getProperty("os.name").startsWith("Mac")) {
                // Docker Desktop lets every user of a container write to a shared directory.
                return new VolumeAccess(Optional.empty(), Optional.of("0777"));
            }
            String owner = Files.getAttribute(directory, "unix:uid") + ":" + Files.getAttribute(directory, "unix:gid");
            return new VolumeAccess(
                    Optional.of(owner).filter(ids -> !ids.equals("0:0")),
                    mode == DEFAULT_MODE ? Optional.empty() : Optional.of("%04o".formatted(mode)));
        } catch (IOException missing) {
            // Compose would create it for root, which is also a volume's default.
            return VolumeAccess.UNSET;
        }
    }
}
