package io.skep.drivers.support;

import io.skep.drivers.Driver;
import java.util.Set;

/**
 * The base class of the drivers for cloud APIs. It implements the {@link Driver} methods that only return a constant.
 */
public abstract class CloudDriver implements Driver {

    /** A way in which clouds differ. */
    protected enum Trait {
        /** See {@link Driver#filtersSwarmTraffic}. */
        FILTERS_SWARM_TRAFFIC,
        /** See {@link Driver#exposesHostKey}. */
        EXPOSES_HOST_KEY
    }

    private final String name;
    private final int maxConcurrentCreates;
    private final Set<Trait> traits;

    protected CloudDriver(String name, int maxConcurrentCreates, Trait... traits) {
        this.name = name;
        this.maxConcurrentCreates = maxConcurrentCreates;
        this.traits = Set.of(traits);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int maxConcurrentCreates() {
        return maxConcurrentCreates;
    }

    @Override
    public boolean filtersSwarmTraffic() {
        return traits.contains(Trait.FILTERS_SWARM_TRAFFIC);
    }

    @Override
    public boolean exposesHostKey() {
        return traits.contains(Trait.EXPOSES_HOST_KEY);
    }

    @Override
    public boolean acceptsPortablePaths() {
        return true;
    }
}
