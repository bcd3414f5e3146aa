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
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The short view of a plan names each resource of the user's that is updated, replaced, destroyed or forgotten, with every changed
 * value that the full view has. Of a destroyed one, it has the reasons, the name, the image, the host and the mounts' sources. A
 * teardown only names what it destroys.
 */
public final class ShortViewHidesNothing implements Invariant {
    private static final Pattern ENTRY = Pattern.compile("\n(?=  # [^ (])");
    private static final Pattern OWN_TO_SKEP = Pattern.compile(
            "(firewall_member|swarm_firewall|node_images|job_timers)\\..*|package\\.skep_.*|network\\..*_default");
    private static final Pattern NO_CHANGE =
            Pattern.compile(" *(}|# \\(\\d+ unchanged attributes? hidden\\)|~ rolled_back .*)");
    /** A stack's label that only repeats the image. */
    private static final Pattern IMAGE_LABEL =
            Pattern.compile("\n *~ labels += \\{\n *~ \"com\\.docker\\.stack\\.image\" .*(\n *# .*)?\n *}");

    private static final Pattern PLACEHOLDER = Pattern.compile("<key>|<its \\w+>");
    private static final Pattern IDENTITY = Pattern.compile(" {6}- (name|image|host) += .* -> null");
    private static final Pattern MOUNTS = Pattern.compile("(?s)\n {6}- mount += .*?\n {8}]");
    private static final Pattern SOURCE = Pattern.compile("\\bsource += (\"[^\"]*\")");
    private static final Pattern SIZE = Pattern.compile("\"(\\d+)([kmg])\"");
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
            if (shown.isEmpty()
                    && (followsFromHost(change, full.orElse(""), plan) || isInTeardown(change, shortEntries))) {
                continue;
            }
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

    /** The engine, node and firewall of a deleted machine go with it, and a node without a change of its own follows its engine. */
    private static boolean followsFromHost(Change change, String fullEntry, Plan plan) {
        Address address = change.address();
        if (!List.of(Kinds.ENGINE, Kinds.NODE, Kinds.FIREWALL).contains(address.kind())) {
            return false;
        }
        boolean hasOwnValues = details(fullEntry).anyMatch(line -> !line.startsWith("  # ("));
        boolean losesMachine = plan.effects().has(address.host(), Effect.DeletesMachine.class);
        return switch (change) {
            case Change.Delete _ -> losesMachine;
            case Change.Replace _ -> losesMachine && !hasOwnValues;
            case Change.Update _ -> address.is(Kinds.NODE) && !hasOwnValues;
            case Change.Forget _, Change.NoOp _, Change.Create _ -> false;
        };
    }

    private static boolean isInTeardown(Change change, List<String> entries) {
        Address address = change.address();
        String name = change instanceof Change.Delete delete
                        && delete.before().get("name") instanceof Value.Text(String given)
                ? given
                : address.withoutDeposedSuffix().dashedName();
        return change instanceof Change.Delete
                && entries.stream()
                        .filter(entry -> entry.startsWith("  # These will be destroyed:"))
                        .flatMap(String::lines)
                        .anyMatch(line -> lists(line + ",", address)
                                || (line.startsWith("  - " + address.kind()) && (line + ",").contains(" " + name + ","))
                                || line.equals(address.is(Kinds.SWARM) ? "  - the swarm" : "  - " + address.module()));
    }

    private static Optional<String> missingLine(Stream<String> lines, String shown) {
        return lines.filter(line ->
                        shown.lines().noneMatch(candidate -> standsFor(normalized(candidate), normalized(line))))
                .findFirst();
    }

    /** Drops the alignment of the values, and gives sizes such as "2g" in bytes. */
    private static String normalized(String line) {
        return SIZE.matcher(line.replaceFirst(" +=", " ="))
                .replaceAll(size ->
                        Long.toString(Long.parseLong(size.group(1)) << (10 * ("kmg".indexOf(size.group(2)) + 1))));
    }

    private static Optional<String> missingOfDeletion(String full, String shown) {
        Stream<String> identity = details(full)
                .filter(line ->
                        line.startsWith("  # (") || IDENTITY.matcher(line).matches())
                .map(line -> line.replaceFirst(" -> null$", ""));
        return missingLine(identity, shown)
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
                .filter(change ->
                        !OWN_TO_SKEP.matcher(change.address().toString()).matches())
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
                .filter(entry -> entry.startsWith("  # " + change.address() + " ")
                        || lists(addressesOfGroup(entry), change.address()))
                .filter(entry -> entry.lines().findFirst().orElseThrow().contains(action))
                .findFirst();
    }

    /** Returns the list that follows the heading of an entry for several resources, or an empty string. */
    private static String addressesOfGroup(String entry) {
        String heading = entry.replace("\n  #  ", "").lines().findFirst().orElse("");
        return heading.matches("  # \\d+ .*?: .*") ? heading.substring(heading.indexOf(": ") + 1) + "," : "";
    }

    /** Returns whether a list such as {@code host.a, host.b[0..4],} has the address. */
    private static boolean lists(String list, Address address) {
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
        return IMAGE_LABEL
                .matcher(entry)
                .replaceAll("")
                .lines()
                .filter(line -> line.startsWith("  # (") || line.startsWith("   "))
                .filter(line -> !NO_CHANGE.matcher(line).matches() && !line.contains("~ \"com.docker.stack.image\""));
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
