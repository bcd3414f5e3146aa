package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.plans.apply.ReleaseOrigin;
import io.skep.plans.local.GitCommit;
import io.skep.plans.release.Release;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.release.ReleaseList;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Renders the releases of stacks, as tables or as JSON. */
public record ReleasesView(List<ReleaseList> stacks) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Returns a table for each stack, without a trailing newline. */
    public String text() {
        return stacks.isEmpty()
                ? "The state has no stack and no service."
                : stacks.stream().map(ReleasesView::table).collect(Collectors.joining("\n\n"));
    }

    private static String table(ReleaseList stack) {
        Table table = new Table("RELEASE", "STATE", "COMMIT", "USER", "TIME (UTC)", "IMAGES");
        // A tag may have moved between two releases. Then only the digests tell them apart.
        List<String> all = stack.entries().stream()
                .flatMap(entry -> entry.images().values().stream())
                .distinct()
                .toList();
        List<String> brief = ImageName.brief(all);
        for (ReleaseList.Entry entry : stack.entries()) {
            Release release = entry.release();
            List<String> images = entry.images().values().stream()
                    .distinct()
                    .map(image -> brief.get(all.indexOf(image)))
                    .toList();
            table.addRow(
                    Long.toString(release.number()),
                    standing(entry),
                    release.commit().map(GitCommit::brief).orElse("-"),
                    release.origin().map(ReleaseOrigin::user).orElse("-"),
                    release.origin().map(origin -> TIME.format(origin.time())).orElse("-"),
                    images.isEmpty() ? "-" : images.getFirst());
            images.stream().skip(1).forEach(image -> table.addRow("", "", "", "", "", image));
        }
        return "Releases of " + stack.state().subject() + (stack.state().isHeld() ? ", which a rollback holds" : "")
                + ":\n" + table.render().stripTrailing();
    }

    private static String standing(ReleaseList.Entry entry) {
        return entry.standing().name().toLowerCase(Locale.ROOT);
    }

    /** Returns the JSON document. Its {@code format_version} increases with every incompatible change. */
    public String json() {
        return JsonWriter.toJson(JsonWriter.object()
                .with("format_version", "1.0")
                .withEach(
                        "stacks",
                        stacks,
                        stack -> JsonWriter.object()
                                .with("name", stack.state().subject().name())
                                .with("kind", stack.state().subject().isStack() ? "stack" : "service")
                                .with("held", stack.state().isHeld())
                                .withEach("releases", stack.entries(), ReleasesView::entryJson)));
    }

    private static JsonWriter.Fields entryJson(ReleaseList.Entry entry) {
        Release release = entry.release();
        return JsonWriter.object()
                .with("number", release.number())
                .with("state", standing(entry))
                .with("live", entry.standing() == ReleaseList.Standing.LIVE)
                .with("commit", release.commit().map(GitCommit::id))
                .with("dirty", release.commit().map(GitCommit::dirty))
                .with("user", release.origin().map(ReleaseOrigin::user))
                .with("time", release.origin().map(ReleaseOrigin::time))
                .withEach(
                        "services",
                        List.copyOf(entry.images().entrySet()),
                        service -> JsonWriter.object()
                                .with("name", service.getKey())
                                .with("image", service.getValue()));
    }
}
