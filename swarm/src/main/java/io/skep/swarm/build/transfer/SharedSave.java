package io.skep.swarm.build.transfer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.image.ImageName;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** One {@code docker save} that all concurrent copies of an image read. The last copy to finish removes its files. */
final class SharedSave implements AutoCloseable {
    private static final Map<String, SharedSave> SAVES = new ConcurrentHashMap<>();

    private int users;
    private @Nullable WorkDirectory directory;
    private @Nullable SavedImage image;

    private SharedSave() {}

    /** Returns the save of an image. The caller must close it. */
    static SharedSave open(ApplyContext context, ImageName name) {
        SharedSave save = SAVES.computeIfAbsent(context.dataDirectory() + " " + name.text(), _ -> new SharedSave());
        synchronized (save) {
            save.users++;
        }
        return save;
    }

    /** Returns the image, saving it from the source unless another copy already has. */
    synchronized SavedImage image(ApplyContext context, EngineLocation source, ImageName name)
            throws IOException, RemoteException, InterruptedException {
        if (image == null) {
            directory = WorkDirectory.create(context, source, "save", name);
            image = SavedImage.save(name, directory);
        }
        return image;
    }

    @Override
    public synchronized void close() throws IOException, RemoteException {
        WorkDirectory files = directory;
        if (--users == 0 && files != null) {
            directory = null;
            image = null;
            files.close();
        }
    }
}
