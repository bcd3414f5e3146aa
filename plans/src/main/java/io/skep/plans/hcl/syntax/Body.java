package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The content of a file or block: its attributes and blocks, each in source order. Attribute names are unique; for a
 * duplicate name, the parser keeps the first definition and reports the others.
 *
 * @param range the range between the braces, or the whole file
 */
public record Body(List<AttributeSyntax> attributes, List<Block> blocks, SourceRange range) {
    public Body {
        attributes = List.copyOf(attributes);
        blocks = List.copyOf(blocks);
    }

    /** Returns the attribute with the given name, if present. */
    public Optional<AttributeSyntax> attribute(String name) {
        for (AttributeSyntax attribute :
                attributes) { // Hot path, run for each name of each block: a stream would dominate the cost.
            if (attribute.name().equals(name)) {
                return Optional.of(attribute);
            }
        }
        return Optional.empty();
    }

    /** Returns all blocks of the given type in source order, as a new list that the caller may modify. */
    public List<Block> blocks(String type) {
        List<Block> matches = new ArrayList<>();
        for (Block block : blocks) {
            if (block.type().equals(type)) {
                matches.add(block);
            }
        }
        return matches;
    }
}
