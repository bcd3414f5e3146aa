package io.skep.drivers.machine;

import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.replacing;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Typed access to the settings of a {@code driver "machine" {}} block. */
record MachineSettings(Optional<String> plugin, Entries options) {

    static final String PLUGIN = "plugin";
    private static final String OPTIONS = "options";

    static final Schema SCHEMA = Schema.of(
            required(PLUGIN, TEXT, "The plugin's name, such as linode for docker-machine-driver-linode.")
                    .replacing(),
            replacing(
                    OPTIONS,
                    new Type.MapOf(new Type.Anything(), false),
                    "The plugin's docker-machine create flags, such as { linode-region = \"eu-west\" }."));

    private static final SpecReader<MachineSettings> READER = SpecReader.of(MachineSettings.class, SCHEMA);

    /** The flags that Docker Machine passes to every plugin in addition to the plugin's own. Some plugins read them. */
    private static final List<PluginFlag> COMMON_FLAGS = List.of(
            commonFlag("engine-install-url", PluginFlag.FlagType.STRING, Values.text("https://get.docker.com")),
            commonFlag("swarm-master", PluginFlag.FlagType.BOOL, Values.bool(false)),
            commonFlag("swarm-host", PluginFlag.FlagType.STRING, Values.text("tcp://0.0.0.0:3376")),
            commonFlag("swarm-discovery", PluginFlag.FlagType.STRING, Values.text("")));

    private static PluginFlag commonFlag(String name, PluginFlag.FlagType kind, Value defaultValue) {
        return new PluginFlag(name, kind, List.of(), defaultValue, "");
    }

    static MachineSettings of(Entries settings) {
        return READER.readKnownParts(settings);
    }

    /**
     * Validates the options against the plugin's flags and returns each problem as a full sentence. Secrets and unknown
     * values are checked during apply.
     */
    List<String> validate(List<PluginFlag> flags) {
        List<String> problems = new ArrayList<>();
        options().entries().forEach((name, value) -> {
            Optional<PluginFlag> flag = flags.stream()
                    .filter(candidate -> candidate.name().equals(name))
                    .findFirst();
            if (flag.isEmpty()) {
                String hint = NameSuggester.hint(
                                name, flags.stream().map(PluginFlag::name).toList())
                        .map(suggestion -> " " + suggestion)
                        .orElse("");
                problems.add("The plugin " + plugin().orElse("") + " has no option \"" + name + "\"." + hint);
            } else if (!OpaqueValues.containsUnknown(value)
                    && flag.get().convert(Values.revealed(value)).isEmpty()) {
                problems.add("The option \"" + name + "\" must be "
                        + flag.get().kind().description() + ".");
            }
        });
        return problems;
    }

    /**
     * Returns the value of every flag to send to the plugin: the configured value, else the environment's, else the
     * default.
     */
    Entries resolveOptions(List<PluginFlag> flags, Map<String, String> environment) {
        TreeMap<String, Value> resolved = new TreeMap<>();
        COMMON_FLAGS.forEach(flag -> resolved.put(flag.name(), flag.encode(flag.defaultValue())));
        for (PluginFlag flag : flags) {
            Value value = flag.convert(Values.revealed(options().get(flag.name())))
                    .or(() -> flag.fromEnvironment(environment))
                    .orElse(flag.defaultValue());
            resolved.put(flag.name(), flag.encode(value));
        }
        return new Entries(resolved);
    }
}
