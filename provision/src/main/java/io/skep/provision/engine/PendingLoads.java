package io.skep.provision.engine;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.archive.ArchiveSpec;
import io.skep.provision.archive.ImageArchive;
import io.skep.provision.bundle.ImageTag;
import io.skep.provision.bundle.LocalFile;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.images.OverriddenTags;
import io.skep.provision.engine.images.PresentImages;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.step.EnginePart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The image tags that will point to another image once a plan has loaded its archives into existing engines. For
 * example, {@code app.tar} was saved again, so {@code app:latest} changes on each node that preloads it.
 */
public record PendingLoads(List<Load> loads) {

    /** Why a tag is loaded. */
    public enum Cause {
        /** The tag is absent, or has another image of which nothing more is known. */
        DIFFERS,
        /** The engine has pulled the tag in place of the archive's image. In the containerd store, the two may be identical. */
        PULLED,
        /** The tag may be in an archive that the plan builds. */
        UNBUILT
    }

    /**
     * One tag on one host.
     *
     * @param tag as {@link ImageTag#normalize} gives it
     * @param digests the digests under which the host knows that a registry has the archive's own image
     */
    public record Load(Address host, String tag, Cause cause, Set<String> digests) {}

    /** Reads the engines whose archives a plan loads. */
    public static PendingLoads read(ReadContext context, List<Change> changes, int parallelism)
            throws InterruptedException {
        Set<String> unbuilt = changes.stream()
                .filter(change -> change.address().is(Kinds.ARCHIVE))
                .flatMap(change -> change.valuesAfter().stream())
                .flatMap(spec -> ArchiveSpec.of(spec).file().known().stream())
                .collect(Collectors.toSet());
        List<Change.Update> engines = new ArrayList<>();
        for (Change change : changes) {
            if (change instanceof Change.Update update && changesPreloadOfNode(context, update)) {
                engines.add(update);
            }
        }
        return new PendingLoads(FanOut.map(engines, parallelism, engine -> loadsOf(context, engine, unbuilt)).stream()
                .flatMap(List::stream)
                .toList());
    }

    private static boolean changesPreloadOfNode(ReadContext context, Change.Update update) {
        boolean isNodesEngine = update.address().is(Kinds.ENGINE)
                && !context.outputs(update.address().node()).equals(Entries.NONE);
        return isNodesEngine
                && update.differences().stream()
                        .map(EnginePart::topLevelAttribute)
                        .anyMatch(EngineSpec.PRELOAD::equals);
    }

    private static List<Load> loadsOf(ReadContext context, Change.Update engine, Set<String> unbuilt)
            throws InterruptedException {
        try {
            return HostImages.read(context, engine.address())
                    .loadsOf(EngineSpec.of(engine.after()).preload().known(), unbuilt);
        } catch (RemoteException | IOException _) {
            // The plan starts a stopped engine, and the step that loads the archives reports any other cause.
            return List.of();
        }
    }

    /**
     * The images that one engine has now.
     *
     * @param digestLines the output of {@link PresentImages#DIGESTS}
     */
    private record HostImages(
            ReadContext context,
            Address engine,
            ReadOnlyConnection host,
            PresentImages images,
            List<String> digestLines) {

        static HostImages read(ReadContext context, Address engine) throws RemoteException, InterruptedException {
            ReadOnlyConnection host = context.connectReadOnly(engine.host());
            EngineStatus status = EngineStatus.read(host);
            if (status.daemon().isEmpty()) {
                // A query would start it.
                throw new RemoteException("the engine is not running", true);
            }
            ReadOnlyConnection snapshot =
                    host.prefetch(List.of(PresentImages.COMMAND, PresentImages.DIGESTS), List.of());
            CommandResult digests = snapshot.query(PresentImages.DIGESTS);
            return new HostImages(
                    context,
                    engine,
                    host,
                    PresentImages.read(snapshot, status),
                    digests.stdout().lines().toList());
        }

        List<Load> loadsOf(List<String> archives, Set<String> unbuilt)
                throws IOException, RemoteException, InterruptedException {
            List<Load> loads = new ArrayList<>();
            OverriddenTags overridden = OverriddenTags.read(context.directory(), archives);
            Set<String> otherTags = new TreeSet<>(images.tags().keySet());
            for (String archive : archives) {
                if (!unbuilt.contains(archive) && LocalFile.exists(context.directory(), archive)) {
                    try (LocalFile file = LocalFile.open(context.directory(), archive)) {
                        file.images().images().forEach(image -> tagsOf(image).forEach(otherTags::remove));
                        loads.addAll(loadsOf(file, overridden.in(archive)));
                    }
                }
            }
            if (!Collections.disjoint(archives, unbuilt)) {
                otherTags.forEach(tag -> loads.add(new Load(engine.host(), tag, Cause.UNBUILT, Set.of())));
            }
            return loads;
        }

        private List<Load> loadsOf(LocalFile file, Set<String> overridden)
                throws IOException, RemoteException, InterruptedException {
            boolean wasLoaded = EngineOutputs.of(context.outputs(engine))
                    .loadedArchives()
                    .contains(file.images().contentId());
            List<Load> loads = new ArrayList<>();
            for (ImageArchive.Image image : images.missingImages(host, file, overridden)) {
                for (String tag : tagsOf(image)) {
                    String current = images.tags().getOrDefault(tag, "");
                    // The containerd store lists digests for loaded images too, and not for all pulled ones.
                    boolean pulled = images.usesContainerdStore()
                            ? (wasLoaded && !current.isEmpty())
                            : !digestsOf(current, tag).isEmpty();
                    if (!current.equals(image.id())) {
                        loads.add(new Load(
                                engine.host(), tag, pulled ? Cause.PULLED : Cause.DIFFERS, digestsOf(image.id(), tag)));
                    }
                }
            }
            return loads;
        }

        /** Returns an image's digests in the repository of a tag. */
        private Set<String> digestsOf(String id, String tag) {
            String prefix = id + " " + tag.substring(0, tag.lastIndexOf(':')) + "@";
            return digestLines.stream()
                    .filter(line -> line.startsWith(prefix) && !line.endsWith("<none>"))
                    .map(line -> line.substring(prefix.length()))
                    .collect(Collectors.toSet());
        }

        private static List<String> tagsOf(ImageArchive.Image image) {
            return image.tags().stream().map(ImageTag::normalize).toList();
        }
    }
}
