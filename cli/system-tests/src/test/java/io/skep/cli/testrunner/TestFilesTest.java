package io.skep.cli.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how test files are discovered, parsed and reported. */
class TestFilesTest {

    private static final String PLAN_ONLY_TEST = """
            variables { key = "k" }
            run "quick" { command = plan }
            """;

    @TempDir
    private Path directory;

    private TestPlayground playground = new TestPlayground(Path.of(""));

    @BeforeEach
    void setUp() throws IOException {
        playground = new TestPlayground(directory).withCluster();
    }

    @Test
    void reports_all_errors_in_a_file_and_runs_nothing() throws IOException {
        RunResult result = playground.runTest("""
                size = 3
                rnu "typo" {}
                run {}
                run "twice" {}
                run "twice" {
                  comand  = plan
                  command = destroy
                  variables {}
                  variables { inner {} }
                  plan_options { mode = nromal }
                  expect_failures = check.few
                  assert { condition = true }
                  assert {
                    condition     = true
                    error_message = "x"
                    hint          = "y"
                  }
                }
                """);

        assertThat(result.err())
                .contains(
                        "A test file has no attribute \"size\".",
                        "A test file has no block \"rnu\".",
                        "Did you mean \"run\"?",
                        "A run block requires exactly one label",
                        "run \"twice\" is already declared at tests/one.skeptest.hcl:5:1.",
                        "run \"twice\" has no attribute \"comand\".",
                        "\"command\" must be one of apply, plan.",
                        "Only one \"variables\" block is allowed.",
                        "\"mode\" must be one of destroy, normal, refresh-only.",
                        "Did you mean \"normal\"?",
                        "\"expect_failures\" must be a list",
                        "An \"assert\" block requires \"condition\" and \"error_message\".",
                        "assert has no attribute \"hint\".");
        assertThat(result.out()).isEmpty();
        assertThat(result.exit()).isEqualTo(1);
    }

    @Test
    void rejects_undeclared_variables_and_non_boolean_conditions() throws IOException {
        RunResult result = playground.runTest("""
                run "unknown" {
                  variables { wrokers = 2 }
                }
                """);
        RunResult secondResult = playground.runTest("""
                run "no_truth" {
                  command = plan
                  assert {
                    condition     = var.workers
                    error_message = "x"
                  }
                  assert {
                    condition     = var.wrong
                    error_message = "x"
                  }
                }
                """);

        assertThat(result.err()).contains("no variable named \"wrokers\"", "Did you mean \"workers\"?", "line 3");
        assertThat(secondResult.err()).contains("A condition must be true or false.", "no variable named \"wrong\"");
    }

    @Test
    void runs_only_the_selected_files() throws IOException {
        playground
                .write("one.skeptest.hcl", PLAN_ONLY_TEST)
                .write("tests/two.skeptest.hcl", PLAN_ONLY_TEST)
                .write("other/three.skeptest.hcl", PLAN_ONLY_TEST);

        assertThat(playground.run("test", "-filter=tests/two.skeptest.hcl").out())
                .contains("tests/two", "1 passed")
                .doesNotContain("one.skep");
        assertThat(playground.run("test", "-test-directory=other").out())
                .contains("one.skeptest.hcl", "other/three", "2 passed")
                .doesNotContain("two");
        RunResult missing = playground.run("test", "-filter=two.skeptest.hcl");
        assertThat(missing.err())
                .contains("Test file two.skeptest.hcl was not found. "
                        + "Available test files: one.skeptest.hcl, tests/two.skeptest.hcl.");
        assertThat(missing.exit()).isEqualTo(1);
    }

    @Test
    void a_directory_without_tests_passes() {
        RunResult result = playground.run("test");

        assertThat(result.out().strip()).isEqualTo("Success! 0 passed, 0 failed.");
        assertThat(result.exit()).isZero();
    }

    @Test
    void test_files_are_not_part_of_the_topology() throws IOException {
        playground.write("one.skeptest.hcl", PLAN_ONLY_TEST);

        assertThat(playground.run("validate", "-var=key=k").err()).isEmpty();
        assertThat(playground.run("plan", "-var=key=k").err()).doesNotContain("skeptest");
    }

    @Test
    void validate_checks_the_syntax_and_references_of_tests() throws IOException {
        playground.write("tests/one.skeptest.hcl", """
                variables { kye = "k" }
                run "wrong" {
                  comand          = plan
                  expect_failures = [var.wrokers, host.none]
                }
                """);

        RunResult result = playground.run("validate", "-var=key=k");

        assertThat(result.err())
                .contains(
                        "on tests/one.skeptest.hcl line 1, in variables:",
                        "There is no variable named \"kye\".",
                        "run \"wrong\" has no attribute \"comand\".",
                        "The topology does not declare var.wrokers.",
                        "Did you mean \"var.workers\"?")
                .doesNotContain("not declare host.none");
        assertThat(result.exit()).isEqualTo(1);
        assertThat(playground.run("validate", "-var=key=k", "-no-tests").exit()).isZero();
        assertThat(playground
                        .run("validate", "-var=key=k", "-test-directory=other")
                        .exit())
                .isZero();
    }

    @Test
    void fmt_formats_test_files() throws IOException {
        playground
                .write("one.skeptest.hcl", "variables{key=\"k\"}\n")
                .write("tests/two.skeptest.hcl", "run \"x\" {\ncommand=plan\n}\n");

        playground.run("fmt", "-recursive");

        assertThat(Files.readString(directory.resolve("one.skeptest.hcl"))).isEqualTo("variables { key = \"k\" }\n");
        assertThat(Files.readString(directory.resolve("tests/two.skeptest.hcl")))
                .isEqualTo("run \"x\" {\n  command = plan\n}\n");
    }

    @Test
    void tests_may_be_written_in_yaml_and_json() throws IOException {
        playground.write("tests/one.skeptest.yaml", """
                variables: { key: k }
                run:
                  made:
                    variables: { workers: 2 }
                    assert:
                      - condition: ${length(world.hosts) == 3}
                        error_message: three
                  refused:
                    command: plan
                    variables: { workers: 9 }
                    expect_failures: ["var.workers"]
                """).write("tests/two.skeptest.json", """
                {
                  "variables": {"key": "k"},
                  "run": {"quick": {"command": "plan", "assert": {"condition": "${var.workers == 1}", "error_message": "x"}}}
                }
                """);

        RunResult result = playground.run("test");

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("3 passed");
    }

    @Test
    void reports_results_as_json_lines() throws IOException {
        playground.write("tests/one.skeptest.hcl", PLAN_ONLY_TEST + """
                run "wrong" {
                  assert {
                    condition     = var.workers == 2
                    error_message = "Two."
                  }
                }
                """);

        RunResult result = playground.run("test", "-json", "-verbose");

        assertThat(result.err()).isEmpty();
        assertThat(result.out().lines())
                .allMatch(line -> line.startsWith("{\"@level\":"))
                .anyMatch(line -> line.contains("\"test_abstract\":{\"tests/one.skeptest.hcl\":[\"quick\",\"wrong\"]}"))
                .anyMatch(line ->
                        line.contains("\"test_file\":{\"path\":\"tests/one.skeptest.hcl\",\"progress\":\"starting\"}"))
                .anyMatch(line -> line.contains("\"run\":\"quick\",\"progress\":\"complete\",\"status\":\"pass\""))
                .anyMatch(line -> line.contains("\"type\":\"test_plan\"") && line.contains("\"resource_changes\""))
                .anyMatch(line -> line.contains("\"type\":\"test_state\"") && line.contains("host.worker[0]"))
                .anyMatch(line -> line.contains("\"summary\":\"Test assertion failed\"")
                        && line.contains("\"@testrun\":\"wrong\"")
                        && line.contains("\"filename\":\"tests/one.skeptest.hcl\""))
                .anyMatch(
                        line -> line.contains(
                                "\"test_summary\":{\"status\":\"fail\",\"passed\":1,\"failed\":1,\"errored\":0,\"skipped\":0}"));
        assertThat(result.exit()).isEqualTo(1);
    }

    @Test
    void writes_a_junit_xml_report() throws IOException {
        playground.write("tests/one.skeptest.hcl", PLAN_ONLY_TEST + """
                run "wrong" {
                  assert {
                    condition     = var.workers < 1 && true
                    error_message = "Less \u0001 than <1>."
                  }
                }
                run "broken" {
                  variables { workers = 9 }
                }
                run "never" {}
                """);

        playground.run("test", "-junit-xml=report.xml");

        assertThat(Files.readString(directory.resolve("report.xml")))
                .contains(
                        "<testsuite name=\"tests/one.skeptest.hcl\" tests=\"4\" skipped=\"1\" failures=\"1\" errors=\"1\">",
                        "<testcase name=\"quick\" classname=\"tests/one.skeptest.hcl\"></testcase>",
                        "<failure message=\"Test assertion failed\">Error: Test assertion failed",
                        "than &lt;1",
                        "<error message=\"Invalid value for variable\">",
                        "<testcase name=\"never\" classname=\"tests/one.skeptest.hcl\"><skipped/></testcase>")
                .doesNotContain("\u0001");
    }

    @Test
    void teardown_ignores_prevent_destroy() throws IOException {
        playground.write("guarded.hcl", """
                network "front" {
                  lifecycle { prevent_destroy = true }
                }
                """);

        RunResult result = playground.runTest("run \"made\" {}\n");

        assertThat(result.err()).isEmpty();
        assertThat(result.exit()).isZero();
    }

    @Test
    void creates_imported_resources_instead_of_importing_them() throws IOException {
        playground.write("imported.hcl", """
                network "front" {}
                import {
                  to = network.front
                  id = "abcdef"
                }
                """);

        RunResult result = playground.runTest("""
                run "made" {
                  assert {
                    condition     = contains([for c in plan.resource_changes : c.address if c.change.actions == ["create"]], "network.front")
                    error_message = "It is made."
                  }
                }
                """);

        assertThat(result.err()).isEmpty();
        assertThat(result.exit()).isZero();
    }

    @Test
    void stubs_image_archives_without_running_their_build_commands() throws IOException {
        playground.write("archive.hcl", """
                archive "small" {
                  file  = "images/small.tar"
                  build = ["touch", "was-started"]
                }
                host "loaded" {
                  driver "lab" {}
                  engine { preload = [archive.small.file, "images/other.tar"] }
                }
                """);

        RunResult result = playground.runTest("run \"made\" {}\n");

        assertThat(result.err()).isEmpty();
        assertThat(Files.exists(directory.resolve("was-started"))).isFalse();
        assertThat(Files.exists(directory.resolve("images"))).isFalse();
    }
}
