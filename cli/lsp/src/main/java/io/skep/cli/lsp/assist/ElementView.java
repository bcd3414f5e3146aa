package io.skep.cli.lsp.assist;

import io.skep.cli.lsp.assist.names.LanguageElement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionItemKind;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.InsertTextFormat;
import org.eclipse.lsp4j.MarkupContent;
import org.eclipse.lsp4j.MarkupKind;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.jsonrpc.messages.Either;

/** Presents an element as a completion or a hover, in a form that the editor supports. */
record ElementView(EditorFeatures features) {

    CompletionItem completion(LanguageElement element, Range replaced, boolean needsOnlyName) {
        boolean isSnippet = features.takesSnippets() && !needsOnlyName;
        CompletionItem item = new CompletionItem(element.name());
        item.setKind(features.closestTo(element.kind()));
        item.setDetail(element.detail().replaceAll("\\s+", " "));
        item.setDocumentation(String.join("\n\n", element.documentation()));
        item.setSortText(rank(element.kind()) + element.name());
        item.setInsertTextFormat(isSnippet ? InsertTextFormat.Snippet : InsertTextFormat.PlainText);
        item.setTextEdit(Either.forLeft(new TextEdit(replaced, isSnippet ? element.snippet() : element.name())));
        return item;
    }

    /**
     * Returns the sort rank of a completion. The few values that a field allows come first, and the many functions
     * last.
     */
    private static int rank(CompletionItemKind kind) {
        return switch (kind) {
            case EnumMember, Keyword -> 0;
            case Function -> 2;
            default -> 1;
        };
    }

    /**
     * Returns the hover for an element, as plain text. Its description may come from a third-party module, and in
     * Markdown an editor would follow that module's links and images.
     */
    Hover hover(LanguageElement element, Range word) {
        List<String> paragraphs = new ArrayList<>();
        boolean isSignature = element.kind() == CompletionItemKind.Function;
        paragraphs.add(isSignature ? element.detail() : element.name() + ": " + element.detail());
        paragraphs.addAll(element.documentation());
        return new Hover(new MarkupContent(MarkupKind.PLAINTEXT, String.join("\n\n", paragraphs)), word);
    }
}
