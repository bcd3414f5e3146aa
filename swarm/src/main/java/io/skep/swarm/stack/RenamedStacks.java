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
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.WarningType;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.StackWarnings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks a plan for two kinds of renaming.
 *
 * <p>If a stack gets a new name in Docker, it is a new stack whose volumes start empty. This causes a warning. The
 * check assumes a renaming if the plan destroys a service such as {@code old_web} and creates {@code new_web}.
 *
 * <p>If a service gets a new address in the topology but keeps its name in Docker, the plan would destroy it. This is
 * an error that suggests a {@code moved} block.
 */
public final class RenamedStacks implements PlanCheck {
    private static final int MAX_NAMES = 5;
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
        // The volumes that each renaming leaves behind. A key is the pair of the old and the new stack name.
        Map<List<String>, SortedSet<String>> volumesByRenaming = new LinkedHashMap<>();
        destroyed.forEach((name, delete) -> stackOf(name, delete.before())
                .filter(stack -> newStacks.containsKey(name.substring(stack.length())))
                .ifPresent(stack -> volumesByRenaming
                        .computeIfAbsent(
                                List.of(stack, newStacks.getOrDefault(name.substring(stack.length()), "")),
                                _ -> new TreeSet<>())
                        .addAll(volumesOf(stack, delete.before()).toList())));
        volumesByRenaming.forEach(
                (names, volumes) -> problems.add(warning(names.getFirst(), names.getLast(), volumes, created)));
        return problems;
    }

    /** Returns the Docker name of the stack that an object belongs to, according to its namespace label. */
    static Optional<String> namespaceOf(Entries spec) {
        return Optional.ofNullable(LABELED.read(spec).labels().known().get(OwnerLabels.STACK));
    }

    private static Optional<String> stackOf(String service, Entries spec) {
        return namespaceOf(spec).filter(stack -> service.startsWith(stack + "_"));
    }

    private static Stream<String> volumesOf(String stack, Entries spec) {
        return ServiceSpec.of(spec).mounts().stream()
                .filter(mount -> mount.type().equals("volume"))
                .flatMap(mount -> mount.source().known().stream())
                .filter(source -> source.startsWith(stack + "_"));
    }

    private static Diagnostic warning(String from, String to, SortedSet<String> volumes, List<Change.Create> created) {
        List<Address> services = created.stream()
                .filter(create -> namespaceOf(create.after()).equals(Optional.of(to)))
                .map(Change.Create::address)
                .toList();
        WarningType type = volumes.isEmpty() ? StackWarnings.STACK_RENAMED : StackWarnings.STACK_VOLUMES_RENAMED;
        return type.about(
                        services,
                        "Docker cannot rename a stack, so this plan destroys services of \"" + from
                                + "\" and creates them in \"" + to + "\". They may be down in between."
                                + (volumes.isEmpty()
                                        ? ""
                                        : " They start with new volumes, and their data stays in "
                                                + Wording.list(volumes, MAX_NAMES) + "."))
                .withHint("To keep the stack, set name = \"" + from + "\" in its block."
                        + (volumes.isEmpty()
                                ? ""
                                : " To keep only a volume, set its present name as its \"name\" in the Compose file."));
    }
}
