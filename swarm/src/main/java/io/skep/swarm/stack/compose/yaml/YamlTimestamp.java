package io.skep.swarm.stack.compose.yaml;

import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Locale;

/** An unquoted date or time as Docker's YAML parser reads it. */
public final class YamlTimestamp {
    private static final DateTimeFormatter WRITTEN = format("uuuu-M-d'T'H:m:s", "XXX");
    private static final DateTimeFormatter PRINTED = format("uuuu-MM-dd HH:mm:ss", " xx XX");

    private YamlTimestamp() {}

    /** Returns the string to which Docker converts the value. What is no valid time stays as it is. */
    public static String asDockerText(String text) {
        // A date alone, or a time after a space, is in UTC. A time after "T" must name its zone.
        String complete = text.contains(":") ? text.replaceFirst(" (.*)", "T$1Z") : text + "T0:0:0Z";
        try {
            return OffsetDateTime.parse(complete, WRITTEN).format(PRINTED).replace("Z", "UTC");
        } catch (DateTimeParseException plainText) {
            return text;
        }
    }

    private static DateTimeFormatter format(String time, String zone) {
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(time)
                .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
                .appendPattern(zone)
                .toFormatter(Locale.ROOT)
                .withResolverStyle(ResolverStyle.STRICT);
    }
}
