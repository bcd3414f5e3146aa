package io.skep.provision.engine.rules;

import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.survey.Forecast;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.step.EnginePart;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Records in a plan why each engine restarts, such as "its TLS settings or certificates", for the plan's impact
 * section. The plan's changes do not always show the cause: an existing engine that skep adopts is planned as a create,
 * without differences.
 */
public final class RestartCauses implements Forecast.Computed {

    private static final String KEY = "restart_causes";
    private static final String REBOOTS_KEY = "reboot_causes";

    /** Returns the causes among a plan's forecasts, by the host's address. */
    public static SortedMap<String, String> fromStored(Entries forecasts) {
        return Values.textMapOf(forecasts, KEY);
    }

    /** Returns those of the causes that may reboot the host, by its address. */
    public static SortedMap<String, String> ofRebootsFromStored(Entries forecasts) {
        return Values.textMapOf(forecasts, REBOOTS_KEY);
    }

    @Override
    public Entries forecast(PlanContext context) {
        Value restarts =
                causes(context, Effect.EngineDown.class, (_, difference) -> EnginePart.requiresRestart(difference));
        Value reboots = causes(
                context,
                Effect.Reboot.class,
                (engine, difference) -> EnginePart.mayReboot(difference, engine, context));
        return Entries.NONE.with(KEY, restarts).with(REBOOTS_KEY, reboots);
    }

    private static Value causes(
            PlanContext context, Class<? extends Effect> effect, BiPredicate<Address, Difference> isCause) {
        Map<String, String> causes = new TreeMap<>();
        for (Address host : context.effects().subjects(effect)) {
            String cause = context.differences(host.engine()).stream()
                    .filter(difference -> isCause.test(host.engine(), difference))
                    .map(RestartCauses::cause)
                    .distinct()
                    .collect(Collectors.joining(", "));
            if (!cause.isEmpty()) {
                causes.put(host.toString(), cause);
            }
        }
        return causes.isEmpty() ? Value.NOTHING : Values.textEntries(causes);
    }

    private static String cause(Difference difference) {
        return switch (EnginePart.topLevelAttribute(difference)) {
            case EngineSpec.INTERRUPTED_CHANGE -> "an interrupted change of its settings";
            case EngineSpec.PATCH_LEVEL -> "patch_level";
            case EngineSpec.RESTARTS_FOR -> "a host setting that asks for it";
            case "tls" -> "its TLS settings or certificates";
            case "options" -> difference.path();
            default -> EnginePart.topLevelAttribute(difference);
        };
    }
}
