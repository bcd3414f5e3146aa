package io.skep.cli.lsp.check;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.lsp.document.EditorSnapshot;
import io.skep.cli.lsp.document.TextDocument;
import io.skep.plans.core.config.files.ShippedModules;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.SourceRange;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;

/**
 * Chooses the file and range at which an editor shows a diagnostic. That is the diagnostic's own range if it has one,
 * and otherwise the block of the resource that it is about. An editor cannot open a module that ships with skep, so a
 * diagnostic in such a module is shown at the module's call. The last resort is the first line of the topology.
 *
 * @param touched the files that the check has read; a diagnostic can refer only to these
 * @param openFile the open file for which the check ran, which is used if no file of the topology is found
 */
record DiagnosticPlaces(Path directory, EditorSnapshot files, LoadedTopology loaded, Set<Path> touched, Path openFile) {
    /** Matches a resource's location, {@code FILE:LINE:COLUMN}. */
    private static final Pattern LOCATION = Pattern.compile("(.+):(\\d{1,9}):\\d+");

    record Place(Path file, Range range) {}

    Place of(Diagnostic problem) {
        return problem.subject()
                .flatMap(range -> at(range).or(() -> callOfShippedModule(range.file())))
                .or(() -> resourceOf(problem).flatMap(resource -> lineAt(resource.location())))
                .orElseGet(() -> firstLine(
                        loaded.files().stream()
                                .flatMap(file -> find(file.name()).stream())
                                .map(TextDocument::path)
                                .min(Comparator.comparing((Path file) -> !file.endsWith("main.hcl")))
                                .orElse(openFile),
                        files));
    }

    static Place firstLine(Path file, EditorSnapshot files) {
        return line(files.find(file).orElseGet(() -> new TextDocument(file, "")), 0);
    }

    private static Place line(TextDocument document, int line) {
        return new Place(
                document.path(),
                document.rangeOf(
                        document.offsetOf(new Position(line, 0)),
                        document.offsetOf(new Position(line, Integer.MAX_VALUE))));
    }

    private Optional<Place> at(SourceRange range) {
        return find(range.file()).map(document -> new Place(document.path(), document.rangeOf(range)));
    }

    /** Returns the resource that a warning's tag names, or else the one that the detail names first. */
    private Optional<Resource> resourceOf(Diagnostic problem) {
        String text =
                problem.tag().map(tag -> String.join(" ", tag.resources())).orElse("") + " " + problem.detail();
        // If two addresses start at the same place, such as service.web and service.web2, the longer one is meant.
        return loaded.topology().stream()
                .flatMap(topology -> topology.resources().values().stream())
                .filter(resource -> text.contains(resource.address().toString())
                        && LOCATION.matcher(resource.location()).matches())
                .min(Comparator.comparingInt((Resource resource) ->
                                text.indexOf(resource.address().toString()))
                        .thenComparingInt(
                                resource -> -resource.address().toString().length()));
    }

    private Optional<Place> lineAt(String location) {
        Matcher parts = LOCATION.matcher(location);
        return parts.matches()
                ? find(parts.group(1))
                        .map(document -> line(document, Integer.parseInt(parts.group(2)) - 1))
                        .or(() -> callOfShippedModule(parts.group(1)))
                : Optional.empty();
    }

    private Optional<Place> callOfShippedModule(String name) {
        if (!name.startsWith(ShippedModules.PREFIX)) {
            return Optional.empty();
        }
        String source = "skep/" + name.substring(ShippedModules.PREFIX.length()).replaceFirst("/.*", "");
        return loaded.files().stream()
                .flatMap(file -> find(file.name()).stream())
                .filter(document -> document.text().contains(source))
                .findFirst()
                .map(document -> line(
                        document,
                        document.positionOf(document.text().indexOf(source)).getLine()));
    }

    private Optional<TextDocument> find(String name) {
        try {
            return Optional.of(directory.resolve(name).normalize())
                    .filter(touched::contains)
                    .flatMap(files::find);
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }
}
