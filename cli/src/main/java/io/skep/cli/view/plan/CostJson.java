package io.skep.cli.view.plan;

import io.skep.cli.price.FleetCost;
import io.skep.cli.terminal.JsonWriter;
import java.math.BigDecimal;
import java.util.List;

/** What hosts cost a month before and after a plan, for programs: the exact amounts. */
public final class CostJson {

    private CostJson() {}

    /** The object that stands under {@code costs}. */
    public static JsonWriter.Fields of(FleetCost cost) {
        List<JsonWriter.Fields> kinds = cost.kinds().stream().map(CostJson::kind).toList();
        List<JsonWriter.Fields> unpriced = cost.unpriced().entrySet().stream()
                .map(host ->
                        JsonWriter.object().with("address", host.getKey().toString()).with("driver", host.getValue()))
                .toList();
        return JsonWriter.object()
                .with("currency", cost.prices().currency())
                .with("month", amounts(cost.before(), cost.after()))
                .with("kinds", kinds)
                .with("unpriced", unpriced);
    }

    private static JsonWriter.Fields kind(FleetCost.Kind kind) {
        return JsonWriter.object()
                .with("driver", kind.price().driver())
                .with("settings", PlanJsonValues.known(kind.price().settings()))
                .with("hosts", JsonWriter.object().with("before", kind.before()).with("after", kind.after()))
                .with("month", amounts(kind.costBefore(), kind.costAfter()));
    }

    private static JsonWriter.Fields amounts(BigDecimal before, BigDecimal after) {
        return JsonWriter.object().with("before", before.stripTrailingZeros()).with("after", after.stripTrailingZeros());
    }
}
