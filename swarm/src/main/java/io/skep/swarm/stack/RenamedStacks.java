package io.skep.swarm.stack;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.warning.StackWarnings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks a plan for two kinds of renaming.
 *
 * <p>If a stack gets a new name in Docker, it is a new stack. This causes a warning of the outage. The
 * check assumes a renaming if the plan destroys a service such as {@code old_web} and creates {@code new_web}.
 *
 * <p>If a service gets a new address in the topology but keeps its name in Docker, the plan would destroy it. This is
 * an error that suggests a {@code moved} block.
 */
public final class RenamedStacks implements PlanCheck {
    private static final SpecReader<Labeled> LABELED = SpecReader.of(Labeled.class);

    private record Labeled(PartlyKnown<Map<String, String>> labels) {}

    @Override
    public List<Diagnostic> check(PlanContext context) {
        Map<String, Change.Delete> destroyed = new TreeMap<>();
        List<Change.Create> created = new ArrayList<>();
        for (Address address : context.addresses(Kinds.SERVICE)) {
            switch (context.change(address)) {
                case Change.Delete delete -> destroyed.put(ObjectNames.dockerName(address), delete);
                case Change.Create create -> created.add(create);
                default -> {}
            }
        }
        List<Diagnostic> problems = new ArrayList<>();
        // The stack of each created service, by the rest of the service's name: "_web" -> "new".
        Map<String, String> newStacks = new HashMap<>();
        for (Change.Create create : created) {
            String name = ObjectNames.dockerName(create.address());
            Change.Delete former = destroyed.remove(name);
            if (former != null && context.observed(create.address()) instanceof Observed.Present) {
                problems.add(Diagnostic.error(
                                "Resource has a new address",
                                create.address() + " has the same name as " + former.address()
                                        + ", which is in the state but no longer in the topology.")
                        .withHint("To keep it, add the block moved { from = "
                                + former.address().reference() + "  to = "
                                + create.address().reference() + " }."));
            }
            stackOf(name, create.after()).ifPresent(stack -> newStacks.put(name.substring(stack.length()), stack));
        }
        // Each renaming is the pair of the old and the new stack name.
        Set<List<String>> renamings = new LinkedHashSet<>();
        destroyed.forEach((name, delete) -> stackOf(name, delete.before())
                .flatMap(stack -> Optional.ofNullable(newStacks.get(name.substring(stack.length())))
                        .map(successor -> List.of(stack, successor)))
                .ifPresent(renamings::add));
        renamings.forEach(names -> problems.add(warning(names.getFirst(), names.getLast(), created)));
        return problems;
    }

    /** Returns the Docker name of the stack that an object belongs to, according to its namespace label. */
    static Optional<String> namespaceOf(Entries spec) {
        return Optional.ofNullable(LABELED.read(spec).labels().known().get(OwnerLabels.STACK));
    }

    private static Optional<String> stackOf(String service, Entries spec) {
        return namespaceOf(spec).filter(stack -> service.startsWith(stack + "_"));
    }

    private static Diagnostic warning(String from, String to, List<Change.Create> created) {
        List<Address> services = created.stream()
                .filter(create -> namespaceOf(create.after()).equals(Optional.of(to)))
                .map(Change.Create::address)
                .toList();
        return StackWarnings.STACK_RENAMED
                .about(
                        services,
                        "Docker cannot rename a stack, so this plan destroys services of \"" + from
                                + "\" and creates them in \"" + to + "\". They may be down in between.")
                .withHint("To keep the stack, set name = \"" + from + "\" in its block.");
    }
}
