package io.skep.provision.setting;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.installer.debian.AptScript;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One call of the scripts for one setting. Each value reaches the shell only as a quoted assignment, and a list has one item per
 * line. May hold secrets.
 */
record SettingCall(SettingKind kind, SortedMap<String, String> variables) {

    static final String READ = "read";
    static final String APPLY = "apply";
    static final String REMOVE = "remove";

    /** Only makes containerd wait for a mount. It does not look at the device, whose name may mean another disk by now. */
    static final String ORDER = "order";

    static final int TRIAL_SECONDS = 60;

    /** The shell's name, by which a process list and a simulated host recognize the scripts. */
    static final String MARKER = "skep-settings";

    /** Stands for a line break inside single quotes, so that each assignment is one line. */
    private static final String BREAK = "'\"$nl\"'";

    private static final String START = "( # call";
    private static final String END = "=end ";
    private static final Map<String, String> SCRIPTS = new ConcurrentHashMap<>();

    /** What a call printed: the values of each name, and any other lines. */
    record Answer(int status, Map<String, List<String>> values, List<String> output) {

        List<String> all(String name) {
            return values.getOrDefault(name, List.of());
        }

        boolean has(String name) {
            return values.containsKey(name);
        }
    }

    /**
     * Describes a setting to the scripts.
     *
     * @param sensitive whether the content is sensitive
     */
    static SettingCall of(Address address, Entries values, String action, boolean sensitive) {
        SettingKind kind = SettingKind.of(address).orElseThrow();
        SettingSpec spec = SettingSpec.of(values);
        SettingCall call = new SettingCall(kind, new TreeMap<>());
        call.put("kind", kind.keyword())
                .put("action", action)
                .put("kept", spec.kept())
                .put("id", SettingSpec.digest(spec.subject(kind).orElse(address.toString())))
                .put(
                        "restart",
                        spec.restart().stream()
                                .filter(unit -> !SettingSpec.isEngineUnit(unit))
                                .map(SettingSpec::unit)
                                .toList())
                .put("reload", spec.reload().stream().map(SettingSpec::unit).toList())
                .put(spec.path().isPresent() ? "path" : "name", spec.subject(kind));
        switch (kind) {
            case PACKAGE -> call.put("program", programOf(address)).putPackages(spec);
            case RESTIC ->
                // packages.sh knows this record's name.
                call.put("id", "binary")
                        .put("path", ResticSettings.PATH)
                        .put("upload", ResticDelivery.UPLOAD)
                        .put("sha256", spec.archiveFile().sha256());
            case USER ->
                call.put("keys", SettingSpec.keyLines(spec.keys()))
                        .put("groups", spec.groups())
                        .put("sudo", spec.sudo())
                        .put("shell", spec.shell())
                        .put("uid", spec.uid())
                        .put("system", spec.system());
            case SYSCTL ->
                call.put(
                        "values",
                        spec.values().entrySet().stream()
                                .map(entry -> entry.getKey() + "=" + SettingSpec.parameter(entry.getValue()))
                                .toList());
            case SWAP, MOUNT ->
                call.put("size", spec.size())
                        .put("device", spec.device())
                        .put("type", spec.type())
                        .put("options", spec.options())
                        .put("format", spec.format())
                        .put("fstab_path", spec.path().map(SettingCall::escapeForFstab))
                        .put("fstab_device", spec.device().map(SettingCall::escapeForFstab));
            case DIRECTORY, FILE, UNIT -> {
                Optional<byte[]> bytes = spec.bytes();
                call.put("owner", spec.owner())
                        .put("group", spec.group())
                        .put("mode", spec.mode().map(mode -> "0".repeat(Math.max(0, 5 - mode.length())) + mode))
                        .put("default_mode", sensitive ? "600" : "644")
                        .put("enabled", spec.enabled())
                        .put("running", spec.running())
                        .put("has_content", values.entries().containsKey(SettingKind.CONTENT) ? "yes" : "")
                        .put(
                                "validate",
                                spec.validate()
                                        .map(words -> words.stream()
                                                .map(word -> Command.singleQuote(word)
                                                        .replace("%s", "'\"$staged\"'"))
                                                .collect(Collectors.joining(" "))));
                if (action.equals(READ)) {
                    call.put("digest", bytes.map(Sha256::hex)).put("largest", SettingSpec.LARGEST_FILE);
                } else {
                    call.put("content", bytes.map(Base64.getEncoder()::encodeToString));
                }
            }
            case COMMAND ->
                call.put("check", Command.quoteAll(spec.check()))
                        .put("command", Command.quoteAll(spec.run()))
                        .put(
                                "timeout",
                                action.equals(READ)
                                        ? Math.min(60, spec.timeout().toSeconds())
                                        : spec.timeout().toSeconds())
                        .put(
                                "environment",
                                spec.environment().entrySet().stream()
                                        .map(entry -> "export " + Command.quote(entry.toString()))
                                        .toList());
        }
        return call;
    }

    /** Returns the program for which declared volumes imply this setting. One that was installed by hand serves as well. */
    static Optional<String> programOf(Address setting) {
        return Stream.of("rsync", "restic")
                .filter(program -> setting.block().equals(Address.of(Kinds.PACKAGE, "skep_" + program)))
                .findFirst();
    }

    private void putPackages(SettingSpec spec) {
        put("names", spec.names());
        spec.repository()
                .ifPresent(repository -> put("repository", repository.item())
                        .put("url", repository.url())
                        .put("suite", repository.suite())
                        .put("components", String.join(" ", repository.components()))
                        .put("key_name", repository.keyName())
                        .put(
                                "key",
                                repository
                                        .key()
                                        .map(key -> key.substring(Math.max(0, key.indexOf("-----BEGIN")))
                                                        .replace("\r", "")
                                                        .strip()
                                                + "\n")
                                        .map(key -> Base64.getEncoder()
                                                .encodeToString(key.getBytes(StandardCharsets.UTF_8)))));
    }

    SettingCall put(String name, Object value) {
        String text = switch (value) {
            case Optional<?> optional -> optional.map(Object::toString).orElse("");
            case List<?> items -> items.stream().map(Object::toString).collect(Collectors.joining("\n"));
            default -> value.toString();
        };
        if (!text.isEmpty()) {
            variables.put(name, text);
        }
        return this;
    }

    String get(String name) {
        return variables.getOrDefault(name, "");
    }

    private static String escapeForFstab(String text) {
        return text.replace("\\", "\\134").replace(" ", "\\040");
    }

    /** Returns one command that makes all calls. Unless it is to run detached, they are in its input, which no process list shows. */
    static Command command(List<SettingCall> calls, boolean detached) {
        // The braces make the shell read everything before it runs anything, in case the input is cut short.
        StringBuilder script = new StringBuilder("{\n").append(script("common"));
        calls.stream().map(call -> call.kind().script()).distinct().forEach(name -> script.append(script(name)));
        boolean reads = calls.getFirst().get("action").equals(READ);
        if (calls.getFirst().kind() == SettingKind.PACKAGE && !reads) {
            script.append("define_apt() {\n").append(AptScript.PREAMBLE).append("}\n");
        }
        long seconds = detached ? 2400 : 300;
        for (SettingCall call : calls) {
            script.append(START).append('\n');
            call.variables()
                    .forEach((name, value) -> script.append(
                            name + "=" + Command.singleQuote(value).replace("\n", BREAK) + "\n"));
            script.append(reads ? "set -e; inspect" : "change")
                    .append("\n) 2>&1\nstatus=$?\nprintf '\\n" + END + "%s\\n' $status\n");
            seconds += call.kind() == SettingKind.COMMAND ? 3 * Long.parseLong(call.get("timeout")) : 0;
        }
        script.append(reads ? "" : "exit $status\n").append("} < /dev/null\n");
        Command command = detached
                ? Command.mutating("sh", "-c", script.toString(), MARKER)
                : (reads ? Command.readOnly("sh", "-s", MARKER) : Command.mutating("sh", "-s", MARKER))
                        .withInput(script.toString().getBytes(StandardCharsets.UTF_8));
        return command.withTimeout(Duration.ofSeconds(seconds));
    }

    /** Returns the calls that {@link #command} made a command of. */
    static List<SettingCall> parse(Command command) {
        String script = command.input()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElseGet(() -> command.line().replace("'\\''", "'"));
        return Stream.of(script.split("\n\\( # call\n", -1))
                .skip(1)
                .map(text -> {
                    SortedMap<String, String> variables = new TreeMap<>();
                    Stream.of(text.split("\n", -1))
                            .takeWhile(line -> line.matches("(?s)\\w+='.*"))
                            .map(line -> line.split("=", 2))
                            .forEach(pair -> variables.put(
                                    pair[0],
                                    pair[1].substring(1, pair[1].length() - 1)
                                            .replace(BREAK, "\n")
                                            .replace("'\\''", "'")));
                    return new SettingCall(
                            SettingKind.valueOf(
                                    variables.getOrDefault("kind", "").toUpperCase(Locale.ROOT)),
                            variables);
                })
                .toList();
    }

    /** Returns the answer of each call that ended. */
    static List<Answer> answers(String stdout) {
        List<Answer> answers = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (String line : stdout.split("\n", -1)) {
            if (line.matches(END + "\\d+")) {
                answers.add(new Answer(
                        Integer.parseInt(line.substring(END.length())),
                        Scripts.answers(lines.stream()),
                        lines.stream().filter(SettingCall::isOutput).toList()));
                lines.clear();
            } else {
                lines.add(line);
            }
        }
        return answers;
    }

    /** Returns whether a line is for the user to read. */
    static boolean isOutput(String line) {
        return !line.isBlank() && !Scripts.isAnswer(line);
    }

    private static String script(String name) {
        return SCRIPTS.computeIfAbsent(name, _ -> Scripts.load(SettingCall.class, name + ".sh"));
    }

    @Override
    public String toString() {
        return get("action") + " " + kind.keyword();
    }
}
