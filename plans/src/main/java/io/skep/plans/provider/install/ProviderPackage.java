package io.skep.plans.provider.install;

import java.nio.file.Path;

/**
 * A provider that is ready to run on this machine.
 *
 * @param hash the {@code h1:} hash of the package's files
 */
public record ProviderPackage(ProviderSource source, String version, Path executable, String hash) {}
