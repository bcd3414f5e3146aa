package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.plan.PlanView;
import io.skep.cli.view.plan.summary.PlanDetail;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The short view of a plan names each resource that is updated, replaced, destroyed or forgotten, with every line that
 * the full view has about it. Of a destroyed one, it has the reasons, the name, the image, the host and the mounts' sources.
 */
public final class ShortViewHidesNothing implements Invariant {
    private static final Pattern ENTRY = Pattern.compile("\n\n(?=  # )");
    private static final Pattern PLACEHOLDER = Pattern.compile("<key>|<its \\w+>");
    private static final Pattern IDENTITY = Pattern.compile(" {6}- (name|image|host) += .* -> null");
    private static final Pattern MOUNTS = Pattern.compile("(?s)\n {6}- mount += .*?\n {8}]");
    private static final Pattern SOURCE = Pattern.compile("\\bsource += (\"[^\"]*\")");
    private static final Pattern RANGE = Pattern.compile("(\\d+)\\.\\.(\\d+)");

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        ResourceTypes types = harness.operationContext().types();
        return result.plan()
                .filter(plan -> !mustBeShown(plan).isEmpty())
                .flatMap(plan ->
                        findHidden(plan, render(plan, types, PlanDetail.FULL), render(plan, types, PlanDetail.SHORT)));
    }

    /** Describes the first thing that the short view lacks. */
    public static Optional<String> findHidden(Plan plan, String fullView, String shortView) {
        List<String> fullEntries = entries(fullView);
        List<String> shortEntries = entries(shortView);
        for (Change change : mustBeShown(plan)) {
            Optional<String> full = entryOf(change, fullEntries);
            Optional<String> shown = entryOf(change, shortEntries);
            if (full.isEmpty() || shown.isEmpty()) {
                return Optional.of("the plan does not name " + change.address());
            }
            Optional<String> missing = change instanceof Change.Delete
                            && !Kinds.isFromProvider(change.address().kind())
                    ? missingOfDeletion(full.get(), shown.get())
                    : missingLine(details(full.get()), shown.get());
            if (missing.isPresent()) {
                return Optional.of("the short view of " + change.address() + " lacks: "
                        + missing.get().strip());
            }
        }
        return Optional.empty();
    }

    private static Optional<String> missingLine(Stream<String> lines, String shown) {
        return lines.filter(line -> shown.lines().noneMatch(candidate -> standsFor(candidate, line)))
                .findFirst();
    }

    private static Optional<String> missingOfDeletion(String full, String shown) {
        Stream<String> identity = details(full)
                .filter(line ->
                        line.startsWith("  # (") || IDENTITY.matcher(line).matches())
                .map(line -> line.replaceFirst(" -> null$", "").replaceFirst(" +=", " ="));
        return missingLine(identity, shown.replaceAll("(?m)^( +- \\w+) +=", "$1 ="))
                .or(() -> MOUNTS.matcher(full)
                        .results()
                        .flatMap(mounts -> SOURCE.matcher(mounts.group()).results())
                        .map(source -> source.group(1))
                        .filter(source -> !shown.contains(source))
                        .findFirst());
    }

    /** A provider's configuration is no object, and no view lists it. */
    private static List<Change> mustBeShown(Plan plan) {
        return plan.changes().stream()
                .filter(change -> !(change instanceof Change.NoOp || change instanceof Change.Create))
                .filter(change -> !change.address().is(Kinds.PROVIDER))
                .toList();
    }

    private static String render(Plan plan, ResourceTypes types, PlanDetail detail) {
        return PlanView.changes(plan, types, new TreeMap<>(), AnsiStyle.PLAIN, detail, TextWidth.PIPE);
    }

    /** Leaves out the drift, which may name the same resources. */
    private static List<String> entries(String view) {
        return List.of(ENTRY.split(view.substring(Math.max(0, view.indexOf("skep will perform")))));
    }

    private static Optional<String> entryOf(Change change, List<String> entries) {
        String action = switch (change) {
            case Change.Replace _ -> "must be replaced";
            case Change.Delete _ -> "will be destroyed";
            case Change.Forget _ -> "will be removed from the state";
            case Change.Update _ -> "will be updated in place";
            case Change.NoOp _, Change.Create _ -> throw new IllegalArgumentException("may be folded: " + change);
        };
        return entries.stream()
                .filter(entry -> entry.startsWith("  # " + change.address() + " ") || lists(entry, change.address()))
                .filter(entry -> entry.lines().findFirst().orElseThrow().contains(action))
                .findFirst();
    }

    /** Returns whether an entry for several resources has the address in a list such as {@code host.a, host.b[0..4]}. */
    private static boolean lists(String entry, Address address) {
        if (!entry.contains("\n  #   ")) {
            return false;
        }
        String list = entry.lines()
                .filter(line -> line.startsWith("  #   "))
                .map(line -> line.substring("  #  ".length()))
                .collect(Collectors.joining("", "", ","));
        if (address.key().isEmpty()) {
            return list.contains(" " + address + ",");
        }
        return Pattern.compile(Pattern.quote(" " + address.block() + "[") + "([^]]*)]")
                .matcher(list)
                .results()
                .flatMap(keys -> Stream.of(keys.group(1).split(", ")))
                .anyMatch(keys -> covers(keys, address.key().orElseThrow()));
    }

    private static boolean covers(String keys, String key) {
        Matcher range = RANGE.matcher(keys);
        return keys.equals(key)
                || (range.matches()
                        && key.matches("\\d+")
                        && Long.parseLong(range.group(1)) <= Long.parseLong(key)
                        && Long.parseLong(key) <= Long.parseLong(range.group(2)));
    }

    /** Returns the reasons and the values of an entry. */
    private static Stream<String> details(String entry) {
        return entry.lines().filter(line -> line.startsWith("  # (") || line.startsWith("      "));
    }

    /** An entry for several resources has a placeholder where a value only repeats the host. */
    private static boolean standsFor(String shown, String line) {
        return shown.equals(line)
                || (shown.contains("<")
                        && line.matches(Stream.of(PLACEHOLDER.split(shown, -1))
                                .map(Pattern::quote)
                                .collect(Collectors.joining(".+"))));
    }
}
