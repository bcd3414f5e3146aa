package io.skep.provision.setting.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A list of shell function calls for one setting, which read facts or make changes. The static
 * methods turn such lists into commands for a host. The arguments may hold secrets.
 */
public final class SettingScript {

    /** The shell's name, by which a process list and a simulated host recognize the scripts. */
    public static final String MARKER = "skep-settings";

    /** Stands for a line break inside single quotes, so that each call is one line. */
    private static final String LINE_BREAK = "'\"$nl\"'";

    /** Each setting's calls run in a subshell, so that a failure ends only those. Their exit status follows their output. */
    private static final String CALLS_START = "( # call\n";

    private static final String CALLS_END = ") 2>&1\nstatus=$?\nprintf '\\n" + SettingFacts.END + "%s\\n' $status\n";
    private static final Duration USUAL_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(40);
    private static final Map<String, String> SCRIPTS = new ConcurrentHashMap<>();

    private final List<List<String>> calls = new ArrayList<>();

    /**
     * What a host is asked about one setting. Equal queries get one answer.
     *
     * @param functions the source of the kind's own shell functions
     * @param calls each call as a function's name followed by its arguments
     */
    public record Query(String functions, List<List<String>> calls, Duration extraTime) {

        /** Asks about the stored and the desired form of a setting at once. Facts are keyed by path or name, so they do not mix. */
        public static Query of(
                Address address, List<Setting> settings, SettingControls controls, SettingIntent intent) {
            SettingScript script = new SettingScript();
            script.run("say_host", id(address, settings.getFirst()));
            script.account(intent.login());
            if (intent.phase() == SettingIntent.Phase.APPLY
                    && settings.getFirst().path().isPresent()) {
                script.run("say_login_files", intent.login());
            }
            controls.notified().forEach(script::unit);
            for (Setting setting : settings) {
                Stream.concat(setting.claims().stream(), intent.dropped().stream())
                        .forEach(claim -> script.record(setting.record(claim)));
                setting.inherits().forEach(script::record);
                setting.query(script, intent);
            }
            return new Query(
                    settings.getFirst().script(),
                    script.calls.stream().distinct().toList(),
                    settings.getFirst().extraTime());
        }

        @Override
        public String toString() {
            return "a query of " + calls.size() + " calls";
        }
    }

    /** Adds a call. A collection stands for its items, and an empty {@link Optional} for an empty argument. */
    public SettingScript run(String function, Object... arguments) {
        calls.add(Stream.concat(Stream.of(function), Stream.of(arguments).flatMap(argument -> switch (argument) {
                    case Collection<?> items -> items.stream().map(Object::toString);
                    case Optional<?> optional ->
                        Stream.of(optional.map(Object::toString).orElse(""));
                    default -> Stream.of(argument.toString());
                }))
                .toList());
        return this;
    }

    public SettingScript record(String name) {
        return run("say_record", name);
    }

    public SettingScript unit(String name) {
        return run("say_unit", name);
    }

    public SettingScript account(String name) {
        return run("say_account", name);
    }

    public SettingScript program(String name) {
        return run("say_program", name);
    }

    List<List<String>> calls() {
        return calls;
    }

    /**
     * Returns the short digest that stands for a path or name in a host's undo records. Changing it
     * would orphan existing records.
     */
    public static String digest(String text) {
        return Sha256.hex(text).substring(0, 16);
    }

    public static String id(Address address, Setting setting) {
        return digest(setting.subject().orElse(address.toString()));
    }

    /** Returns a script from a class's package. */
    public static String load(Class<?> owner, String name) {
        return SCRIPTS.computeIfAbsent(owner.getPackageName() + "/" + name, _ -> Scripts.load(owner, name));
    }

    /**
     * Returns one command that answers all queries. They go through standard input, so no process
     * list shows them.
     */
    public static Command read(List<Query> queries) {
        StringBuilder text = new StringBuilder(core("facts"));
        queries.stream().map(Query::functions).distinct().forEach(text::append);
        queries.forEach(query -> text.append(CALLS_START + "set -e\n" + format(query.calls()) + CALLS_END));
        return withInput(Command.readOnly("sh", "-s", MARKER), text.toString())
                .withTimeout(queries.stream().map(Query::extraTime).reduce(USUAL_TIMEOUT, Duration::plus));
    }

    /**
     * Returns a command that answers a query once the host has finished with any change that a
     * killed run left running or on trial.
     */
    public static Command settleAndRead(Query query) {
        String text = core("facts") + core("transaction") + query.functions() + CALLS_START + "settle\nset -e\n"
                + format(query.calls()) + CALLS_END;
        return withInput(Command.mutating("sh", "-s", MARKER), text).withTimeout(LONG_TIMEOUT);
    }

    /** Returns a command that makes a query's calls outside any transaction, and is meant to run detached. */
    public static Command detached(Query query) {
        String text = core("facts") + core("transaction") + query.functions() + "set -e\n" + format(query.calls());
        return Command.mutating("sh", "-c", "{\n" + text + "} < /dev/null 2>&1\n", MARKER)
                .withTimeout(LONG_TIMEOUT);
    }

    /** Returns the command that makes a change. Unless it is to run detached, the actions are in its input. */
    static Command change(
            Setting setting, String subject, String revision, List<List<String>> actions, boolean detached) {
        String library = core("facts") + core("transaction") + core("files") + core("units") + setting.script();
        String text = "library=" + Command.singleQuote(library) + "\neval \"$library\"\n" + CALLS_START
                + "actions() {\n"
                + format(actions) + "}\nchange " + Command.singleQuote(subject) + " " + Command.singleQuote(revision)
                + "\n" + CALLS_END + "exit $status\n";
        return detached
                ? Command.mutating("sh", "-c", "{\n" + text + "} < /dev/null\n", MARKER)
                        .withTimeout(LONG_TIMEOUT)
                : withInput(Command.mutating("sh", "-s", MARKER), text)
                        .withTimeout(USUAL_TIMEOUT.plus(setting.extraTime()));
    }

    /**
     * Passes a script on standard input. Its braces make the shell read all of it first, so a
     * truncated script runs nothing.
     */
    private static Command withInput(Command shell, String text) {
        return shell.withInput(("{\n" + text + "} < /dev/null\n").getBytes(UTF_8));
    }

    private static String core(String name) {
        return load(SettingScript.class, name + ".sh");
    }

    /** Renders one call per line, with every word quoted so that the shell interprets none. */
    private static String format(List<List<String>> calls) {
        return calls.stream()
                .map(call -> call.stream()
                        .map(word -> Command.singleQuote(word).replace("\n", LINE_BREAK))
                        .collect(Collectors.joining(" ", "", "\n")))
                .collect(Collectors.joining());
    }

    /**
     * Extracts the calls from one of this class's commands, for a simulated host. The result has
     * one list per setting, each of those one list per call, and each call is a list of words.
     */
    public static List<List<List<String>>> parse(Command command) {
        String script = command.input()
                .map(bytes -> new String(bytes, UTF_8))
                .orElseGet(() -> command.line().replace("'\\''", "'"));
        return Stream.of(script.split("\n\\( # call\n", -1))
                .skip(1)
                .map(text -> Stream.of(text.split("\n", -1))
                        .filter(line -> line.startsWith("'"))
                        .map(SettingScript::words)
                        .toList())
                .toList();
    }

    /** Undoes {@link #format} for one call. An escaped quote becomes NUL while the line is split, because no argument can hold NUL. */
    private static List<String> words(String line) {
        String plain = line.replace("'\\''", "\0").replace(LINE_BREAK, "\n");
        String[] parts = plain.split("'", -1);
        return IntStream.range(0, parts.length / 2)
                .mapToObj(index -> parts[2 * index + 1].replace('\0', '\''))
                .toList();
    }
}
