package io.skep.swarm.volume.successor;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** A service before or after a plan, with the mounts that may hold its data. */
record MountingService(Address address, ServiceSpec spec, Entries values, List<DataMount> data) {

    static MountingService of(Address address, Entries values) {
        ServiceSpec spec = ServiceSpec.of(values);
        return new MountingService(address, spec, values, DataMount.in(spec));
    }

    /** Returns a service as it runs, or else as the state has it. */
    static MountingService before(PlanContext context, Address address) {
        return of(
                address,
                context.observed(address) instanceof Observed.Present present
                        ? present.values()
                        : context.storedSpec(address));
    }

    /** Returns the name of the service's stack in Docker. */
    Optional<String> stack() {
        return Optional.ofNullable(spec.labels().known().get(OwnerLabels.STACK));
    }

    /** Returns the key in the Compose file of an object that is named after the service's stack. */
    Optional<String> keyOf(String name) {
        return stack().filter(stack -> name.startsWith(stack + "_")).map(stack -> name.substring(stack.length() + 1));
    }

    Optional<String> key() {
        return keyOf(ObjectNames.dockerName(address));
    }

    Optional<ServiceSpec.Mount> mountAt(String target) {
        return spec.mounts().stream().filter(mount -> mount.target().is(target)).findFirst();
    }

    Optional<DataMount> mountOf(String source) {
        return spec.mounts().stream()
                .flatMap(mount -> DataMount.of(mount).stream())
                .filter(mount -> mount.source().equals(source))
                .findFirst();
    }

    /** Returns whether the service's variables or arguments have a path. */
    boolean mentions(String path) {
        return OpaqueValues.texts(OpaqueValues.reveal(
                        new Value.Items(List.of(values.get("env"), values.get("command"), values.get("args")))))
                .anyMatch(text -> text.contains(path));
    }
}
