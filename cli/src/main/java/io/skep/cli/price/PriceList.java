package io.skep.cli.price;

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
 * The prices that a user gave.
 *
 * @param file as it was typed
 * @param currency one word, the same for all
 * @param prices the first that fits a host is its price
 */
public record PriceList(String file, String currency, List<Price> prices) {

    public PriceList {
        prices = List.copyOf(prices);
    }

    Optional<Price> of(String driver, Entries settings) {
        // A driver without a price is not loaded: its plugin may be gone.
        if (prices.stream().noneMatch(price -> price.driver().equals(driver))) {
            return Optional.empty();
        }
        Entries effective = withDefaults(Drivers.named(driver), settings);
        return prices.stream().filter(price -> price.fits(driver, effective)).findFirst();
    }

    private static Entries withDefaults(Driver driver, Entries settings) {
        Entries defaults = Entries.NONE;
        for (Attribute attribute : driver.settings().attributes()) {
            boolean unsetFlag = attribute.type() instanceof Type.Bool && attribute.otherwise() instanceof Value.Nothing;
            defaults = defaults.with(attribute.name(), unsetFlag ? Values.bool(false) : attribute.otherwise());
        }
        return defaults.overlaidWith(driver.defaults(settings)).overlaidWith(settings);
    }
}
