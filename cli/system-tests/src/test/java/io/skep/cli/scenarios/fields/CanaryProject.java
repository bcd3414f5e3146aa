package io.skep.cli.scenarios.fields;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.scenarios.fields.CanaryField.Way;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.apply.Pace;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.plan.Planner;
import io.skep.plans.core.state.State;
import io.skep.plans.fake.FakePace;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.image.ImageArchive;
import io.skep.plans.resource.Observations;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.warning.TopologyWarnings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A project directory whose topology has sensitive values in some fields, and everything that skep printed in it. */
final class CanaryProject {
    private static final String BASE = """
            skep { name = "fields" }
            variable "all" { sensitive = SENSITIVE }
            variable "yes" { sensitive = SENSITIVE }
            host "one" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            """;
    private static final String LINEAGE = "00000000-0000-4000-8000-000000000007";
    private static final Map<String, String> ENVIRONMENT = Map.of("SKEP_LOG", "debug");

    private final Path directory;
    private final Pace clock = new FakePace();
    private final StringBuilder printed = new StringBuilder();
    private final Set<String> canaries = new TreeSet<>();

    private boolean storesInClear;

    CanaryProject(Path parent) throws IOException {
        directory = Files.createTempDirectory(parent, "project");
        Files.createDirectory(directory.resolve("alpha"));
        Files.createDirectory(directory.resolve("pass"));
        write("alpha/Dockerfile", "FROM scratch AS " + CanaryField.CANARY + "\n");
        ImageArchive.writeEmpty(directory.resolve("alpha.tar"));
        write("pass/main.hcl", "variable \"all\" {}\noutput \"all\" { value = var.all }\n");
        write("value.tpl", "${jsonencode(value)}");
        write("compose.yaml", "services: { web: { image: 'web:1', environment: [a, 'URL=pg://${a:-}@db'] } }\n");
        for (String name : List.of("one.pem", "one.key")) {
            Files.copy(parent.resolve(name), directory.resolve(name));
        }
    }

    private void write(String name, String content) throws IOException {
        Files.writeString(directory.resolve(name), content);
    }

    /** Writes a topology with the fields. Their values are outside it, because every saved plan contains it. */
    CanaryProject declare(List<CanaryField> fields, Function<CanaryField, Way> way, boolean sensitive)
            throws IOException {
        return declareAs(fields, field -> field.expression(way.apply(field)), sensitive);
    }

    /** Like {@link #declare}, with any expression over {@link CanaryField#variable}. */
    CanaryProject declareAs(List<CanaryField> fields, Function<CanaryField, String> expression, boolean sensitive)
            throws IOException {
        StringBuilder topology = new StringBuilder(BASE.replace("SENSITIVE", Boolean.toString(sensitive)));
        StringBuilder values = new StringBuilder();
        for (CanaryField field : fields) {
            topology.append("variable \"%s\" { sensitive = %s }\n".formatted(field.variable(), sensitive))
                    .append(field.block(expression.apply(field)));
            String value = field.isConstant() ? field.value().replaceAll("sensitive\\((.*)\\)", "$1") : "0";
            values.append(field.variable()).append(" = ").append(value).append('\n');
        }
        if (fields.stream().noneMatch(field -> field.block().name().equals("swarm"))) {
            topology.append("swarm {}\n");
        }
        if (topology.indexOf("module.pass") >= 0) {
            topology.append("module \"pass\" {\n source = \"./pass\"\n all = var.all\n}\n");
        }
        if (topology.indexOf("local.read") >= 0) {
            topology.append("locals { read = jsondecode(program(\"cat\", \"all.json\")) }\n");
            Diagnostics problems = new Diagnostics();
            Expression all = HclSyntax.parseExpression(
                            new SourceFile("all", "jsonencode({\n" + values + "})"), problems)
                    .orElseThrow();
            write("all.json", ((Text) new Evaluator(Functions.in(directory)).evaluateOrThrow(all, Scope.EMPTY)).text());
        }
        if (fields.stream().anyMatch(field -> field.key().matches("(service|volume|network)\\..*"))) {
            topology.append(FieldScenarios.REFERENCED_RESOURCES)
                    .append("config_network \"alpha\" { subnet = \"10.81.0.0/24\" }\n");
        }
        write("main.hcl", topology.toString());
        write("skep.skepvars", values + "yes = true\nall = {\n" + values + "}\n");
        fields.stream().flatMap(CanaryField::canaries).forEach(canaries::add);
        canaries.removeIf(canary -> topology.indexOf(canary) >= 0);
        return this;
    }

    /** Makes the sample of a setting's required path valid, which must be absolute. */
    CanaryProject withAbsolutePaths() throws IOException {
        String topology = Files.readString(directory.resolve("main.hcl"));
        write("main.hcl", topology.replace("path = \"alpha\"", "path = \"/alpha\""));
        return this;
    }

    /** Gives every field that holds the canary a new value. The old one must stay hidden too. */
    void rotate() throws IOException {
        for (String name : List.of("skep.skepvars", "all.json", "alpha/Dockerfile")) {
            if (Files.exists(directory.resolve(name))) {
                write(name, Files.readString(directory.resolve(name)).replace(CanaryField.CANARY, "rotated4kz"));
            }
        }
        canaries.add("rotated4kz");
    }

    /** Plans against an empty state without connecting to anything, which works for every driver. Returns the errors. */
    String planOffline(Components components) {
        CommandContext context = runner(components).silentContext();
        LoadedTopology loaded = LoadedTopology.read(SkepCommand.inDirectory(directory, context), components, List.of());
        List<Diagnostic> problems = new ArrayList<>(loaded.problems());
        storesInClear = problems.stream().anyMatch(TopologyWarnings.SENSITIVE_VALUE_IN_CLEAR::matches);
        loaded.topology().ifPresent(topology -> {
            PlanResult result = planFirstApply(topology, loaded, components);
            problems.addAll(result.diagnostics().list());
            result.plan()
                    .filter(_ -> !storesInClear)
                    .map(plan -> plan.withWarningTexts(context.redactor()::redactOwn))
                    .ifPresent(plan -> printed.append(
                            new String(PlanFile.toBytes(plan, components.types()), StandardCharsets.UTF_8)));
        });
        printed.append(context.redactor().redactOwn(problems.toString()));
        return problems.stream()
                .filter(problem -> problem.severity() == Severity.ERROR)
                .map(Diagnostic::toString)
                .collect(Collectors.joining("\n"));
    }

    /** Like {@link #planOffline}, for a topology that asks for outputs which the plan does not know either. */
    List<Diagnostic> errorsWithUnknownOutputs(Components components) {
        CommandContext context = runner(components).silentContext();
        LoadedTopology loaded = LoadedTopology.read(SkepCommand.inDirectory(directory, context), components, List.of());
        List<Diagnostic> problems = new ArrayList<>(loaded.problems());
        loaded.topology().ifPresent(first -> {
            Topology topology = first.evaluation().needsResourceValues()
                    ? first.evaluation().reevaluateWith(UnaryOperator.identity())
                    : first;
            problems.addAll(
                    planFirstApply(topology, loaded, components).diagnostics().list());
        });
        return problems.stream().filter(Diagnostic::isError).toList();
    }

    private static PlanResult planFirstApply(Topology topology, LoadedTopology loaded, Components components) {
        State empty = new State(LINEAGE, 0, topology.name(), new TreeMap<>(), new TreeMap<>());
        return new Planner(components.types(), components.rules(), loaded.resolver(), new SecretDigest(LINEAGE))
                .plan(topology, empty, Observations.NONE, PlanOptions.DEFAULT);
    }

    /** Returns whether the last {@link #planOffline} warned that plans and states hold a value. */
    boolean storesInClear() {
        return storesInClear;
    }

    /** Writes a topology whose stack mounts files with a canary: a text, a file in a directory, and binary data. */
    CanaryProject mountFiles(String canary) throws IOException {
        write("main.hcl", """
                skep { name = "fields" }
                host "one" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                stack "app" {
                  compose = "compose.yaml"
                  adapt { version = 2 }
                }
                """);
        write("compose.yaml", """
                services:
                  web:
                    image: web:1
                    restart: always
                    volumes: ["./alpha/app.conf:/etc/app.conf:ro", "./alpha/site:/srv/site:ro"]
                    configs: [data]
                configs:
                  data: { file: alpha/data.bin }
                """);
        Files.createDirectories(directory.resolve("alpha/site"));
        write("alpha/app.conf", canary + "\r\n");
        write("alpha/site/index.php", canary + "\n");
        Files.writeString(directory.resolve("alpha/data.bin"), canary + "\u00ff", StandardCharsets.ISO_8859_1);
        canaries.add(canary);
        // Base64 spells three bytes at a time, so the start of a file is spelled the same whatever follows.
        canaries.add(Base64.getEncoder()
                .encodeToString(canary.substring(0, canary.length() / 3 * 3).getBytes(StandardCharsets.UTF_8)));
        return this;
    }

    /** Takes the values away, as for a colleague who can read the state but does not know them. */
    void forgetVariables() throws IOException {
        Files.delete(directory.resolve("skep.skepvars"));
    }

    /** Creates the state with the same lineage in every project, so that each slow digest is computed only once. */
    CanaryProject withState() {
        SkepCommand.inDirectory(directory, runner(Components.real()).silentContext())
                .store()
                .create("fields", LINEAGE);
        return this;
    }

    RunResult run(String command) {
        RunResult left = new SimulatedSkep(directory, clock).with(ENVIRONMENT).run(command.split(" ", -1));
        printed.append("\n$ skep ")
                .append(command)
                .append('\n')
                .append(left.out())
                .append(left.err());
        assertThat(left.exit()).as("skep %s crashed: %s", command, left.err()).isNotEqualTo(70);
        return left;
    }

    /** Serves the page until it has loaded, and keeps every version of it. */
    void readPage() throws IOException, InterruptedException {
        PipedReader lines = new PipedReader();
        PrintWriter out = new PrintWriter(new PipedWriter(lines));
        Thread server = Thread.ofPlatform().start(() -> {
            try (out) {
                runner(Components.real()).run(out, Writer.nullWriter(), "ui");
            }
        });
        try {
            String url = new BufferedReader(lines)
                    .lines()
                    .map(String::strip)
                    .filter(line -> line.startsWith("http://"))
                    .findFirst()
                    .orElseThrow();
            String page = "";
            for (int attempt = 0; !page.contains("\"loading\":false"); attempt++) {
                assertThat(attempt).as("the page is still loading: %s", page).isLessThan(3000);
                Thread.sleep(20);
                try (InputStream body = URI.create(url + "api/fleet").toURL().openStream()) {
                    page = new String(body.readAllBytes(), StandardCharsets.UTF_8);
                }
                printed.append("\nthe page: ").append(page);
            }
        } finally {
            server.interrupt();
            server.join();
        }
    }

    private CommandRunner runner(Components components) {
        return new CommandRunner(directory, Map.of(), clock, () -> components);
    }

    /** Returns where a canary was printed since the last call. */
    List<String> takePrintedLeaks() {
        List<String> leaks = find("the output", printed.toString());
        printed.setLength(0);
        return leaks;
    }

    /** Returns where a canary is in a file that skep wrote, other than those of the simulated hosts. */
    List<String> storedLeaks() throws IOException {
        List<String> leaks = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = directory.relativize(file).toString();
                if (!name.matches("\\.skep/simulated/.*|skep\\.skepvars|all\\.json|alpha/.*")) {
                    leaks.addAll(find(name, new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1)));
                }
            }
        }
        return leaks;
    }

    private List<String> find(String place, String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return canaries.stream()
                .map(canary -> lower.indexOf(canary.toLowerCase(Locale.ROOT)))
                .filter(index -> index >= 0)
                .map(index -> place + ": "
                        + text.substring(Math.max(0, index - 150), Math.min(text.length(), index + 30))
                                .replaceAll("\\s+", " "))
                .toList();
    }
}
