package io.skep.cli.price;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import java.math.BigDecimal;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The price of one kind of host.
 *
 * @param driver the driver that creates the host
 * @param settings the driver settings that the host must have; other settings are ignored
 * @param month the monthly price, in the price list's currency
 */
public record Price(String driver, Entries settings, BigDecimal month) {

    /** Returns whether this price applies to a host with the given driver and settings. */
    boolean fits(String made, Entries its) {
        return driver.equals(made)
                && settings.entries().entrySet().stream()
                        .allMatch(wanted -> its.get(wanted.getKey()).equals(wanted.getValue()));
    }

    /** Returns a short description of the matching hosts, such as {@code aws t3.small eu-central-1}. */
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
