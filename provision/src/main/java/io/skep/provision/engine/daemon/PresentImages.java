package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.archive.ImageArchive;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The images that an engine has.
 *
 * @param ids the image IDs
 * @param tags the image ID of each tag
 * @param usesContainerdStore whether the engine uses containerd's image store, whose IDs differ from those in an archive, so that
 *     only tags can be compared
 */
public record PresentImages(Set<String> ids, Map<String, String> tags, boolean usesContainerdStore) {

    public static final Command COMMAND =
            Command.readOnly("docker", "image", "ls", "--no-trunc", "--format", "{{.ID}} {{.Repository}}:{{.Tag}}");

    /** Lists the engine's images. Fails if the engine does not respond. */
    public static PresentImages read(ReadOnlyConnection host, EngineStatus status)
            throws RemoteException, InterruptedException {
        CommandResult output = host.query(COMMAND);
        if (!output.isSuccess()) {
            throw new RemoteException(
                    "cannot list the engine's images: " + output.stderr().strip(), true);
        }
        return parse(
                output.stdout(),
                status.daemon()
                        .filter(EngineStatus.Running::usesContainerdStore)
                        .isPresent());
    }

    public static PresentImages parse(String output, boolean usesContainerdStore) {
        TreeSet<String> ids = new TreeSet<>();
        TreeMap<String, String> tags = new TreeMap<>();
        output.lines().map(String::strip).filter(line -> line.contains(" ")).forEach(line -> {
            String[] parts = line.split(" ", 2);
            ids.add(parts[0]);
            tags.put(parts[1], parts[0]);
        });
        return new PresentImages(ids, tags, usesContainerdStore);
    }

    /** Returns whether every image of the archive is present under all of its tags. */
    public boolean containsAll(ImageArchive archive) {
        return archive.images().stream().allMatch(this::contains);
    }

    private boolean contains(ImageArchive.Image image) {
        if (usesContainerdStore && !image.tags().isEmpty()) {
            return tags.keySet().containsAll(image.tags());
        }
        return ids.contains(image.id())
                && image.tags().stream()
                        .allMatch(tag -> Optional.ofNullable(tags.get(tag))
                                .filter(image.id()::equals)
                                .isPresent());
    }
}
