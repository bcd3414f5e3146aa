package io.skep.swarm.build;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.apply.RefreshCache;
import io.skep.plans.resource.Address;
import io.skep.swarm.image.Platform;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The platform that each image will have. An image leaves it in the refresh cache for the nodes to check. */
record PlannedPlatforms(Map<Address, Platform> byImage) {
    static PlannedPlatforms of(ReadContext context) {
        RefreshCache cache = context.cache();
        synchronized (cache) {
            PlannedPlatforms platforms =
                    cache.get(PlannedPlatforms.class).orElseGet(() -> new PlannedPlatforms(new ConcurrentHashMap<>()));
            cache.put(platforms);
            return platforms;
        }
    }
}
