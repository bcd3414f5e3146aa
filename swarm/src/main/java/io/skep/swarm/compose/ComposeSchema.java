package io.skep.swarm.compose;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.path.NodePath;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.NameSuggester;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Items;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.compose.yaml.YamlNode.Scalar;
import io.skep.swarm.compose.yaml.YamlNumber;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.stack.convert.ServiceKeys;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON schema of the Compose Specification ({@code compose-spec.json} of github.com/compose-spec/compose-spec, Apache-2.0), and what
 * it says of a model, each thing at its place. It is read when the first stack is.
 */
public final class ComposeSchema {

    /** What its own, relative name is relative to; nothing is fetched from there. */
    private static final String HOME = "https://compose-spec.io/schema/compose_spec.json";

    private static final int MAX_ERRORS = 500;
    private static final Set<String> FORM_KEYWORDS = Set.of("type", "oneOf", "anyOf");

    private ComposeSchema() {}

    private static final class Read {
        static final Schema SCHEMA = read();

        private static Schema read() {
            // Its formats are Go's, so that those of the validator of the same names do not fit.
            SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                    .formatAssertionsEnabled(false)
                    .locale(Locale.ENGLISH)
                    .build();
            try (InputStream text = ComposeSchema.class.getResourceAsStream("compose-spec.json")) {
                return SchemaRegistry.withDefaultDialect(
                                SpecificationVersion.DRAFT_7, builder -> builder.schemaRegistryConfig(config))
                        .getSchema(SchemaLocation.of(HOME), Objects.requireNonNull(text), InputFormat.JSON);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }

    /** Reports what does not fit. */
    public static void check(Mapping model, Diagnostics problems) {
        // Where the schema allows several forms, each of them fails. The error that got furthest names the cause.
        SequencedMap<NodePath, List<Error>> byPath = Read.SCHEMA.validate(json(model)).stream()
                .sorted(Comparator.comparingInt(
                        error -> -error.getInstanceLocation().getNameCount()))
                .limit(MAX_ERRORS)
                .collect(Collectors.groupingBy(Error::getInstanceLocation, LinkedHashMap::new, Collectors.toList()));
        Set<SourceRange> reported = new HashSet<>();
        byPath.forEach((path, errors) -> {
            List<Error> causes = errors.stream()
                    .filter(error -> !FORM_KEYWORDS.contains(error.getKeyword()))
                    .toList();
            boolean explained =
                    byPath.keySet().stream().anyMatch(other -> !other.equals(path) && other.startsWith(path));
            for (Error error : causes.isEmpty() && !explained ? List.of(errors.getFirst()) : causes) {
                SourceRange place = place(model, error);
                if (reported.add(place)) {
                    problems.add(diagnostic(error, causes.isEmpty() ? forms(errors) : cause(error), place));
                }
            }
        });
    }

    private static String forms(List<Error> errors) {
        List<String> allowed = errors.stream()
                .filter(error -> error.getKeyword().equals("type"))
                .map(Error::getSchemaNode)
                .flatMap(types -> types.isArray() ? types.values().stream() : Stream.of(types))
                .map(type -> typeName(type.asString()))
                .distinct()
                .toList();
        if (allowed.isEmpty()) {
            return "is ambiguous: it matches several forms that the Compose Specification allows";
        }
        JsonNode found = errors.getFirst().getInstanceNode();
        return "must be " + String.join(" or ", allowed) + ", not "
                + typeName(found.getNodeType().name().toLowerCase(Locale.ROOT))
                + (allowed.contains("a string") && (found.isNumber() || found.isBoolean())
                        ? ". Put the value in quotes"
                        : "");
    }

    private static String typeName(String type) {
        return switch (type) {
            case "array" -> "a list";
            case "object" -> "a mapping";
            case "integer" -> "a whole number";
            case "null" -> "empty";
            default -> "a " + type;
        };
    }

    private static String cause(Error error) {
        return switch (error.getKeyword()) {
            case "uniqueItems" -> "has the same item twice";
            case "required" -> "is missing the key \"" + error.getProperty() + "\"";
            default -> error.getMessage().replaceFirst("^\\W+", "");
        };
    }

    private static Diagnostic diagnostic(Error error, String cause, SourceRange place) {
        String path = error.getInstanceLocation()
                .toString()
                .replaceFirst("^[$/.]+", "")
                .replace('/', '.');
        if (error.getKeyword().equals("additionalProperties")) {
            String key = String.valueOf(error.getProperty());
            Diagnostic unknown = Diagnostic.error(
                    "Unknown key",
                    "The Compose Specification knows no key \"" + key + "\" here"
                            + (path.isEmpty() ? "." : ", in " + path + "."),
                    place);
            return NameSuggester.hint(key, names()).map(unknown::withHint).orElse(unknown);
        }
        return Diagnostic.error(
                "Invalid Compose file", (path.isEmpty() ? "The file " : "\"" + path + "\" ") + cause + ".", place);
    }

    /** The keys of services and of what stands around them. */
    private static Set<String> names() {
        TreeSet<String> names =
                new TreeSet<>(List.of("services", "networks", "volumes", "secrets", "configs", "include"));
        names.addAll(ServiceKeys.known());
        return names;
    }

    private static SourceRange place(Mapping model, Error error) {
        YamlNode at = model;
        SourceRange place = model.range();
        NodePath path = error.getInstanceLocation();
        for (int index = 0; index < path.getNameCount(); index++) {
            Object step = path.getElement(index);
            if (at instanceof Mapping mapping && mapping.entries().containsKey(step.toString())) {
                place = mapping.place(step.toString());
                at = Objects.requireNonNull(mapping.entries().get(step.toString()))
                        .value();
            } else if (at instanceof Items list
                    && step instanceof Integer number
                    && number < list.items().size()) {
                at = list.items().get(number);
                place = at.range();
            }
        }
        String property = error.getProperty();
        return property != null
                        && at instanceof Mapping mapping
                        && mapping.entries().containsKey(property)
                ? mapping.place(property)
                : place;
    }

    private static JsonNode json(YamlNode value) {
        return switch (value) {
            case Mapping mapping -> {
                ObjectNode object = EngineJson.object();
                mapping.entries().forEach((key, entry) -> object.set(key, json(entry.value())));
                yield object;
            }
            case Items list -> {
                ArrayNode array = EngineJson.array();
                list.items().forEach(item -> array.add(json(item)));
                yield array;
            }
            case Scalar scalar -> json(scalar);
        };
    }

    private static JsonNode json(Scalar scalar) {
        JsonNodeFactory values = JsonNodeFactory.instance;
        return switch (scalar.kind()) {
            case NOTHING -> values.nullNode();
            case TRUTH -> values.booleanNode(scalar.text().equalsIgnoreCase("true"));
            case NUMBER -> number(scalar.text());
            case TEXT, TIMESTAMP -> values.stringNode(scalar.text());
        };
    }

    private static JsonNode number(String text) {
        JsonNodeFactory values = JsonNodeFactory.instance;
        BigDecimal number = YamlNumber.parse(text).orElseThrow().value();
        return number.stripTrailingZeros().scale() <= 0
                ? values.numberNode(number.toBigInteger())
                : values.numberNode(number);
    }
}
