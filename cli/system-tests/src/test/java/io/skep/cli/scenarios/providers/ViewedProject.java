package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A topology with an encrypted state that, by default, uses the real providers {@code local} and {@code random}. */
final class ViewedProject {
    private static final String REQUIREMENTS = """
            terraform {
              required_providers {
                local  = { source = "hashicorp/local" }
                random = { source = "hashicorp/random" }
              }
            }
            """;

    final Map<String, String> environment = new HashMap<>();
    private final Path directory;
    private final Components components;
    private final FakePace clock = new FakePace();

    ViewedProject(Path directory) {
        this(directory, Components.real());
    }

    ViewedProject(Path directory, Components components) {
        this.components = components;
        this.directory = directory;
        Path target = Path.of(System.getProperty("skep.home"), "target");
        environment.put("SKEP_PLUGIN_DIR", target.resolve("providers/plugins").toString());
        environment.put("XDG_CACHE_HOME", target.resolve("provider-views-cache").toString());
        environment.put("SKEP_STATE_PASSPHRASE", "a passphrase for a test");
    }

    void topology(String blocks) throws IOException {
        write("main.hcl", REQUIREMENTS + blocks);
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(directory.resolve(file), text);
    }

    void edit(String from, String to) throws IOException {
        String text = Files.readString(directory.resolve("main.hcl"));
        assertThat(text).contains(from);
        Files.writeString(directory.resolve("main.hcl"), text.replace(from, to));
    }

    /** Returns all that a command prints, and checks its exit code. */
    String run(int exitCode, String... arguments) {
        return run(new StringWriter(), "", exitCode, arguments);
    }

    String run(StringWriter output, String input, int exitCode, String... arguments) {
        return new CommandRunner(directory, environment, clock, () -> components)
                .output(output, input, exitCode, arguments);
    }
}
