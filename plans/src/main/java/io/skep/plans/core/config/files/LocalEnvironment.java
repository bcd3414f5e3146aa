package io.skep.plans.core.config.files;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.text.Wording;
import io.skep.plans.text.eval.function.Outside;
import io.skep.plans.topology.WorkspaceFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Gives expressions access to the environment variables and programs of the machine that runs skep. Each command runs
 * once, in the topology's directory, and its output is cached.
 */
public final class LocalEnvironment implements Outside {

    private static final String NOT_SET = "Environment variable not set";
    private static final String FAILED = "Program failed";
    private static final String CANNOT_RUN = "Program cannot be run";

    /** The summaries of the errors for a value that this machine cannot supply, although the topology may be correct. */
    public static final Set<String> UNAVAILABLE = Set.of(NOT_SET, FAILED, CANNOT_RUN);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Map<String, String> environment;
    private final Path directory;
    private final Map<List<String>, String> outputCache = new HashMap<>();

    private final Consumer<Path> onRead;

    public LocalEnvironment(Map<String, String> environment, Path directory) {
        this(environment, directory, _ -> {});
    }

    /** Creates an instance that passes on the files that functions read. */
    public LocalEnvironment(Map<String, String> environment, Path directory, Consumer<Path> onRead) {
        this.onRead = onRead;
        this.environment = Map.copyOf(environment);
        this.directory = directory;
    }

    @Override
    public String environment(String name) {
        String value = environment.get(name);
        if (value == null) {
            throw OperandException.of(
                    NOT_SET,
                    "The environment variable \"" + name
                            + "\" is not set. skep does not store its value, so it must be set for both plan and apply."
                            + (isInEnvFile(name)
                                    ? " The file .env beside the topology defines it, but only stacks read that file. To export this"
                                            + " variable alone, run: export " + name + "=\"$(. "
                                            + Command.quote(envFile()
                                                    .toAbsolutePath()
                                                    .normalize()
                                                    .toString()) + " && printf %s \"$" + name + "\")\""
                                    : ""));
        }
        return value;
    }

    @Override
    public boolean hasEnvironment(String name) {
        return environment.containsKey(name);
    }

    private Path envFile() {
        return directory.resolve(".env");
    }

    private boolean isInEnvFile(String name) {
        try {
            return Pattern.compile("(?m)^[ \\t]*(export[ \\t]+)?" + Pattern.quote(name) + "[ \\t]*=")
                    .matcher(Files.readString(envFile(), StandardCharsets.ISO_8859_1))
                    .find();
        } catch (IOException e) {
            // The file is optional, and would only add a hint to an error.
            return false;
        }
    }

    @Override
    public void noteRead(Path file) {
        onRead.accept(file);
    }

    @Override
    public Optional<Path> locate(String path) {
        return ShippedModules.locate(path);
    }

    @Override
    public synchronized String program(List<String> command) {
        String output = outputCache.get(command);
        if (output == null) {
            output = run(command);
            outputCache.put(command, output);
        }
        return output;
    }

    private String run(List<String> command) {
        String name = command.getFirst();
        // A program that picks a secret by the workspace must not go by a variable that -workspace has overridden.
        Map<String, String> variables = new HashMap<>(System.getenv());
        variables.put(WorkspaceFiles.VARIABLE, WorkspaceFiles.in(environment).workspace());
        try {
            CommandResult result = new LocalProcess(
                            command, Optional.of(directory), Optional.empty(), TIMEOUT, _ -> {}, _ -> {})
                    .runWith(variables);
            if (!result.isSuccess()) {
                throw OperandException.of(
                        FAILED,
                        "\"" + name + "\" exited with status " + result.exitCode() + ": "
                                + Wording.errorOutput(result.stderr()));
            }
            String stdout = result.stdout();
            return stdout.endsWith("\n") ? stdout.substring(0, stdout.length() - 1) : stdout;
        } catch (IOException e) {
            throw OperandException.of(CANNOT_RUN, "\"" + name + "\" cannot be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw OperandException.of("Program interrupted", "\"" + name + "\" was interrupted.");
        }
    }
}
