package io.skep.cli.view.cost;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.plan.json.PlanJsonValues;
import io.skep.drivers.price.FleetCost;
import java.math.BigDecimal;

/** Converts the monthly cost of the hosts before and after a plan to JSON. Amounts are not rounded. */
public final class CostJson {

    private CostJson() {}

    /** Returns the value of the {@code costs} field. */
    public static JsonWriter.Fields of(FleetCost cost) {
        return JsonWriter.object()
                .with("currency", cost.prices().currency())
                .with("month", amounts(cost.totalBefore(), cost.totalAfter()))
                .withEach("kinds", cost.groups(), CostJson::groupJson)
                .withEach(
                        "unpriced",
                        cost.unpriced().entrySet(),
                        host -> JsonWriter.object()
                                .with("address", host.getKey())
                                .with("driver", host.getValue()));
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
