package io.skep.plans.hcl.format;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.SourceFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
        Alignment.apply(lines);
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
}
