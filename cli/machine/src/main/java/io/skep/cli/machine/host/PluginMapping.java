package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.store.GoJson;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.machine.Plugin;
import io.skep.drivers.machine.PluginFlag;
import io.skep.drivers.machine.Plugins;
import io.skep.drivers.machine.gob.GobInterfaceValue;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Maps a driver that is a docker-machine plugin: a {@code docker-machine-driver-NAME} binary, or one built into {@code
 * docker-machine}.
 */
final class PluginMapping implements DriverMapping {
    private final String name;
    private final MachineContext context;
    private final Plugins plugins;

    /**
     * The plugin process that was configured for a new machine. The same process must create the machine, because a
     * plugin may keep flag values only in memory.
     */
    private Optional<Plugin> configuredPlugin = Optional.empty();

    PluginMapping(String name, MachineContext context, Plugins plugins) {
        this.name = name;
        this.context = context;
        this.plugins = plugins;
    }

    @Override
    public List<MachineFlag> flags() {
        return DriverClient.callOrFail("", () -> {
            try (Plugin plugin = plugins.start(name, context.err()::println)) {
                return plugin.flags().stream().map(PluginMapping::toFlag).toList();
            }
        });
    }

    @Override
    public void configure(MachineConfig machine, ParsedArguments arguments) {
        String config = DriverClient.callOrFail("Error setting machine configuration from flags provided: ", () -> {
            StoredPluginDriver driver = driver(machine);
            Plugin plugin = driver.launch(context.out());
            configuredPlugin = Optional.of(plugin);
            driver.configure(plugin, options(arguments, plugin.flags()));
            return plugin.config();
        });
        GoJson.parseObject(config).forEach((field, value) -> machine.put(value, DRIVER_BLOCK, field));
    }

    @Override
    public StoredPluginDriver driver(MachineConfig machine) {
        return new StoredPluginDriver(context, plugins, machine, configuredPlugin);
    }

    /**
     * Returns no settings, because a plugin reads its own block of {@code config.json}, which skep does not interpret.
     */
    @Override
    public Entries settings(MachineConfig machine) {
        return Entries.NONE;
    }

    @Override
    public void close() {
        configuredPlugin.ifPresent(Plugin::close);
        configuredPlugin = Optional.empty();
    }

    private static MachineFlag toFlag(PluginFlag flag) {
        String defaultValue = switch (flag.defaultValue()) {
            case Text(String text) -> text;
            case Numeric number -> number.plain();
            default -> "";
        };
        return new MachineFlag(
                flag.name(),
                "",
                toValueType(flag.kind()),
                defaultValue,
                String.join(", $", flag.environmentVariables()),
                flag.usage());
    }

    private static MachineFlag.ValueType toValueType(PluginFlag.FlagType kind) {
        return switch (kind) {
            case STRING -> MachineFlag.ValueType.TEXT;
            case INT -> MachineFlag.ValueType.NUMBER;
            case BOOL -> MachineFlag.ValueType.BOOLEAN;
            case STRING_LIST -> MachineFlag.ValueType.LIST;
        };
    }

    /**
     * Returns the options that docker-machine sends to a plugin: the values of the flags that all drivers share, and of
     * the plugin's own flags.
     */
    private Entries options(ParsedArguments arguments, List<PluginFlag> pluginFlags) {
        Entries options = Entries.NONE;
        for (MachineFlag flag : context.commandFlags()) {
            options = options.with(flag.name(), sharedFlagValue(arguments, flag).toEntries());
        }
        for (PluginFlag flag : pluginFlags) {
            options = options.with(
                    flag.name(),
                    flag.encode(pluginFlagValue(
                            arguments, flag, context.commandContext().environment())));
        }
        return options;
    }

    private static GobInterfaceValue sharedFlagValue(ParsedArguments arguments, MachineFlag flag) {
        return switch (flag.valueType()) {
            case TEXT -> new GobInterfaceValue("string", Values.text(arguments.text(flag.name())));
            case NUMBER -> new GobInterfaceValue("int", Values.number(arguments.number(flag.name())));
            case BOOLEAN -> new GobInterfaceValue("bool", Values.bool(arguments.bool(flag.name())));
            case LIST -> new GobInterfaceValue("[]string", Values.texts(arguments.list(flag.name())));
        };
    }

    /** Returns the value from the command line, else from the environment, else the default. */
    private static Value pluginFlagValue(ParsedArguments arguments, PluginFlag flag, Map<String, String> environment) {
        List<String> explicitValues = arguments.explicitValues(flag.name());
        if (explicitValues.isEmpty()) {
            return flag.fromEnvironment(environment).orElse(flag.defaultValue());
        }
        return switch (flag.kind()) {
            case STRING, INT ->
                flag.convert(Values.text(explicitValues.getLast())).orElse(flag.defaultValue());
            case BOOL -> Values.bool(arguments.bool(flag.name()));
            case STRING_LIST -> Values.texts(explicitValues);
        };
    }
}
