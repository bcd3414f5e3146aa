package io.skep.cli.view.plan.json;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.plan.BlockName;
import io.skep.plans.core.model.Condition;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the {@code checks} array of a plan document: resource conditions and check blocks, each with its status at
 * plan time.
 */
final class ChecksJson {
    private ChecksJson() {}

    static List<JsonWriter.Fields> of(Plan plan) {
        List<JsonWriter.Fields> checks = new ArrayList<>();
        plan.metadata().conditions().forEach((address, conditions) -> {
            List<Condition> allConditions = Stream.concat(
                            conditions.preconditions().stream(), conditions.postconditions().stream())
                    .toList();
            checks.add(checkJson(resourceAddress(address), address.toString(), allConditions));
        });
        plan.metadata().checks().forEach(check -> {
            String displayName = "check." + check.name();
            JsonWriter.Fields address = JsonWriter.object()
                    .with("kind", "check")
                    .with("name", check.name())
                    .with("to_display", displayName);
            checks.add(checkJson(address, displayName, check.asserts()));
        });
        return checks;
    }

    private static JsonWriter.Fields resourceAddress(Address address) {
        BlockName block = BlockName.of(address);
        return JsonWriter.object()
                .with("kind", "resource")
                .with("mode", block.mode())
                .with("type", block.type())
                .with("name", block.name())
                .with("to_display", address.block().toString());
    }

    private static JsonWriter.Fields checkJson(
            JsonWriter.Fields address, String displayName, List<Condition> conditions) {
        String status = status(conditions);
        List<JsonWriter.Fields> problems = conditions.stream()
                .filter(condition -> condition.verdict() == Condition.Verdict.FAILS)
                .map(condition -> JsonWriter.object().with("message", condition.messageText()))
                .toList();
        JsonWriter.Fields instance = JsonWriter.object()
                .with("address", JsonWriter.object().with("to_display", displayName))
                .with("status", status)
                .withIfAny("problems", problems);
        return JsonWriter.object()
                .with("address", address)
                .with("status", status)
                .with("instances", List.of(instance));
    }

    private static String status(List<Condition> conditions) {
        List<Condition.Verdict> results =
                conditions.stream().map(Condition::verdict).toList();
        if (results.contains(Condition.Verdict.FAILS)) {
            return "fail";
        }
        return results.contains(Condition.Verdict.UNKNOWN) ? "unknown" : "pass";
    }
}
