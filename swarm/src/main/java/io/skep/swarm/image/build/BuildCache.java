package io.skep.swarm.image.build;

import static io.skep.plans.warning.ProgressWarnings.CLEANUP_INCOMPLETE;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.transfer.DockerBuild;
import io.skep.swarm.image.transfer.EngineImages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/**
 * Limits the cache that builds leave on the engine that runs them. {@link BuildImage} trims it
 * after every build, successful or not.
 */
record BuildCache(ApplyContext context, EngineApi engine) {
    /** The suffix that turns an image's repository into the repository of its cached stages. */
    static final String STAGES = "/stages";

    private static final long DEFAULT_LIMIT = 5L << 30;
    private static final int RECORDS_PER_REQUEST = 100;
    private static final Pattern FROM = Pattern.compile("(?i)Step \\d+/\\d+ : FROM .*");
    private static final Pattern STEP_RESULT = Pattern.compile(" ---> (\\p{XDigit}{12})");

    /**
     * Trims the cache. A failure is only a warning, so that it does not hide the build's own
     * result.
     */
    void trim(ImageSpec spec, ImageName image, DockerBuild.Outcome build) throws InterruptedException {
        try {
            if (!build.usedBuildKit()) {
                keepLatestStages(image, build);
            } else if (spec.builder().host().isPresent()) {
                // Prune only a build host. The local engine's cache belongs to the user.
                pruneTo(spec.cacheLimit().require().orElse(DEFAULT_LIMIT));
            }
        } catch (RemoteException e) {
            context.warnNow(
                    CLEANUP_INCOMPLETE, "what earlier builds left stays until the next one: " + FailureMessage.of(e));
        }
    }

    /**
     * Prunes BuildKit's cache to a size in bytes. With the containerd image store, BuildKit's own
     * limit does not work: it counts earlier stages as parts of their base image, and leaves them
     * out. There, skep itself picks the least recently used cache records.
     */
    @RequiresEffect(Effect.RemovesObject.class)
    private void pruneTo(long limit) throws RemoteException, InterruptedException {
        ApiPath prune = ApiPath.to("/build/prune");
        if (!new EngineImages(engine).usesContainerdStore()) {
            // Send both names: API 1.48 renamed keep-storage to reserved-space.
            engine.post(prune.with("keep-storage", Long.toString(limit)).with("reserved-space", Long.toString(limit)));
            return;
        }
        List<EngineImages.CacheRecord> newestFirst = new EngineImages(engine)
                .buildCache().stream()
                        .sorted(Comparator.comparing(EngineImages.CacheRecord::lastUse)
                                .reversed())
                        .toList();
        List<String> excess = new ArrayList<>();
        long size = 0;
        for (EngineImages.CacheRecord entry : newestFirst) {
            size += entry.size();
            if (size > limit) {
                excess.add(entry.id());
            }
        }
        for (List<String> ids : excess.stream()
                .gather(Gatherers.windowFixed(RECORDS_PER_REQUEST))
                .toList()) {
            engine.post(prune.with("all", "true").withFilters(Map.of("id", List.of(String.join("|", ids)))));
        }
    }

    /**
     * Tags this build's intermediate stages, and removes those of earlier builds. The legacy
     * builder leaves each stage but the last, and the last step of a failed build, as an untagged
     * image. Those images are the next build's cache, and the tags let that build find and remove
     * them.
     */
    @RequiresEffect(Effect.RemovesObject.class)
    private void keepLatestStages(ImageName image, DockerBuild.Outcome build)
            throws RemoteException, InterruptedException {
        Map<Integer, String> results = new TreeMap<>();
        int stage = 0;
        for (String line : build.output()) {
            Matcher result = STEP_RESULT.matcher(line);
            if (FROM.matcher(line).matches()) {
                stage++;
            } else if (result.matches()) {
                results.put(stage, result.group(1));
            }
        }
        if (build.failure().isEmpty()) {
            results.remove(stage);
        }
        String repository = image.repository() + STAGES;
        Set<ImageName> kept = new HashSet<>();
        for (String id : results.values()) {
            engine.post(
                    ApiPath.to("/images", id, "tag").with("repo", repository).with("tag", id));
            kept.add(new ImageName(repository + ":" + id));
        }
        new ImagePruner(context, engine).prune(repository, kept);
    }
}
