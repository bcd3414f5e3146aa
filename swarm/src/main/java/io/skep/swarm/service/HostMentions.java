package io.skep.swarm.service;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Guesses which host names a service connects to, from its command line, variables or configuration files. It finds
 * {@code db} in {@code postgres://db/shop}, in {@code db:5432} and in {@code DB_HOST=db}. A bare word does not count,
 * because it is often the name of a user or a database.
 */
public final class HostMentions {
    /** A name that is neither the scheme nor the user of a URL. */
    private static final String NAME = "(\\w[\\w.-]*+)(?!://|:[^/@\\s]*@)";

    private static final Pattern IN_URL = Pattern.compile("(?://|@)(?=" + NAME + ")");
    private static final Pattern WITH_PORT = Pattern.compile("(?<![\\w./-])" + NAME + ":\\d");
    private static final Pattern IN_SETTING =
            Pattern.compile("(?i:host|hostname|server|addr|address|\\s-h)s?\\W{1,4}(?=" + NAME + ")");

    private HostMentions() {}

    /** Returns the host names in a text, such as a configuration file. */
    public static Stream<String> inText(String text) {
        return Stream.of(IN_URL, WITH_PORT, IN_SETTING)
                .flatMap(use -> use.matcher(text).results())
                .map(match -> match.group(1));
    }

    /**
     * Returns the host names in a service's command line and variables.
     *
     * @param texts gives the texts of a value that are to be searched
     */
    public static Stream<String> inService(Entries spec, Function<Value, Stream<String>> texts) {
        String commandLine =
                Stream.of("command", "args").map(spec::get).flatMap(texts).collect(Collectors.joining(" "));
        Entries environment = spec.get("env") instanceof Entries entries ? entries : Entries.NONE;
        Stream<String> variables = environment.entries().entrySet().stream()
                .flatMap(variable -> texts.apply(variable.getValue()).map(text -> variable.getKey() + "=" + text));
        return Stream.concat(Stream.of(commandLine), variables).flatMap(HostMentions::inText);
    }
}
