package io.skep.cli.view.plan;

import io.skep.cli.terminal.ControlCharacters;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;

/**
 * An address in Terraform's terms.
 *
 * @param mode {@code managed} or {@code data}
 */
public record BlockName(String mode, String type, String name) {
    public static BlockName of(Address address) {
        String[] parts = address.name().split("\\.", 2);
        return address.is(Kinds.DATA)
                ? new BlockName("data", parts[0], parts[parts.length - 1])
                : new BlockName("managed", address.kind(), address.name());
    }

    /** Returns the start of the block that declares it, such as {@code host "web"} or {@code resource "local_file" "note"}. */
    String header() {
        String label = " \"" + ControlCharacters.escapeName(name) + "\"";
        return isFromProvider()
                ? (mode.equals("data") ? "data" : "resource") + " \"" + type + "\"" + label
                : type + label;
    }

    /** Returns the name of the provider that the type implies. */
    String impliedProvider() {
        return isFromProvider() ? type.split("_", 2)[0] : "skep";
    }

    private boolean isFromProvider() {
        return mode.equals("data") || Kinds.isProviderResource(type);
    }
}
