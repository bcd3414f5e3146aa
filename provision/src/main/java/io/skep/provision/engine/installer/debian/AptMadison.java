package io.skep.provision.engine.installer.debian;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Parses the output of {@code apt-cache madison}, which lists package versions from newest to oldest. */
final class AptMadison {

    private AptMadison() {}

    /** Returns the distinct versions of each package, in output order. */
    static SortedMap<String, List<String>> parseVersions(String output) {
        TreeMap<String, List<String>> versions = new TreeMap<>();
        output.lines().forEach(line -> {
            String[] columns = line.split("\\|", -1);
            if (columns.length == 3 && columns[2].strip().endsWith(" Packages")) {
                List<String> packageVersions = versions.computeIfAbsent(columns[0].strip(), _ -> new ArrayList<>());
                if (!packageVersions.contains(columns[1].strip())) {
                    packageVersions.add(columns[1].strip());
                }
            }
        });
        return versions;
    }
}
