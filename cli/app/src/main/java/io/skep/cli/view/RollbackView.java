package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.release.Release;
import io.skep.plans.release.ReleaseRecord;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.service.database.DatabaseRollback;
import io.skep.swarm.service.release.ReleaseList;
import io.skep.swarm.service.release.ReleaseState.Member;
import io.skep.swarm.service.release.RollbackOperation;
import io.skep.swarm.service.release.ServiceRollback;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Renders what a rollback takes back, as text or as JSON. It names variables, and never shows their values. */
public record RollbackView(RollbackOperation operation) {

    /** Returns the text, without a trailing newline. */
    public String text() {
        List<String> lines = new ArrayList<>(List.of(headline(), ""));
        operation.services().forEach((member, rollback) -> {
            lines.add("  ~ " + member.name());
            List<String> changes = changes(member, rollback);
            (changes.isEmpty() ? List.of(describeRest(rollback)) : changes)
                    .forEach(change -> lines.add("      " + change));
        });
        if (operation.services().isEmpty()) {
            lines.add("  No service has to change.");
        }
        lines.add("");
        if (!passedOver().isEmpty()) {
            lines.add("This also takes back " + titles(passedOver()) + ".");
        }
        if (operation.getsTodaysSecrets()
                && operation.services().values().stream().anyMatch(ServiceRollback::hasSecrets)) {
            lines.add("Release " + operation.target().number()
                    + " gets today's secrets, because only the previous release keeps its old ones.");
        }
        operation
                .staying()
                .forEach((name, reason) -> lines.add(
                        switch (reason) {
                            case MIGRATION -> "The job " + name + " is not run again.";
                            case NEW ->
                                name + (givesUpPorts(name) ? " gives up its port, and otherwise" : "")
                                        + " stays as it is, because that release did not have it.";
                            case EXCLUDED -> name + " stays as it is, because of -exclude.";
                            case DATABASE -> describeDatabase(name);
                        }));
        lines.add("Data stays as it is, and no migration is undone.");
        return String.join("\n", lines);
    }

    private String headline() {
        ReleaseRecord record = operation.state().record();
        Release target = operation.target();
        Optional<Release> from = record.attempt()
                .filter(_ -> operation.state().isUnfinished())
                .or(record::liveRelease)
                .filter(release -> !release.equals(target));
        return "skep will take " + operation.state().subject()
                + from.map(release -> " from " + release.title()).orElse("")
                + (target.number() > record.live() ? " forward to " : " back to ") + target.title()
                + target.origin()
                        .map(origin -> ", which " + origin.user() + " made at " + origin.time())
                        .orElse("")
                + ":";
    }

    /** Returns the releases that have led from the target to the one that runs, the newest first. */
    private List<Release> passedOver() {
        ReleaseRecord record = operation.state().record();
        return Stream.iterate(
                        record.liveRelease(),
                        Optional::isPresent,
                        later -> later.flatMap(release -> record.release(release.previous())))
                .limit(record.releases().size())
                .flatMap(Optional::stream)
                .skip(operation.state().isUnfinished() ? 0 : 1)
                .filter(release -> release.number() > operation.target().number())
                .toList();
    }

    private static String titles(List<Release> releases) {
        return String.join(", ", releases.stream().map(Release::title).toList());
    }

    private boolean givesUpPorts(String name) {
        return operation.services().keySet().stream().map(Member::name).anyMatch(name::equals);
    }

    /** Returns the text for a rollback that has nothing left to do. */
    public String withoutChanges() {
        List<String> lines = new ArrayList<>(List.of(
                operation.databases().isEmpty()
                        ? "No changes. The " + operation.state().subject() + " already runs "
                                + operation.target().title() + "."
                        : "No changes. Nothing else in " + operation.state().subject() + " has to go back."));
        operation.databases().keySet().forEach(name -> lines.add(describeDatabase(name)));
        operation
                .state()
                .record()
                .release(operation.target().previous())
                .ifPresent(earlier ->
                        lines.add("To go further back, to " + earlier.title() + ", add -to=" + earlier.number() + "."));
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
            changes.add("image: " + ReleaseList.shownImage(member, rollback.running()) + " -> "
                    + ReleaseList.shownImage(member, rollback.kept()));
        }
        addNames(changes, "variables", rollback.variables());
        addNames(changes, "secrets", rollback.files(ContentKind.SECRET));
        addNames(changes, "secrets with today's content", rollback.todaysSecrets());
        addNames(changes, "configs", rollback.files(ContentKind.CONFIG));
        addNames(changes, "ports", rollback.ports());
        return changes;
    }

    private static void addNames(List<String> changes, String heading, Collection<String> names) {
        if (!names.isEmpty()) {
            changes.add(heading + ": " + String.join(", ", names));
        }
    }

    /** Returns the same as one JSON object. */
    public JsonWriter.Fields json() {
        return JsonWriter.object()
                .with("type", "rollback")
                .with("name", operation.state().subject().name())
                .with("release", operation.target().number())
                .with("passed_over", passedOver().stream().map(Release::number).toList())
                .withEach(
                        "services",
                        List.copyOf(operation.services().entrySet()),
                        service -> serviceJson(service.getKey(), service.getValue()))
                .withEach(
                        "staying",
                        List.copyOf(operation.staying().entrySet()),
                        service -> JsonWriter.object()
                                .with("name", service.getKey())
                                .with("reason", service.getValue()));
    }

    private static JsonWriter.Fields serviceJson(Member member, ServiceRollback rollback) {
        return JsonWriter.object()
                .with("address", member.address().toString())
                .with("image_before", ReleaseList.shownImage(member, rollback.running()))
                .with("image_after", ReleaseList.shownImage(member, rollback.kept()))
                .with("variables", List.copyOf(rollback.variables()))
                .with("secrets", List.copyOf(rollback.files(ContentKind.SECRET)))
                .with("todays_secrets", List.copyOf(rollback.todaysSecrets()))
                .with("ports", List.copyOf(rollback.ports()))
                .with("configs", List.copyOf(rollback.files(ContentKind.CONFIG)));
    }
}
