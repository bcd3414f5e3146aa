package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.PastedText;
import io.skep.plans.text.SourceFile;
import java.util.BitSet;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Finds a no-break space, or its like, where YAML needs a regular one: in the indentation, after a dash, or around a
 * key's colon. YAML takes it for a letter, so the file either fails at a later line, or means something else.
 */
public final class YamlSpaces {
    private static final String BLANK = "\\h\\u200B\\u2060";

    /** Matches a line up to where its value begins. */
    private static final Pattern STRUCTURE =
            Pattern.compile("[_]*+(?:-[_]++)?(?:(?:[\\w./<-]++|\"[^\"]*+\"|'[^']*+')[_]*+:[_]*+)?".replace("_", BLANK));

    private YamlSpaces() {}

    /** Returns an error for the first such space of a file that is valid YAML all the same. */
    public static Optional<Diagnostic> inValidFile(SourceFile source) {
        if (!PastedText.ODD_SPACE.matcher(source.text()).find()) {
            return Optional.empty();
        }
        BitSet quoted = new BitSet();
        return markQuotedText(source, quoted) ? first(source, source.lineCount(), quoted) : Optional.empty();
    }

    /** Returns an error for the first such space up to the line of a syntax error. */
    static Optional<Diagnostic> upTo(SourceFile source, int lastLine) {
        BitSet quoted = new BitSet();
        markQuotedText(source, quoted);
        return first(source, lastLine, quoted);
    }

    private static Optional<Diagnostic> first(SourceFile source, int lastLine, BitSet quoted) {
        for (int line = 1; line <= lastLine; line++) {
            Matcher structure = STRUCTURE.matcher(source.line(line));
            Matcher space = PastedText.ODD_SPACE.matcher(structure.lookingAt() ? structure.group() : "");
            if (space.find() && !quoted.get(source.lineStart(line) + space.start())) {
                return Optional.of(PastedText.oddSpace(source, source.lineStart(line) + space.start()));
            }
        }
        return Optional.empty();
    }

    /** Marks the offsets in quotes and block scalars, up to any syntax error. Returns whether the file has none. */
    private static boolean markQuotedText(SourceFile source, BitSet quoted) {
        CodePoints offsets = new CodePoints(source.text());
        try {
            for (Event event : YamlInput.events(source.name(), source.text())) {
                if (event instanceof ScalarEvent scalar && !scalar.isPlain()) {
                    quoted.set(
                            offsets.charOffset(
                                    scalar.getStartMark().orElseThrow().getIndex()),
                            offsets.charOffset(scalar.getEndMark().orElseThrow().getIndex()));
                }
            }
            return true;
        } catch (YamlEngineException _) {
            // Reading the file reports it.
            return false;
        }
    }
}
