package io.skep.provision.engine.rules;

import io.skep.plans.resource.Address;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.stream.Stream;

/**
 * How a run changes the versions on one host.
 *
 * @param changes whether the run installs an engine, or starts one that was installed earlier
 * @param inSwarm whether the host is a swarm node before or after the run
 * @param joins whether the run adds the host to the swarm
 */
record EngineMove(
        Address address,
        EngineSpec spec,
        EngineVersions before,
        EngineVersions after,
        boolean changes,
        boolean inSwarm,
        boolean joins) {

    /** Returns whether the run brings this engine's version to the host or to the swarm. */
    boolean arrives() {
        return changes || joins;
    }

    /** Returns the versions of the engine that run at some time. */
    Stream<String> versions() {
        return Stream.of(before.engine(), after.engine());
    }

    boolean hasOption(String key) {
        return spec.options().known().entries().containsKey(key);
    }
}
