package io.skep.plans.text.eval.function.decoder;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import org.snakeyaml.engine.v2.schema.Schema;

/** What unquoted YAML means to Terraform: the core schema, with exact decimals and the booleans and dates of YAML 1.1. */
public final class TerraformYamlSchema implements Schema {

    /** The key {@code <<}. Unlike in YAML 1.1, what it merges replaces the entries before it. */
    enum Key {
        MERGE
    }

    private static final Tag OWN = new Tag("!terraform");
    private static final Pattern TRUE = Pattern.compile("y|Y|yes|Yes|YES|on|On|ON");
    private static final Pattern FALSE = Pattern.compile("n|N|no|No|NO|off|Off|OFF");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\.\\d+|\\d+(\\.\\d*)?)([eE][-+]?\\d+)?");

    /** A time has a zone if it follows a T, and none if it follows a space. */
    private static final Pattern DATE = Pattern.compile("(\\d{4})-(\\d\\d?)-(\\d\\d?)"
            + "(?:(?:[Tt](?=.*[-+Z])| +(?!.*[-+Z]))(\\d\\d?):(\\d\\d?):(\\d\\d?)(?:\\.\\d+)?(Z|[-+]\\d\\d:\\d\\d)?)?");

    private final Schema core = new CoreSchema();

    @Override
    public ScalarResolver getScalarResolver() {
        return (text, isPlain) ->
                isPlain && differs(text) ? OWN : core.getScalarResolver().resolve(text, isPlain);
    }

    @Override
    public Map<Tag, ConstructNode> getSchemaTagConstructors() {
        Map<Tag, ConstructNode> constructors = new HashMap<>(core.getSchemaTagConstructors());
        constructors.put(OWN, node -> node instanceof ScalarNode scalar ? read(scalar.getValue()) : node);
        return constructors;
    }

    private static boolean differs(String text) {
        return text.equals("<<")
                || TRUE.matcher(text).matches()
                || FALSE.matcher(text).matches()
                || DECIMAL.matcher(text).matches()
                || DATE.matcher(text).matches();
    }

    private static Object read(String text) {
        Matcher date = DATE.matcher(text);
        if (date.matches()) {
            return timestamp(date);
        } else if (DECIMAL.matcher(text).matches()) {
            return new BigDecimal(text);
        }
        return text.equals("<<") ? Key.MERGE : TRUE.matcher(text).matches();
    }

    private static String timestamp(Matcher date) {
        IntUnaryOperator part = group -> date.group(group) == null ? 0 : Integer.parseInt(date.group(group));
        try {
            return LocalDateTime.of(
                            part.applyAsInt(1),
                            part.applyAsInt(2),
                            part.applyAsInt(3),
                            part.applyAsInt(4),
                            part.applyAsInt(5),
                            part.applyAsInt(6))
                    .atOffset(date.group(7) == null ? ZoneOffset.UTC : ZoneOffset.of(date.group(7)))
                    .format(DateTimeFormatter.ISO_OFFSET_DATE_TIME);
        } catch (DateTimeException _) {
            return date.group(); // A day that does not exist is an ordinary string.
        }
    }
}
