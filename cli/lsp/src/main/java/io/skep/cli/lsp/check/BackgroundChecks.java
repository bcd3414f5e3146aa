package io.skep.cli.lsp.check;

import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.lsp.document.OpenDocuments;
import io.skep.plans.core.config.files.TopologyFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.eclipse.lsp4j.services.LanguageClient;

/**
 * Checks topologies on a thread of its own. A check starts as soon as a file has changed, and the changes that arrive
 * meanwhile share the next one.
 */
public final class BackgroundChecks {
    private final CommandContext context;
    private final OpenDocuments documents;
    private final TopologyRoots roots;
    private final BlockingQueue<FileChange> changes = new LinkedBlockingQueue<>();
    private Optional<Thread> worker = Optional.empty();

    private record FileChange(Path file, boolean isEdit) {}

    public BackgroundChecks(CommandContext session, OpenDocuments documents) {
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
        changes.add(new FileChange(file, true));
    }

    /** Notes that a file was opened or closed, or has changed on disk. */
    public void changed(Path file) {
        changes.add(new FileChange(file, false));
    }

    private void work(PublishedDiagnostics published) {
        try {
            while (true) {
                List<FileChange> batch = new ArrayList<>(List.of(changes.take()));
                changes.drainTo(batch);
                SequencedSet<Path> files = new LinkedHashSet<>();
                batch.forEach(change -> files.addLast(change.file()));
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
}
