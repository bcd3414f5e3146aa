package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.PackageOffer;
import io.skep.provision.engine.installer.PackageOffers;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads {@code apt-cache policy}, which unlike {@code madison} tells the version that the host's pins select. */
public final class AptPolicy {

    private static final String OUTDATED = "indexes outdated";

    /** Lists the engine and the runtime of both sources. The patterns keep apt from matching similar names. */
    public static final Command COMMAND = Command.readOnly(
            "sh",
            "-c",
            "LC_ALL=C apt-cache policy '^docker[.]io$' '^docker-ce$' '^containerd$' '^containerd[.]io$' '^runc$'\n"
                    + AptScript.EXIT_IF_INDEXES_RECENT + "echo " + OUTDATED + "\n");

    /** A row of the version table, with its priority and the lines of its origins. */
    private static final Pattern VERSION =
            Pattern.compile("(?m)^ (?:\\*\\*\\*|   ) (\\S+) (-?\\d+).*((?:\\n {6,}.*)*)");

    /** The priority of an ordinary source. apt takes a version with a lower one only when it is told to. */
    private static final int DEFAULT_PRIORITY = 500;

    private AptPolicy() {}

    static PackageOffers parse(String output, String engine, String containerd) {
        List<PackageOffer> runtime = PackageOffers.RUNTIME_PACKAGES.stream()
                .map(name -> offer(output, name))
                .toList();
        return new PackageOffers(
                offer(output, engine),
                Optional.of(offer(output, containerd)),
                PackageOffers.installedAmong(runtime),
                output.lines().anyMatch(OUTDATED::equals));
    }

    private static PackageOffer offer(String output, String name) {
        String section =
                find("(?m)^" + Pattern.quote(name) + ":((?:\\n .*)*)", output).orElse("");
        Optional<String> installed = find("Installed: (\\d\\S*)", section);
        Optional<String> candidate = find("Candidate: (\\d\\S*)", section);
        List<MatchResult> table = VERSION.matcher(section).results().toList();
        // Only a version that is installed has the origin /var/lib/dpkg/status.
        List<String> versions = table.stream()
                .filter(row -> row.group(3).contains(" Packages"))
                .map(row -> row.group(1))
                .toList();
        Stream<MatchResult> fromCandidateToInstalled = table.stream()
                .takeWhile(row -> !installed.equals(Optional.of(row.group(1))))
                .dropWhile(row -> !candidate.equals(Optional.of(row.group(1))));
        List<String> updates = fromCandidateToInstalled
                .filter(row -> candidate.equals(Optional.of(row.group(1)))
                        || Integer.parseInt(row.group(2)) >= DEFAULT_PRIORITY)
                .map(row -> row.group(1))
                .toList();
        return new PackageOffer(name, installed, versions, updates);
    }

    private static Optional<String> find(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().findFirst().map(match -> match.group(1));
    }
}
