package io.skep.cli.lsp.check;

import io.skep.cli.lsp.document.TextDocument;
import io.skep.plans.text.value.NameSuggester;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.WorkspaceEdit;

/** Turns a diagnostic's "Did you mean" into edits. It offers none unless it finds the text that the suggestion replaces. */
public final class QuickFixes {
    /**
     * Matches "Did you mean X?". It does not match if the next sentence starts with "Write": such a message says that X
     * belongs in another block, so replacing the name in place would not help.
     */
    private static final Pattern QUESTION = Pattern.compile("Did you mean (.+?)\\?(?! Write)(?=\\s|$)");

    private static final Pattern ASSIGNMENT = Pattern.compile("([\\w-]+) = .+");

    /** What a suggestion may replace: a name, a reference with or without its last steps, or a string's content. */
    private static final List<Pattern> WORDS = Stream.of(
                    "[\\p{L}\\w-]+", "(?<![\\w.-])[\\w-]+\\.[\\w-]+", "[^\\s\"',=\\[\\](){}]+")
            .map(Pattern::compile)
            .toList();

    private QuickFixes() {}

    /** Returns the fixes for a diagnostic of the document that the editor calls {@code uri}. */
    public static List<CodeAction> of(Diagnostic diagnostic, TextDocument document, String uri) {
        Matcher question = QUESTION.matcher(diagnostic.getMessage().map(text -> text, markup -> markup.getValue()));
        if (!DirectoryCheck.SOURCE.equals(diagnostic.getSource()) || !question.find()) {
            return List.of();
        }
        String answer = question.group(1);
        List<String> suggestions =
                ASSIGNMENT.matcher(answer).matches() ? List.of(answer) : List.of(answer.split(",? or |, ", -1));
        List<CodeAction> fixes = new ArrayList<>();
        for (String suggestion : suggestions) {
            edit(suggestion, diagnostic.getRange(), document).ifPresent(edit -> {
                CodeAction fix = new CodeAction("Change to " + suggestion);
                fix.setKind(CodeActionKind.QuickFix);
                fix.setDiagnostics(List.of(diagnostic));
                fix.setIsPreferred(suggestions.size() == 1);
                fix.setEdit(new WorkspaceEdit(Map.of(uri, List.of(edit))));
                fixes.add(fix);
            });
        }
        return fixes;
    }

    /**
     * Returns the edit that applies a suggestion. A suggestion of the form {@code name = value} replaces the rest of
     * the line. Any other replaces the first of these that the diagnostic's range has: a word that resembles the
     * suggestion, the whole range if it is one word and the suggestion is unquoted, or the only name in the range.
     */
    private static Optional<TextEdit> edit(String suggestion, Range range, TextDocument document) {
        Matcher assignment = ASSIGNMENT.matcher(suggestion);
        if (assignment.matches()) {
            return replaceLine(assignment.group(1), suggestion, range.getStart().getLine(), document);
        }
        String name = suggestion.replaceFirst("^\"(.*)\"$", "$1");
        int start = document.offsetOf(range.getStart());
        String text = document.text().substring(start, Math.max(start, document.offsetOf(range.getEnd())));
        return misspelling(name, text)
                .map(word -> new TextEdit(document.rangeOf(start + word.start(), start + word.end()), name))
                .or(() -> Optional.of(text)
                        .filter(_ -> name.equals(suggestion) && text.matches("[\\w-]+|\"[\\w-]+\""))
                        .map(_ -> new TextEdit(range, name)))
                .or(() -> onlyName(text)
                        .filter(word -> !word.group().equals(name))
                        .map(word -> new TextEdit(document.rangeOf(start + word.start(), start + word.end()), name)));
    }

    private static Optional<MatchResult> misspelling(String name, String text) {
        return WORDS.stream()
                .flatMap(pattern -> pattern.matcher(text).results())
                .filter(word -> !word.group().equals(name) && word.group().contains(".") == name.contains("."))
                .filter(word ->
                        NameSuggester.closest(word.group(), List.of(name)).isPresent())
                .min(Comparator.comparingInt(word -> Math.abs(word.group().length() - name.length())));
    }

    /**
     * Returns the name in a text that consists of a single name, apart from quotes or a leading dot. This finds a name
     * that does not resemble the suggestion, such as another tool's word for a field.
     */
    private static Optional<MatchResult> onlyName(String text) {
        return text.matches("[.\"]?[\\w-]+\"?")
                ? WORDS.getFirst().matcher(text).results().findFirst()
                : Optional.empty();
    }

    private static Optional<TextEdit> replaceLine(String name, String replacement, int line, TextDocument document) {
        int start = document.offsetOf(new Position(line, 0));
        int end = document.offsetOf(new Position(line, Integer.MAX_VALUE));
        String text = document.text().substring(start, end);
        return text.stripLeading().startsWith(name) && !replacement.contains("...")
                ? Optional.of(new TextEdit(document.rangeOf(start + text.indexOf(name), end), replacement))
                : Optional.empty();
    }
}
