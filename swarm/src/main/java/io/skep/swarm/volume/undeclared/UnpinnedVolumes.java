package io.skep.swarm.volume.undeclared;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.impact.PlannedSwarm;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Warns when a plan creates a service whose only task keeps data in a local volume, and nothing ties that task to one
 * node. If the task moves, it starts with an empty volume.
 *
 * <p>A constraint on anything but {@code node.role} counts as a tie, because only its author knows which nodes it will
 * match.
 */
public final class UnpinnedVolumes implements PlanCheck {
    /** The end of a name that says that the data can be made again. */
    private static final Pattern DISPOSABLE = Pattern.compile("(?i)(^|[-_.])(cache|te?mp)$");

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address address : context.desiredAddresses(Kinds.SERVICE)) {
            if (!(context.change(address) instanceof Change.Create create) || create.resumed()) {
                continue;
            }
            ServiceSpec service = ServiceSpec.of(create.after());
            List<String> volumes = writableVolumes(service);
            if (!volumes.isEmpty() && hasOneTask(service) && mayMove(context, service)) {
                warnings.add(warning(context, address, volumes, stackOf(address, create.after())));
            }
        }
        return warnings;
    }

    private static List<String> writableVolumes(ServiceSpec service) {
        List<String> local = LocalVolumes.of(service).names();
        return service.mounts().stream()
                .filter(mount ->
                        mount.type().equals("volume") && !mount.readOnly().is(true))
                .flatMap(mount -> mount.source().known().stream())
                .filter(name ->
                        local.contains(name) && !DISPOSABLE.matcher(name).find())
                .distinct()
                .toList();
    }

    /** A service with several replicas has a volume on each node, so its author cannot be relying on a single copy. */
    private static boolean hasOneTask(ServiceSpec service) {
        return !service.mode().isGlobal()
                && !service.mode().isJob()
                && service.knownReplicas().equals(Optional.of(1L));
    }

    private static boolean mayMove(PlanContext context, ServiceSpec service) {
        Placement placement = Placement.of(service);
        return service.givenConstraints().isComplete()
                && placement.constraints().stream()
                        .allMatch(constraint -> constraint.key().equalsIgnoreCase("node.role"))
                && new PlannedSwarm(context).capacities(placement).size() > 1;
    }

    private static Diagnostic warning(
            PlanContext context, Address service, List<String> volumes, Optional<String> stack) {
        return VolumeWarnings.NOT_PINNED
                .about(
                        service,
                        context.describe(service) + " writes to " + new LocalVolumes(volumes)
                                + ", and can run on several nodes. If its task moves, it starts without that data.")
                .withHint("Declare each volume on one host, where skep then keeps the service: "
                        + volumes.stream().map(name -> declaration(name, stack)).collect(Collectors.joining(", "))
                        + ".");
    }

    /**
     * Returns a {@code volume} block for the user to paste. For the volume {@code shop_db} of the stack {@code shop},
     * that is {@code volume "db"} with {@code name = stack.shop.volumes.db.name}.
     */
    private static String declaration(String name, Optional<String> stack) {
        Optional<String> owner = stack.filter(label -> name.startsWith(label + "_"));
        String key = owner.map(label -> name.substring(label.length() + 1)).orElse(name);
        String value = owner.filter(_ -> ValuePrinter.isIdentifier(key))
                .map(label -> "stack." + label + ".volumes." + key + ".name")
                .orElse(HclLiterals.string(name));
        String label = key.replaceAll("[^\\w-]", "-").replaceFirst("^(?![A-Za-z])", "data-");
        return "`volume \"" + label + "\" { name = " + value + "  host = host.NAME }`";
    }

    /** Returns the name of a service's stack, unless that is in a module, where a reference has another form. */
    private static Optional<String> stackOf(Address service, Entries spec) {
        return OpaqueValues.entry(spec.get("labels"), OwnerLabels.STACK) instanceof Value.Text(String name)
                        && service.module().isEmpty()
                ? Optional.of(name)
                : Optional.empty();
    }
}
