package io.skep.swarm.service.release;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.OneShot;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.supply.ImageNeed;
import io.skep.swarm.service.writer.StoppedSpec;
import io.skep.swarm.service.writer.WriterUpdate;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The way of one service back to a kept release. Its containers, ports and labels go back. How many tasks it has, where they run
 * and how they are updated and restarted stay as they are, because hosts and volumes may have changed since.
 *
 * @param kept the kept service, with today's secrets in the places where it gets them
 */
public record ServiceRollback(SwarmService running, SwarmService kept, Departures departures) {

    ServiceRollback retaining(RetainedValues values) {
        return new ServiceRollback(running, kept, departures.withRetained(values));
    }

    /** Returns the spec to send. */
    ObjectNode restoredSpec() {
        ObjectNode spec = (ObjectNode) running.spec().deepCopy();
        ObjectNode template = (ObjectNode) kept.template().json().deepCopy();
        departures.retained().writeTo(template, running);
        copy(running.template().json(), template, "ForceUpdate");
        copy(running.template().json(), template, "RestartPolicy");
        copy(running.template().json(), template, "Placement");
        if (template.get("Placement") instanceof ObjectNode placement) {
            // The platforms are those of the image.
            copy(kept.template().json().path("Placement"), placement, "Platforms");
        }
        KeptVolumes.carryBack(running.template().json(), template);
        spec.set("TaskTemplate", template);
        copy(kept.spec(), spec, "EndpointSpec");
        ObjectNode labels = spec.withObjectProperty("Labels");
        labels.remove(OwnerLabels.userLabels(running.labels()).entries().keySet());
        OwnerLabels.userLabels(kept.labels()).entries().keySet().forEach(label -> copy(kept.labels(), labels, label));
        copy(running.labels(), labels, OneShot.CANDIDATE_LABEL);
        return spec;
    }

    /** Returns the image that the restored tasks need, given the service's spec in the state. */
    ImageNeed imageNeed(Entries storedSpec) {
        return ImageNeed.of(StoppedSpec.asStarted(WriterUpdate.withSpec(restoredSpec())), storedSpec);
    }

    private static void copy(JsonNode from, ObjectNode to, String field) {
        if (from.has(field)) {
            to.set(field, from.get(field).deepCopy());
        } else {
            to.remove(field);
        }
    }

    /** Returns whether the service has another spec, still has tasks of one, or was left stopped. */
    boolean isNeeded() {
        return changesSpec() || running.hasUnfinishedUpdate() || StoppedSpec.isStopped(running);
    }

    public boolean changesSpec() {
        return !EngineJson.isEquivalent(restoredSpec(), running.spec());
    }

    public boolean changesImage() {
        return !running.image().equals(kept.image());
    }

    /** Returns the names of the variables that go back, or that the kept release did not have. */
    public SortedSet<String> variables() {
        SortedSet<String> names = differing(service -> service.template().env(), variable -> variable.split("=", 2)[0]);
        names.removeIf(departures.retained().variables()::contains);
        return names;
    }

    /** Returns the {@link #variables}, and those that hold the path of a secret that goes back. */
    Set<String> variablesWithTheirSecrets() {
        Set<String> names = variables();
        SortedSet<String> secrets = files(ContentKind.SECRET);
        for (String variable : running.template().env()) {
            String[] parts = variable.split("=", 2);
            String path = parts[parts.length - 1];
            if (secrets.contains(path) || secrets.contains(path.replaceFirst("^/run/secrets/", ""))) {
                names.add(parts[0]);
            }
        }
        return names;
    }

    /** Returns the file names of the secrets or configs that go back. */
    public SortedSet<String> files(ContentKind kind) {
        String pointer = kind == ContentKind.SECRET ? "/ContainerSpec/Secrets" : "/ContainerSpec/Configs";
        SortedSet<String> names = differing(
                service -> service.template().json().at(pointer).valueStream().toList(),
                file -> file.at("/File/Name").asString(""));
        if (kind == ContentKind.SECRET) {
            names.removeIf(departures.retained().secrets()::contains);
        }
        return names;
    }

    public boolean hasSecrets() {
        return !kept.template().json().at("/ContainerSpec/Secrets").isEmpty();
    }

    /** Returns the file names of the secrets that have today's content in place of the kept release's. */
    public SortedSet<String> todaysSecrets() {
        Set<String> ids = departures.secrets().entries().values().stream()
                .flatMap(todays -> Values.textOf((Entries) todays, "id").stream())
                .collect(Collectors.toSet());
        return kept.template()
                .json()
                .at("/ContainerSpec/Secrets")
                .valueStream()
                .filter(file -> ids.contains(file.path("SecretID").asString("")))
                .map(file -> file.at("/File/Name").asString(""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the published ports that the service gets back or gives up, such as {@code 80/tcp}. */
    public SortedSet<String> ports() {
        return differing(
                service -> service.ports().stream()
                        .filter(port -> port.published() > 0)
                        .toList(),
                RollbackPorts::name);
    }

    private <T> SortedSet<String> differing(Function<SwarmService, List<T>> items, Function<T, String> name) {
        List<T> now = items.apply(running);
        List<T> then = items.apply(kept);
        return Stream.concat(now.stream(), then.stream())
                .filter(item -> !now.contains(item) || !then.contains(item))
                .map(name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
