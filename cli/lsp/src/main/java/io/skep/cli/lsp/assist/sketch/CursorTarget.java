package io.skep.cli.lsp.assist.sketch;

import java.util.List;

/** What the cursor is on. In the examples, {@code |} is the cursor. */
public sealed interface CursorTarget {
    /** Returns the word under the cursor, which is empty if none has been typed. */
    WordSketch word();

    /**
     * The start of a field or block: {@code repl|}.
     *
     * @param isAlone whether the rest of the item is yet to be typed
     */
    record OnItemName(WordSketch word, boolean isAlone) implements CursorTarget {}

    /** The first label of a block: {@code driver "a|"} or {@code driver |}. */
    record OnLabel(WordSketch word, BlockSketch block, boolean isQuoted) implements CursorTarget {}

    /** A string without a template that is a field's value, or an element of its list: {@code role = "man|"}. */
    record OnString(WordSketch word, FieldSketch field) implements CursorTarget {}

    /**
     * The start of an object's entry: <code>sites = { "a.org" = { po| } }</code>.
     *
     * @param path the keys that lead from the field's value to the object, with an empty one for a list's element
     * @param otherKeys the keys that the object has already
     * @param isAlone whether the rest of the entry is yet to be typed
     */
    record OnObjectKey(WordSketch word, FieldSketch field, List<String> path, List<String> otherKeys, boolean isAlone)
            implements CursorTarget {}

    /**
     * A name in an expression. For {@code host.web[0].add|}, the qualifiers are {@code host} and {@code web}.
     *
     * @param isIndexed whether an index or a splat follows the last qualifier
     * @param isCalled whether a parenthesis follows the word
     * @param startsValue whether nothing but the brackets and earlier elements of a list precedes the word
     * @param loopVariables the names that {@code for} has introduced before the word
     */
    record OnReference(
            WordSketch word,
            FieldSketch field,
            List<String> qualifiers,
            boolean isIndexed,
            boolean isCalled,
            boolean startsValue,
            List<String> loopVariables)
            implements CursorTarget {}
}
