package io.skep.provision.engine.cache;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The packages that a host still has to download, as {@link
 * io.skep.provision.engine.installer.EngineInstaller#listDownloads} reports them.
 *
 * @param directory where the package manager looks for downloaded packages, with a trailing slash
 * @param files the packages, largest first
 * @param mirrorRate the bytes per second at which the host received a sample from its mirror; at least 1
 */
record PendingDownloads(String directory, List<PackageFile> files, long mirrorRate) {

    private static final Pattern DIRECTORY = Pattern.compile("(?m)^directory (/\\S*/)$");
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package (\\w[\\w.+~%-]*) (\\d{1,9}) ([0-9a-f]{64})$");
    private static final Pattern MIRROR = Pattern.compile("(?m)^mirror (\\d{1,10}) (\\d{1,9})$");

    /** A package, with the size and checksum that the host's signed package index gives for it. */
    record PackageFile(String name, long size, String sha256) {}

    /** Returns empty if there is nothing to download. */
    static Optional<PendingDownloads> parse(String output) {
        Matcher directory = DIRECTORY.matcher(output);
        Matcher mirror = MIRROR.matcher(output);
        List<PackageFile> files = PACKAGE.matcher(output)
                .results()
                .map(line -> new PackageFile(line.group(1), Long.parseLong(line.group(2)), line.group(3)))
                .sorted(Comparator.comparingLong(PackageFile::size).reversed())
                .toList();
        if (files.isEmpty() || !directory.find() || !mirror.find()) {
            return Optional.empty();
        }
        long rate = Long.parseLong(mirror.group(1)) * 1000 / Math.max(1, Long.parseLong(mirror.group(2)));
        return Optional.of(new PendingDownloads(directory.group(1), files, Math.max(1, rate)));
    }

    /** Returns how long the mirror would take to deliver this many bytes. */
    Duration mirrorTime(long bytes) {
        return Duration.ofMillis(bytes * 1000 / mirrorRate);
    }

    long totalSize() {
        return files.stream().mapToLong(PackageFile::size).sum();
    }
}
