package io.skep.cli.price;

import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.data.BlockShape;
import io.skep.plans.hcl.data.BlockShapes;
import io.skep.plans.hcl.data.DocumentReader;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Labels;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SchemaDecoder;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads a file of prices, in HCL, YAML or JSON: a {@code currency}, and blocks {@code price "DRIVER"} with settings of that driver and a price an
 * {@code hour} or a {@code month}.
 */
public final class PriceFile {

    /** As clouds count: 365 days in twelve parts. */
    private static final BigDecimal HOURS_IN_A_MONTH = BigDecimal.valueOf(730);

    private static final String PRICE = "price";
    private static final String HOUR = "hour";
    private static final String MONTH = "month";

    private static final Schema HEAD =
            Schema.of(Attribute.required("currency", new Type.Text(), "The currency of all prices, such as EUR."));

    private final Labels drivers = Drivers.schemas();
    private final Diagnostics problems = new Diagnostics();
    private final Evaluator evaluator;

    private PriceFile(Path folder) {
        this.evaluator = new Evaluator(Functions.in(folder));
    }

    /** Reads it; everything that is wrong with it is in one {@link UserError}, each with its place. */
    public static PriceList read(Path folder, Path typed) {
        PriceFile file = new PriceFile(folder);
        Optional<PriceList> list = new DocumentReader(
                        BlockShapes.of(Map.of(PRICE, BlockShape.labels(1))), file.problems)
                .read(folder.resolve(typed), typed.toString())
                .map(document -> file.list(typed.toString(), document.body()));
        if (file.problems.hasErrors() || list.isEmpty()) {
            throw new UserError("The prices cannot be read."
                    + file.problems.list().stream()
                            .map(Diagnostic::toString)
                            .collect(Collectors.joining("\n  ", "\n  ", "")));
        }
        return list.get();
    }

    private PriceList list(String name, Body body) {
        Body head = new Body(body.attributes(), List.of(), body.range());
        Entries values = decoded(head, HEAD, "A file of prices", body.range().atStart());
        Body blocks = new Body(List.of(), body.blocks(), body.range());
        AllowedNames.check("A file of prices", blocks, Set.of(), Set.of(PRICE), problems::add);
        List<Price> prices = new ArrayList<>();
        for (Block block : body.blocks(PRICE)) {
            price(block).ifPresent(prices::add);
        }
        return new PriceList(name, Values.textOf(values, "currency").orElse(""), prices);
    }

    private Optional<Price> price(Block block) {
        if (block.labels().size() != 1) {
            problems.error("A price without a driver", "It names one: price \"aws\" { ... }.", block.header());
            return Optional.empty();
        }
        String driver = block.labels().getFirst().text();
        Optional<Schema> schema = drivers.schema(driver);
        if (schema.isEmpty()) {
            Diagnostic unknown = Diagnostic.error(
                    "Unknown driver",
                    "There is no driver \"" + driver + "\".",
                    block.labels().getFirst().range());
            problems.add(NameSuggester.hint(driver, drivers.names())
                    .map(unknown::withHint)
                    .orElse(unknown));
            return Optional.empty();
        }
        Entries written = decoded(block.body(), withPrices(schema.get()), block.title(), block.header());
        if (block.body().attribute(HOUR).isPresent()
                == block.body().attribute(MONTH).isPresent()) {
            problems.error(
                    "Not one price", block.title() + " needs \"hour\" or \"month\", and not both.", block.header());
        }
        TreeMap<String, Value> settings = new TreeMap<>(written.entries());
        settings.keySet().removeAll(Set.of(HOUR, MONTH));
        return number(written, MONTH)
                .or(() -> number(written, HOUR).map(HOURS_IN_A_MONTH::multiply))
                .map(month -> new Price(driver, new Entries(settings), month));
    }

    /** Whatever the driver lets one write, none of it needed. */
    private static Schema withPrices(Schema driver) {
        List<Attribute> all = new ArrayList<>(driver.attributes().stream()
                .map(each -> Attribute.optional(each.name(), each.type(), each.meaning()))
                .toList());
        all.add(Attribute.optional(HOUR, new Type.Number(false), "The price per hour."));
        all.add(Attribute.optional(MONTH, new Type.Number(false), "The price per month."));
        return new Schema(all, List.of());
    }

    private Entries decoded(Body body, Schema schema, String title, SourceRange header) {
        return SchemaDecoder.decode(body, schema, title, header, Set.of(), this::value, problems)
                .values();
    }

    private Optional<Value> value(Expression expression) {
        return evaluator.evaluate(expression, Scope.EMPTY, problems);
    }

    private static Optional<BigDecimal> number(Entries entries, String key) {
        return entries.get(key) instanceof Value.Numeric number ? Optional.of(number.number()) : Optional.empty();
    }
}
