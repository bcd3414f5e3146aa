package io.skep.drivers.rules;

import io.skep.drivers.host.HostType;
import io.skep.plans.core.model.PlanCheck;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rejects a plan in which two hosts have the same name or are the same machine. This rule adds no edges. */
public final class DistinctHosts implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> problems = new ArrayList<>();
        Map<String, Address> names = new HashMap<>();
        Map<String, Address> locations = new HashMap<>();
        for (Address address : context.desiredAddresses(HostType.KIND)) {
            Entries spec = context.spec(address).orElse(Entries.NONE);
            Values.textOf(spec, "name").ifPresent(name -> {
                Address other = names.putIfAbsent(name, address);
                if (other != null) {
                    problems.add(Diagnostic.error(
                                    "Duplicate host name",
                                    other + " and " + address + " are both named \"" + name + "\".")
                            .withHint("Rename one of them."));
                }
            });
            location(spec).ifPresent(location -> {
                Address other = locations.putIfAbsent(location, address);
                if (other != null) {
                    problems.add(Diagnostic.error(
                                    "Duplicate host address",
                                    other + " and " + address + " are both at " + location + ".")
                            .withHint("Remove one of them, or correct its address or port."));
                }
            });
        }
        return problems;
    }

    /**
     * Returns a host's address, port and jump hosts. The same address behind different jump hosts is a different
     * machine.
     */
    private static Optional<String> location(Entries spec) {
        return Values.textOf(Values.entriesOf(spec, "settings"), "address")
                .map(address -> location(address, Values.entriesOf(spec, "access")));
    }

    private static String location(String address, Entries access) {
        long port = Values.longOf(access, "port").orElse(22L);
        StringBuilder route = new StringBuilder();
        for (Value jumpBlock : Values.itemsOf(access, "jump")) {
            if (Values.revealed(jumpBlock) instanceof Entries jump) {
                route.append(" through ")
                        .append(Values.textOf(jump, "host")
                                .or(() -> Values.textOf(jump, "address"))
                                .orElse("a jump host"));
            }
        }
        return address + ":" + port + route;
    }
}
