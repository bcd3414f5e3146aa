package io.skep.cli.command.tools;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.FieldsView;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.failure.UserError;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.NameSuggester;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Describes the blocks and fields of a topology. Reads no topology and contacts no host. */
@Command(
        name = "explain",
        description = "Describe the blocks and fields of a topology.",
        footer = {"  skep explain service.update", "  skep explain host.driver.aws"})
public final class ExplainCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    @Parameters(
            arity = "0..1",
            defaultValue = "",
            paramLabel = "BLOCK[.FIELD]",
            description = "A block, a nested block or a field. Default: list all blocks.")
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private String path;

    @Override
    public Integer call() {
        List<BlockType> blocks = skep.around().rooms().get().blocks();
        skep.around().out().println(path.isEmpty() ? names(blocks) : explained(blocks));
        skep.around().out().flush();
        return ExitCode.SUCCESS.number();
    }

    private String names(List<BlockType> blocks) {
        List<String> names = blocks.stream().map(BlockType::name).toList();
        return "Blocks of a topology: " + String.join(", ", names) + "\nFor details, run: " + skep.typed() + " explain "
                + names.getFirst();
    }

    private String explained(List<BlockType> blocks) {
        List<String> words = List.of(path.split("\\.", -1));
        Schema schema = blocks.stream()
                .filter(block -> block.name().equals(words.getFirst()))
                .findFirst()
                .map(BlockType::schema)
                .orElseThrow(() -> unknown(
                        words.getFirst(),
                        "a topology",
                        blocks.stream().map(BlockType::name).toList()));
        for (int place = 1; place < words.size(); place++) {
            String word = words.get(place);
            String within = String.join(".", words.subList(0, place));
            Optional<Attribute> attribute = schema.attribute(word);
            if (attribute.isPresent() && place == words.size() - 1) {
                return text().of(attribute.get());
            }
            Schema outer = schema;
            Nested block = schema.block(word).orElseThrow(() -> unknown(word, within, names(outer)));
            schema = block.schema();
            if (!block.labelled().isEmpty()) {
                place++;
                if (place == words.size()) {
                    return text().labels(block);
                }
                String label = words.get(place);
                schema = block.labelled()
                        .schema(label)
                        .orElseThrow(() -> unknown(
                                label, within + "." + word, block.labelled().names()));
            }
        }
        return text().of(schema);
    }

    private FieldsView text() {
        return new FieldsView(path, skep.typed());
    }

    private static List<String> names(Schema schema) {
        return Stream.concat(
                        schema.attributes().stream().map(Attribute::name),
                        schema.blocks().stream().map(Nested::name))
                .toList();
    }

    private static UserError unknown(String word, String within, Collection<String> known) {
        return new UserError("\"" + word + "\" is not a block or field in " + within + "." + NameSuggester.closest(word, known).map(near -> " Did you mean \"" + near + "\"?").orElse("") + " Valid names: " + String.join(", ", known));
    }
}
