package io.skep.plans.provider.protocol;

import java.nio.file.Path;
import java.util.Optional;

/** Reads the schemas that a {@link ProviderLauncher} has cached, and starts nothing. It shares the launcher's class loader. */
public interface SchemaCache {
    /** Returns the schema in a cache file, or empty if the file is missing or damaged. */
    Optional<ProviderSchema> read(Path file, String version);
}
