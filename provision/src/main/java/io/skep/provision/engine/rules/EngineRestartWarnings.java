package io.skep.provision.engine.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineSteps;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.OverwrittenSettings;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Shows what a plan would otherwise hide. An engine that exists but is not in the state is planned as "created", without differences, so its
 * restart and the settings it loses are named here. So is the restart of an engine outside the swarm, which has no drain to show for it.
 */
public final class EngineRestartWarnings implements OrderRule {

    @Override
    public String name() {
        return "EngineRestartWarnings";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        List<Diagnostic> warnings = new ArrayList<>();
        SortedMap<String, List<String>> hostsByCause = new TreeMap<>();
        for (Address engine : planned.wanted(EngineType.KIND)) {
            if (!(planned.seen(engine) instanceof Observed.Present(Entries seen, Entries _))) {
                continue;
            }
            List<Difference> differences = List.of();
            if (planned.change(engine) instanceof Change.Create create
                    && !(planned.change(engine.as("host")) instanceof Change.Replace)) {
                differences = OverwrittenSettings.differences(create.after(), seen);
                OverwrittenSettings.warning(engine, differences).ifPresent(warnings::add);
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
        hostsByCause.forEach(
                (cause, hosts) -> warnings.add(
                        Diagnostic.warning(
                                        "Docker Engine will restart",
                                        "The running engine on " + String.join(", ", hosts) + " restarts for " + cause
                                                + ".")
                                .withHint(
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
}
