package io.skep.swarm.stack.compose;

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
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Items;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.compose.yaml.YamlNode.Scalar;
import io.skep.swarm.stack.compose.yaml.YamlNumber;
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
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates a Compose model against the JSON schema of the Compose Specification ({@code compose-spec.json} from
 * github.com/compose-spec/compose-spec, Apache-2.0) and reports each violation at its source location. The schema is
 * loaded lazily, when the first stack is validated.
 */
public final class ComposeSchema {

    /** The base URI against which the schema's relative ID is resolved. Nothing is fetched from it. */
    private static final String SCHEMA_URI = "https://compose-spec.io/schema/compose_spec.json";

    private static final int MAX_ERRORS = 500;
    private static final Set<String> FORM_KEYWORDS = Set.of("type", "oneOf", "anyOf");

    private ComposeSchema() {}

    private static final class SchemaHolder {
        static final Schema SCHEMA = loadSchema();

        private static Schema loadSchema() {
            // The schema uses Go's formats, which differ from the validator's formats of the same names.
            SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                    .formatAssertionsEnabled(false)
                    .locale(Locale.ENGLISH)
                    .build();
            try (InputStream text = ComposeSchema.class.getResourceAsStream("compose-spec.json")) {
                return SchemaRegistry.withDefaultDialect(
                                SpecificationVersion.DRAFT_7, builder -> builder.schemaRegistryConfig(config))
                        .getSchema(SchemaLocation.of(SCHEMA_URI), Objects.requireNonNull(text), InputFormat.JSON);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Reports each violation of the schema. */
    public static void validate(Mapping model, Diagnostics diagnostics) {
        // If a value matches none of the forms that the schema allows, the validator reports an error for each form.
        // The error with the deepest path is the most specific, so it is sorted first.
        SequencedMap<NodePath, List<Error>> byPath = SchemaHolder.SCHEMA.validate(toJson(model)).stream()
                .sorted(Comparator.comparingInt(
                        error -> -error.getInstanceLocation().getNameCount()))
                .limit(MAX_ERRORS)
                .collect(Collectors.groupingBy(Error::getInstanceLocation, LinkedHashMap::new, Collectors.toList()));
        Set<SourceRange> reported = new HashSet<>();
        byPath.forEach((path, errors) -> {
            List<Error> causes = errors.stream()
                    .filter(error -> !FORM_KEYWORDS.contains(error.getKeyword()))
                    .toList();
            boolean hasNestedError =
                    byPath.keySet().stream().anyMatch(other -> !other.equals(path) && other.startsWith(path));
            // All keys of a mapping that is indented wrongly get the same hint, and one of them is enough.
            Set<String> hints = new HashSet<>();
            for (Error error : causes.isEmpty() && !hasNestedError ? List.of(errors.getFirst()) : causes) {
                SourceRange location = locate(model, error);
                Optional<String> hint = hint(error, errors);
                if (hint.map(hints::add).orElse(true) && reported.add(location)) {
                    Diagnostic violation = diagnostic(
                            error, causes.isEmpty() ? describeAllowedTypes(errors) : describeCause(error), location);
                    diagnostics.add(hint.map(violation::withHint).orElse(violation));
                }
            }
        });
    }

    private static Optional<String> hint(Error error, List<Error> ofSameValue) {
        NodePath location = error.getInstanceLocation();
        List<String> path = IntStream.range(0, location.getNameCount())
                .mapToObj(index -> location.getElement(index).toString())
                .toList();
        SchemaHints hints = new SchemaHints(SchemaHolder.SCHEMA.getSchemaNode());
        if (error.getKeyword().equals("additionalProperties")) {
            return hints.forUnknownKey(path, String.valueOf(error.getProperty()), error.getInstanceNode());
        }
        return FORM_KEYWORDS.contains(error.getKeyword())
                ? hints.forWrongType(path, error.getInstanceNode(), allowedTypes(ofSameValue))
                : Optional.empty();
    }

    private static List<String> allowedTypes(List<Error> errors) {
        return errors.stream()
                .filter(error -> error.getKeyword().equals("type"))
                .map(Error::getSchemaNode)
                .flatMap(types -> types.isArray() ? types.values().stream() : Stream.of(types))
                .map(JsonNode::asString)
                .distinct()
                .toList();
    }

    private static String describeAllowedTypes(List<Error> errors) {
        List<String> allowed =
                allowedTypes(errors).stream().map(ComposeSchema::typeName).toList();
        if (allowed.isEmpty()) {
            return "is ambiguous: it matches several forms that the Compose Specification allows";
        }
        JsonNode found = errors.getFirst().getInstanceNode();
        return "must be " + String.join(" or ", allowed) + ", not "
                + typeName(found.getNodeType().name().toLowerCase(Locale.ROOT))
                + (allowed.contains("a string") && (found.isNumber() || found.isBoolean())
                        ? ". "
                                + SchemaHints.asString(
                                        errors.getFirst().getInstanceLocation().getName(-1))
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

    private static String describeCause(Error error) {
        return switch (error.getKeyword()) {
            case "uniqueItems" -> "has the same item twice";
            case "required" -> "is missing the key \"" + error.getProperty() + "\"";
            default -> error.getMessage().replaceFirst("^\\W+", "");
        };
    }

    private static Diagnostic diagnostic(Error error, String cause, SourceRange location) {
        String path = error.getInstanceLocation()
                .toString()
                .replaceFirst("^[$/.]+", "")
                .replace('/', '.');
        if (error.getKeyword().equals("additionalProperties")) {
            String key = String.valueOf(error.getProperty());
            return Diagnostic.error(
                    "Unknown key",
                    "The Compose Specification does not allow the key \"" + key + "\" here"
                            + (path.isEmpty() ? "." : ", in " + path + "."),
                    location);
        }
        return Diagnostic.error(
                "Invalid Compose file", (path.isEmpty() ? "The file " : "\"" + path + "\" ") + cause + ".", location);
    }

    private static SourceRange locate(Mapping model, Error error) {
        YamlNode node = model;
        SourceRange location = model.range();
        NodePath path = error.getInstanceLocation();
        for (int index = 0; index < path.getNameCount(); index++) {
            Object segment = path.getElement(index);
            if (node instanceof Mapping mapping && mapping.entries().containsKey(segment.toString())) {
                location = mapping.keyRange(segment.toString());
                node = Objects.requireNonNull(mapping.entries().get(segment.toString()))
                        .value();
            } else if (node instanceof Items list
                    && segment instanceof Integer number
                    && number < list.items().size()) {
                node = list.items().get(number);
                location = node.range();
            }
        }
        String property = error.getProperty();
        return property != null
                        && node instanceof Mapping mapping
                        && mapping.entries().containsKey(property)
                ? mapping.keyRange(property)
                : location;
    }

    private static JsonNode toJson(YamlNode value) {
        return switch (value) {
            case Mapping mapping -> {
                ObjectNode object = EngineJson.object();
                mapping.entries().forEach((key, entry) -> object.set(key, toJson(entry.value())));
                yield object;
            }
            case Items list -> {
                ArrayNode array = EngineJson.array();
                list.items().forEach(item -> array.add(toJson(item)));
                yield array;
            }
            case Scalar scalar -> toJson(scalar);
        };
    }

    private static JsonNode toJson(Scalar scalar) {
        JsonNodeFactory values = JsonNodeFactory.instance;
        return switch (scalar.kind()) {
            case NULL -> values.nullNode();
            case BOOLEAN -> values.booleanNode(scalar.text().equalsIgnoreCase("true"));
            case NUMBER -> toJsonNumber(scalar.text());
            case TEXT, TIMESTAMP -> values.stringNode(scalar.text());
        };
    }

    private static JsonNode toJsonNumber(String text) {
        JsonNodeFactory values = JsonNodeFactory.instance;
        BigDecimal number = YamlNumber.parse(text).orElseThrow().value();
        return number.stripTrailingZeros().scale() <= 0
                ? values.numberNode(number.toBigInteger())
                : values.numberNode(number);
    }
}
