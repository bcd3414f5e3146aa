package io.skep.drivers.machine;

import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.schema.Schema;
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

/** What may be written in {@code driver "machine" {}}, by what it means. */
record MachineSettings(Entries written) {

    static final String PLUGIN = "plugin";
    private static final String OPTIONS = "options";

    static final Schema SCHEMA = Schema.of(
            required(PLUGIN, new Type.Text(), "The plugin's name, such as linode for docker-machine-driver-linode.")
                    .replacing(),
            optional(
                            OPTIONS,
                            new Type.MapOf(new Type.Anything(), false),
                            "The plugin's docker-machine create flags, such as { linode-region = \"eu-west\" }.")
                    .replacing());

    /** What Docker Machine tells every plugin besides its own flags; some look for these. */
    private static final List<PluginFlag> SHARED = List.of(
            shared("engine-install-url", PluginFlag.Kind.TEXT, Values.text("https://get.docker.com")),
            shared("swarm-master", PluginFlag.Kind.TRUTH, Values.bool(false)),
            shared("swarm-host", PluginFlag.Kind.TEXT, Values.text("tcp://0.0.0.0:3376")),
            shared("swarm-discovery", PluginFlag.Kind.TEXT, Values.text("")));

    private static PluginFlag shared(String name, PluginFlag.Kind kind, Value usual) {
        return new PluginFlag(name, kind, List.of(), usual, "");
    }

    Optional<String> plugin() {
        return Values.textOf(written, PLUGIN);
    }

    private Entries options() {
        return Values.entriesOf(written, OPTIONS);
    }

    /** What does not fit the flags of the plugin, as whole sentences. Secrets and what is not known yet are left to apply. */
    List<String> problems(List<PluginFlag> flags) {
        List<String> problems = new ArrayList<>();
        options().entries().forEach((name, value) -> {
            Optional<PluginFlag> flag =
                    flags.stream().filter(each -> each.name().equals(name)).findFirst();
            if (flag.isEmpty()) {
                String hint = NameSuggester.hint(
                                name, flags.stream().map(PluginFlag::name).toList())
                        .map(words -> " " + words)
                        .orElse("");
                problems.add("The plugin " + plugin().orElse("") + " has no option \"" + name + "\"." + hint);
            } else if (!OpaqueValues.hasLater(value)
                    && flag.get().read(Values.revealed(value)).isEmpty()) {
                problems.add(
                        "The option \"" + name + "\" is " + flag.get().kind().words() + ".");
            }
        });
        return problems;
    }

    /** All that the plugin is told: what is written, else what the environment says, else what it is usually. */
    Entries sent(List<PluginFlag> flags, Map<String, String> environment) {
        TreeMap<String, Value> sent = new TreeMap<>();
        SHARED.forEach(flag -> sent.put(flag.name(), flag.sent(flag.usual())));
        for (PluginFlag flag : flags) {
            Value value = flag.read(Values.revealed(options().get(flag.name())))
                    .or(() -> flag.from(environment))
                    .orElse(flag.usual());
            sent.put(flag.name(), flag.sent(value));
        }
        return new Entries(sent);
    }
}
