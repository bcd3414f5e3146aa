package io.skep.cli.view.plan;

import io.skep.cli.terminal.JsonWriter;
import io.skep.drivers.price.FleetCost;
import java.math.BigDecimal;
import java.util.List;

/** Converts the monthly cost of the hosts before and after a plan to JSON. Amounts are not rounded. */
public final class CostJson {

    private CostJson() {}

    /** Returns the value of the {@code costs} field. */
    public static JsonWriter.Fields of(FleetCost cost) {
        List<JsonWriter.Fields> kinds =
                cost.groups().stream().map(CostJson::kind).toList();
        List<JsonWriter.Fields> unpriced = cost.unpriced().entrySet().stream()
                .map(host -> JsonWriter.object()
                        .with("address", host.getKey().toString())
                        .with("driver", host.getValue()))
                .toList();
        return JsonWriter.object()
                .with("currency", cost.prices().currency())
                .with("month", amounts(cost.totalBefore(), cost.totalAfter()))
                .with("kinds", kinds)
                .with("unpriced", unpriced);
    }

    private static JsonWriter.Fields kind(FleetCost.Group kind) {
        return JsonWriter.object()
                .with("driver", kind.price().driver())
                .with("settings", PlanJsonValues.known(kind.price().settings()))
                .with("hosts", JsonWriter.object().with("before", kind.before()).with("after", kind.after()))
                .with("month", amounts(kind.costBefore(), kind.costAfter()));
    }

    private static JsonWriter.Fields amounts(BigDecimal before, BigDecimal after) {
        return JsonWriter.object()
                .with("before", before.stripTrailingZeros())
                .with("after", after.stripTrailingZeros());
    }
}
