package io.skep.swarm.service.release;

import io.skep.plans.failure.NextStep;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.Optional;

/**
 * What is released and rolled back as one: a stack, or a service that is in none.
 *
 * @param name its name in the swarm
 */
public record ReleaseSubject(boolean isStack, String name) {

    /** Returns what a service with this spec is released with. */
    public static ReleaseSubject of(Address service, Entries spec) {
        return Optional.ofNullable(ServiceSpec.of(spec).labels().known().get(OwnerLabels.STACK))
                .map(stack -> new ReleaseSubject(/* isStack= */ true, stack))
                .orElseGet(() -> new ReleaseSubject(/* isStack= */ false, ObjectNames.dockerName(service)));
    }

    /** Reads what {@link #toString} has returned. */
    public static ReleaseSubject parse(String text) {
        return new ReleaseSubject(text.startsWith("stack "), text.substring(text.indexOf(' ') + 1));
    }

    /** Returns the command that rolls this back. */
    public NextStep rollback() {
        return NextStep.skep("rollback", name);
    }

    /** Returns {@code stack shop} or {@code service web}, which is also the label of its kept release. */
    @Override
    public String toString() {
        return (isStack ? "stack " : "service ") + name;
    }
}
