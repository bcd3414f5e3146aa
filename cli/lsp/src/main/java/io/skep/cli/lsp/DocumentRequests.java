package io.skep.cli.lsp;

import io.skep.cli.context.CommandContext;
import io.skep.cli.lsp.check.BackgroundChecks;
import io.skep.cli.lsp.document.OpenDocuments;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.DidSaveTextDocumentParams;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.TextDocumentSyncKind;
import org.eclipse.lsp4j.TextDocumentSyncOptions;
import org.eclipse.lsp4j.services.TextDocumentService;

/** Answers the messages about one file. It ignores a document whose URI names no local file. */
public final class DocumentRequests implements TextDocumentService {
    private final CommandContext context;
    private final OpenDocuments documents;
    private final BackgroundChecks checks;

    DocumentRequests(CommandContext context, OpenDocuments documents, BackgroundChecks checks) {
        this.context = context;
        this.documents = documents;
        this.checks = checks;
    }

    ServerCapabilities capabilities() {
        TextDocumentSyncOptions sync = new TextDocumentSyncOptions();
        sync.setOpenClose(true);
        sync.setChange(TextDocumentSyncKind.Incremental);
        sync.setSave(true);
        ServerCapabilities capabilities = new ServerCapabilities();
        capabilities.setTextDocumentSync(sync);
        return capabilities;
    }

    @Override
    public void didOpen(DidOpenTextDocumentParams params) {
        documents.open(params.getTextDocument()).ifPresent(checks::changed);
    }

    @Override
    public void didChange(DidChangeTextDocumentParams params) {
        documents.change(params.getTextDocument(), params.getContentChanges()).ifPresent(checks::changed);
    }

    @Override
    public void didSave(DidSaveTextDocumentParams params) {
        OpenDocuments.pathOf(params.getTextDocument().getUri()).ifPresent(checks::changed);
    }

    @Override
    public void didClose(DidCloseTextDocumentParams params) {
        documents.close(params.getTextDocument().getUri()).ifPresent(checks::changed);
    }
}
