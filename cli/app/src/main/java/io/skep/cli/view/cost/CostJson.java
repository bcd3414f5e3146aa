package io.skep.cli.view.cost;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.plan.PlanJsonValues;
import io.skep.drivers.price.FleetCost;
import java.math.BigDecimal;
import java.util.List;

/** Converts the monthly cost of the hosts before and after a plan to JSON. Amounts are not rounded. */
public final class CostJson {

    private CostJson() {}

    /** Returns the value of the {@code costs} field. */
    public static JsonWriter.Fields of(FleetCost cost) {
        List<JsonWriter.Fields> groups =
                cost.groups().stream().map(CostJson::groupJson).toList();
        List<JsonWriter.Fields> unpriced = cost.unpriced().entrySet().stream()
                .map(host -> JsonWriter.object()
                        .with("address", host.getKey().toString())
                        .with("driver", host.getValue()))
                .toList();
        return JsonWriter.object()
                .with("currency", cost.prices().currency())
                .with("month", amounts(cost.totalBefore(), cost.totalAfter()))
                .with("kinds", groups)
                .with("unpriced", unpriced);
    }

    private static JsonWriter.Fields groupJson(FleetCost.PriceGroup group) {
        return JsonWriter.object()
                .with("driver", group.price().driver())
                .with("settings", PlanJsonValues.known(group.price().settings()))
                .with(
                        "hosts",
                        JsonWriter.object().with("before", group.before()).with("after", group.after()))
                .with("month", amounts(group.costBefore(), group.costAfter()));
    }

    private static JsonWriter.Fields amounts(BigDecimal before, BigDecimal after) {
        return JsonWriter.object()
                .with("before", before.stripTrailingZeros())
                .with("after", after.stripTrailingZeros());
    }
}
