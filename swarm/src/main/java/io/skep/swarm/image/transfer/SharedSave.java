package io.skep.swarm.image.transfer;

import static io.skep.plans.warning.ProgressWarnings.CLEANUP_INCOMPLETE;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.image.ImageName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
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

    /**
     * Returns the image, saving it unless another copy already has. It comes from the first engine that can export it. If
     * none can, it is put together from the files of a container.
     */
    synchronized SavedImage image(ApplyContext context, List<EngineLocation> sources, ImageName name)
            throws IOException, RemoteException, InterruptedException {
        List<RemoteException> failures = new ArrayList<>();
        List<EngineLocation> holders = new ArrayList<>();
        for (int index = 0; image == null && index < sources.size(); index++) {
            EngineLocation source = sources.get(index);
            try {
                if (new EngineImages(source.reader(context)).platformOf(name).isPresent()) {
                    holders.add(source);
                    image = SavedImage.save(name, newDirectory(context, source, name));
                }
            } catch (RemoteException e) {
                failures.add(e);
                if (e.retryable()) {
                    holders.remove(source);
                }
            }
        }
        for (int index = 0; image == null && index < holders.size(); index++) {
            context.progress("no engine can export " + name.text() + ", so its files are read from a container on "
                    + holders.get(index).label());
            try {
                image = SavedImage.flatten(name, newDirectory(context, holders.get(index), name));
            } catch (RemoteException e) {
                failures.add(e);
            }
        }
        if (image == null) {
            throw new RemoteException(
                    "no engine can supply " + name.text()
                            + failures.stream()
                                    .map(failure -> "; " + FailureMessage.of(failure))
                                    .collect(Collectors.joining()),
                    failures.stream().anyMatch(RemoteException::retryable));
        }
        return image;
    }

    private WorkDirectory newDirectory(ApplyContext context, EngineLocation source, ImageName name)
            throws IOException, RemoteException, InterruptedException {
        try {
            removeFiles();
        } catch (RemoteException e) {
            context.warnNow(CLEANUP_INCOMPLETE, "temporary files stay: " + FailureMessage.of(e));
        }
        directory = WorkDirectory.create(context, source, "save", name);
        return directory;
    }

    @Override
    public synchronized void close() throws IOException, RemoteException {
        if (--users == 0) {
            image = null;
            removeFiles();
        }
    }

    private void removeFiles() throws IOException, RemoteException {
        WorkDirectory files = directory;
        directory = null;
        if (files != null) {
            files.close();
        }
    }
}
