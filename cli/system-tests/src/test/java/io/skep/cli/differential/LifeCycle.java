package io.skep.cli.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.differential.Tool.Result;
import io.skep.cli.differential.Tool.Saved;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.provision.engine.spec.JsonValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes all configurations through their whole life with one tool, and records what can be observed. */
final class LifeCycle {
    /** Stands for the files and servers in place of an address. */
    static final String SERVERS = "servers";

    /** One observation, such as the action that a phase plans for an address. */
    record Fact(String phase, String address, String aspect, String value) {}

    private static final Pattern NO_IMPORT = Pattern.compile("Resource Import Not Implemented|doesn't support import");

    private final List<Configuration> configurations;
    private final Tool tool;
    private final Servers servers;
    private final GeneratedValues generated = new GeneratedValues();
    private final List<Fact> facts = new ArrayList<>();
    private SortedMap<String, Value> state = new TreeMap<>();

    LifeCycle(List<Configuration> configurations, Tool tool, Servers servers) {
        this.configurations = configurations;
        this.tool = tool;
        this.servers = servers;
    }

    List<Fact> run() throws IOException, InterruptedException {
        write(1, "");
        phase("create", List.of());
        write(2, "");
        phase("update", List.of());
        write(3, "");
        phase("replace", List.of());
        phase(
                "-replace",
                configurations.stream()
                        .map(each -> "-replace=" + firstResource(each))
                        .toList());
        servers.alter();
        phase("alter", List.of());
        servers.erase();
        phase("erase", List.of());
        Configuration noImport = new Configuration("no import", Configuration.read("no-import"));
        importAll(noImport.blocks().stream().map(GeneratedValues::typeOf).toList());
        write(3, "");
        phase("destroy", List.of("-destroy"));
        refuseImports(noImport);
        return facts;
    }

    private void write(int stage, String more) throws IOException {
        tool.write(Configuration.read("providers")
                + configurations.stream().map(each -> each.text(stage)).collect(Collectors.joining())
                + more);
    }

    private String firstResource(Configuration configuration) {
        return configuration.blocks().stream()
                .flatMap(block -> resources().filter(address -> Configuration.isIn(block, address)))
                .findFirst()
                .orElseThrow();
    }

    private Stream<String> resources() {
        return state.keySet().stream().filter(address -> !address.matches("(data|output)\\..*"));
    }

    /** Removes from the state whatever can be imported, and imports it again. */
    private void importAll(List<String> exceptTypes) throws IOException, InterruptedException {
        List<String> addresses = resources()
                .filter(address -> !exceptTypes.contains(GeneratedValues.typeOf(address)))
                .toList();
        tool.succeed(Stream.concat(Stream.of("state", "rm"), addresses.stream()).toList());
        write(
                3,
                addresses.stream()
                        .map(address -> importBlock(address, importId(address)))
                        .collect(Collectors.joining()));
        phase("import", List.of());
    }

    private String importId(String address) {
        List<String> parts = switch (GeneratedValues.typeOf(address)) {
            case "random_bytes" -> List.of("base64");
            case "random_id" -> List.of("prefix", "id");
            case "random_integer" -> List.of("result", "min", "max", "seed");
            case "random_password" -> List.of("result");
            case "restapi_object" -> List.of("path", "id");
            default -> List.of("id");
        };
        Value object = Objects.requireNonNull(state.get(address));
        return parts.stream()
                .flatMap(name -> OpaqueValues.texts(ValueSchema.part(object, name)))
                .collect(Collectors.joining(parts.contains("path") ? "/" : ","));
    }

    private static String importBlock(String address, String id) {
        return "import {\n  to = " + address + "\n  id = " + ValuePrinter.quote(id) + "\n}\n";
    }

    private void refuseImports(Configuration noImport) throws IOException, InterruptedException {
        tool.write(Configuration.read("providers")
                + noImport.text(1)
                + noImport.blocks().stream()
                        .map(address -> importBlock(address, "x"))
                        .collect(Collectors.joining()));
        Result result = tool.run(List.of("plan", "-no-color"));
        assertThat(result.exit()).as(result.output()).isOne();
        assertThat(NO_IMPORT.matcher(result.output().replaceAll("\\s+", " ")).results())
                .as(result.output())
                .hasSameSizeAs(noImport.blocks());
    }

    private void phase(String phase, List<String> options) throws IOException, InterruptedException {
        tool.succeed(Stream.concat(Stream.of("plan", "-no-color", "-out=" + Tool.PLAN_FILE), options.stream())
                .toList());
        Saved plan = tool.savedPlan();
        tool.succeed(List.of("apply", "-no-color", Tool.PLAN_FILE));
        state = tool.state();
        generated.learn(phase, state);
        plan.changes().forEach((address, planned) -> {
            add(phase, address, "action", planned.actions());
            add(phase, address, "planned", ObjectView.withoutEmpty(planned.after()));
            planned.forcing().forEach(name -> add(phase, address, "forces replacement", name));
            planned.hidden().forEach(name -> add(phase, address, "hidden", name));
        });
        plan.drift().forEach((address, names) -> add(phase, address, "drift", String.join(", ", names)));
        plan.moves().forEach((address, former) -> add(phase, address, "moved", former));
        plan.imports().forEach(address -> add(phase, address, "imported", ""));
        state.forEach((address, value) -> add(phase, address, "state", value));
        servers.describe().forEach(line -> add(phase, SERVERS, "exists", generated.normalize(line)));
        servers.writeOnlyPasswords().forEach(password -> add(phase, SERVERS, "accepts", password));
    }

    /** Adds a fact for each attribute, so that a failure names the one that differs. */
    private void add(String phase, String address, String aspect, Value value) {
        Value normalized = generated.normalize(value);
        if (normalized instanceof Entries(var attributes)) {
            attributes.forEach((name, part) -> add(phase, address, aspect, name + " = " + JsonValues.toJson(part)));
        } else {
            add(phase, address, aspect, JsonValues.toJson(normalized).toString());
        }
    }

    private void add(String phase, String address, String aspect, String value) {
        facts.add(new Fact(phase, address, aspect, value));
    }
}
