package io.skep.cli.lsp.assist.sketch;

import io.skep.cli.lsp.assist.sketch.CursorTarget.OnObjectKey;
import io.skep.cli.lsp.assist.sketch.CursorTarget.OnReference;
import io.skep.cli.lsp.assist.sketch.CursorTarget.OnString;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds what the cursor is on in the value of a field, from the tokens before the cursor. Token 0 is the field's equals
 * sign, so the value starts at token 1.
 */
final class ValueScanner {
    /** The functions whose arguments have the same shape as their result. */
    private static final Set<String> SHAPE_KEEPING_FUNCTIONS = Set.of("merge", "concat", "tomap", "tolist", "toset");

    private final String text;
    private final FieldSketch field;
    private final List<Token> tokens;
    private final int offset;

    ValueScanner(String text, FieldSketch field, int offset) {
        this.text = text;
        this.field = field;
        this.tokens = field.tokens();
        this.offset = offset;
    }

    Optional<CursorTarget> target() {
        int next = firstTokenNotPassed();
        if (next == 0) {
            return Optional.empty();
        }
        Deque<Integer> open = openBefore(next);
        TokenKind innermost = open.isEmpty() ? TokenKind.ASSIGN : kindAt(open.getFirst());
        return switch (innermost) {
            case HEREDOC_OPEN -> Optional.empty();
            case QUOTE_OPEN -> plainString(open.pop(), open);
            case BRACE_OPEN -> isObjectKey(open.getFirst(), next) ? objectKey(next, open) : reference(next, open);
            default -> reference(next, open);
        };
    }

    /** Returns whether the value is complete, and a space separates the cursor from it. */
    boolean isBehindValue() {
        Token last = tokens.getLast();
        return last.end() < offset
                && SketchReader.endsOperand(last.kind())
                && openBefore(tokens.size()).isEmpty();
    }

    /**
     * Returns the index of the first token that the cursor has not passed. Two kinds of token are not passed although
     * they end at the cursor: a name, which the user may still be typing, and an empty token, which the lexer made up
     * to close a string.
     */
    private int firstTokenNotPassed() {
        for (int index = 0; index < tokens.size(); index++) {
            Token token = tokens.get(index);
            boolean mayGrow = token.kind() == TokenKind.NAME || token.start() == token.end();
            if (token.end() > offset || (token.end() == offset && mayGrow)) {
                return index;
            }
        }
        return tokens.size();
    }

    /** Returns the indexes of the opening tokens that are not closed before an index, innermost first. */
    private Deque<Integer> openBefore(int limit) {
        Deque<Integer> open = new ArrayDeque<>();
        for (int index = 0; index < limit; index++) {
            if (kindAt(index).isOpening()) {
                open.push(index);
            } else if (kindAt(index).isClosing()) {
                open.poll();
            }
        }
        return open;
    }

    /**
     * Returns the string that opens at token {@code quote}, if it has no template and is the field's value or an
     * element of its list.
     */
    private Optional<CursorTarget> plainString(int quote, Deque<Integer> open) {
        int closing = kindAt(quote + 1) == TokenKind.TEXT ? quote + 2 : quote + 1;
        if (kindAt(closing) != TokenKind.QUOTE_CLOSE || !startsValue(quote, open)) {
            return Optional.empty();
        }
        int start = tokens.get(quote).end();
        // An unclosed string runs to the end of the line. End the word at the cursor then, so that a completion does
        // not replace the rest of the line.
        int end = textAt(closing).isEmpty() ? offset : tokens.get(closing).start();
        return Optional.of(new OnString(new WordSketch(text.substring(start, end), start, end), field));
    }

    /**
     * Returns whether the token at an index starts the field's value or, if that value is a list, one of its elements.
     */
    private boolean startsValue(int index, Deque<Integer> open) {
        int previous = index - 1;
        while (kindAt(previous) == TokenKind.NEWLINE) {
            previous--;
        }
        boolean isInOuterList = open.size() == 1 && open.getFirst() == 1 && kindAt(1) == TokenKind.BRACKET_OPEN;
        return previous == 0 || (isInOuterList && (previous == 1 || kindAt(previous) == TokenKind.COMMA));
    }

    /** Returns whether the token at an index starts an entry of the object that opens at token {@code brace}. */
    private boolean isObjectKey(int brace, int index) {
        int first = brace + 1;
        while (kindAt(first) == TokenKind.NEWLINE) {
            first++;
        }
        boolean startsEntry =
                index - 1 == brace || kindAt(index - 1) == TokenKind.NEWLINE || kindAt(index - 1) == TokenKind.COMMA;
        return startsEntry && !textAt(first).equals("for");
    }

    private Optional<CursorTarget> objectKey(int index, Deque<Integer> open) {
        int brace = open.pop();
        List<String> path = new ArrayList<>();
        int inner = brace;
        for (int outer : open) {
            if (kindAt(outer) == TokenKind.BRACE_OPEN) {
                path.addFirst(keysOf(outer).headMap(inner).values().stream().reduce("", (_, later) -> later));
            } else if (kindAt(outer) == TokenKind.BRACKET_OPEN) {
                path.addFirst("");
            } else if (kindAt(outer - 1) == TokenKind.NAME && !SHAPE_KEEPING_FUNCTIONS.contains(textAt(outer - 1))) {
                return Optional.empty();
            }
            inner = outer;
        }
        SortedMap<Integer, String> keys = keysOf(brace);
        boolean isAlone = !isOnName(index) || !keys.containsKey(index);
        if (!isAlone) {
            keys.remove(index);
        }
        return Optional.of(new OnObjectKey(wordAt(index), field, path, List.copyOf(keys.values()), isAlone));
    }

    /** Returns the keys of the object that opens at token {@code brace}, by the index of their first token. */
    private SortedMap<Integer, String> keysOf(int brace) {
        SortedMap<Integer, String> keys = new TreeMap<>();
        int depth = 0;
        int entryStart = brace + 1;
        for (int index = entryStart; index < tokens.size() && depth >= 0; index++) {
            TokenKind kind = kindAt(index);
            if (kind.isOpening()) {
                depth++;
            } else if (kind.isClosing()) {
                depth--;
            } else if (depth == 0 && (kind == TokenKind.NEWLINE || kind == TokenKind.COMMA)) {
                entryStart = index + 1;
            } else if (depth == 0 && (kind == TokenKind.ASSIGN || kind == TokenKind.COLON)) {
                keys.put(entryStart, textAt(kindAt(entryStart) == TokenKind.QUOTE_OPEN ? entryStart + 1 : entryStart));
            }
        }
        return keys;
    }

    private boolean isOnName(int index) {
        return kindAt(index) == TokenKind.NAME && tokens.get(index).start() <= offset;
    }

    private WordSketch wordAt(int index) {
        return isOnName(index)
                ? new WordSketch(
                        textAt(index),
                        tokens.get(index).start(),
                        tokens.get(index).end())
                : WordSketch.emptyAt(offset);
    }

    private Optional<CursorTarget> reference(int index, Deque<Integer> open) {
        boolean isOnName = isOnName(index);
        if (!isOnName && followsOperand(index)) {
            return Optional.empty();
        }
        WordSketch word = wordAt(index);
        boolean isIndexed = kindAt(index - 1) == TokenKind.DOT && kindAt(index - 2) != TokenKind.NAME;
        boolean isCalled = isOnName && kindAt(index + 1) == TokenKind.PARENTHESIS_OPEN;
        return qualifiersBefore(index)
                .map(qualifiers -> new OnReference(
                        word,
                        field,
                        qualifiers,
                        isIndexed,
                        isCalled,
                        startsValue(index, open),
                        loopVariablesBefore(index)));
    }

    private boolean followsOperand(int index) {
        boolean isKeyword = List.of("in", "if").contains(textAt(index - 1));
        return SketchReader.endsOperand(kindAt(index - 1)) && !isKeyword;
    }

    /**
     * Returns the names before a word: {@code host} and {@code web} after {@code host.web[0].}, and an empty list if no
     * dot precedes the word. Returns an empty optional if the chain does not start with a name, as in {@code f().}.
     */
    private Optional<List<String>> qualifiersBefore(int wordIndex) {
        Deque<String> names = new ArrayDeque<>();
        int index = wordIndex - 1;
        while (kindAt(index) == TokenKind.DOT) {
            index = skipIndexesBackward(index - 1);
            if (kindAt(index) != TokenKind.NAME) {
                return Optional.empty();
            }
            names.addFirst(textAt(index));
            index--;
        }
        return Optional.of(List.copyOf(names));
    }

    /** Skips any of {@code [key]}, {@code .0} and {@code .*} that end at an index. */
    private int skipIndexesBackward(int last) {
        int index = last;
        int depth = 0;
        while (index > 0) {
            boolean isDottedIndex = kindAt(index - 1) == TokenKind.DOT && kindAt(index) != TokenKind.NAME;
            if (kindAt(index) == TokenKind.BRACKET_CLOSE) {
                depth++;
            } else if (depth > 0) {
                depth -= kindAt(index) == TokenKind.BRACKET_OPEN ? 1 : 0;
            } else if (isDottedIndex) {
                index--;
            } else {
                break;
            }
            index--;
        }
        return index;
    }

    private List<String> loopVariablesBefore(int limit) {
        List<String> names = new ArrayList<>();
        for (int index = 0; index + 1 < limit; index++) {
            if (kindAt(index) == TokenKind.NAME && textAt(index).equals("for") && kindAt(index + 1) == TokenKind.NAME) {
                names.add(textAt(index + 1));
                if (kindAt(index + 2) == TokenKind.COMMA && kindAt(index + 3) == TokenKind.NAME) {
                    names.add(textAt(index + 3));
                }
            }
        }
        return names;
    }

    private TokenKind kindAt(int index) {
        return index >= 0 && index < tokens.size() ? tokens.get(index).kind() : TokenKind.END;
    }

    private String textAt(int index) {
        return kindAt(index) == TokenKind.END
                ? ""
                : text.substring(tokens.get(index).start(), tokens.get(index).end());
    }
}
