package io.skep.plans.text.eval.function.decoder;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.hcl.data.YamlInput;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import org.snakeyaml.engine.v2.schema.Schema;

/** Decodes one YAML 1.2 document into a value. By default it uses the core schema, as topology files do. */
public final class YamlDecoder {

    private int valueCount;

    private YamlDecoder() {}

    public static Value decode(String yaml) {
        return decode(yaml, new CoreSchema());
    }

    public static Value decode(String yaml, Schema schema) {
        ValueLimits.checkStringLength(yaml.length());
        try {
            if (yaml.isBlank()) {
                throw OperandException.invalidArgument(0, "Invalid YAML: the string is empty.");
            }
            return new YamlDecoder().decode(YamlInput.load(yaml, schema));
        } catch (YamlInput.NestingTooDeepException e) {
            throw OperandException.invalidArgument(0, "The YAML is " + e.getMessage() + ".");
        } catch (MarkedYamlEngineException e) {
            int line = YamlInput.line(e.getProblemMark());
            throw OperandException.invalidArgument(0, "Invalid YAML on line " + line + ": " + e.getProblem() + ".");
        } catch (YamlEngineException | NumberFormatException e) {
            throw OperandException.invalidArgument(0, "The string is not valid YAML 1.2.");
        }
    }

    /**
     * Converts an object from the YAML parser to a value. The values of an anchor count toward the size limit once for
     * every alias that uses it.
     */
    private Value decode(@Nullable Object loaded) {
        valueCount++;
        ValueLimits.checkElementCount(valueCount);
        return switch (loaded) {
            case null -> Value.NOTHING;
            case String text -> new Text(text);
            case Boolean bool -> new Bool(bool);
            case Integer number -> number(BigDecimal.valueOf(number));
            case Long number -> number(BigDecimal.valueOf(number));
            case BigInteger number -> number(new BigDecimal(number));
            case BigDecimal number -> number(number);
            case Double number -> decimal(number);
            case List<?> list -> list(list);
            case Map<?, ?> map -> map(map);
            case Optional<?> optional -> decode(optional.orElse(null));
            default -> throw OperandException.invalidArgument(0, "The YAML contains a value of an unsupported type.");
        };
    }

    private static Value decimal(double number) {
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            throw OperandException.invalidArgument(0, "The YAML contains infinity or NaN, which are not supported.");
        }
        return number(new BigDecimal(Double.toString(number)));
    }

    private static Value number(BigDecimal number) {
        if (!Conversions.isWithinLimit(number)) {
            throw OperandException.invalidArgument(0, "The YAML contains a number with too many digits.");
        }
        return new Numeric(number);
    }

    private Value list(List<?> list) {
        List<Value> items = new ArrayList<>();
        for (Object item : list) {
            items.add(decode(item));
        }
        return new Items(items);
    }

    private Value map(Map<?, ?> map) {
        TreeMap<String, Value> entries = new TreeMap<>();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (entry.getKey() == TerraformYamlSchema.Key.MERGE) {
                if (!(decode(entry.getValue()) instanceof Entries merged)) {
                    throw OperandException.invalidArgument(0, "The value of the YAML key \"<<\" must be one mapping.");
                }
                entries.putAll(merged.entries());
                continue;
            }
            String key = Conversions.toText(decode(entry.getKey()))
                    .orElseThrow(
                            () -> OperandException.invalidArgument(0, "The YAML contains a key that is not a string."))
                    .text();
            entries.put(key, decode(entry.getValue()));
        }
        return new Entries(entries);
    }
}
