package io.skep.cli.lsp.assist.names;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CompletionItemKind;
import org.eclipse.lsp4j.Location;

/**
 * Something that a name in a file can mean, such as a field, a function or a variable.
 *
 * @param detail a few words, such as its type
 * @param documentation paragraphs of plain text
 * @param snippet what to insert for it, in the protocol's syntax for snippets
 */
public record LanguageElement(
        String name,
        CompletionItemKind kind,
        String detail,
        List<String> documentation,
        String snippet,
        Optional<Location> declaration) {

    /** Creates an element that is inserted as its name, and is declared nowhere. */
    static LanguageElement of(String name, CompletionItemKind kind, String detail, String... paragraphs) {
        List<String> documentation =
                Stream.of(paragraphs).filter(paragraph -> !paragraph.isBlank()).toList();
        return new LanguageElement(name, kind, detail, documentation, escape(name), Optional.empty());
    }

    LanguageElement insertedAs(String newSnippet) {
        return new LanguageElement(name, kind, detail, documentation, newSnippet, declaration);
    }

    LanguageElement declaredAt(Optional<Location> location) {
        return new LanguageElement(name, kind, detail, documentation, snippet, location);
    }

    /** Returns the same element as the name of a field, which is inserted with its equals sign. */
    LanguageElement asField() {
        return new LanguageElement(
                name, CompletionItemKind.Field, detail, documentation, escape(name) + " = ", declaration);
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\").replace("$", "\\$");
    }
}
