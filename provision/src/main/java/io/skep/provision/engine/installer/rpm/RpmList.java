package io.skep.provision.engine.installer.rpm;

import io.skep.provision.engine.installer.PackageVersion;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What {@code list --showduplicates} prints, of yum and of both dnfs alike: {@code docker-ce.x86_64  3:28.5.2-1.el9  docker-ce-stable}. */
final class RpmList {

    private static final Pattern LINE = Pattern.compile("(\\S+)\\.[^.\\s]+\\s+(?:\\d+:)?(\\d\\S*)\\s+\\S+\\s*");

    private RpmList() {}

    /** The versions by package, without epochs, newest first. */
    static SortedMap<String, List<String>> versions(String printed) {
        TreeMap<String, TreeSet<String>> found = new TreeMap<>();
        printed.lines().forEach(line -> {
            Matcher matcher = LINE.matcher(line);
            if (matcher.matches()) {
                found.computeIfAbsent(matcher.group(1), _ -> new TreeSet<>(PackageVersion.NEWEST_FIRST))
                        .add(matcher.group(2));
            }
        });
        TreeMap<String, List<String>> versions = new TreeMap<>();
        found.forEach((name, each) -> versions.put(name, List.copyOf(each)));
        return versions;
    }
}
