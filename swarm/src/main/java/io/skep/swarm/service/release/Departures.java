package io.skep.swarm.service.release;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.service.writer.StoppedSpec;
import io.skep.swarm.service.writer.WriterUpdate;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The ways in which a rollback departs from a service's kept spec. It holds only names and IDs, so the state can have it.
 *
 * @param secrets the {@code id} and {@code name} of today's secret, by the ID of the kept release's
 * @param ports those that a service gives up, because the kept release did not have the service
 */
public record Departures(RetainedValues retained, Entries secrets, List<String> ports) {
    static final Departures NONE = new Departures(RetainedValues.NONE, Entries.NONE, List.of());

    static Departures of(Entries stored) {
        return new Departures(
                RetainedValues.of(stored),
                stored.get("todays_secrets") instanceof Entries secrets ? secrets : Entries.NONE,
                Values.textsOf(stored, "ports"));
    }

    Entries toEntries() {
        return equals(NONE)
                ? Entries.NONE
                : retained.toEntries().with("todays_secrets", secrets).with("ports", Values.texts(ports));
    }

    Departures withRetained(RetainedValues values) {
        return new Departures(values, secrets, ports);
    }

    /** Returns the way back of a running service. One that the kept release did not have stays as it is, but for its ports. */
    ServiceRollback applyTo(SwarmService running, Optional<SwarmService> kept) {
        ObjectNode spec = RollbackPorts.remove(
                (ObjectNode) kept.orElseGet(() -> StoppedSpec.asStarted(running))
                        .spec()
                        .deepCopy(),
                ports);
        for (JsonNode file : spec.at("/TaskTemplate/ContainerSpec/Secrets")) {
            if (secrets.get(file.path("SecretID").asString("")) instanceof Entries todays) {
                ((ObjectNode) file)
                        .put("SecretID", Values.textOf(todays, "id").orElseThrow())
                        .put("SecretName", Values.textOf(todays, "name").orElseThrow());
            }
        }
        return new ServiceRollback(running, WriterUpdate.withSpec(spec), this);
    }
}
