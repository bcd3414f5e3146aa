package io.skep.cli.lsp.check;

import io.skep.cli.context.CommandContext;
import io.skep.cli.lsp.document.OpenDocuments;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.text.SourceFile;
import java.nio.file.Path;
import java.util.Optional;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.services.LanguageClient;

/** Publishes the syntax errors of a file that has changed. */
public final class BackgroundChecks {
    private final OpenDocuments documents;
    private Optional<LanguageClient> editor = Optional.empty();

    public BackgroundChecks(CommandContext context, OpenDocuments documents) {
        this.documents = documents;
    }

    public void start(LanguageClient client) {
        editor = Optional.of(client);
    }

    public void stop() throws InterruptedException {
        editor = Optional.empty();
    }

    public void changed(Path file) {
        OpenDocuments.Buffer buffer = documents.snapshot().get(file);
        if (buffer == null) {
            return;
        }
        Diagnostics found = new Diagnostics();
        HclSyntax.parseHcl(new SourceFile(file.toString(), buffer.document().text()), found);
        editor.orElseThrow()
                .publishDiagnostics(new PublishDiagnosticsParams(
                        buffer.uri(),
                        found.list().stream()
                                .flatMap(each -> each.subject().stream()
                                        .map(range -> new Diagnostic(
                                                buffer.document()
                                                        .rangeOf(
                                                                range.start().offset(),
                                                                range.end().offset()),
                                                each.summary())))
                                .toList(),
                        buffer.version()));
    }
}
