package io.skep.provision.engine.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanCheck;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.OverwrittenSettings;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.step.EnginePart;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Warns about engine restarts and overwritten settings that the plan would not otherwise show. There are two cases:
 *
 * <ul>
 * <li>An existing engine that is not in the state is planned as a create, which lists no differences.
 * <li>An engine outside the swarm is restarted without a drain step that would reveal the restart.
 * </ul>
 */
public final class EngineRestartWarnings implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> warnings = new ArrayList<>();
        SortedMap<String, List<String>> hostsByCause = new TreeMap<>();
        for (Address engine : context.desiredAddresses(EngineType.KIND)) {
            if (!(context.observed(engine) instanceof Observed.Present(Entries observed, Entries _))) {
                continue;
            }
            List<Difference> differences = List.of();
            if (context.change(engine) instanceof Change.Create create
                    && !(context.change(engine.host()) instanceof Change.Replace)) {
                differences = OverwrittenSettings.differences(create.after(), observed);
                OverwrittenSettings.warning(engine, differences).ifPresent(warnings::add);
            } else if (context.change(engine) instanceof Change.Update update
                    && context.spec(engine.node()).isEmpty()) {
                // A restart for a certificate has its own warning.
                differences = update.differences().stream()
                        .filter(difference -> !difference.path().startsWith("tls."))
                        .toList();
            }
            String cause = differences.stream()
                    .filter(EnginePart::requiresRestart)
                    .map(EngineRestartWarnings::cause)
                    .distinct()
                    .collect(Collectors.joining(", "));
            if (!cause.isEmpty() && EngineSpec.of(observed).running()) {
                hostsByCause.computeIfAbsent(cause, _ -> new ArrayList<>()).add(engine.label());
            }
        }
        hostsByCause.forEach(
                (cause, hosts) -> warnings.add(
                        Diagnostic.warning(
                                        "Docker Engine will restart",
                                        "The running engine on " + String.join(", ", hosts)
                                                + " will restart because of " + cause + ".")
                                .withHint(
                                        "Unless live-restore is on, its containers stop, and only those with a restart policy start again.")));
        return warnings;
    }

    private static String cause(Difference difference) {
        return switch (EnginePart.topLevelAttribute(difference)) {
            case EngineSpec.RESTART_DUE -> "a version that is installed but not running yet";
            case EngineSpec.INTERRUPTED_CHANGE -> "an interrupted change of its settings";
            case EngineSpec.PATCH_LEVEL -> "patch_level, if the host has to reboot";
            case EngineSpec.RESTARTS_FOR -> "a host setting that asks for it";
            case "options" -> difference.path();
            default -> EnginePart.topLevelAttribute(difference);
        };
    }
}
