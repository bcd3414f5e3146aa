package io.skep.plans.core.plan;

import io.skep.plans.apply.PreloadStatus;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.survey.SurveyResults;
import io.skep.plans.image.BuiltImages;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The services whose image may come from an archive that the nodes preload, instead of from a registry.
 *
 * <p>Such a service needs the archive on every node, although it depends only on the managers' engines. The planner
 * uses this list when {@code -target} leaves an engine out, or when an engine is unreachable.
 */
record PreloadedServices(Set<Address> addresses) {

    /**
     * Reads the archives during the refresh, because the planner does no I/O. An image whose name is not known yet may
     * be in any archive.
     */
    static PreloadedServices read(RefreshView view) {
        Map<String, PreloadStatus> statuses = new HashMap<>();
        Set<Address> addresses = new TreeSet<>();
        for (Resource service : Address.ofKind(view.desired(), Kinds.SERVICE).values()) {
            if (BuiltImages.isBuilt(service.spec().get("image"))) {
                continue;
            }
            Entries known = view.deferredValues()
                    .resolveKnown(Entries.NONE.with("image", service.spec().get("image")));
            Optional<PreloadStatus> status =
                    Values.textOf(known, "image").map(image -> statuses.computeIfAbsent(image, view::preloadStatus));
            if (status.orElse(PreloadStatus.UNKNOWN) != PreloadStatus.NOT_PRELOADED) {
                addresses.add(service.address());
            }
        }
        return new PreloadedServices(addresses);
    }

    /** Returns the services that one of a plan's surveys names. */
    static Set<Address> among(SurveyResults surveys) {
        return surveys.get(PreloadedServices.class)
                .map(PreloadedServices::addresses)
                .orElse(Set.of());
    }
}
