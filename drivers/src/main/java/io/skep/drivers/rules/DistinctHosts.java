package io.skep.drivers.rules;

import io.skep.drivers.host.HostType;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Rejects a plan in which two hosts have the same name or are the same machine. */
public final class DistinctHosts implements PlanCheck {
    private record Host(Optional<String> name, Hop settings, Access access) {}

    private record Access(@Default("22") MaybeKnown<Long> port, List<Hop> jump) {}

    /**
     * Reads a {@code jump} block. It also reads the host's own settings, for their {@code address}.
     */
    private record Hop(MaybeKnown<String> host, MaybeKnown<String> address) {}

    private static final SpecReader<Host> HOST = SpecReader.of(Host.class);

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> problems = new ArrayList<>();
        Map<String, Address> names = new HashMap<>();
        Map<String, Address> locations = new HashMap<>();
        for (Address address : context.desiredAddresses(HostType.KIND)) {
            Entries spec = context.spec(address).orElse(Entries.NONE);
            HOST.read(spec).name().ifPresent(name -> {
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
     * Returns a host's address, port and jump hosts as one string, or empty if the address or the
     * port is not known. The jump hosts are included because the same address behind different jump
     * hosts is a different machine.
     */
    static Optional<String> location(Entries spec) {
        Host host = HOST.read(spec);
        if (host.access().port().isUnknown()) {
            return Optional.empty();
        }
        String route = host.access().jump().stream()
                .map(hop -> " through "
                        + hop.host().known().or(hop.address()::known).orElse("a jump host"))
                .collect(Collectors.joining());
        return host.settings()
                .address()
                .known()
                .map(address -> address + ":" + host.access().port().get() + route);
    }
}
