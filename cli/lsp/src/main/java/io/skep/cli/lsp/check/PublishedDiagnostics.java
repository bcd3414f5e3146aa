package io.skep.cli.lsp.check;

import io.skep.cli.context.CommandContext;
import io.skep.cli.lsp.check.DirectoryCheck.Findings;
import io.skep.cli.lsp.document.EditorSnapshot;
import io.skep.cli.lsp.document.OpenDocuments;
import io.skep.plans.text.Inspection;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.MessageType;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.services.LanguageClient;

/** Keeps what the editor shows equal to the findings of the topologies that have an open file. Not thread-safe. */
final class PublishedDiagnostics {
    private static final int MAX_PER_FILE = 1000;

    private final CommandContext context;
    private final TopologyRoots roots;
    private final LanguageClient editor;
    private final Map<Path, Findings> byTopology = new HashMap<>();
    private final Map<Path, PublishDiagnosticsParams> shown = new HashMap<>();

    PublishedDiagnostics(CommandContext context, TopologyRoots roots, LanguageClient editor) {
        this.context = context;
        this.roots = roots;
        this.editor = editor;
    }

    /** Checks again what depends on the changed files, and publishes the differences. */
    void update(SequencedSet<Path> changed, EditorSnapshot files) throws InterruptedException {
        byTopology.values().removeIf(findings -> changed.stream().anyMatch(findings::dependsOn));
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

    private void checkTopologyOf(Path file, EditorSnapshot files, Map<Path, Findings> needed)
            throws InterruptedException {
        Inspection search = new Inspection(files.unsavedTexts());
        Optional<Path> home = search.run(() -> roots.homeOf(file));
        Path directory = home.orElse(file.resolveSibling(""));
        Optional<Path> caller =
                search.run(() -> roots.callerOf(directory, files.buffers().keySet()));
        // An error in the caller can keep it from reading the module.
        boolean isCovered = caller.isPresent()
                && check(caller.get(), file, files, needed).touched().contains(directory);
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

    /** A changed file comes last, so a client that waits for its version has the others by then. */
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
            boolean isNeeded = buffer != null || !now.getDiagnostics().isEmpty();
            if (isNeeded ? !now.equals(before) : before != null) {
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
