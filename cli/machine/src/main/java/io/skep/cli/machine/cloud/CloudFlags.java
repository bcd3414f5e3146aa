package io.skep.cli.machine.cloud;

import static io.skep.cli.machine.cloud.MachineCloud.DRIVER;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineFlag.ValueType;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The {@code create} flags of one driver. They are defined by a table with one flag per line. The table has no header;
 * its columns are:
 *
 * <pre>
 * name      | kind | variable      | default | field    | setting   | help
 * root-size | GIB  | AWS_ROOT_SIZE | 16      | RootSize | disk_size | Size of the root disk in GB
 * </pre>
 *
 * <p>The name omits the driver's prefix, so this row defines {@code --amazonec2-root-size}. The value is stored in the
 * field of {@code config.json}, and becomes the host's setting. A flag without a field is not supported, and its help
 * says why.
 */
public final class CloudFlags {

    /** Holds the user data in Base64, so that the machine does not depend on the file later. */
    private static final String USER_DATA_FIELD = "UserData";

    /** What a flag's value means. */
    private enum Kind {
        TEXT(ValueType.TEXT),
        NUMBER(ValueType.NUMBER),
        BOOL(ValueType.BOOLEAN),
        LIST(ValueType.LIST),
        GIB(ValueType.NUMBER),
        /** Comma-separated values, stored as one string. */
        CSV(ValueType.TEXT),
        /** Alternating keys and values, separated by commas. */
        PAIRS(ValueType.TEXT),
        /** A path, made absolute because later commands may run in another directory. */
        PATH(ValueType.TEXT),
        /** The path of a user data file. */
        DATA(ValueType.TEXT);

        private final ValueType type;

        Kind(ValueType type) {
            this.type = type;
        }
    }

    private record Row(MachineFlag flag, Kind kind, String field, String setting, String help) {}

    private final String driverName;
    private final List<Row> rows;

    public CloudFlags(String driverName, String table) {
        this.driverName = driverName;
        this.rows = table.lines().map(line -> parse(driverName, line)).toList();
    }

    private static Row parse(String driverName, String line) {
        Iterator<String> cells =
                Stream.of(line.split("\\|", -1)).map(String::strip).iterator();
        String name = driverName + "-" + cells.next();
        Kind kind = Kind.valueOf(cells.next());
        String envVar = cells.next();
        String defaultValue = cells.next();
        String field = cells.next();
        String setting = cells.next();
        String help = cells.next();
        String usage = field.isEmpty() ? "Not supported: " + help : help;
        MachineFlag flag = new MachineFlag(name, /* shortName= */ "", kind.type, defaultValue, envVar, usage);
        return new Row(flag, kind, field, setting, help);
    }

    /** Returns every flag, including those that are refused. */
    public List<MachineFlag> all() {
        return rows.stream().map(Row::flag).toList();
    }

    /** Writes the values into a new machine's config. Fails, naming each, if unsupported flags differ from their defaults. */
    public void store(MachineConfig machine, ParsedArguments arguments) {
        List<String> refusals = rows.stream()
                .filter(row -> row.field().isEmpty() && isChanged(row.flag(), arguments))
                .map(row -> refusal(row, arguments))
                .toList();
        if (!refusals.isEmpty()) {
            throw invalid(String.join(" ", refusals) + " Omit " + (refusals.size() == 1 ? "it" : "them")
                    + ", or install the plugin docker-machine-driver-" + driverName + ".");
        }
        rows.stream().filter(row -> !row.field().isEmpty()).forEach(row -> store(row, machine, arguments));
    }

    private static boolean isChanged(MachineFlag flag, ParsedArguments arguments) {
        return flag.valueType() == ValueType.BOOLEAN
                ? arguments.bool(flag.name())
                : !arguments.text(flag.name()).equals(flag.defaultValue());
    }

    private static String refusal(Row row, ParsedArguments arguments) {
        MachineFlag flag = row.flag();
        String origin = arguments.explicitValues(flag.name()).isEmpty() ? " (set by $" + flag.envVar() + ")" : "";
        return "--" + flag.name() + origin + " is not supported: " + row.help() + ".";
    }

    private static void store(Row row, MachineConfig machine, ParsedArguments arguments) {
        String name = row.flag().name();
        String text = arguments.text(name);
        if (row.kind() == Kind.PAIRS && !text.isEmpty() && text.split(",", -1).length % 2 != 0) {
            throw invalid("--" + name + " needs a value for each key, as in key1,value1,key2,value2.");
        }
        if (row.kind() == Kind.DATA && !text.isEmpty()) {
            machine.put(Base64.getEncoder().encodeToString(readUserData(name, text)), DRIVER, USER_DATA_FIELD);
        }
        Object value = switch (row.kind()) {
            case TEXT, CSV, PAIRS -> text;
            case PATH, DATA ->
                text.isEmpty() ? "" : Path.of(text).toAbsolutePath().toString();
            case NUMBER, GIB -> arguments.number(name);
            case BOOL -> arguments.bool(name);
            case LIST -> arguments.list(name);
        };
        machine.put(value, DRIVER, row.field());
    }

    private static byte[] readUserData(String flag, String file) {
        String text;
        try {
            text = UserFiles.readText(Path.of(file));
        } catch (IOException e) {
            throw invalid("--" + flag + ": cannot read " + file + " as UTF-8 text (" + e + ").");
        }
        if (!text.startsWith("#cloud-config") && !text.startsWith("#!")) {
            throw invalid("--" + flag + ": " + file + " must start with #cloud-config or #!, because skep combines it"
                    + " with its own user data.");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the settings that follow from one field each. An empty, zero or false field sets nothing. */
    public Entries settings(MachineConfig machine) {
        Map<String, Value> settings = new TreeMap<>();
        for (Row row : rows) {
            if (!row.setting().isEmpty()) {
                toValue(row, machine).ifPresent(value -> settings.put(row.setting(), value));
            }
        }
        return Entries.of(settings);
    }

    private static Optional<? extends Value> toValue(Row row, MachineConfig machine) {
        Optional<String> text = MachineCloud.field(machine, row.field());
        Optional<Long> number =
                Optional.of((long) machine.number(DRIVER, row.field())).filter(value -> value != 0);
        return switch (row.kind()) {
            case TEXT, PATH -> text.map(Values::text);
            case NUMBER -> number.map(Values::number);
            case GIB -> number.map(size -> Values.number(size << 30));
            case BOOL -> Optional.of(Values.bool(true)).filter(_ -> machine.bool(DRIVER, row.field()));
            case LIST ->
                Optional.of(machine.list(DRIVER, row.field()))
                        .filter(list -> !list.isEmpty())
                        .map(Values::texts);
            case CSV -> text.map(CloudFlags::split).map(Values::texts);
            case PAIRS -> text.map(CloudFlags::toPairs);
            case DATA ->
                text.flatMap(_ -> MachineCloud.field(machine, USER_DATA_FIELD))
                        .map(data -> Values.text(new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8)));
        };
    }

    private static Entries toPairs(String text) {
        String[] items = text.split(",", -1);
        Map<String, String> pairs = new TreeMap<>();
        for (int i = 0; i + 1 < items.length; i += 2) {
            pairs.put(items[i], items[i + 1]);
        }
        return Values.textEntries(pairs);
    }

    /** Splits comma-separated values, and drops empty ones. */
    static List<String> split(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** Adds values to a list setting. Adding none leaves it unset. */
    static Entries append(Entries settings, String name, List<String> values) {
        return values.isEmpty()
                ? settings
                : settings.with(
                        name,
                        Values.texts(Stream.concat(Values.textsOf(settings, name).stream(), values.stream())
                                .distinct()
                                .toList()));
    }

    /** Returns the error for a wrong or missing flag, with Docker Machine's prefix. */
    public static MachineError invalid(String problem) {
        return MachineError.failed("Error setting machine configuration from flags provided: " + problem);
    }
}
