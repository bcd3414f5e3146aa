package io.skep.swarm.build;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.build.transfer.DockerBuild;
import io.skep.swarm.build.transfer.EngineImages;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.image.ImageName;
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

/** Bounds what builds leave on their builder besides their images, whether they succeed or fail. */
record BuildCache(ApplyContext context, EngineApi engine) {
    /** Follows an image's repository in the names of its stages. */
    static final String STAGES = "/stages";

    private static final long DEFAULT_LIMIT = 5L << 30;
    private static final int RECORDS_PER_REQUEST = 100;
    private static final Pattern FROM = Pattern.compile("(?i)Step \\d+/\\d+ : FROM .*");
    private static final Pattern STEP_RESULT = Pattern.compile(" ---> (\\p{XDigit}{12})");

    /** Only warns of a failure, which must not hide how the build ended. */
    void trim(ImageSpec spec, ImageName image, DockerBuild.Outcome build) throws InterruptedException {
        try {
            if (!build.usedBuildKit()) {
                keepLatestStages(image, build);
            } else if (spec.builder().host().isPresent()) {
                // The local cache is the user's.
                pruneTo(spec.cacheLimit().require().orElse(DEFAULT_LIMIT));
            }
        } catch (RemoteException e) {
            context.progress("warning: what earlier builds left stays until the next one: " + ErrorText.of(e));
        }
    }

    /**
     * With the containerd store, BuildKit takes the earlier stages for parts of their base image, and leaves them out of
     * its own limit. There skep chooses the records that were used least recently.
     */
    @RequiresEffect(Effect.RemovesObject.class)
    private void pruneTo(long limit) throws RemoteException, InterruptedException {
        ApiPath prune = ApiPath.to("/build/prune");
        if (!new EngineImages(engine).usesContainerdStore()) {
            // The parameter has another name since API 1.48.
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
     * The legacy builder leaves each earlier stage, and the last step of a failed build, as an image without a name. They
     * are the next build's cache, and get names by which that build can remove them.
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
        new ImagePruner(context, engine).prune(repository, new ImagePruner.Retained(kept, true));
    }
}
