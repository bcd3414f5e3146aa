package io.skep.plans.provider.install;

import io.skep.plans.local.LocalDirectory;
import io.skep.plans.provider.install.ProviderLock.Pin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The directories in {@code SKEP_PLUGIN_DIR}, in the packed or unpacked layout of Terraform's filesystem mirrors. */
record FilesystemMirror(List<Path> directories) {

    static final String VARIABLE = "SKEP_PLUGIN_DIR";
    static final String OF_TERRAFORM = ".terraform/providers";

    static FilesystemMirror of(Path topologyDirectory, Map<String, String> environment) {
        return new FilesystemMirror(
                Stream.of(environment.getOrDefault(VARIABLE, "").split(":", -1))
                        .filter(name -> !name.isEmpty())
                        .map(name -> topologyDirectory.resolve(name).toAbsolutePath())
                        .toList());
    }

    /** Returns where {@code tofu init} and {@code terraform init} install providers, which has the same layout. */
    static FilesystemMirror ofTerraform(Path topologyDirectory) {
        return new FilesystemMirror(
                List.of(topologyDirectory.resolve(OF_TERRAFORM).toAbsolutePath()));
    }

    /** Returns a build for which the lock file vouches. One without checksums vouches for none. */
    Optional<UnpackedPackage> locked(ProviderSource source, Pin pin, PackageCache cache) throws IOException {
        return pin.hashes().isEmpty()
                ? Optional.empty()
                : builds(new ProviderRelease(source, pin.version()), cache).stream()
                        .filter(build -> build.matches(pin.hashes()))
                        .findFirst();
    }

    /** Returns the zips and directories for this platform by version, each list in the order of the mirror's directories. */
    SortedMap<ProviderVersion, List<Path>> packages(ProviderSource source) throws IOException {
        SortedMap<ProviderVersion, List<Path>> packages = new TreeMap<>();
        String zip = "(?i)terraform-provider-" + source.type() + "_(.+)_" + ProviderRelease.PLATFORM + "\\.zip";
        for (Path directory : directories) {
            for (Path entry : entries(directory, source)) {
                String name = entry.getFileName().toString();
                Path path = name.matches(zip) ? entry : entry.resolve(ProviderRelease.PLATFORM);
                ProviderVersion.parse(name.replaceFirst(zip, "$1"))
                        .filter(_ -> Files.exists(path))
                        .ifPresent(version -> packages.computeIfAbsent(version, _ -> new ArrayList<>())
                                .add(path));
            }
        }
        return packages;
    }

    List<UnpackedPackage> builds(ProviderRelease release, PackageCache cache) throws IOException {
        List<UnpackedPackage> builds = new ArrayList<>();
        for (Path path : packages(release.source()).getOrDefault(release.version(), List.of())) {
            builds.add(cache.open(release, path));
        }
        return builds;
    }

    private static List<Path> entries(Path directory, ProviderSource source) throws IOException {
        List<Path> entries = new ArrayList<>();
        for (String address : source.addresses()) {
            if (Files.isDirectory(directory.resolve(address))) {
                entries.addAll(LocalDirectory.children(directory.resolve(address)));
            }
        }
        return entries;
    }

    /** Returns the address of every provider in the mirror. It serves suggestions, so it skips what cannot be listed. */
    Stream<String> addresses() {
        return directories.stream()
                .flatMap(directory -> children(directory)
                        .flatMap(FilesystemMirror::children)
                        .flatMap(FilesystemMirror::children)
                        .map(path -> directory.relativize(path).toString()));
    }

    private static Stream<Path> children(Path directory) {
        return Stream.ofNullable(directory.toFile().list()).flatMap(Stream::of).map(directory::resolve);
    }

    /** Returns a sentence, with a space before it, on what the mirror has instead of a missing package. */
    String describe(ProviderSource source) throws IOException {
        if (directories.isEmpty()) {
            return "";
        }
        List<String> versions =
                packages(source).keySet().stream().map(String::valueOf).toList();
        return " " + VARIABLE + " has " + (versions.isEmpty() ? "no version" : "only " + String.join(", ", versions))
                + " for " + ProviderRelease.PLATFORM
                + directories.stream()
                        .filter(directory -> !Files.isDirectory(directory))
                        .findFirst()
                        .map(directory -> ", and " + directory + " is not a directory.")
                        .orElse(".");
    }
}
