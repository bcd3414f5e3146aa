package io.skep.plans.testing;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.local.LocalDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a topology that a test has as text, from a directory that exists only meanwhile. */
public final class TemporaryTopology {
    private TemporaryTopology() {}

    /** Reads the sources, which are keyed by their paths, from a directory with the given name. */
    public static Optional<Topology> read(
            TopologyReader reader, String name, Map<String, String> sources, List<VariableInput> inputs) {
        try {
            Path parent = Files.createTempDirectory("topology");
            try {
                for (Map.Entry<String, String> source : sources.entrySet()) {
                    Path file = parent.resolve(name).resolve(source.getKey());
                    Files.createDirectories(file.getParent());
                    Files.writeString(file, source.getValue());
                }
                return reader.read(parent.resolve(name), inputs);
            } finally {
                LocalDirectory.deleteRecursively(parent);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
