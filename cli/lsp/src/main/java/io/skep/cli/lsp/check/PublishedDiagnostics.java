package io.skep.cli.lsp.check;

import io.skep.cli.context.CommandContext;
import io.skep.cli.lsp.check.DirectoryCheck.Findings;
import io.skep.cli.lsp.document.EditorSnapshot;
import io.skep.cli.lsp.document.OpenDocuments;
import io.skep.plans.text.Inspection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.MessageType;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.services.LanguageClient;

/**
 * Keeps the editor's diagnostics up to date. It checks each topology that has an open file, caches the findings, and
 * sends the editor only what has changed. Not thread-safe.
 */
final class PublishedDiagnostics {
    private static final int MAX_PER_FILE = 1000;

    private final CommandContext context;
    private final TopologyRoots roots;
    private final LanguageClient editor;

    /** The cached findings, by the directory that was checked. */
    private final Map<Path, Findings> byTopology = new HashMap<>();

    /** The searches that found no topology for an open file. A new file on disk may change their result. */
    private final List<Inspection> failedSearches = new ArrayList<>();

    /** What was last sent to the editor, by file. */
    private final Map<Path, PublishDiagnosticsParams> shown = new HashMap<>();

    PublishedDiagnostics(CommandContext context, TopologyRoots roots, LanguageClient editor) {
        this.context = context;
        this.roots = roots;
        this.editor = editor;
    }

    /** Returns the files and directories that have changed on disk since the diagnostics were derived from them. */
    List<Path> changedOnDisk() {
        return Stream.concat(byTopology.values().stream().map(Findings::inspection), failedSearches.stream())
                .flatMap(inspection -> inspection.changedOnDisk().stream())
                .toList();
    }

    /** Checks again what depends on the changed files, and publishes the differences. */
    void update(SequencedSet<Path> changed, EditorSnapshot files) throws InterruptedException {
        byTopology.values().removeIf(findings -> changed.stream().anyMatch(findings::dependsOn));
        failedSearches.clear();
        Map<Path, Findings> needed = new HashMap<>();
        for (Path file : new TreeSet<>(files.buffers().keySet())) {
            try {
                checkTopologyOf(file, files, needed);
            } catch (RuntimeException | StackOverflowError e) {
                editor.showMessage(new MessageParams(
                        MessageType.Error,
                        "skep cannot find the topology of " + file + ". " + DirectoryCheck.describe(e)));
            }
        }
        byTopology.clear();
        byTopology.putAll(needed);
        if (Thread.interrupted()) {
            throw new InterruptedException("The session has ended");
        }
        publish(changed, files);
    }

    /**
     * Checks the topology of an open file, and adds the findings to {@code needed}. A module is checked through the
     * topology that calls it, if there is one, and otherwise by itself.
     */
    private void checkTopologyOf(Path file, EditorSnapshot files, Map<Path, Findings> needed)
            throws InterruptedException {
        Inspection search = new Inspection(files.unsavedTexts());
        Optional<Path> home = search.run(() -> roots.homeOf(file));
        if (home.isEmpty()) {
            failedSearches.add(search);
        }
        Path directory = home.orElse(file.resolveSibling(""));
        Optional<Path> caller = new Inspection(files.unsavedTexts())
                .run(() -> roots.callerOf(directory, files.buffers().keySet()));
        // An error in the caller can keep it from reading the module. The module is then checked by itself too.
        boolean isCovered = caller.isPresent()
                && check(caller.get(), file, files, needed)
                        .inspection()
                        .touched()
                        .contains(directory);
        if (!isCovered && home.isPresent()) {
            check(home.get(), file, files, needed);
        }
    }

    private Findings check(Path directory, Path openFile, EditorSnapshot files, Map<Path, Findings> needed)
            throws InterruptedException {
        Findings findings = byTopology.get(directory);
        if (findings == null) {
            findings = new DirectoryCheck(context, directory, files).run(openFile);
            byTopology.put(directory, findings);
        }
        needed.put(directory, findings);
        return findings;
    }

    /**
     * Sends the diagnostics of each file for which they differ from what was last sent. The changed files are sent
     * last. A client that waits for the diagnostics of its edit then already has those of all other files.
     */
    private void publish(SequencedSet<Path> changed, EditorSnapshot files) {
        SequencedSet<Path> affected = new LinkedHashSet<>(shown.keySet());
        byTopology
                .values()
                .forEach(findings -> affected.addAll(findings.diagnostics().keySet()));
        changed.forEach(affected::addLast);
        for (Path file : affected) {
            OpenDocuments.Buffer buffer = files.buffers().get(file);
            PublishDiagnosticsParams before = shown.get(file);
            PublishDiagnosticsParams now = new PublishDiagnosticsParams(
                    buffer != null
                            ? buffer.uri()
                            : before != null ? before.getUri() : file.toUri().toString(),
                    diagnosticsOf(file));
            if (buffer != null) {
                now.setVersion(buffer.version());
            }
            // A closed file without diagnostics is not tracked. If it was tracked before, its empty list is sent once,
            // to clear what the editor shows.
            boolean isNeeded = buffer != null || !now.getDiagnostics().isEmpty();
            boolean mustSend = isNeeded ? !now.equals(before) : before != null;
            if (mustSend) {
                editor.publishDiagnostics(now);
            }
            if (isNeeded) {
                shown.put(file, now);
            } else {
                shown.remove(file);
            }
        }
    }

    private List<Diagnostic> diagnosticsOf(Path file) {
        return byTopology.values().stream()
                .flatMap(findings -> findings.diagnostics().getOrDefault(file, List.of()).stream())
                .distinct()
                .limit(MAX_PER_FILE)
                .toList();
    }
}
