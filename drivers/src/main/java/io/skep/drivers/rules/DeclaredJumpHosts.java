package io.skep.drivers.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rejects a {@code jump} block whose {@code host} is a string that names no host. */
public final class DeclaredJumpHosts implements PlanCheck {
    private record Host(Access access) {}

    /**
     * Reads {@code jump} in both of its forms: a list of blocks for the generic driver, and a single block for a cloud
     * driver.
     */
    private record Access(
            @Named("jump") List<Hop> chain, @Named("jump") Hop single) {}

    private record Hop(MaybeKnown<String> host) {}

    private static final SpecReader<Host> HOST = SpecReader.of(Host.class);

    @Override
    public List<Diagnostic> check(PlanContext context) {
        Set<String> references = context.addresses(Kinds.HOST).stream()
                .map(host -> host.toString().replaceFirst("^host\\.", ""))
                .collect(Collectors.toSet());
        List<Diagnostic> problems = new ArrayList<>();
        for (Address address : context.desiredAddresses(Kinds.HOST)) {
            Access access =
                    HOST.read(context.spec(address).orElse(Entries.NONE)).access();
            Stream.concat(access.chain().stream(), Stream.of(access.single()))
                    .flatMap(hop -> hop.host().known().stream())
                    .filter(name -> !references.contains(name))
                    .distinct()
                    .forEach(name -> problems.add(Diagnostic.error(
                                    "Unknown jump host",
                                    context.describe(address) + " has the jump host \"" + name
                                            + "\", but the topology has no such host.")
                            .withHint("Set host = host.NAME, or set address for a machine outside the topology.")
                            .suggesting(name, references)));
        }
        return problems;
    }
}
