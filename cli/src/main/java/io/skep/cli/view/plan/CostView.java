package io.skep.cli.view.plan;

import io.skep.cli.price.FleetCost;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.Table;
import io.skep.plans.resource.Address;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.SortedMap;

/**
 * Renders the cost of the hosts before and after a plan: a row for each kind of host, the total, and the hosts that
 * have no price. Has no side effects.
 */
public final class CostView {

    private static final int MOST_NAMED = 10;

    private CostView() {}

    /** Returns the full cost estimate, ending with a newline. */
    public static String of(FleetCost cost, AnsiStyle paint) {
        Table lines = new Table("HOSTS", "BEFORE", "AFTER", "COST BEFORE", "COST AFTER");
        int now = 0;
        int then = 0;
        for (FleetCost.Kind kind : cost.kinds()) {
            now += kind.before();
            then += kind.after();
            row(lines, kind.price().kind(), kind.before(), kind.after(), kind.costBefore(), kind.costAfter());
        }
        row(lines, "total", now, then, cost.before(), cost.after());
        String head = "Monthly host cost in " + cost.prices().currency() + ", based on " + cost.prices().file() + ":";
        return "\n" + paint.bold(head) + "\n\n" + lines.text().indent(2) + unpriced(cost.unpriced());
    }

    /** Returns the totals on one line. */
    public static String brief(FleetCost cost) {
        return "Monthly host cost in " + cost.prices().currency() + ": " + amount(cost.before()) + " before, " + amount(cost.after()) + " after";
    }

    private static void row(Table lines, String kind, int now, int then, BigDecimal costNow, BigDecimal costThen) {
        lines.row(kind, Integer.toString(now), Integer.toString(then), amount(costNow), amount(costThen));
    }

    private static String unpriced(SortedMap<Address, String> hosts) {
        if (hosts.isEmpty()) {
            return "";
        }
        List<String> named = hosts.entrySet().stream()
                .limit(MOST_NAMED)
                .map(host -> host.getKey() + " (" + host.getValue() + ")")
                .toList();
        int more = hosts.size() - named.size();
        return "\nNot included because no price is listed: " + String.join(", ", named) + (more == 0 ? "" : " and " + more + " more") + ".\n";
    }

    private static String amount(BigDecimal exact) {
        return exact.setScale(2, RoundingMode.HALF_UP).toPlainString();
    }
}
