package io.skep.swarm.service.release;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.secret.SwarmContent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Finds the present version of each secret that a kept release names. */
final class TodaysSecrets {
    private static final String SECRETS = "/ContainerSpec/Secrets";

    private final Map<String, SwarmContent> byId = new HashMap<>();

    /** The versions that the state has, by what the names of all versions of that secret start with. */
    private final Map<String, List<SwarmContent>> currentByStem = new HashMap<>();

    TodaysSecrets(ReadContext context, List<SwarmContent> existing) {
        existing.forEach(secret -> byId.put(secret.id(), secret));
        context.outputs(Kinds.SECRET)
                .forEach((address, outputs) -> ObjectOutputs.of(outputs)
                        .id()
                        .filter(_ -> !address.isDeposed())
                        .map(byId::get)
                        .filter(secret -> !OwnerLabels.address(secret.labels()).isEmpty())
                        .ifPresent(secret -> currentByStem
                                .computeIfAbsent(stem(secret.name()), _ -> new ArrayList<>())
                                .add(secret)));
    }

    /**
     * Returns the {@link Departures#secrets} of a service.
     *
     * @param keepsOwn whether the release keeps each of its secrets that still exists
     */
    Entries of(SwarmService kept, SwarmService running, boolean keepsOwn) {
        Entries replacements = Entries.NONE;
        for (JsonNode file : kept.template().json().at(SECRETS)) {
            String id = file.path("SecretID").asString("");
            Optional<SwarmContent> todays = keepsOwn && byId.containsKey(id)
                    ? Optional.empty()
                    : successor(file)
                            .or(() -> inSameFile(file, running))
                            .filter(found -> !found.id().equals(id));
            if (todays.isPresent()) {
                replacements = replacements.with(
                        id,
                        Entries.NONE
                                .with("id", Values.text(todays.get().id()))
                                .with("name", Values.text(todays.get().name())));
            }
        }
        return replacements;
    }

    /** Long names are cut, so several secrets may have the same stem. Then only the file tells. */
    private Optional<SwarmContent> successor(JsonNode file) {
        List<SwarmContent> current =
                currentByStem.getOrDefault(stem(file.path("SecretName").asString("")), List.of());
        return current.size() == 1 ? Optional.of(current.getFirst()) : Optional.empty();
    }

    private Optional<SwarmContent> inSameFile(JsonNode file, SwarmService running) {
        return running.template()
                .json()
                .at(SECRETS)
                .valueStream()
                .filter(other -> other.at("/File/Name").equals(file.at("/File/Name")))
                .findFirst()
                .map(other -> byId.get(other.path("SecretID").asString("")));
    }

    private static String stem(String name) {
        return name.replaceFirst("-\\p{XDigit}{8,}$", "");
    }
}
