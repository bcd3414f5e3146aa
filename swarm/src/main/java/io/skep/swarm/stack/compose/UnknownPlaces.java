package io.skep.swarm.stack.compose;

import io.skep.plans.failure.DiagnosticKind;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import io.skep.swarm.stack.compose.variables.UnknownMarks;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Items;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.compose.yaml.YamlNode.Scalar;
import java.util.regex.Pattern;

/**
 * Refuses a variable that is unknown until apply wherever the plan needs its value. Such a variable may be in a
 * service's {@code image} or in the value of an environment variable, which go to the swarm as they are. It may not be
 * in a port, a volume or a variable's name.
 */
public record UnknownPlaces(UnknownMarks marks, Diagnostics diagnostics) {

    /**
     * The keys whose values may be unknown. They are written without the name of the service or other object, as in
     * {@code services.image}.
     */
    private static final Pattern TEXTS = Pattern.compile("(secrets|configs)\\.content|services\\.("
            + "image|command|entrypoint|user|group_add|working_dir|hostname|dns|dns_search|dns_opt"
            + "|healthcheck\\.test|deploy\\.placement\\.constraints)");

    /** The keys that hold pairs, of which the names must be known. */
    private static final Pattern PAIRS = Pattern.compile("\\w+\\.labels|volumes\\.driver_opts|services\\.("
            + "environment|extra_hosts|sysctls|deploy\\.labels|logging\\.options|build\\.args)");

    /** Reports each such variable in a merged model. */
    public void check(Mapping model) {
        for (String section : ComposeFiles.SECTIONS) {
            model.mapping(section)
                    .entries()
                    .forEach((name, entry) -> check(entry.value(), section, section + "." + name));
        }
    }

    /**
     * Checks a part of the model.
     *
     * @param key its place as the patterns name it, such as {@code services.ports}
     * @param path its place as messages name it, such as {@code services.web.ports}
     */
    private void check(YamlNode node, String key, String path) {
        if (TEXTS.matcher(key).matches()) {
            return;
        }
        boolean pairs = PAIRS.matcher(key).matches();
        switch (node) {
            case Items list -> list.items().forEach(item -> check(item, key, path));
            case Mapping mapping ->
                mapping.entries().forEach((name, entry) -> {
                    if (!pairs && (name.equals("x-skep") || !name.startsWith("x-"))) {
                        check(entry.value(), key + "." + name, path + "." + name);
                    }
                });
            case Scalar scalar -> {
                if (!pairs) {
                    refuse(scalar.text(), "\"" + path + "\"", scalar.range());
                } else if (!UnknownMarks.startsWithName(scalar.text(), key.endsWith("extra_hosts") ? "=:" : "=")) {
                    refuse(scalar.text(), "the names in \"" + path + "\"", scalar.range());
                }
            }
        }
    }

    /** Reports an error if a text is unknown. */
    public void refuse(String text, String subject, SourceRange location) {
        marks.variableIn(text)
                .ifPresent(variable -> diagnostics.add(Diagnostic.error(
                                "Value not known until apply",
                                "The variable " + variable + " is known only after apply, but skep needs " + subject
                                        + " to plan the stack.",
                                location)
                        .withHint("Give the variable a known value, or first create what it refers to with -target.")
                        .with(DiagnosticKind.VALUE_UNKNOWN)));
    }
}
