package io.skep.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.manual.ManualPage.PageBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the examples of the README, the changelog and the manual on simulated hosts, and compares the output that they show. See
 * {@code docs/development/README.md}.
 */
@Tag("long")
class ManualExamplesTest {
    private static final boolean REWRITES_PAGES = "write".equals(System.getProperty("skep.docs"));

    @TempDir
    Path temporary;

    private ExampleProject project;

    /** {@code -Dskep.page=TEXT} selects the pages whose path contains the text. */
    static List<String> pagesWithExamples() throws IOException {
        List<String> names = new ArrayList<>();
        for (String name : ManualPage.names()) {
            boolean hasExample = ManualPage.read(name).blocks().stream().anyMatch(ManualExamplesTest::runsCommands);
            if (hasExample && name.contains(System.getProperty("skep.page", ""))) {
                names.add(name);
            }
        }
        return names;
    }

    @AfterEach
    void closeProject() {
        if (project != null) {
            project.close();
        }
    }

    @ParameterizedTest
    @MethodSource("pagesWithExamples")
    void a_page_shows_what_its_commands_print(String name) throws Exception {
        ManualPage page = ManualPage.read(name);
        SequencedMap<PageBlock, String> actualSessions = new LinkedHashMap<>();
        startProject();
        for (PageBlock block : page.blocks()) {
            try {
                if (isSimulatedSession(block)) {
                    actualSessions.put(block, runSession(block));
                } else {
                    prepare(block);
                }
            } catch (AssertionError | IOException | RuntimeException e) {
                throw new AssertionError(page.placeOf(block) + ": " + e.getMessage(), e);
            }
        }

        if (REWRITES_PAGES) {
            rewrite(page, actualSessions);
            return;
        }
        actualSessions.forEach((block, actual) -> assertThat(actual)
                .as(page.placeOf(block) + ", which -Dskep.docs=write updates")
                .isEqualTo(block.body()));
    }

    @Test
    void every_session_that_a_page_shows_is_run_by_a_test() throws IOException {
        List<String> untested = new ArrayList<>();
        for (String name : ManualPage.names()) {
            ManualPage page = ManualPage.read(name);
            for (PageBlock block : page.blocks()) {
                boolean isSession = block.body().lines().anyMatch(line -> line.startsWith("$ skep"));
                if (isSession && !isSimulatedSession(block) && !isRunByNamedTest(name, block)) {
                    untested.add(page.placeOf(block));
                }
            }
        }

        assertThat(untested).as("blocks with a prompt that no test runs").isEmpty();
    }

    private static boolean runsCommands(PageBlock block) {
        return isSimulatedSession(block) || block.language().equals(ManualPage.HIDDEN_STEPS);
    }

    private static boolean isSimulatedSession(PageBlock block) {
        return block.language().equals("console") && block.option("test").isEmpty();
    }

    private static boolean isRunByNamedTest(String pageName, PageBlock block) throws IOException {
        Optional<String> test = block.option("test");
        if (test.isEmpty()) {
            return false;
        }
        Path sources = ManualPage.home().resolve("cli/system-tests/src/test/java");
        try (var files = Files.find(sources, 10, (file, _) -> file.endsWith(test.get() + ".java"))) {
            Optional<Path> source = files.findFirst();
            return source.isPresent() && Files.readString(source.get()).contains('"' + pageName + '"');
        }
    }

    private void startProject() throws IOException {
        closeProject();
        project = new ExampleProject(temporary);
    }

    private void prepare(PageBlock block) throws IOException, InterruptedException {
        Optional<String> file = block.option("file");
        if (block.language().equals(ManualPage.HIDDEN_STEPS)) {
            runHiddenSteps(block);
        } else if (file.isPresent() && block.language().equals("diff")) {
            project.edit(file.get(), block);
        } else if (file.isPresent()) {
            project.write(file.get(), block.body());
        }
    }

    private void runHiddenSteps(PageBlock block) throws IOException, InterruptedException {
        for (String step : block.body().lines().map(String::strip).toList()) {
            if (step.equals("new")) {
                startProject();
            } else {
                project.runHidden(step);
            }
        }
    }

    /** Returns the block as it should be: a command keeps the page's text if that is right, omissions and all. */
    private String runSession(PageBlock block) {
        StringBuilder actual = new StringBuilder();
        for (ShownCommand shown : ShownCommand.parse(block.body())) {
            var result = project.run(shown.command());
            boolean showsFailure = shown.shownLines().stream().anyMatch(line -> line.contains("Error"));
            boolean hidesFailure = result.out().contains("Error: ") && !showsFailure;
            boolean isRight = shown.shows(result.out()) && !hidesFailure;
            actual.append((isRight ? shown : shown.showing(result.out())).toText());
        }
        return actual.toString();
    }

    /** Replaces the last block first, so that the offsets of the others stay right. */
    private static void rewrite(ManualPage page, SequencedMap<PageBlock, String> sessions) throws IOException {
        StringBuilder text = new StringBuilder(page.text());
        sessions.reversed()
                .forEach((block, actual) ->
                        text.replace(block.start(), block.start() + block.body().length(), actual));
        Files.writeString(page.file(), text);
    }
}
