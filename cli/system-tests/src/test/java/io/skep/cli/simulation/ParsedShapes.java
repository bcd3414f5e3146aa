package io.skep.cli.simulation;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.provider.ProviderBlocks;
import io.skep.plans.simulated.Fate;
import io.skep.plans.testing.TemporaryTopology;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Turns shapes into topologies, and caches them, because the simulations use the same ones repeatedly. */
final class ParsedShapes {

    static final Components COMPONENTS = Components.real();
    static final Path DIRECTORY = Path.of("/simulated");

    private static final int MAX_CACHED = 2_000;
    private static final Map<String, Parsed> TOPOLOGIES = new ConcurrentHashMap<>();

    /** A topology, with the warnings from reading it. */
    record Parsed(Topology topology, List<Diagnostic> warnings) {}

    private ParsedShapes() {}

    /** Returns the topology of a shape, with the configuration that is derived from several blocks. */
    static Topology topology(TopologyShape shape) {
        return read(shape).topology();
    }

    static Parsed read(TopologyShape shape) {
        if (TOPOLOGIES.size() > MAX_CACHED) {
            TOPOLOGIES.clear();
        }
        return TOPOLOGIES.computeIfAbsent(shape.toHcl(), ParsedShapes::parse);
    }

    private static Parsed parse(String text) {
        Diagnostics problems = new Diagnostics();
        TopologyReader reader = new TopologyReader(COMPONENTS.blocks(), TopologyShape.ENVIRONMENT, problems)
                .withProviders(new ProviderBlocks(new FakeCloudProvider(Fate.NONE)));
        Optional<Topology> topology = TemporaryTopology.read(reader, "simulated", Map.of("main.hcl", text), List.of());
        if (problems.hasErrors()) {
            throw new IllegalArgumentException(text + problems.list());
        }
        Topology derived = COMPONENTS.withDerivedConfiguration(topology.orElseThrow(), problems);
        return new Parsed(
                derived,
                problems.list().stream().filter(each -> !each.isError()).toList());
    }
}
