package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.List;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads YAML 1.2 (core schema) with source positions. Reports at most one syntax error, but every duplicate key and
 * invalid template.
 */
final class YamlReader {

    private YamlReader() {}

    static Document read(SourceFile source, Diagnostics diagnostics) {
        SourceRange fileRange = source.range(0, source.text().length());
        Body body = new Body(List.of(), List.of(), fileRange);
        CodePoints offsets = new CodePoints(source.text());
        YamlTree tree = null;
        try {
            tree = new YamlTree(source, offsets, diagnostics);
            body = MappingEntries.toBody(tree.root(), fileRange, diagnostics);
        } catch (MarkedYamlEngineException e) {
            diagnostics.add(YamlErrors.of(e, source));
        } catch (ReaderException e) {
            int offset = offsets.charOffset(e.getPosition());
            diagnostics.error(
                    "Invalid YAML",
                    "The character U+%04X is not allowed in a YAML file.".formatted(e.getCodePoint()),
                    source.range(offset, Math.min(offset + 1, source.text().length())));
        } catch (YamlEngineException e) {
            // Some parser errors carry no position, so use that of the last event.
            int offset = tree == null ? 0 : tree.lastOffset();
            diagnostics.error(
                    "Invalid YAML",
                    "The YAML after this point cannot be parsed. Check the indentation and the quotes.",
                    source.range(offset, offset));
        } catch (YamlComposer.YamlRejectedException e) {
            return new Document(source, body);
        }
        return new Document(source, body);
    }
}
