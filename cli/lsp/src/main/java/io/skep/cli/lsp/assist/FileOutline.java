package io.skep.cli.lsp.assist;

import io.skep.cli.lsp.assist.sketch.BlockSketch;
import io.skep.cli.lsp.assist.sketch.FieldSketch;
import io.skep.cli.lsp.assist.sketch.FileSketch;
import io.skep.cli.lsp.assist.sketch.ItemSketch;
import io.skep.cli.lsp.assist.sketch.WordSketch;
import io.skep.cli.lsp.document.TextDocument;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.lsp4j.DocumentSymbol;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.SymbolKind;

/** Lists the blocks and fields of a file as a tree. It has names only, because a value may be a secret. */
final class FileOutline {
    private FileOutline() {}

    static List<DocumentSymbol> of(FileSketch file) {
        return symbols(file.items(), file.document());
    }

    private static List<DocumentSymbol> symbols(List<ItemSketch> items, TextDocument document) {
        List<DocumentSymbol> symbols = new ArrayList<>();
        for (ItemSketch item : items) {
            WordSketch name = item.name();
            Range whole = document.rangeOf(name.start(), item.end());
            Range selection = document.rangeOf(name.start(), name.end());
            if (item instanceof FieldSketch) {
                symbols.add(new DocumentSymbol(name.text(), SymbolKind.Field, whole, selection));
            } else if (item instanceof BlockSketch block && block.bodyStart().isPresent()) {
                DocumentSymbol symbol = new DocumentSymbol(header(block), SymbolKind.Struct, whole, selection);
                symbol.setChildren(symbols(block.items(), document));
                symbols.add(symbol);
            }
        }
        return symbols;
    }

    private static String header(BlockSketch block) {
        StringBuilder header = new StringBuilder(block.name().text());
        block.labels()
                .forEach(label -> header.append(" \"").append(label.text()).append('"'));
        return header.toString();
    }
}
