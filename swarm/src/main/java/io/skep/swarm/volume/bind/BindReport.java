package io.skep.swarm.volume.bind;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the findings of {@link MissingBindSources} as one warning. Sources that are missing on
 * the same hosts for the same reason share a heading.
 */
final class BindReport {
    private static final int MAX_HOSTS = 5;
    private static final int MAX_SERVICES = 3;

    /** A name with an extension, other than that of a directory such as {@code conf.d}. */
    private static final Pattern FILE_NAME = Pattern.compile(".*[^/]\\.[A-Za-z]{2,}");

    private final SortedSet<Address> allHosts;
    private final Map<Gap, SortedMap<BindPath, Users>> sources = new TreeMap<>();
    private final Set<BindPath> sensitive = new TreeSet<>();

    /** Why a host may not have a source. */
    enum Gap {
        MISSING("Missing on "),
        NEW_HOST("Not declared for the new "),
        NEW_MOUNT("Not declared inside a new mount on "),
        REMOVED("No longer declared on ");

        private final String heading;

        Gap(String heading) {
            this.heading = heading;
        }
    }

    private record Users(SortedSet<Address> services, SortedSet<Address> hosts) {}

    BindReport(SortedSet<Address> allHosts) {
        this.allHosts = allHosts;
    }

    void add(Gap gap, BindPath source, boolean isSensitive, Address service, Address host) {
        Users users = sources.computeIfAbsent(gap, _ -> new TreeMap<>())
                .computeIfAbsent(source, _ -> new Users(new TreeSet<>(), new TreeSet<>()));
        users.services().add(service);
        users.hosts().add(host);
        if (isSensitive) {
            sensitive.add(source);
        }
    }

    Optional<Diagnostic> warning() {
        if (sources.isEmpty()) {
            return Optional.empty();
        }
        StringJoiner detail = new StringJoiner("\n");
        Set<String> blocks = new LinkedHashSet<>();
        sources.forEach((gap, paths) -> {
            Map<SortedSet<Address>, List<String>> linesByHosts = new LinkedHashMap<>();
            paths.forEach((path, users) -> {
                if (!linesByHosts.containsKey(users.hosts())) {
                    blocks.add(block(path));
                }
                linesByHosts
                        .computeIfAbsent(users.hosts(), _ -> new ArrayList<>())
                        .add("- " + show(path) + " for " + Wording.list(users.services(), MAX_SERVICES));
            });
            linesByHosts.forEach((hosts, lines) -> {
                detail.add(gap.heading + Wording.plural(hosts.size(), "node") + " "
                        + Wording.list(hosts.stream().map(Address::label).toList(), MAX_HOSTS) + ":");
                lines.forEach(detail::add);
            });
        });
        List<Address> services = sources.values().stream()
                .flatMap(paths -> paths.values().stream())
                .flatMap(users -> users.services().stream())
                .toList();
        return Optional.of(ServiceWarnings.BIND_SOURCE_MISSING
                .about(services, detail.toString())
                .withHint("If a source should hold data that you have, copy it there before you apply."
                        + " Otherwise constrain the service to other nodes, or declare each source in a directory or file block, such as:\n"
                        + String.join("\n", blocks)));
    }

    /**
     * Returns an example block for the hint, which declares the source on all hosts that lack it.
     * The backticks keep the block from being wrapped.
     */
    private String block(BindPath path) {
        SortedSet<Address> hosts = new TreeSet<>();
        sources.values().stream()
                .flatMap(paths -> Stream.ofNullable(paths.get(path)))
                .forEach(users -> hosts.addAll(users.hosts()));
        String text = sensitive.contains(path) ? "source" : path.text();
        boolean isFile = FILE_NAME.matcher(text).matches();
        return "`" + (isFile ? Kinds.FILE : Kinds.DIRECTORY) + " \""
                + ("-" + text)
                        .replaceAll("\\W+", "-")
                        .replaceFirst("^-(?=[A-Za-z])", "")
                        .replaceFirst("^-", "path-") + "\" { "
                + (hosts.equals(allHosts) ? "" : "hosts = " + ValuePrinter.print(Values.texts(selectors(hosts))) + "  ")
                + "path = " + show(path) + (isFile ? "  content = \"...\"" : "") + " }`";
    }

    /**
     * Returns selectors for the hosts. If all instances of a host block are among them, the block
     * stands for them.
     */
    private List<String> selectors(SortedSet<Address> hosts) {
        Set<Address> partial = allHosts.stream()
                .filter(host -> !hosts.contains(host))
                .map(Address::block)
                .collect(Collectors.toSet());
        return hosts.stream()
                .map(host -> (partial.contains(host.block()) ? host : host.block()).toString())
                .distinct()
                .toList();
    }

    private String show(BindPath path) {
        return sensitive.contains(path) ? "(sensitive value)" : ValuePrinter.print(Values.text(path.text()));
    }
}
