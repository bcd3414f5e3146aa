package io.skep.cli.view.cost;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.Table;
import io.skep.drivers.price.FleetCost;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.SortedMap;

/**
 * Renders the cost of the hosts before and after a plan: a row for each kind of host, the total, and the hosts that
 * have no price. Has no side effects.
 */
public final class CostView {

    private static final int MAX_LISTED_HOSTS = 10;

    private CostView() {}

    /** Returns the full cost estimate, ending with a newline. */
    public static String render(FleetCost cost, AnsiStyle style) {
        Table table = new Table("HOSTS", "BEFORE", "AFTER", "COST BEFORE", "COST AFTER");
        int hostsBefore = 0;
        int hostsAfter = 0;
        for (FleetCost.PriceGroup group : cost.groups()) {
            hostsBefore += group.before();
            hostsAfter += group.after();
            addRow(
                    table,
                    group.price().describe(),
                    group.before(),
                    group.after(),
                    group.costBefore(),
                    group.costAfter());
        }
        addRow(table, "total", hostsBefore, hostsAfter, cost.totalBefore(), cost.totalAfter());
        String heading = "Monthly host cost in " + cost.prices().currency() + ", based on "
                + cost.prices().file() + ":";
        return "\n" + style.bold(heading) + "\n\n" + table.render().indent(2) + renderUnpriced(cost.unpriced());
    }

    /** Returns the totals on one line. */
    public static String summary(FleetCost cost) {
        return "Monthly host cost in " + cost.prices().currency() + ": " + formatAmount(cost.totalBefore())
                + " before, " + formatAmount(cost.totalAfter()) + " after";
    }

    private static void addRow(
            Table table, String label, int hostsBefore, int hostsAfter, BigDecimal costBefore, BigDecimal costAfter) {
        table.addRow(
                label,
                Integer.toString(hostsBefore),
                Integer.toString(hostsAfter),
                formatAmount(costBefore),
                formatAmount(costAfter));
    }

    private static String renderUnpriced(SortedMap<Address, String> hosts) {
        if (hosts.isEmpty()) {
            return "";
        }
        List<String> reasons = hosts.entrySet().stream()
                .map(host -> host.getKey() + " (" + host.getValue() + ")")
                .toList();
        return "\nNot included because no price is listed: " + Wording.list(reasons, MAX_LISTED_HOSTS) + ".\n";
    }

    private static String formatAmount(BigDecimal exact) {
        return exact.setScale(2, RoundingMode.HALF_UP).toPlainString();
    }
}
