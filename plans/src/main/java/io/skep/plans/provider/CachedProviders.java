package io.skep.plans.provider;

import io.skep.plans.core.config.ProviderCatalog;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.HomeDirectory;
import io.skep.plans.provider.install.ProviderPackages;
import io.skep.plans.provider.install.ProviderSource;
import io.skep.plans.provider.install.VersionConstraint;
import io.skep.plans.provider.protocol.ProviderClient;
import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.provider.protocol.SchemaCache;
import io.skep.plans.text.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Gives the schemas of a topology's providers from the cache that an earlier run has filled. It starts no provider, so
 * the language server can use it.
 */
public final class CachedProviders implements Providers {
    private final Path directory;
    private final Map<String, String> environment;
    private final Supplier<SchemaCache> cache;
    private final Map<String, Optional<ProviderSchema>> schemas = new ConcurrentHashMap<>();

    public CachedProviders(Path directory, Map<String, String> environment, Supplier<SchemaCache> cache) {
        this.directory = directory;
        this.environment = Map.copyOf(environment);
        this.cache = cache;
    }

    /** Returns the file that caches the schema of the package with this checksum. */
    public static Path schemaFile(Map<String, String> environment, String hash) {
        return HomeDirectory.cacheDirectory(environment)
                .resolve("provider-schemas")
                .resolve(Sha256.hex(hash));
    }

    @Override
    public ProviderSchema schema(String source, String constraint) {
        if (source.equals(ProviderCatalog.BUILT_IN)) {
            return BuiltInProvider.INSTANCE;
        }
        return schemas.computeIfAbsent(source, this::read)
                .filter(schema -> constraint.isEmpty()
                        || VersionConstraint.parse(constraint).allows(schema.version()))
                .orElseThrow(() -> new UserError(
                        "The schema of the provider " + source + " is not cached.", NextStep.skep("init")));
    }

    private Optional<ProviderSchema> read(String source) {
        return ProviderPackages.lockedHashes(directory, ProviderSource.parse(source)).entrySet().stream()
                .filter(locked -> Files.isRegularFile(schemaFile(environment, locked.getKey())))
                .flatMap(locked ->
                        cache.get().read(schemaFile(environment, locked.getKey()), locked.getValue()).stream())
                .findFirst();
    }

    @Override
    public ProviderClient connect(String source, Value config) {
        throw new IllegalStateException("Only the schema of the provider " + source + " is available");
    }
}
