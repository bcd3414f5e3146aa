package io.skep.swarm.stack.compose;

import io.skep.swarm.stack.compose.variables.SensitiveMarks;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Items;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.compose.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Hides the values from env files and the shell where they go to a container. That is the last step before the conversion, so
 * merging, validation and {@code adapt} see the values themselves, and hiding changes nothing that is deployed.
 */
public record HiddenPlaces(VariableUses uses, SensitiveMarks marks) {

    /** The keys whose values are hidden. They are written without the name of the service or other object. */
    private static final Pattern TEXTS = Pattern.compile("(secrets|configs)\\.content|services\\.("
            + "command|entrypoint|user|group_add|working_dir|dns|dns_search|dns_opt|healthcheck\\.test|x-skep\\.ping)");

    /** The keys that hold pairs, whose names are shown. */
    private static final Pattern PAIRS = Pattern.compile("\\w+\\.labels|secrets\\.driver_opts|services\\.("
            + "environment|sysctls|deploy\\.labels|logging\\.options|volumes\\.volume\\.labels)");

    /** These options of a volume say where its data is, as the source of a bind mount does. The state needs them. */
    private static final Set<String> MOUNT_SOURCE = Set.of("type", "device");

    private static final Pattern NAME = Pattern.compile("[^=]*=|[^=:]*:|");

    /** Returns the model with marks in place of those values. */
    public Mapping hide(Mapping model) {
        return model.mapValues(
                (section, objects) -> ComposeFiles.SECTIONS.contains(section) && objects instanceof Mapping byName
                        ? byName.mapValues((_, object) -> hideIn(object, section))
                        : objects);
    }

    private YamlNode hideIn(YamlNode node, String key) {
        if (TEXTS.matcher(key).matches()) {
            return hideAll(node);
        } else if (key.equals("volumes.driver_opts") && node instanceof Mapping options) {
            return options.mapValues((name, value) -> MOUNT_SOURCE.contains(name) ? value : hideAll(value));
        } else if (PAIRS.matcher(key).matches()) {
            return hideAll(ComposeMerger.toDictionary(node));
        } else if (key.equals("services.extra_hosts")) {
            return hideAll(ComposeMerger.toHostList(node));
        }
        return switch (node) {
            case Mapping mapping -> mapping.mapValues((name, value) -> hideIn(value, key + "." + name));
            case Items list -> list.mapItems(item -> hideIn(item, key));
            case Scalar _ -> node;
        };
    }

    private YamlNode hideAll(YamlNode node) {
        return switch (node) {
            case Mapping mapping -> mapping.mapValues((_, value) -> hideAll(value));
            case Items list -> list.mapItems(this::hideAll);
            case Scalar scalar ->
                scalar.text().isEmpty()
                        ? scalar
                        : marked(scalar.text(), uses.expansions(scalar.range()))
                                .map(scalar::withText)
                                .orElse(scalar);
        };
    }

    /** A file that is read twice, with other variables, has two expansions at one place. */
    private Optional<String> marked(String text, List<VariableUses.Expansion> expansions) {
        return expansions.stream()
                .filter(expansion -> expansion.text().equals(text))
                .map(expansion -> expansion.marked().get())
                .findFirst()
                .or(() -> expansions.stream()
                        .flatMap(expansion -> markedValue(text, expansion).stream())
                        .findFirst());
    }

    /** Marks the value of a pair whose name was split off, or joined to it, after the expansion. */
    private Optional<String> markedValue(String text, VariableUses.Expansion expansion) {
        String expanded = expansion.text();
        int common = 0;
        while (common < Math.min(text.length(), expanded.length())
                && text.charAt(text.length() - 1 - common) == expanded.charAt(expanded.length() - 1 - common)) {
            common++;
        }
        String oldName = expanded.substring(0, expanded.length() - common);
        if (common == 0 || !NAME.matcher(oldName).matches()) {
            return Optional.empty();
        }
        String whole = expansion.marked().get();
        return Optional.of(text.substring(0, text.length() - common)
                + (whole.startsWith(oldName)
                        ? whole.substring(oldName.length())
                        : marks.withoutPrefix(whole, oldName)));
    }
}
