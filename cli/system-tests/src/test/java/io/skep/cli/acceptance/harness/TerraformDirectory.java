package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A user's Terraform directory, in which the real OpenTofu or Terraform and the installed skep run with one filesystem mirror. */
public final class TerraformDirectory {

    private static final Path TARGET = Path.of(System.getProperty("skep.home"), "target");

    /** The program that owns the directory before skep does. */
    public enum Tool {
        OPENTOFU("providers/bin/tofu", "registry.opentofu.org"),
        TERRAFORM("terraform/bin/terraform", "registry.terraform.io");

        private final String program;
        private final String registry;

        Tool(String program, String registry) {
            this.program = program;
            this.registry = registry;
        }

        /** Returns OpenTofu, unless the tests run with {@code -Dskep.tool=terraform}. */
        static Tool selected() {
            return valueOf(System.getProperty("skep.tool", "opentofu").toUpperCase(Locale.ROOT));
        }
    }

    private final Tool tool;
    private final Path root;
    private final Path directory;
    private final Map<String, String> environment = new TreeMap<>();
    private final StringBuilder printedBySkep = new StringBuilder();

    /** Creates an empty directory under {@code root}. Providers are named by their source, such as {@code hashicorp/tls}. */
    public TerraformDirectory(Path root, String name, List<String> providers) throws IOException {
        this(root, name, providers, Tool.selected());
    }

    public TerraformDirectory(Path root, String name, List<String> providers, Tool tool) throws IOException {
        this.tool = tool;
        this.root = root;
        directory = Files.createDirectory(root.resolve(name));
        Path mirror = root.resolve("mirror");
        for (String source : providers) {
            addToMirror(mirror, source);
        }
        Path settings = Files.writeString(root.resolve("tofurc"), """
                provider_installation {
                  filesystem_mirror { path = "%s" }
                }
                """.formatted(mirror));
        environment.put("TF_CLI_CONFIG_FILE", settings.toString());
        environment.put("SKEP_PLUGIN_DIR", mirror.toString());
        environment.put("SKEP_STATE_PASSPHRASE", "a state that came from OpenTofu");
        environment.put("XDG_CACHE_HOME", root.resolve("cache").toString());
        environment.put("CHECKPOINT_DISABLE", "1");
        environment.put("AWS_EC2_METADATA_DISABLED", "true");
    }

    /** conda-forge files every provider under hashicorp in Terraform's registry, which is not where a user's source points. */
    private void addToMirror(Path mirror, String source) throws IOException {
        Path type = Path.of(source).getFileName();
        Path versions = TARGET.resolve(source.equals("hashicorp/aws") ? "providers-aws" : "providers")
                .resolve("plugins/registry.terraform.io/hashicorp")
                .resolve(type);
        Path link = mirror.resolve(tool.registry).resolve(source);
        try (Stream<Path> platforms =
                Files.find(versions, 2, (path, _) -> versions.relativize(path).getNameCount() == 2)) {
            for (Path platform : platforms.toList()) {
                Path target = link.resolve(versions.relativize(platform));
                Files.createDirectories(target.getParent());
                Files.createSymbolicLink(target, platform.toRealPath());
            }
        }
    }

    public Path path() {
        return directory;
    }

    /** Runs the tool, expects success, and returns the output. */
    public String tofu(String... args) throws InterruptedException {
        return tofuIn(directory, args);
    }

    /** Runs the tool, expects it to fail, and returns the output. */
    public String refusalOf(String... args) throws InterruptedException {
        Result result = new LocalCommand(directory, environment, toolCommand(args)).run();
        assertThat(result.exitCode()).as(result.text()).isOne();
        return result.text();
    }

    /** Runs skep, expects an exit code, and returns the output. */
    public String skep(int exitCode, String... args) throws InterruptedException {
        Result result = new Skep(directory, environment).run(args);
        printedBySkep.append(result.text());
        assertThat(result.exitCode())
                .as("skep %s printed:%n%s", String.join(" ", args), result.text())
                .isEqualTo(exitCode);
        return result.text();
    }

    /** Returns the output of all calls of {@link #skep} so far. */
    public String printedBySkep() {
        return printedBySkep.toString();
    }

    /**
     * Goes back to the tool in a copy of the directory, and asserts that it has nothing to do. Its {@code state push} takes only
     * a state with the original lineage and a serial that is not lower.
     */
    public void assertWayBackIsOpen() throws IOException, InterruptedException {
        Path copy = Files.createTempDirectory(root, "back");
        Path pulled = copy.resolve("pulled.json");
        succeed(directory, List.of("cp", "-a", ".", copy.toString()));
        succeed(
                directory,
                List.of(
                        "sh",
                        "-c",
                        "\"$0\" state pull -terraform > \"$1\"",
                        Skep.LAUNCHER.toString(),
                        pulled.toString()));

        tofuIn(copy, "state", "push", pulled.toString());

        assertThat(tofuIn(copy, "plan", "-detailed-exitcode", "-no-color")).contains("No changes.");
    }

    /** Returns the text of Terraform's own files: configuration, variables and state. */
    public SortedMap<Path, String> terraformFiles() throws IOException {
        SortedMap<Path, String> texts = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.toList()) {
                if (path.toString().matches(".*\\.(tf|tftpl|tfvars|tfstate)")) {
                    texts.put(directory.relativize(path), Files.readString(path));
                }
            }
        }
        return texts;
    }

    public String read(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    public void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    /** Replaces the only match of a regular expression in a file. */
    public void edit(String file, String regex, String replacement) throws IOException {
        String text = read(file);
        assertThat(Pattern.compile(regex).matcher(text).results())
                .as("matches of %s in:%n%s", regex, text)
                .hasSize(1);
        write(file, text.replaceFirst(regex, replacement));
    }

    /** Runs any program in the directory, expects success, and returns the output. */
    public String run(String... command) throws InterruptedException {
        return succeed(directory, List.of(command));
    }

    private String tofuIn(Path workingDirectory, String... args) throws InterruptedException {
        return succeed(workingDirectory, toolCommand(args));
    }

    private List<String> toolCommand(String... args) {
        List<String> command = new ArrayList<>();
        command.add(TARGET.resolve(tool.program).toString());
        command.addAll(List.of(args));
        return command;
    }

    private String succeed(Path workingDirectory, List<String> command) throws InterruptedException {
        Result result = new LocalCommand(workingDirectory, environment, command).run();
        assertThat(result.exitCode())
                .as("%s printed:%n%s", String.join(" ", command), result.text())
                .isZero();
        return result.text();
    }
}
