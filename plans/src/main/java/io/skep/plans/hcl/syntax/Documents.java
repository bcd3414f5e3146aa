package io.skep.plans.hcl.syntax;

import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.List;
import java.util.Optional;

/**
 * The parsed files of one topology, from which diagnostics quote source lines. The context of a range is the innermost
 * block that encloses it.
 */
public record Documents(List<Document> documents) implements Sources {
    public Documents {
        documents = List.copyOf(documents);
    }

    @Override
    public Optional<SourceFile> file(String name) {
        return documents.stream()
                .map(Document::source)
                .filter(source -> source.name().equals(name))
                .findFirst();
    }

    @Override
    public Optional<String> context(SourceRange range) {
        return documents.stream()
                .flatMap(document -> innermostBlock(document.body(), range).stream())
                .findFirst()
                .map(Block::title);
    }

    private static Optional<Block> innermostBlock(Body body, SourceRange range) {
        Optional<Block> enclosing = body.blocks().stream()
                .filter(block -> block.range().contains(range))
                .findFirst();
        return enclosing.flatMap(block -> innermostBlock(block.body(), range)).or(() -> enclosing);
    }
}
