package io.skep.cli.view;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;

/** The name that tables and headings use for a host. */
public final class HostNames {
    private HostNames() {}

    /** Returns the host's label, followed by its {@code name} attribute if that differs. Commands accept both. */
    public static String display(ReadContext context, Address host) {
        String label = host.withoutDeposedSuffix().label();
        return label
                + HostOutputs.of(context.outputs(host))
                        .name()
                        .filter(name -> !name.equals(label))
                        .map(name -> " (" + name + ")")
                        .orElse("")
                + (host.isDeposed() ? " (deposed)" : "");
    }
}
