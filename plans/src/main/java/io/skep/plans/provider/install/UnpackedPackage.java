package io.skep.plans.provider.install;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory with a provider's files.
 *
 * @param hashes the {@code h1:} hash of the files, followed by the {@code zh:} hash of the zip that they came from, if any
 */
record UnpackedPackage(ProviderRelease release, Path directory, List<String> hashes) {

    /** The way out of a {@link #mismatch}. */
    static final NextStep TRUST =
            NextStep.manual("The package has changed, or the lock file is for another build or platform."
                    + " If you trust this package, add its checksum to the provider's hashes in " + ProviderLock.FILE
                    + ".");

    /** Returns whether a list of checksums has one of this package's. As in Terraform, an empty list allows any package. */
    boolean matches(List<String> checksums) {
        return checksums.isEmpty() || hashes.stream().anyMatch(checksums::contains);
    }

    String mismatch(Object origin) {
        return "Provider " + release + " from " + origin + " matches none of the checksums in " + ProviderLock.FILE
                + ". Its checksum is " + hashes.getFirst() + ".";
    }

    /** Finds the executable by its name, as Terraform does. */
    ProviderPackage runnable() throws IOException {
        String name = "terraform-provider-" + release.source().type();
        try (Stream<Path> files = Files.list(directory)) {
            Path executable = files.filter(Files::isRegularFile)
                    .filter(file -> file.getFileName().toString().matches("(?i)" + Pattern.quote(name) + "([_.].*)?"))
                    .sorted()
                    .findFirst()
                    .orElseThrow(() -> new UserError(
                            "The package of provider " + release + " in " + directory + " has no file " + name + "."));
            if (!Files.isExecutable(executable)) {
                throw new UserError("Provider " + release + " cannot run, because " + executable
                        + " is not executable. Check its mode, and that its file system is not mounted with noexec.");
            }
            return new ProviderPackage(release.source(), release.version().toString(), executable, hashes.getFirst());
        }
    }
}
