package io.skep.cli.lsp;

import io.skep.cli.context.CommandContext;
import io.skep.cli.lsp.assist.EditorAssistant;
import io.skep.cli.lsp.assist.EditorFeatures;
import io.skep.cli.lsp.check.BackgroundChecks;
import io.skep.cli.lsp.check.QuickFixes;
import io.skep.cli.lsp.document.OpenDocuments;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.CodeActionOptions;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.Command;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionList;
import org.eclipse.lsp4j.CompletionOptions;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.DefinitionParams;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.DidSaveTextDocumentParams;
import org.eclipse.lsp4j.DocumentFormattingParams;
import org.eclipse.lsp4j.DocumentRangeFormattingParams;
import org.eclipse.lsp4j.DocumentSymbol;
import org.eclipse.lsp4j.DocumentSymbolParams;
import org.eclipse.lsp4j.ExecuteCommandOptions;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.LocationLink;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.SymbolInformation;
import org.eclipse.lsp4j.TextDocumentSyncKind;
import org.eclipse.lsp4j.TextDocumentSyncOptions;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;
import org.eclipse.lsp4j.services.TextDocumentService;

/** Answers the editor's messages about a single file. A document whose URI names no local file is ignored. */
public final class DocumentRequests implements TextDocumentService {
    private final CommandContext context;
    private final OpenDocuments documents;
    private final BackgroundChecks checks;
    private final FixCommands fixCommands;
    private EditorFeatures features = new EditorFeatures(new ClientCapabilities());
    private Optional<EditorAssistant> assistant = Optional.empty();

    DocumentRequests(
            CommandContext context, OpenDocuments documents, BackgroundChecks checks, FixCommands fixCommands) {
        this.context = context;
        this.documents = documents;
        this.checks = checks;
        this.fixCommands = fixCommands;
    }

    /**
     * Records which features the editor supports. The editor sends them in {@code initialize}, before any other
     * request.
     */
    void adaptTo(EditorFeatures supported) {
        features = supported;
        assistant = Optional.of(new EditorAssistant(context.components().get().blocks(), documents, features));
    }

    ServerCapabilities capabilities() {
        TextDocumentSyncOptions sync = new TextDocumentSyncOptions();
        sync.setOpenClose(true);
        sync.setChange(TextDocumentSyncKind.Incremental);
        sync.setSave(true);
        ServerCapabilities capabilities = new ServerCapabilities();
        capabilities.setTextDocumentSync(sync);
        if (features.takesCodeActions()) {
            capabilities.setCodeActionProvider(new CodeActionOptions(List.of(CodeActionKind.QuickFix)));
        } else if (features.appliesEdits()) {
            capabilities.setCodeActionProvider(true);
            capabilities.setExecuteCommandProvider(new ExecuteCommandOptions(List.of(FixCommands.NAME)));
        }
        capabilities.setCompletionProvider(new CompletionOptions(false, EditorAssistant.TRIGGER_CHARACTERS));
        capabilities.setHoverProvider(true);
        capabilities.setDefinitionProvider(true);
        capabilities.setDocumentSymbolProvider(true);
        capabilities.setDocumentFormattingProvider(true);
        capabilities.setDocumentRangeFormattingProvider(true);
        return capabilities;
    }

    @Override
    public CompletableFuture<List<Either<Command, CodeAction>>> codeAction(CodeActionParams params) {
        String uri = params.getTextDocument().getUri();
        return CompletableFuture.completedFuture(OpenDocuments.pathOf(uri).flatMap(documents::find).stream()
                .flatMap(document -> params.getContext().getDiagnostics().stream()
                        .flatMap(diagnostic -> QuickFixes.of(diagnostic, document, uri).stream()))
                .map(this::inSupportedForm)
                .toList());
    }

    private Either<Command, CodeAction> inSupportedForm(CodeAction fix) {
        return features.takesCodeActions() ? Either.forRight(fix) : Either.forLeft(fixCommands.offer(fix));
    }

    @Override
    public void didOpen(DidOpenTextDocumentParams params) {
        documents.open(params.getTextDocument()).ifPresent(checks::changed);
    }

    @Override
    public void didChange(DidChangeTextDocumentParams params) {
        fixCommands.withdraw();
        documents.change(params.getTextDocument(), params.getContentChanges()).ifPresent(checks::edited);
    }

    @Override
    public void didSave(DidSaveTextDocumentParams params) {
        OpenDocuments.pathOf(params.getTextDocument().getUri()).ifPresent(checks::changed);
    }

    @Override
    public void didClose(DidCloseTextDocumentParams params) {
        fixCommands.withdraw();
        documents.close(params.getTextDocument().getUri()).ifPresent(checks::changed);
    }

    @Override
    public CompletableFuture<Either<List<CompletionItem>, CompletionList>> completion(CompletionParams params) {
        return CompletableFuture.completedFuture(Either.forLeft(assistant().complete(params)));
    }

    /** Answers with null if there is nothing to show, as the protocol requires. */
    @Override
    public CompletableFuture<Hover> hover(HoverParams params) {
        return CompletableFuture.completedFuture(assistant().hover(params).orElse(null));
    }

    @Override
    public CompletableFuture<Either<List<? extends Location>, List<? extends LocationLink>>> definition(
            DefinitionParams params) {
        return CompletableFuture.completedFuture(Either.forLeft(assistant().definition(params)));
    }

    @Override
    public CompletableFuture<List<Either<SymbolInformation, DocumentSymbol>>> documentSymbol(
            DocumentSymbolParams params) {
        return CompletableFuture.completedFuture(assistant().outline(params.getTextDocument()));
    }

    @Override
    public CompletableFuture<List<? extends TextEdit>> formatting(DocumentFormattingParams params) {
        return CompletableFuture.completedFuture(assistant().format(params.getTextDocument()));
    }

    @Override
    public CompletableFuture<List<? extends TextEdit>> rangeFormatting(DocumentRangeFormattingParams params) {
        return CompletableFuture.completedFuture(assistant().formatLines(params.getTextDocument(), params.getRange()));
    }

    private EditorAssistant assistant() {
        return assistant.orElseThrow(() -> new ResponseErrorException(
                new ResponseError(ResponseErrorCode.ServerNotInitialized, "Send the initialize request first.", null)));
    }
}
