package io.skep.cli.view.plan;

import io.skep.cli.price.FleetCost;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.Table;
import io.skep.plans.resource.Address;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.SortedMap;

/** What hosts cost before and after a plan, for people: a line for each kind, the sum, and who is not in it. Pure. */
public final class CostView {

    private static final int MOST_NAMED = 10;

    private CostView() {}

    /** The whole text, ending with a line feed. */
    public static String of(FleetCost cost, AnsiStyle paint) {
        Table lines = new Table("HOSTS", "NOW", "THEN", "COST NOW", "COST THEN");
        int now = 0;
        int then = 0;
        for (FleetCost.Kind kind : cost.kinds()) {
            now += kind.before();
            then += kind.after();
            row(lines, kind.price().kind(), kind.before(), kind.after(), kind.costBefore(), kind.costAfter());
        }
        row(lines, "in all", now, then, cost.before(), cost.after());
        String head = "Cost of the hosts in " + cost.prices().currency() + " a month, by "
                + cost.prices().file() + ":";
        return "\n" + paint.bold(head) + "\n\n" + lines.text().indent(2) + unpriced(cost.unpriced());
    }

    /** The sums on one line. */
    public static String brief(FleetCost cost) {
        return "Cost of the hosts in " + cost.prices().currency() + " a month: " + amount(cost.before()) + " now, "
                + amount(cost.after()) + " then";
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
        return "\nNot in it, for want of a price: " + String.join(", ", named)
                + (more == 0 ? "" : " and " + more + " more") + ".\n";
    }

    private static String amount(BigDecimal exact) {
        return exact.setScale(2, RoundingMode.HALF_UP).toPlainString();
    }
}
