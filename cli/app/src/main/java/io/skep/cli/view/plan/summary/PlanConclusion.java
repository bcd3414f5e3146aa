package io.skep.cli.view.plan.summary;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.message.DiagnosticsView;
import io.skep.cli.view.message.ReleaseNames;
import io.skep.plans.core.deferral.Omissions;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.workspace.PlanWorkspace;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.swarm.service.image.MovingTags;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Renders the end of a plan, which comes right before the request for approval: what the plan leaves out, the warnings, the impact and the totals. */
public final class PlanConclusion {
    private static final String NO_CHANGES = "No changes. The cluster matches the topology.";
    private static final String REFRESH_ONLY = "This is a refresh-only plan, so no resources will change.";

    private static final int MAX_NAMES = 5;

    private PlanConclusion() {}

    /** Renders the conclusion. For a command such as {@code drain}, it has no totals, and may be empty. */
    public static String render(
            Plan plan, ResourceTypes types, PlanDetail detail, DiagnosticsView diagnostics, TextWidth width) {
        AnsiStyle style = diagnostics.style();
        String accepted = detail == PlanDetail.FULL ? acceptances(plan, style) : "";
        String warnings = diagnostics.warningsOf(plan);
        if (plan.isCommand()) {
            return (HookRunsView.render(plan, style, detail) + warnings + ImpactView.render(plan, style, detail, width))
                    .stripTrailing();
        }
        String omitted = OmissionsView.render(plan.omissions(), style, width);
        String workspace = PlanWorkspace.of(plan)
                .map(name -> style.bold("Workspace: ") + name + "\n")
                .orElse("");
        if (plan.isEmpty()) {
            String sentence = plan.omissions().isEmpty() && !isHeld(plan)
                    ? style.bold(style.green(NO_CHANGES))
                    : width.wrapMessage(style.bold(withoutActions(plan)));
            return omitted + accepted + warnings + workspace + sentence + "\n" + movingTags(plan, width);
        } else if (plan.metadata().mode() == PlanOptions.Mode.REFRESH_ONLY) {
            return accepted
                    + warnings
                    + workspace
                    + width.wrapMessage(
                            style.bold(REFRESH_ONLY) + " Applying it saves the refreshed values to the state.\n");
        }
        String releases = ReleaseNames.ofPlan(plan).stream()
                .map(line -> width.wrapMessage(line + "\n"))
                .collect(Collectors.joining());
        return omitted + accepted + warnings + releases + protections(plan, width)
                + ImpactView.render(plan, style, detail, width) + workspace + style.bold("Plan: ")
                + PlanSummary.shown(plan, types, detail).plannedText() + ".\n";
    }

    /** Returns the sentence that sums up a plan. */
    public static String sentence(Plan plan, ResourceTypes types, PlanDetail detail) {
        if (plan.isEmpty()) {
            return withoutActions(plan);
        }
        return plan.metadata().mode() == PlanOptions.Mode.REFRESH_ONLY
                ? REFRESH_ONLY
                : "Plan: " + PlanSummary.shown(plan, types, detail).plannedText() + ".";
    }

    /** Sums up an empty plan. The Markdown view does not escape this sentence, so it must not quote the user's names. */
    private static String withoutActions(Plan plan) {
        Omissions omissions = plan.omissions();
        if (!omissions.deferred().isEmpty()) {
            return "Nothing to apply now, and "
                    + Wording.count(omissions.deferred().size(), "change") + " deferred.";
        } else if (!omissions.silentHosts().isEmpty()) {
            return "Nothing to apply now, but "
                    + Wording.count(omissions.silentHosts().size(), "host") + " could not be checked.";
        }
        return omissions.unselected().isEmpty()
                ? (isHeld(plan) ? "No changes. A rollback holds back a part of the topology." : NO_CHANGES)
                : "No changes. -target or -exclude leaves out "
                        + Wording.count(omissions.unselected().size(), "other change") + ".";
    }

    /** Names the unchanged resources whose protection the apply records, because that may be all that it does. */
    private static String protections(Plan plan, TextWidth width) {
        Set<Address> unchanged = plan.changes().stream()
                .filter(Change.NoOp.class::isInstance)
                .map(Change::address)
                .collect(Collectors.toSet());
        Map<Boolean, List<Address>> byEnabled = new TreeMap<>();
        for (JournalEntry update : plan.metadata().stateUpdates()) {
            if (update instanceof JournalEntry.Protection(Address address, boolean enabled)
                    && unchanged.contains(address)) {
                byEnabled.computeIfAbsent(enabled, _ -> new ArrayList<>()).add(address);
            }
        }
        return byEnabled.entrySet().stream()
                .map(group -> width.wrapMessage("The apply records that prevent_destroy "
                        + (group.getKey() ? "protects " : "no longer protects ")
                        + Wording.list(group.getValue(), MAX_NAMES) + ".\n"))
                .collect(Collectors.joining());
    }

    private static boolean isHeld(Plan plan) {
        return plan.warnings().stream().anyMatch(ServiceWarnings.RELEASE_HELD::matches);
    }

    private static String movingTags(Plan plan, TextWidth width) {
        List<String> services = MovingTags.fromStored(plan.metadata().forecasts());
        return services.isEmpty()
                ? ""
                : width.wrapMessage(
                        "skep did not look for a newer \"latest\" image for "
                                + Wording.list(services, MAX_NAMES, ", ")
                                + ". To deploy one, set `pull_policy: always` in the Compose file, or `resolve_image = \"always\"` in the topology.\n");
    }

    private static String acceptances(Plan plan, AnsiStyle style) {
        String lines = plan.acceptances().stream()
                .map(each -> "  "
                        + ControlCharacters.escapeName(each.id() + " (" + each.origin() + "): " + each.reason()) + "\n")
                .distinct()
                .collect(Collectors.joining());
        return lines.isEmpty() ? "" : style.bold("Accepted warnings") + "\n\n" + lines + "\n";
    }
}
