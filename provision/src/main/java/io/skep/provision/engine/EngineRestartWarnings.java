package io.skep.provision.engine;

import io.skep.plans.plan.OrderRule;
import io.skep.plans.plan.StepGraph;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Change;
import io.skep.plans.resource.Differ;
import io.skep.plans.resource.Difference;
import io.skep.plans.resource.Planned;
import io.skep.plans.resource.Seen;
import io.skep.plans.state.form.SecretDigest;
import io.skep.plans.text.Diagnostic;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValueText;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Shows what a plan would otherwise hide. An engine that exists but is not in the state is planned as "created", without differences, so its
 * restart and the settings it loses are named here. So is the restart of an engine outside the swarm, which has no drain to show for it.
 */
public final class EngineRestartWarnings implements OrderRule {

    /** Both sides of a comparison are in clear while planning, so the digest's salt does not matter. */
    private static final Differ DIFFER = new Differ(new SecretDigest(EngineType.KIND));

    private static final Set<String> NO_SETTINGS = Set.of(
            EngineSpec.RUNNING, EngineSpec.RESTART_DUE, EngineSpec.PRELOAD, EngineSpec.USERS, EngineSpec.PATCH_LEVEL);

    @Override
    public String name() {
        return "EngineRestartWarnings";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, Planned planned) {
        List<Diagnostic> warnings = new ArrayList<>();
        SortedMap<String, List<String>> hostsByCause = new TreeMap<>();
        for (Address engine : planned.wanted(EngineType.KIND)) {
            if (!(planned.seen(engine) instanceof Seen.Present(Entries seen, Entries _))) {
                continue;
            }
            List<Difference> differences = List.of();
            if (planned.change(engine) instanceof Change.Create create
                    && !(planned.change(engine.as("host")) instanceof Change.Replace)) {
                differences = DIFFER.differences(EngineBlock.RESOURCE, create.after(), seen, seen);
                overwritten(engine, differences).ifPresent(warnings::add);
            } else if (planned.change(engine) instanceof Change.Update update
                    && planned.spec(engine.as("node")).isEmpty()) {
                // A restart for a certificate has a warning of its own.
                differences = update.differences().stream()
                        .filter(each -> !each.path().startsWith("tls."))
                        .toList();
            }
            String cause = differences.stream()
                    .filter(EngineSteps::restarts)
                    .map(EngineRestartWarnings::cause)
                    .distinct()
                    .collect(Collectors.joining(", "));
            if (!cause.isEmpty() && Values.boolOf(seen, EngineSpec.RUNNING).orElse(false)) {
                hostsByCause.computeIfAbsent(cause, _ -> new ArrayList<>()).add(engine.label());
            }
        }
        hostsByCause.forEach((cause, hosts) -> warnings.add(warning(
                "Docker Engine will restart",
                "The running engine on " + String.join(", ", hosts) + " restarts for " + cause + ".",
                "Unless live-restore is on, its containers stop, and only those with a restart policy start again.")));
        return warnings;
    }

    private static String cause(Difference difference) {
        return switch (EngineSteps.attribute(difference)) {
            case EngineSpec.RESTART_DUE -> "a version that is installed but not running yet";
            case EngineSpec.PATCH_LEVEL -> "patch_level, if the host has to reboot";
            case "options" -> difference.path();
            default -> EngineSteps.attribute(difference);
        };
    }

    private static Optional<Diagnostic> overwritten(Address engine, List<Difference> differences) {
        List<String> lines = differences.stream()
                .filter(each ->
                        !(each.before() instanceof Value.Nothing) && !NO_SETTINGS.contains(EngineSteps.attribute(each)))
                .map(each ->
                        "  " + each.path() + ": " + shown(each, each.before()) + " -> " + shown(each, each.after()))
                .toList();
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(warning(
                        "Existing engine settings will be overwritten",
                        engine.label() + " already has Docker Engine, and the topology replaces these values:\n"
                                + String.join("\n", lines),
                        "To keep a value, add it to the engine block."));
    }

    private static String shown(Difference difference, Value value) {
        String text = ValueText.line(value);
        return !(value instanceof Value.Nothing) && DaemonKeys.mayHoldCredential(difference.path() + " " + text)
                ? "(sensitive value)"
                : text;
    }

    private static Diagnostic warning(String summary, String detail, String hint) {
        return Diagnostic.warning(summary, detail).withHint(hint);
    }
}
