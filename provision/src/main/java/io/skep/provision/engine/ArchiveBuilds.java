package io.skep.provision.engine;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.bundle.LocalFile;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.images.OverriddenTags;
import io.skep.provision.engine.images.PresentImages;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The builds in the archives of a swarm's engines.
 *
 * @param names by engine, the {@linkplain RebuiltTags name} of the present build of each rebuilt tag
 * @param unsettled the tags that the nodes have, and to which an archive that is yet to be built may give another image
 */
record ArchiveBuilds(Map<Address, Map<String, String>> names, Set<String> unsettled) {

    /**
     * An engine with archives.
     *
     * @param unbuilt those of the archives that are yet to be built
     * @param loads whether it may be about to load one, so that its images have to be compared
     */
    record Loader(
            Address engine,
            List<String> archives,
            List<String> unbuilt,
            Map<String, String> storedNames,
            boolean loads) {
        List<String> readable(ReadContext context) {
            return archives.stream()
                    .filter(archive -> !unbuilt.contains(archive) && LocalFile.exists(context.directory(), archive))
                    .toList();
        }
    }

    private record Comparison(Set<String> replaced, Set<String> unsettled) {}

    static ArchiveBuilds read(ReadContext context, List<Loader> loaders, int parallelism) throws InterruptedException {
        Set<String> replaced = new TreeSet<>();
        Set<String> unsettled = new TreeSet<>();
        for (Comparison found : FanOut.map(loaders, parallelism, loader -> compare(context, loader))) {
            replaced.addAll(found.replaced());
            unsettled.addAll(found.unsettled());
        }
        Map<String, String> stored = new TreeMap<>();
        loaders.forEach(loader -> stored.putAll(loader.storedNames()));
        Set<String> rebuilt = new TreeSet<>(replaced);
        rebuilt.addAll(stored.keySet());
        context.outputs(Kinds.ENGINE)
                .values()
                .forEach(outputs -> rebuilt.addAll(EngineOutputs.of(outputs).replacedTags()));
        if (rebuilt.isEmpty()) {
            return new ArchiveBuilds(Map.of(), unsettled);
        }
        Map<List<String>, Map<String, String>> idsByArchives = new HashMap<>();
        Map<Address, Set<String>> tagsByEngine = new HashMap<>();
        Map<String, SortedSet<String>> ids = new TreeMap<>();
        Map<String, String> byTag = new TreeMap<>();
        for (Loader loader : loaders) {
            List<String> readable = loader.readable(context);
            Map<String, String> own =
                    idsByArchives.computeIfAbsent(readable, _ -> LocalFile.idsByTag(context.directory(), readable));
            own.forEach(
                    (tag, id) -> ids.computeIfAbsent(tag, _ -> new TreeSet<>()).add(id));
            Set<String> tags = new TreeSet<>(own.keySet());
            if (readable.size() < loader.archives().size()) {
                // What an absent archive holds is not known, so its builds keep their names.
                byTag.putAll(loader.storedNames());
                tags.addAll(loader.storedNames().keySet());
            }
            tagsByEngine.put(loader.engine(), tags);
        }
        byTag.keySet().removeAll(replaced);
        ids.keySet().retainAll(rebuilt);
        ids.forEach((tag, builds) -> byTag.putIfAbsent(tag, RebuiltTags.ofBuild(tag, builds)));
        Map<Address, Map<String, String>> names = new TreeMap<>();
        tagsByEngine.forEach((engine, tags) -> tags.stream()
                .filter(byTag::containsKey)
                .forEach(tag ->
                        names.computeIfAbsent(engine, _ -> new TreeMap<>()).put(tag, byTag.get(tag))));
        return new ArchiveBuilds(names, unsettled);
    }

    /** Compares the images of a node with those that its archives are about to give it. */
    private static Comparison compare(ReadContext context, Loader loader) throws InterruptedException {
        Comparison found = new Comparison(new TreeSet<>(), new TreeSet<>());
        if (!loader.loads() || !context.reachability(loader.engine().host()).engineAnswers()) {
            return found;
        }
        OverriddenTags overridden = OverriddenTags.read(context.directory(), loader.archives());
        try {
            ReadOnlyConnection host = context.connectReadOnly(loader.engine().host());
            PresentImages images = PresentImages.read(
                    host.prefetch(List.of(PresentImages.COMMAND), List.of()), EngineStatus.read(host));
            Set<String> unknown = new TreeSet<>(images.tags().keySet());
            unknown.removeAll(LocalFile.idsByTag(context.directory(), loader.readable(context))
                    .keySet());
            for (String archive : loader.unbuilt()) {
                Set<String> last = LocalFile.idsByTag(context.directory(), List.of(archive))
                        .keySet();
                unknown.stream()
                        .filter(tag -> last.isEmpty() || last.contains(tag))
                        .forEach(found.unsettled()::add);
            }
            for (String archive : loader.readable(context)) {
                try (LocalFile file = LocalFile.open(context.directory(), archive)) {
                    found.replaced().addAll(images.replacedTags(host, file, overridden.in(archive)));
                }
            }
        } catch (RemoteException | IOException _) {
            // The step that loads the archives reports the cause, or records the tags that it has replaced.
        }
        return found;
    }

    Map<String, String> byTag() {
        Map<String, String> byTag = new TreeMap<>();
        names.values().forEach(byTag::putAll);
        return byTag;
    }
}
