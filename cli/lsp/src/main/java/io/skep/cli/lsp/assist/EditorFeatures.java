package io.skep.cli.lsp.assist;

import java.util.Optional;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.CodeActionCapabilities;
import org.eclipse.lsp4j.CompletionCapabilities;
import org.eclipse.lsp4j.CompletionItemCapabilities;
import org.eclipse.lsp4j.CompletionItemKind;
import org.eclipse.lsp4j.CompletionItemKindCapabilities;
import org.eclipse.lsp4j.DidChangeWatchedFilesCapabilities;
import org.eclipse.lsp4j.DocumentSymbolCapabilities;
import org.eclipse.lsp4j.SymbolKind;
import org.eclipse.lsp4j.SymbolKindCapabilities;
import org.eclipse.lsp4j.TextDocumentClientCapabilities;
import org.eclipse.lsp4j.WorkspaceClientCapabilities;

/** The optional parts of the protocol that an editor has declared. */
public record EditorFeatures(ClientCapabilities client) {

    /** Returns whether a quick fix may hold its edit. Otherwise it must be a command. */
    public boolean takesCodeActions() {
        return ofDocuments()
                .map(TextDocumentClientCapabilities::getCodeAction)
                .map(CodeActionCapabilities::getCodeActionLiteralSupport)
                .isPresent();
    }

    public boolean appliesEdits() {
        return Optional.ofNullable(client.getWorkspace())
                .map(WorkspaceClientCapabilities::getApplyEdit)
                .orElse(false);
    }

    public boolean watchesFiles() {
        return Optional.ofNullable(client.getWorkspace())
                .map(WorkspaceClientCapabilities::getDidChangeWatchedFiles)
                .map(DidChangeWatchedFilesCapabilities::getDynamicRegistration)
                .orElse(false);
    }

    boolean takesSnippets() {
        return ofDocuments()
                .map(TextDocumentClientCapabilities::getCompletion)
                .map(CompletionCapabilities::getCompletionItem)
                .map(CompletionItemCapabilities::getSnippetSupport)
                .orElse(false);
    }

    boolean takesNestedSymbols() {
        return ofDocuments()
                .map(TextDocumentClientCapabilities::getDocumentSymbol)
                .map(DocumentSymbolCapabilities::getHierarchicalDocumentSymbolSupport)
                .orElse(false);
    }

    /** An editor that lists its kinds copes with any. One that does not knows only those of the first protocol. */
    SymbolKind kindOfBlocks() {
        boolean listsKinds = ofDocuments()
                .map(TextDocumentClientCapabilities::getDocumentSymbol)
                .map(DocumentSymbolCapabilities::getSymbolKind)
                .map(SymbolKindCapabilities::getValueSet)
                .isPresent();
        return listsKinds ? SymbolKind.Struct : SymbolKind.Class;
    }

    /** Returns the closest kind that the editor knows, by the same rule as {@link #kindOfBlocks}. */
    CompletionItemKind closestTo(CompletionItemKind kind) {
        boolean listsKinds = ofDocuments()
                .map(TextDocumentClientCapabilities::getCompletion)
                .map(CompletionCapabilities::getCompletionItemKind)
                .map(CompletionItemKindCapabilities::getValueSet)
                .isPresent();
        if (listsKinds) {
            return kind;
        }
        return switch (kind) {
            case Struct -> CompletionItemKind.Class;
            case EnumMember -> CompletionItemKind.Value;
            case Folder -> CompletionItemKind.File;
            default -> kind;
        };
    }

    private Optional<TextDocumentClientCapabilities> ofDocuments() {
        return Optional.ofNullable(client.getTextDocument());
    }
}
