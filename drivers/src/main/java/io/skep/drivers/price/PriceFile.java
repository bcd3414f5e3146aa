package io.skep.drivers.price;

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
import io.skep.plans.text.value.Parts;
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
import java.util.stream.Collectors;

/**
 * Reads a price file in HCL, YAML or JSON. The file has a {@code currency} and {@code price "DRIVER"} blocks, each with
 * settings of that driver and a price per {@code hour} or per {@code month}.
 */
public final class PriceFile {

    /** The number of hours that cloud providers bill per month: 365 days of 24 hours, divided by twelve. */
    private static final BigDecimal HOURS_IN_A_MONTH = BigDecimal.valueOf(730);

    private static final String PRICE = "price";
    private static final String HOUR = "hour";
    private static final String MONTH = "month";

    private static final Schema TOP_LEVEL_SCHEMA =
            Schema.of(Attribute.required("currency", new Type.Text(), "The currency of all prices, such as EUR."));

    private final Labels driverSchemas = Drivers.schemas();
    private final Diagnostics problems = new Diagnostics();
    private final Evaluator evaluator;

    private PriceFile(Path directory) {
        this.evaluator = new Evaluator(Functions.in(directory));
    }

    /**
     * Reads a price file.
     *
     * @throws UserError if the file is invalid; the message lists every problem with its location
     */
    public static PriceList read(Path directory, Path path) {
        PriceFile file = new PriceFile(directory);
        Optional<PriceList> list = new DocumentReader(
                        BlockShapes.of(Map.of(PRICE, BlockShape.labels(1))), file.problems)
                .read(directory.resolve(path), path.toString())
                .map(document -> file.parseList(path.toString(), document.body()));
        if (file.problems.hasErrors() || list.isEmpty()) {
            throw new UserError("Cannot read the price file."
                    + file.problems.list().stream()
                            .map(Diagnostic::toString)
                            .collect(Collectors.joining("\n  ", "\n  ", "")));
        }
        return list.get();
    }

    private PriceList parseList(String name, Body body) {
        Body topLevel = new Body(body.attributes(), List.of(), body.range());
        Entries values =
                decode(topLevel, TOP_LEVEL_SCHEMA, "A price file", body.range().atStart());
        Body blocks = new Body(List.of(), body.blocks(), body.range());
        AllowedNames.check("A price file", blocks, Set.of(), Set.of(PRICE), problems::add);
        List<Price> prices = new ArrayList<>();
        for (Block block : body.blocks(PRICE)) {
            parsePrice(block).ifPresent(prices::add);
        }
        return new PriceList(name, Values.textOf(values, "currency").orElse(""), prices);
    }

    private Optional<Price> parsePrice(Block block) {
        if (block.labels().size() != 1) {
            problems.error(
                    "Missing driver name",
                    "A price block needs one label, the driver's name: price \"aws\" { ... }.",
                    block.header());
            return Optional.empty();
        }
        String driver = block.labels().getFirst().text();
        Optional<Schema> schema = driverSchemas.schema(driver);
        if (schema.isEmpty()) {
            Diagnostic unknown = Diagnostic.error(
                    "Unknown driver",
                    "Driver \"" + driver + "\" does not exist.",
                    block.labels().getFirst().range());
            problems.add(unknown.suggesting(driver, driverSchemas.names()));
            return Optional.empty();
        }
        Entries values = decode(block.body(), withPrices(schema.get()), block.title(), block.header());
        if (block.body().attribute(HOUR).isPresent()
                == block.body().attribute(MONTH).isPresent()) {
            problems.error(
                    "Invalid price",
                    block.title() + " must set exactly one of \"hour\" and \"month\".",
                    block.header());
        }
        return number(values, MONTH)
                .or(() -> number(values, HOUR).map(HOURS_IN_A_MONTH::multiply))
                .map(month -> new Price(driver, Parts.withoutKeys(values, Set.of(HOUR, MONTH)::contains), month));
    }

    /**
     * Returns the schema of a price block: all of the driver's attributes, made optional, plus the price attributes.
     */
    private static Schema withPrices(Schema driverSchema) {
        List<Attribute> attributes = new ArrayList<>(driverSchema.attributes().stream()
                .map(attribute -> Attribute.optional(attribute.name(), attribute.type(), attribute.description()))
                .toList());
        attributes.add(Attribute.optional(HOUR, new Type.Number(false), "The price per hour."));
        attributes.add(Attribute.optional(MONTH, new Type.Number(false), "The price per month."));
        return new Schema(attributes, List.of());
    }

    private Entries decode(Body body, Schema schema, String title, SourceRange header) {
        return SchemaDecoder.decode(body, schema, title, header, Set.of(), this::evaluate, problems)
                .values();
    }

    private Optional<Value> evaluate(Expression expression) {
        return evaluator.evaluate(expression, Scope.EMPTY, problems);
    }

    private static Optional<BigDecimal> number(Entries entries, String key) {
        return entries.get(key) instanceof Value.Numeric number ? Optional.of(number.number()) : Optional.empty();
    }
}
