package io.skep.drivers.price;

import io.skep.drivers.Driver;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;

/**
 * The prices that the user supplied.
 *
 * @param file the file's path as given on the command line
 * @param currency the currency of all prices
 * @param prices the prices in order; the first one that matches a host applies
 */
public record PriceList(String file, String currency, List<Price> prices) {

    public PriceList {
        prices = List.copyOf(prices);
    }

    Optional<Price> priceFor(String driver, Entries settings) {
        // Do not load a driver that has no price, because its plugin may no longer be installed.
        if (prices.stream().noneMatch(price -> price.driver().equals(driver))) {
            return Optional.empty();
        }
        Entries effective = withDefaults(Drivers.named(driver), settings);
        return prices.stream().filter(price -> price.matches(driver, effective)).findFirst();
    }

    private static Entries withDefaults(Driver driver, Entries settings) {
        Entries defaults = Entries.NONE;
        for (Attribute attribute : driver.settings().attributes()) {
            boolean unsetFlag =
                    attribute.type() instanceof Type.Bool && attribute.defaultValue() instanceof Value.Nothing;
            defaults = defaults.with(attribute.name(), unsetFlag ? Values.bool(false) : attribute.defaultValue());
        }
        return defaults.overlaidWith(driver.defaults(settings)).overlaidWith(settings);
    }
}
