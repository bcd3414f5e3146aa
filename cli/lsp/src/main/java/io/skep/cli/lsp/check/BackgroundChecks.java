package io.skep.cli.lsp.check;

import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.lsp.document.OpenDocuments;
import io.skep.plans.core.config.files.TopologyFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.eclipse.lsp4j.services.LanguageClient;

/**
 * Validates the topologies of the editor's open files on a background thread. A check starts as soon as a file changes.
 * All changes that arrive during a check are handled together by the next check.
 */
public final class BackgroundChecks {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final CommandContext context;
    private final OpenDocuments documents;
    private final TopologyRoots roots;
    private final BlockingQueue<FileChange> changes = new LinkedBlockingQueue<>();
    private Optional<Thread> worker = Optional.empty();

    /**
     * A changed file. {@code isEdit} is true if the user typed in it, and false if it was opened, closed or written.
     */
    private record FileChange(Path file, boolean isEdit) {}

    public BackgroundChecks(CommandContext session, OpenDocuments documents) {
        // Create the components once, so that all checks share them.
        Components components = session.components().get();
        this.context = new CommandContext(
                session.in(),
                session.out(),
                session.err(),
                session.environment(),
                session.terminal(),
                session.clock(),
                () -> components);
        this.documents = documents;
        this.roots = new TopologyRoots(context);
    }

    public void start(LanguageClient editor) {
        PublishedDiagnostics published = new PublishedDiagnostics(context, roots, editor);
        worker = Optional.of(Thread.ofPlatform().daemon().name("checks").start(() -> work(published)));
    }

    public void stop() {
        worker.ifPresent(Thread::interrupt);
    }

    /** Sets the folders in which a module's caller is looked for. */
    public void setWorkspace(List<Path> folders) {
        roots.setWorkspace(folders);
    }

    /** Notes that the user has typed in a file. */
    public void edited(Path file) {
        changes.add(new FileChange(file, /* isEdit= */ true));
    }

    /** Notes that a file was opened or closed, or has changed on disk. */
    public void changed(Path file) {
        changes.add(new FileChange(file, /* isEdit= */ false));
    }

    private void work(PublishedDiagnostics published) {
        try {
            while (true) {
                List<FileChange> batch = new ArrayList<>(awaitChanges(published));
                changes.drainTo(batch);
                SequencedSet<Path> files = new LinkedHashSet<>();
                batch.forEach(change -> files.addLast(change.file()));
                // A source file that was opened, closed or written may change which topology calls a module. Searching
                // again is too slow for every keystroke, so typing does not count.
                if (batch.stream().anyMatch(change -> !change.isEdit() && TopologyFiles.mayBeSource(change.file()))) {
                    roots.forget();
                }
                published.update(files, documents.snapshot());
            }
        } catch (InterruptedException _) {
            // The session has ended.
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits until the editor reports a change, or one is found on disk. Some editors watch no files, such as Neovim on
     * Linux, and the others watch only their workspace.
     */
    private List<FileChange> awaitChanges(PublishedDiagnostics published) throws InterruptedException {
        while (true) {
            FileChange reported = changes.poll(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            if (reported != null) {
                return List.of(reported);
            }
            List<Path> found = published.changedOnDisk();
            if (!found.isEmpty()) {
                return found.stream()
                        .map(file -> new FileChange(file, /* isEdit= */ false))
                        .toList();
            }
        }
    }
}
