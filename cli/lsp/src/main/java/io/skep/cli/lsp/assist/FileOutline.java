package io.skep.cli.lsp.assist;

import io.skep.cli.lsp.assist.sketch.BlockSketch;
import io.skep.cli.lsp.assist.sketch.FieldSketch;
import io.skep.cli.lsp.assist.sketch.FileSketch;
import io.skep.cli.lsp.assist.sketch.ItemSketch;
import io.skep.cli.lsp.assist.sketch.WordSketch;
import io.skep.cli.lsp.document.TextDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.eclipse.lsp4j.DocumentSymbol;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.SymbolInformation;
import org.eclipse.lsp4j.SymbolKind;
import org.eclipse.lsp4j.jsonrpc.messages.Either;

/** Lists the blocks and fields of a file. It has names only, because a value may be a secret. */
record FileOutline(EditorFeatures features, String uri) {

    /** Returns a tree, or a flat list if the editor takes no other. */
    List<Either<SymbolInformation, DocumentSymbol>> of(FileSketch file) {
        List<DocumentSymbol> tree = symbols(file.items(), file.document());
        return features.takesNestedSymbols()
                ? tree.stream()
                        .map(Either::<SymbolInformation, DocumentSymbol>forRight)
                        .toList()
                : flatten(tree, "").stream()
                        .map(Either::<SymbolInformation, DocumentSymbol>forLeft)
                        .toList();
    }

    @SuppressWarnings("deprecation") // The protocol has no other form for such an editor.
    private List<SymbolInformation> flatten(List<DocumentSymbol> symbols, String container) {
        List<SymbolInformation> flat = new ArrayList<>();
        for (DocumentSymbol symbol : symbols) {
            flat.add(new SymbolInformation(
                    symbol.getName(), symbol.getKind(), new Location(uri, symbol.getRange()), container));
            flat.addAll(flatten(Objects.requireNonNullElse(symbol.getChildren(), List.of()), symbol.getName()));
        }
        return flat;
    }

    private List<DocumentSymbol> symbols(List<ItemSketch> items, TextDocument document) {
        List<DocumentSymbol> symbols = new ArrayList<>();
        for (ItemSketch item : items) {
            WordSketch name = item.name();
            Range whole = document.rangeOf(name.start(), item.end());
            Range selection = document.rangeOf(name.start(), name.end());
            if (item instanceof FieldSketch) {
                symbols.add(new DocumentSymbol(name.text(), SymbolKind.Field, whole, selection));
            } else if (item instanceof BlockSketch block && block.bodyStart().isPresent()) {
                DocumentSymbol symbol = new DocumentSymbol(header(block), features.kindOfBlocks(), whole, selection);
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
