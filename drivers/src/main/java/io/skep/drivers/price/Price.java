package io.skep.drivers.price;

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
 * @param monthly the monthly price, in the price list's currency
 */
public record Price(String driver, Entries settings, BigDecimal monthly) {

    /** Returns whether this price applies to a host with the given driver and settings. */
    boolean matches(String hostDriver, Entries hostSettings) {
        return driver.equals(hostDriver)
                && settings.entries().entrySet().stream()
                        .allMatch(
                                required -> hostSettings.get(required.getKey()).equals(required.getValue()));
    }

    /** Returns a short description of the matching hosts, such as {@code aws t3.small eu-central-1}. */
    public String describe() {
        String details = settings.entries().entrySet().stream()
                .map(Price::describeSetting)
                .collect(Collectors.joining());
        return driver + details;
    }

    private static String describeSetting(Map.Entry<String, Value> setting) {
        return " "
                + (setting.getValue() instanceof Value.Text(String text)
                        ? text
                        : setting.getKey() + "=" + ValuePrinter.print(setting.getValue()));
    }
}
