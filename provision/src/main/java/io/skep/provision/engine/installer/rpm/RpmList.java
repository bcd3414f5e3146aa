package io.skep.provision.engine.installer.rpm;

import io.skep.provision.engine.installer.PackageVersion;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the output of {@code list --showduplicates}, which is the same for yum, dnf 4 and dnf 5: {@code
 * docker-ce.x86_64 3:28.5.2-1.el9 docker-ce-stable}.
 */
final class RpmList {

    private static final Pattern LINE = Pattern.compile("(\\S+)\\.[^.\\s]+\\s+(?:\\d+:)?(\\d\\S*)\\s+\\S+\\s*");

    private RpmList() {}

    /** Returns the versions of each package without epochs, newest first. */
    static SortedMap<String, List<String>> parseVersions(String output) {
        TreeMap<String, TreeSet<String>> sorted = new TreeMap<>();
        output.lines().forEach(line -> {
            Matcher matcher = LINE.matcher(line);
            if (matcher.matches()) {
                sorted.computeIfAbsent(matcher.group(1), _ -> new TreeSet<>(PackageVersion.NEWEST_FIRST))
                        .add(matcher.group(2));
            }
        });
        TreeMap<String, List<String>> versions = new TreeMap<>();
        sorted.forEach((name, packageVersions) -> versions.put(name, List.copyOf(packageVersions)));
        return versions;
    }
}
