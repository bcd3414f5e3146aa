package io.skep.provision.engine;

import io.skep.plans.core.model.Difference;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.bundle.LocalFile;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.images.OverriddenTags;
import io.skep.provision.engine.images.PresentImages;
import io.skep.provision.engine.spec.EngineSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Observes which of its archives an engine has loaded.
 *
 * @param loadedIds the content IDs of the archives when they were last loaded
 */
record LoadedArchives(Path directory, Entries requestedSpec, Entries storedSpec, List<String> loadedIds) {

    private sealed interface Status {
        record Loaded() implements Status {}

        /** The engine was given the file, whose content has changed since. */
        record Changed(String contentId) implements Status {}

        record Missing() implements Status {}
    }

    /** Returns the attributes {@link EngineSpec#PRELOAD} and {@link EngineSpec#CHANGED_ARCHIVES}. */
    Entries observe(ReadOnlyConnection host, EngineStatus engine) throws RemoteException, InterruptedException {
        List<String> requested = EngineSpec.of(requestedSpec).preload().known();
        if (requested.isEmpty()) {
            return Entries.NONE;
        }
        if (engine.daemon().isEmpty()) {
            return Entries.NONE
                    .with(
                            EngineSpec.PRELOAD,
                            Values.texts(EngineSpec.of(storedSpec).preload().known()))
                    .with(RebuiltTags.ATTRIBUTE, presentBuilds(RebuiltTags.in(storedSpec)::containsValue));
        }
        PresentImages images = PresentImages.read(host.prefetch(List.of(PresentImages.COMMAND), List.of()), engine);
        List<String> loaded = new ArrayList<>();
        Entries changed = Entries.NONE;
        OverriddenTags overridden = OverriddenTags.read(directory, requested);
        for (String archive : requested) {
            Status status = statusOf(archive, host, images, overridden.in(archive));
            if (status instanceof Status.Changed(String contentId)) {
                // A position, because the name may be sensitive. The ID makes a saved plan stale if the file changes
                // again.
                changed = changed.with(Integer.toString(loaded.size()), Values.text(contentId));
            }
            if (!(status instanceof Status.Missing)) {
                loaded.add(archive);
            }
        }
        return Entries.NONE
                .with(EngineSpec.PRELOAD, Values.texts(loaded))
                .with(RebuiltTags.ATTRIBUTE, presentBuilds(images.tags()::containsKey))
                .with(EngineSpec.CHANGED_ARCHIVES, changed.entries().isEmpty() ? Value.NOTHING : changed);
    }

    /** Returns the build of each rebuilt tag that the engine has: the requested one, or else the stored one. */
    private Value presentBuilds(Predicate<String> isPresent) {
        SortedMap<String, String> found = new TreeMap<>();
        for (Entries spec : List.of(storedSpec, requestedSpec)) {
            RebuiltTags.in(spec).entrySet().stream()
                    .filter(build -> isPresent.test(build.getValue()))
                    .forEach(build -> found.put(build.getKey(), build.getValue()));
        }
        return found.isEmpty() ? Value.NOTHING : Values.textEntries(found);
    }

    /** Returns the differences with the changed archives marked in that of the preload, because a plan shows one for each path. */
    static List<Difference> markChanged(List<Difference> differences, Entries observed) {
        if (!(observed.get(EngineSpec.CHANGED_ARCHIVES) instanceof Entries(var idsByPosition))) {
            return differences;
        }
        Value loaded = observed.get(EngineSpec.PRELOAD);
        List<Value> changed = IntStream.range(0, itemsOf(loaded).size())
                .filter(index -> idsByPosition.containsKey(Integer.toString(index)))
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
    private Status statusOf(String archive, ReadOnlyConnection host, PresentImages images, Set<String> overridden)
            throws RemoteException, InterruptedException {
        List<String> stored = EngineSpec.of(storedSpec).preload().known();
        if (!LocalFile.exists(directory, archive)) {
            return stored.contains(archive) ? new Status.Loaded() : new Status.Missing();
        }
        try (LocalFile file = LocalFile.open(directory, archive)) {
            if (images.containsAll(host, file, overridden)) {
                return new Status.Loaded();
            }
            // The IDs say nothing about an archive that was added without a load. A bundle has a checksum of its own.
            boolean idIsKnown = stored.contains(archive)
                    && loadedIds.size() == stored.size()
                    && file.bundleEntry().isEmpty();
            String contentId = file.images().contentId();
            return idIsKnown && !loadedIds.contains(contentId) ? new Status.Changed(contentId) : new Status.Missing();
        } catch (IOException _) {
            return new Status.Missing();
        }
    }
}
