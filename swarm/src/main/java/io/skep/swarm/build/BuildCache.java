package io.skep.swarm.build;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Values;
import io.skep.swarm.build.transfer.DockerBuild;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.image.ImageName;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Bounds what builds leave on their builder besides their images, whether they succeed or fail. */
record BuildCache(ApplyContext context, EngineApi engine) {
    /** Follows an image's repository in the names of its stages. */
    static final String STAGES = "/stages";

    private static final long DEFAULT_LIMIT = 5L << 30;
    private static final Pattern FROM = Pattern.compile("(?i)Step \\d+/\\d+ : FROM .*");
    private static final Pattern STEP_RESULT = Pattern.compile(" ---> (\\p{XDigit}{12})");

    /** Only warns of a failure, which must not hide how the build ended. */
    void trim(ImageSpec spec, ImageName image, DockerBuild.Outcome build) throws InterruptedException {
        try {
            if (!build.usedBuildKit()) {
                keepLatestStages(image, build);
            } else if (spec.builder().host().isPresent()) {
                // The local cache is the user's. The parameter has another name since API 1.48.
                String limit = Long.toString(
                        Values.longOf(spec.values(), ImageSchema.CACHE_LIMIT).orElse(DEFAULT_LIMIT));
                engine.post(
                        ApiPath.to("/build/prune").with("keep-storage", limit).with("reserved-space", limit));
            }
        } catch (RemoteException e) {
            context.progress("warning: what earlier builds left stays until the next one: " + ErrorText.of(e));
        }
    }

    /**
     * The legacy builder leaves each earlier stage, and the last step of a failed build, as an image without a name. They
     * are the next build's cache, and get names by which that build can remove them.
     */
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
