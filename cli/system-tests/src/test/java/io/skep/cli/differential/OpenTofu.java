package io.skep.cli.differential;

import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.JsonValues;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The real OpenTofu, which installs providers from the filesystem mirror only. */
final class OpenTofu implements Tool {
    private final Path directory;
    private final Map<String, String> environment = new TreeMap<>();
    private List<String> calls = List.of();
    private boolean initialized;

    OpenTofu(Path directory, Map<String, String> variables) throws IOException {
        this.directory = directory;
        Path settings = Files.writeString(
                directory.resolve("tofurc"),
                "provider_installation {\n  filesystem_mirror { path = " + ValuePrinter.quote(MIRROR.toString())
                        + " }\n}\n");
        environment.putAll(
                Map.of("TF_CLI_CONFIG_FILE", settings.toString(), "TF_INPUT", "0", "HOME", directory.toString()));
        // A command takes a third less CPU time with less garbage collection, and without a certificate for each
        // provider's socket.
        environment.putAll(Map.of("GOGC", "400", "GOMAXPROCS", "1", "TF_DISABLE_PLUGIN_TLS", "1"));
        variables.forEach((name, value) -> environment.put("TF_VAR_" + name, value));
    }

    @Override
    public void write(String text) throws IOException {
        Files.writeString(directory.resolve("main.tf"), text);
        List<String> written =
                text.lines().filter(line -> line.startsWith("module ")).toList();
        initialized &= written.equals(calls);
        calls = written;
    }

    @Override
    public Result run(List<String> arguments) throws IOException, InterruptedException {
        if (!initialized) {
            initialized = true;
            succeed(List.of(Files.exists(directory.resolve(".terraform")) ? "get" : "init"));
        }
        ProcessBuilder builder = new ProcessBuilder(
                        MIRROR.resolveSibling("bin/tofu").toString())
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.command().addAll(arguments);
        // Beside -replace, a parallel plan loses some of replace_triggered_by's replacements
        // (hashicorp/terraform#37831).
        if (arguments.stream().anyMatch(argument -> argument.startsWith("-replace="))) {
            builder.command().add("-parallelism=1");
        }
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }

    @Override
    public Saved savedPlan() throws IOException, InterruptedException {
        Entries plan = JsonValues.parseEntries(succeed(List.of("show", "-json", PLAN_FILE)));
        Saved saved = new Saved(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeSet<>());
        for (Entries resource : list(plan, "resource_changes")) {
            String address = text(resource, "address") + deposed(resource);
            Entries change = Values.entriesOf(resource, "change");
            if (!actions(change).equals("no-op")) {
                saved.changes().put(address, planned(change));
            }
            Values.textOf(resource, "previous_address")
                    .ifPresent(former -> saved.moves().put(address, former));
            if (change.get("importing") instanceof Entries) {
                saved.imports().add(address);
            }
        }
        Values.entriesOf(plan, "output_changes").entries().forEach((name, change) -> {
            if (!actions((Entries) change).equals("delete")) {
                saved.changes()
                        .put(
                                "output." + name,
                                Planned.of("output", planned((Entries) change).after()));
            }
        });
        for (Entries resource : list(plan, "resource_drift")) {
            Entries change = Values.entriesOf(resource, "change");
            Set<String> drifted = actions(change).equals("delete") ? Set.of("deleted") : differing(change);
            if (!drifted.isEmpty()) {
                saved.drift().put(text(resource, "address"), drifted);
            }
        }
        return saved;
    }

    /** Returns the attributes that differ, other than between null and empty, which OpenTofu's own rendering leaves out too. */
    private static Set<String> differing(Entries change) {
        Entries before = (Entries) ObjectView.withoutEmpty(change.get("before"));
        Entries after = (Entries) ObjectView.withoutEmpty(change.get("after"));
        return before.overlaidWith(after).entries().keySet().stream()
                .filter(name -> !before.get(name).equals(after.get(name)))
                .filter(name ->
                        !(before.get(name) instanceof Nothing && after.get(name).equals(Values.text(""))))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String actions(Entries change) {
        return OpaqueValues.texts(change.get("actions")).collect(Collectors.joining(", "));
    }

    private static Planned planned(Entries change) {
        Planned planned = Planned.of(
                actions(change),
                actions(change).equals("forget")
                        ? Value.NOTHING
                        : withUnknown(change.get("after"), change.get("after_unknown")));
        if (change.get("replace_paths") instanceof Items(var paths)) {
            paths.forEach(path ->
                    planned.forcing().add(OpaqueValues.texts(path).findFirst().orElseThrow()));
        }
        Values.entriesOf(change, "after_sensitive").entries().forEach((name, marks) -> {
            if (OpaqueValues.leaves(marks).anyMatch(Values.bool(true)::equals)
                    && !(ValueSchema.part(change.get("after"), name) instanceof Nothing)) {
                planned.hidden().add(name);
            }
        });
        return planned;
    }

    private static Value withUnknown(Value known, Value marks) {
        if (marks instanceof Entries(var parts) && known instanceof Entries entries) {
            TreeMap<String, Value> merged = new TreeMap<>(entries.entries());
            parts.forEach((name, mark) -> merged.put(name, withUnknown(entries.get(name), mark)));
            return new Entries(merged);
        }
        if (marks instanceof Items(var parts) && known instanceof Items(var items)) {
            List<Value> merged = new ArrayList<>();
            items.forEach(item -> merged.add(withUnknown(item, parts.get(merged.size()))));
            return new Items(merged);
        }
        return marks.equals(Values.bool(true)) ? UNKNOWN : known;
    }

    @Override
    public SortedMap<String, Value> state() throws IOException {
        Entries state = JsonValues.parseEntries(Files.readString(directory.resolve("terraform.tfstate")));
        SortedMap<String, Value> values = new TreeMap<>();
        for (Entries resource : list(state, "resources")) {
            String block = Values.textOf(resource, "module")
                            .map(module -> module + ".")
                            .orElse("")
                    + (text(resource, "mode").equals("data") ? "data." : "")
                    + text(resource, "type") + "." + text(resource, "name");
            for (Entries instance : list(resource, "instances")) {
                Value key = instance.get("index_key");
                values.put(
                        block + (key instanceof Nothing ? "" : "[" + ValuePrinter.print(key) + "]") + deposed(instance),
                        instance.get("attributes"));
            }
        }
        Values.entriesOf(state, "outputs")
                .entries()
                .forEach((name, output) -> values.put("output." + name, ((Entries) output).get("value")));
        return values;
    }

    private static String deposed(Entries instance) {
        return instance.get("deposed") instanceof Nothing ? "" : DEPOSED;
    }

    private static String text(Entries object, String name) {
        return Values.textOf(object, name).orElseThrow();
    }

    private static List<Entries> list(Entries object, String name) {
        return object.get(name) instanceof Items(var items)
                ? items.stream().map(Entries.class::cast).toList()
                : List.of();
    }
}
