package io.skep.cli.lsp.assist.sketch;

import io.skep.cli.lsp.document.TextDocument;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.text.SourceFile;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.eclipse.lsp4j.Location;

/**
 * An outline of a file's blocks and fields that tolerates syntax errors. The parser drops an incomplete block or field,
 * but that is exactly what the user is typing and needs help with. So a sketch is built from the tokens, and keeps the
 * incomplete parts.
 *
 * @param isBalanced whether every bracket and brace is closed, so that the structure is certain
 */
public record FileSketch(TextDocument document, List<ItemSketch> items, List<Token> comments, boolean isBalanced) {

    /** Sketches any text. */
    public static FileSketch of(TextDocument document) {
        List<Token> all = tokenize(document.text());
        List<Token> comments =
                all.stream().filter(token -> token.kind() == TokenKind.COMMENT).toList();
        List<Token> code =
                all.stream().filter(token -> token.kind() != TokenKind.COMMENT).toList();
        boolean isBalanced = areBalanced(code);
        List<ItemSketch> items = new SketchReader(document.text(), code, isBalanced).readFile();
        return new FileSketch(document, items, comments, isBalanced);
    }

    /** Returns the top-level blocks of a type. */
    public List<BlockSketch> blocks(String type) {
        return items.stream()
                .filter(item -> item instanceof BlockSketch && item.isNamed(type))
                .map(BlockSketch.class::cast)
                .toList();
    }

    public Location locationOf(WordSketch word) {
        return new Location(document.path().toUri().toString(), document.rangeOf(word.start(), word.end()));
    }

    private static List<Token> tokenize(String text) {
        SourceFile source = new SourceFile("", text);
        // The lexer's offsets start after a byte order mark, but the editor counts the mark, so shift the tokens.
        int shift = text.length() - source.text().length();
        return HclSyntax.tokens(source, new Diagnostics()).stream()
                .map(token -> new Token(token.kind(), token.start() + shift, token.end() + shift))
                .toList();
    }

    private static boolean areBalanced(List<Token> tokens) {
        Deque<TokenKind> open = new ArrayDeque<>();
        for (Token token : tokens) {
            if (token.kind().isOpening()) {
                open.push(token.kind());
            } else if (token.kind().isClosing() && (open.isEmpty() || !SketchReader.closes(token, open.pop()))) {
                return false;
            }
        }
        return open.isEmpty();
    }
}
