package io.skep.cli.price;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import java.math.BigDecimal;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What one host costs.
 *
 * @param driver that makes it
 * @param settings of the driver's that it must have; others may be anything
 * @param month in the list's currency
 */
public record Price(String driver, Entries settings, BigDecimal month) {

    /** Whether it is the price of a host with these settings. */
    boolean fits(String made, Entries its) {
        return driver.equals(made)
                && settings.entries().entrySet().stream()
                        .allMatch(wanted -> its.get(wanted.getKey()).equals(wanted.getValue()));
    }

    /** Such hosts in a few words: {@code aws t3.small eu-central-1}. */
    public String kind() {
        String words = settings.entries().entrySet().stream().map(Price::word).collect(Collectors.joining());
        return driver + words;
    }

    private static String word(Map.Entry<String, Value> setting) {
        return " "
                + (setting.getValue() instanceof Value.Text(String text)
                        ? text
                        : setting.getKey() + "=" + ValuePrinter.line(setting.getValue()));
    }
}
