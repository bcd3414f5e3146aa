package io.skep.provision.engine;

import io.skep.plans.core.model.Difference;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.bundle.LocalFile;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.PresentImages;
import io.skep.provision.engine.spec.EngineSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Observes which of its archives an engine has loaded.
 *
 * @param requested the archives in the configuration
 * @param stored the archives in the state
 * @param loadedIds the content IDs of the archives when they were last loaded
 */
record LoadedArchives(Path directory, List<String> requested, List<String> stored, List<String> loadedIds) {

    private enum Status {
        LOADED,
        /** The engine was given the file, whose content has changed since. */
        CHANGED,
        MISSING
    }

    /** Returns the attributes {@link EngineSpec#PRELOAD} and {@link EngineSpec#CHANGED_ARCHIVES}. */
    Entries observe(ReadOnlyConnection host, EngineStatus engine) throws RemoteException, InterruptedException {
        if (requested.isEmpty()) {
            return Entries.NONE;
        }
        if (engine.daemon().isEmpty()) {
            return Entries.NONE.with(EngineSpec.PRELOAD, Values.texts(stored));
        }
        PresentImages images = PresentImages.read(host, engine);
        List<String> loaded = new ArrayList<>();
        List<String> changed = new ArrayList<>();
        for (String archive : requested) {
            Status status = statusOf(archive, host, images);
            if (status == Status.CHANGED) {
                // A position, because the name may be sensitive.
                changed.add(Integer.toString(loaded.size()));
            }
            if (status != Status.MISSING) {
                loaded.add(archive);
            }
        }
        return Entries.NONE
                .with(EngineSpec.PRELOAD, Values.texts(loaded))
                .with(EngineSpec.CHANGED_ARCHIVES, changed.isEmpty() ? Value.NOTHING : Values.texts(changed));
    }

    /** Returns the differences with the changed archives marked in that of the preload, because a plan shows one for each path. */
    static List<Difference> markChanged(List<Difference> differences, Entries observed) {
        List<Value> positions = Values.itemsOf(observed, EngineSpec.CHANGED_ARCHIVES);
        if (positions.isEmpty()) {
            return differences;
        }
        Value loaded = observed.get(EngineSpec.PRELOAD);
        List<Value> changed = IntStream.range(0, itemsOf(loaded).size())
                .filter(index -> positions.contains(Values.text(Integer.toString(index))))
                .mapToObj(itemsOf(loaded)::get)
                .toList();
        Difference plain = differences.stream()
                .filter(difference -> difference.path().equals(EngineSpec.PRELOAD))
                .findFirst()
                .orElse(new Difference(EngineSpec.PRELOAD, loaded, loaded, false));
        List<Value> marked = itemsOf(plain.after()).stream()
                .map(archive -> archive instanceof Value.Text(String name) && changed.contains(archive)
                        ? Values.text(name + " (changed)")
                        : archive)
                .toList();
        List<Difference> revised = new ArrayList<>(differences);
        revised.remove(plain);
        revised.add(new Difference(
                EngineSpec.PRELOAD, plain.before(), marked.isEmpty() ? plain.after() : new Value.Items(marked), false));
        return revised;
    }

    /** A list that is sensitive or unknown as a whole has no items to mark. */
    private static List<Value> itemsOf(Value archives) {
        return archives instanceof Value.Items(List<Value> items) ? items : List.of();
    }

    /**
     * An archive whose file no longer exists counts as loaded if the state lists it. An invalid one is missing, so that the
     * step that loads it reports the error.
     */
    private Status statusOf(String archive, ReadOnlyConnection host, PresentImages images)
            throws RemoteException, InterruptedException {
        if (!LocalFile.exists(directory, archive)) {
            return stored.contains(archive) ? Status.LOADED : Status.MISSING;
        }
        try (LocalFile file = LocalFile.open(directory, archive)) {
            if (images.containsAll(host, file)) {
                return Status.LOADED;
            }
            // The IDs say nothing about an archive that was added without a load. A bundle has a checksum of its own.
            boolean idIsKnown = stored.contains(archive)
                    && loadedIds.size() == stored.size()
                    && file.bundleEntry().isEmpty();
            return idIsKnown && !loadedIds.contains(file.images().contentId()) ? Status.CHANGED : Status.MISSING;
        } catch (IOException _) {
            return Status.MISSING;
        }
    }
}
