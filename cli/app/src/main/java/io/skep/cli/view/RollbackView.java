package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.service.database.DatabaseRollback;
import io.skep.swarm.service.release.ReleaseState.Member;
import io.skep.swarm.service.release.RollbackOperation;
import io.skep.swarm.service.release.ServiceRollback;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Renders what a rollback takes back, as text or as JSON. It names variables, and never shows their values. */
public record RollbackView(RollbackOperation operation) {

    /** Returns the text, without a trailing newline. */
    public String text() {
        List<String> lines = new ArrayList<>(List.of(
                "skep will take " + operation.state().subject() + " back to its previous complete release:", ""));
        operation.services().forEach((member, rollback) -> {
            lines.add("  ~ " + member.name());
            List<String> changes = changes(member, rollback);
            (changes.isEmpty() ? List.of(describeRest(rollback)) : changes)
                    .forEach(change -> lines.add("      " + change));
        });
        lines.add("");
        operation
                .staying()
                .forEach((name, reason) -> lines.add(
                        switch (reason) {
                            case MIGRATION -> "The job " + name + " is not run again.";
                            case NEW -> name + " stays as it is, because that release did not have it.";
                            case EXCLUDED -> name + " stays as it is, because of -exclude.";
                            case DATABASE -> describeDatabase(name);
                        }));
        lines.add("Data stays as it is, and no migration is undone.");
        return String.join("\n", lines);
    }

    /** Returns the text for a rollback that has nothing left to do. */
    public String withoutChanges() {
        List<String> lines = new ArrayList<>(List.of(
                operation.databases().isEmpty()
                        ? "No changes. The " + operation.state().subject()
                                + " already runs its previous complete release."
                        : "No changes. Nothing else in " + operation.state().subject() + " has to go back."));
        operation.databases().keySet().forEach(name -> lines.add(describeDatabase(name)));
        return String.join("\n", lines);
    }

    private String describeDatabase(String name) {
        DatabaseRollback database = Objects.requireNonNull(operation.databases().get(name));
        return name + " stays as it is, because " + database.reason() + "."
                + (database.variables().isEmpty()
                        ? ""
                        : " The other services keep its present " + String.join(", ", database.variables()) + " too.");
    }

    private static String describeRest(ServiceRollback rollback) {
        return rollback.changesSpec() ? "its earlier settings" : "has that release already";
    }

    private static List<String> changes(Member member, ServiceRollback rollback) {
        List<String> changes = new ArrayList<>();
        if (rollback.changesImage()) {
            changes.add("image: " + image(member, rollback.running()) + " -> " + image(member, rollback.kept()));
        }
        addNames(changes, "variables", rollback.variables());
        addNames(changes, "secrets", rollback.files(ContentKind.SECRET));
        addNames(changes, "configs", rollback.files(ContentKind.CONFIG));
        return changes;
    }

    private static void addNames(List<String> changes, String heading, Collection<String> names) {
        if (!names.isEmpty()) {
            changes.add(heading + ": " + String.join(", ", names));
        }
    }

    private static String image(Member member, SwarmService service) {
        return OpaqueValues.containsSecret(ServiceSpec.of(member.spec()).rawImage())
                ? "(sensitive value)"
                : service.image();
    }

    /** Returns the same as one JSON object. */
    public JsonWriter.Fields json() {
        return JsonWriter.object()
                .with("type", "rollback")
                .with("name", operation.state().subject().name())
                .withEach(
                        "services",
                        List.copyOf(operation.services().entrySet()),
                        service -> serviceJson(service.getKey(), service.getValue()))
                .withEach(
                        "staying",
                        List.copyOf(operation.staying().entrySet()),
                        service -> JsonWriter.object()
                                .with("name", service.getKey())
                                .with("reason", service.getValue().name().toLowerCase(Locale.ROOT)));
    }

    private static JsonWriter.Fields serviceJson(Member member, ServiceRollback rollback) {
        return JsonWriter.object()
                .with("address", member.address().toString())
                .with("image_before", image(member, rollback.running()))
                .with("image_after", image(member, rollback.kept()))
                .with("variables", List.copyOf(rollback.variables()))
                .with("secrets", List.copyOf(rollback.files(ContentKind.SECRET)))
                .with("configs", List.copyOf(rollback.files(ContentKind.CONFIG)));
    }
}
