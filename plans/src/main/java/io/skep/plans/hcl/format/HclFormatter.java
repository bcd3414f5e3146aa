package io.skep.plans.hcl.format;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.SourceFile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Formats an HCL file. Only the whitespace between tokens changes; tokens, comments, blank lines and the content of
 * strings and heredocs are preserved. Formatting is idempotent and takes linear time. Thread-safe.
 */
public final class HclFormatter {
    private HclFormatter() {}

    /**
     * Returns the formatted text without a byte order mark. If the file has syntax errors, adds them to the diagnostics
     * and returns empty.
     */
    public static Optional<String> format(SourceFile source, Diagnostics diagnostics) {
        Diagnostics parseDiagnostics = new Diagnostics();
        Body body = HclSyntax.parseHcl(source, parseDiagnostics).body();
        diagnostics.addAll(parseDiagnostics);
        return parseDiagnostics.hasErrors() ? Optional.empty() : Optional.of(formatParsed(source, body));
    }

    private static String formatParsed(SourceFile source, Body body) {
        Set<Integer> laterItemStarts = new HashSet<>();
        collectLaterItemStarts(body, laterItemStarts);
        List<FormatToken> tokens = new ArrayList<>();
        for (Token token : HclSyntax.tokens(source, new Diagnostics())) {
            boolean startsLaterItem = token.kind() == TokenKind.NAME && laterItemStarts.contains(token.start());
            tokens.add(new FormatToken(
                    token.kind(), source.text().substring(token.start(), token.end()), startsLaterItem));
        }
        List<FormatLine> lines = FormatLine.of(tokens);
        Indentation.apply(lines);
        lines.forEach(Spacing::apply);
        alignLines(lines);
        StringBuilder out = new StringBuilder(source.text().length());
        tokens.forEach(token -> token.print(out));
        return out.toString();
    }

    /** Collects the start offsets of all attributes and blocks that are not the first in their body. */
    private static void collectLaterItemStarts(Body body, Set<Integer> starts) {
        int first = Integer.MAX_VALUE;
        List<Integer> itemStarts = new ArrayList<>();
        for (AttributeSyntax attribute : body.attributes()) {
            itemStarts.add(attribute.range().start().offset());
        }
        for (Block block : body.blocks()) {
            itemStarts.add(block.range().start().offset());
            collectLaterItemStarts(block.body(), starts);
        }
        for (int start : itemStarts) {
            first = Math.min(first, start);
        }
        int firstStart = first;
        itemStarts.stream().filter(start -> start != firstStart).forEach(starts::add);
    }

    /** Vertically aligns the equals signs, and then the trailing comments, of consecutive lines. */
    private static void alignLines(List<FormatLine> lines) {
        align(lines, FormatLine::assignment, line -> FormatToken.columns(line.lead()));
        align(
                lines,
                FormatLine::comment,
                line -> FormatToken.columns(line.lead()) + FormatToken.columns(line.assignment()));
    }

    private static void align(
            List<FormatLine> lines,
            Function<FormatLine, List<FormatToken>> part,
            ToIntFunction<FormatLine> columnsBefore) {
        int start = 0;
        for (int index = 0; index <= lines.size(); index++) {
            if (index == lines.size() || part.apply(lines.get(index)).isEmpty()) {
                alignGroup(lines.subList(start, index), part, columnsBefore);
                start = index + 1;
            }
        }
    }

    private static void alignGroup(
            List<FormatLine> lines,
            Function<FormatLine, List<FormatToken>> part,
            ToIntFunction<FormatLine> columnsBefore) {
        int widest = lines.stream().mapToInt(columnsBefore).max().orElse(0);
        for (FormatLine line : lines) {
            part.apply(line).getFirst().setSpacesBefore(widest - columnsBefore.applyAsInt(line) + 1);
        }
    }

    /**
     * Indents each line by two spaces for every earlier line that opened more brackets than it closed. Several brackets
     * opened on one line form a single indentation level, which ends when all of them are closed.
     */
    private static final class Indentation {
        private static final int INDENT_WIDTH = 2;

        /** The number of brackets still open at each indentation level, innermost first. */
        private final Deque<Integer> openBrackets = new ArrayDeque<>();

        private boolean inHeredoc;

        private Indentation() {}

        static void apply(List<FormatLine> lines) {
            Indentation indentation = new Indentation();
            lines.forEach(indentation::indentLine);
        }

        private void indentLine(FormatLine line) {
            FormatToken first = line.lead().getFirst();
            if (line.isBlank()) {
                first.setSpacesBefore(0);
                return;
            }
            boolean startsInHeredoc = inHeredoc;
            int brackets = 0;
            for (FormatToken token : line.codeTokens().toList()) {
                brackets += token.bracketDelta();
                if (token.is(TokenKind.HEREDOC_OPEN) || token.is(TokenKind.HEREDOC_CLOSE)) {
                    inHeredoc = token.is(TokenKind.HEREDOC_OPEN);
                }
            }
            closeBrackets(-brackets);
            first.setSpacesBefore(startsInHeredoc ? 0 : INDENT_WIDTH * openBrackets.size());
            if (brackets > 0) {
                openBrackets.push(brackets);
            }
        }

        private void closeBrackets(int count) {
            int remaining = count;
            while (remaining > 0 && !openBrackets.isEmpty()) {
                int bracketsAtLevel = openBrackets.pop();
                if (bracketsAtLevel > remaining) {
                    openBrackets.push(bracketsAtLevel - remaining);
                }
                remaining -= bracketsAtLevel;
            }
        }
    }
}
