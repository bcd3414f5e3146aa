package io.skep.cli.scenarios.language;

import static io.skep.cli.scenarios.language.FakeModuleRegistry.tarGz;
import static io.skep.cli.scenarios.language.FakeModuleRegistry.zip;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.cli.scenarios.harness.FakeFleetCli;
import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.plans.fake.FakePace;
import io.skep.plans.local.LocalDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fetches modules from a registry on loopback, which is also the mirror, so that no test reaches the public registry. */
@Tag("tools")
class RegistryModulesTest {

    private static final String PAINT = "team/paint/any";

    @TempDir
    private Path root;

    private FakeFleetCli cli;
    private FakeModuleRegistry registry;

    @BeforeEach
    void setUp() throws IOException {
        registry = new FakeModuleRegistry();
        registry.publish(PAINT, "1.0.0", paint("red"));
        cli = new FakeFleetCli(Files.createDirectory(root.resolve("topology")));
        cli.setEnvironment("HOME", root.toString());
        cli.setEnvironment("SKEP_MODULE_MIRROR", "http://" + registry.host());
        call(PAINT, "~> 1.0");
    }

    @AfterEach
    void stop() {
        registry.close();
    }

    private static Map<String, String> paint(String color) {
        return Map.of("main.hcl", thing(color));
    }

    private static String thing(String color) {
        return "thing \"a\" { color = \"" + color + "\" }\n";
    }

    private static String block(String name, String source, String version) {
        return "module \"%s\" {\n  source = \"%s\"\n  version = \"%s\"\n}\n".formatted(name, source, version);
    }

    private void call(String source, String version) {
        cli.write("main.hcl", block("m", source, version));
    }

    private String succeed(String... arguments) {
        return cli.expect(0, arguments).out();
    }

    private String fail(String... arguments) {
        Result result = cli.expect(1, arguments);
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }

    private void assertInstalls(String color) {
        succeed("init");
        assertThat(succeed("plan")).contains("module.m.", "\"" + color + "\"");
    }

    private void deleteCache() throws IOException {
        LocalDirectory.deleteRecursively(cli.file(".skep/modules"));
    }

    private Path cached() {
        Path cache = cli.file(".skep/modules");
        assertThat(LocalDirectory.subdirectoryNames(cache)).hasSize(1);
        return cache.resolve(LocalDirectory.subdirectoryNames(cache).getFirst());
    }

    @Test
    void only_the_first_init_needs_the_registry_and_a_saved_plan_needs_no_cache() throws IOException {
        assertThat(fail("plan")).contains("main.hcl line 2", "does not pin team/paint/any ~> 1.0", "skep init");
        assertThat(fail("init", "-lockfile=readonly")).contains("does not pin");
        assertThat(registry.requests).isEmpty();
        assertThat(succeed("init")).contains("Using team/paint/any ~> 1.0 at 1.0.0", "Wrote skep.lock");
        registry.requests.clear();

        assertThat(succeed("init")).doesNotContain("Fetching", "Wrote");
        assertThat(succeed("plan", "-out=next.plan")).contains("\"red\"");
        deleteCache();
        Files.delete(cli.file("skep.lock"));

        assertThat(succeed("apply", "next.plan")).contains("module.m.thing.a");
        assertThat(registry.requests).isEmpty();
    }

    @Test
    void a_newer_version_is_taken_only_by_an_upgrade() throws IOException {
        succeed("init");
        registry.publish(PAINT, "1.1.0", paint("blue"));
        deleteCache();

        assertInstalls("red");
        assertThat(succeed("init", "-upgrade")).contains("1.1.0, instead of 1.0.0");
        assertInstalls("blue");
    }

    @ParameterizedTest
    @CsvSource({
        "'', 2.0.0",
        "~> 1.0, 1.10.0",
        "~> 1, 2.0.0",
        "v1.9.0, 1.9.0",
        "'>= 1, < 1.10', 1.9.0",
        "3.0.0-rc1, 3.0.0-rc1"
    })
    void selects_the_newest_allowed_version(String constraint, String selected) throws IOException {
        for (String version : List.of("1.10.0", "v2.0.0", "1.9.0", "3.0.0-rc1", "latest")) {
            registry.publish(PAINT, version, paint(version));
        }
        call(PAINT, constraint);

        assertThat(succeed("init")).contains(" at " + selected + "\n");
    }

    @Test
    void a_version_that_was_published_again_is_not_taken_silently() throws IOException {
        succeed("init");
        String lock = Files.readString(cli.file("skep.lock"));
        registry.publish(PAINT, "1.0.0", paint("blue"));
        deleteCache();

        assertThat(fail("init")).contains("differ from those that skep.lock pins", "init -upgrade");
        assertThat(cli.file("skep.lock")).hasContent(lock);
        assertThat(succeed("init", "-upgrade")).contains("whose files have changed");
        assertInstalls("blue");
    }

    @Test
    void a_module_may_call_a_subdirectory_and_another_version() throws IOException {
        registry.publish(PAINT, "2.0.0", paint("blue"));
        registry.publish(
                "Team/house/any",
                "0.1.0",
                Map.of(
                        "modules/room/main.tf",
                        "module \"wall\" { source = \"../wall\" }",
                        "modules/wall/main.tf",
                        block("paint", "registry.terraform.io/" + PAINT, "2.0.0")));
        cli.write(
                "house.hcl", "module \"house\" { source = \"" + registry.host() + "/Team/house/any//modules/room\" }");

        assertInstalls("red");
        assertThat(succeed("plan")).contains("module.house.module.wall.module.paint.thing.a", "\"blue\"");

        Files.delete(cli.file("house.hcl"));
        succeed("init");
        assertThat(cli.file("skep.lock")).content().doesNotContain("house", "2.0.0");
    }

    @Test
    @Tag("long")
    void a_pin_holds_for_the_same_files_from_git_and_from_any_archive() throws Exception {
        GitRepository repository = GitRepository.create(root.resolve("paint.git"), "sha1");
        String commit = repository.commit("main.hcl", thing("red"));
        registry.serve("/api/paint", tarGz(paint("red")));
        cli.setEnvironment("PATH", System.getenv("PATH"));
        succeed("init");

        for (String location : List.of(
                repository.source() + "?ref=" + commit,
                "http://" + registry.host() + "/files/" + PAINT + "/1.0.0.zip",
                "../../../../paint?archive=tar.gz&signature=a%2Fb")) {
            deleteCache();
            registry.publishInHeader(PAINT, "1.0.0", location);
            assertInstalls("red");
        }
        assertThat(registry.requests).last().isEqualTo("/api/paint?signature=a%2Fb");
    }

    @Test
    void a_location_may_name_a_directory_and_the_package_keeps_its_links_and_programs() throws IOException {
        registry.serve(
                "/all.tgz",
                tarGz(Map.of(
                        "a/b/main.hcl", "->../../shared/main.hcl",
                        "shared/main.hcl", thing("green"),
                        "run.sh", "#!/bin/sh")));
        registry.publishInHeader(PAINT, "1.1.0", "/all.tgz//a");
        call(PAINT + "//b", "1.1.0");

        assertInstalls("green");
        assertThat(cached().resolve("run.sh")).isExecutable();
    }

    @Test
    void a_module_may_write_beside_its_files_but_not_change_them() throws IOException {
        succeed("init");
        Files.writeString(cached().resolve("lambda.zip"), "built");
        succeed("validate");

        Files.writeString(cached().resolve("extra.tf"), "");
        assertThat(fail("validate")).contains("have changed", "skep init");
        assertInstalls("red");
    }

    @Test
    void nothing_in_a_package_leads_out_of_it() throws IOException {
        registry.publishInHeader(PAINT, "1.1.0", "/bad.zip");
        for (byte[] archive : List.of(
                zip(Map.of("../../../../escaped", "x")),
                zip(Map.of(cli.file("escaped").toString(), "x")),
                tarGz(Map.of("a/../../../../../escaped", "x")),
                tarGz(Map.of("a", "->../../../..", "a/escaped", "x")),
                tarGz(Map.of("a", "->.", "b", "->a/..")),
                tarGz(Map.of("a", "->../missing")))) {
            registry.serve("/bad.zip", archive);
            assertThat(fail("init")).contains("Cannot unpack the archive of team/paint/any 1.1.0");
        }
        registry.publishInHeader(PAINT, "1.1.0", "/files/" + PAINT + "/1.0.0.zip//..");
        assertThat(fail("init")).contains("leads out of");
        call(PAINT + "//../..", "1.0.0");
        assertThat(fail("init")).contains("leads out of");

        assertThat(cli.file("escaped")).doesNotExist();
        assertThat(cli.file("skep.lock")).doesNotExist();
    }

    @Test
    void a_failure_names_its_cause() throws IOException {
        call("team/pain/any", "");
        assertThat(fail("init")).contains("main.hcl line 2", "has no module team/pain/any");
        call(PAINT, "> 1.0");
        assertThat(fail("init")).contains("meets the constraint \"> 1.0.0\"", "newest version is 1.0.0");
        call(PAINT, "newest");
        assertThat(fail("init")).contains("Invalid version constraint");
        call(PAINT, "${var.version}");
        assertThat(fail("init")).contains("version must be a literal string", "does not support variables");
        call("${var.source}", "1.0.0");
        assertThat(fail("validate")).contains("source must be a literal string", "does not support variables");

        call(PAINT, "");
        registry.publishInBody(PAINT, "2.0.0", "{}");
        assertThat(fail("init")).contains("names no location");
        registry.publishInHeader(PAINT, "2.0.0", "s3::http://" + registry.host() + "/a.zip?key=canary");
        assertThat(fail("init")).contains("does not support", "s3::").doesNotContain("canary");
        registry.publishInHeader(PAINT, "2.0.0", "/a.tgz?key=canary");
        assertThat(fail("init")).contains("no such file").doesNotContain("canary");
        registry.serve("/a.tgz", "<html>".getBytes(StandardCharsets.UTF_8));
        assertThat(fail("init")).contains("not a zip");
        registry.serve("/a.tgz", Arrays.copyOf(tarGz(paint("red")), 40));
        assertThat(fail("init")).contains("Cannot unpack");

        registry.serve("/.well-known/terraform.json", "{}".getBytes(StandardCharsets.UTF_8));
        call(registry.host() + "/" + PAINT, "");
        assertThat(fail("init")).contains("is not a module registry");
    }

    @Test
    void a_mirror_needs_no_service_discovery() {
        cli.setEnvironment("SKEP_MODULE_MIRROR", "http://" + registry.host() + "/api");

        assertInstalls("red");
    }

    @Test
    void a_token_comes_from_a_variable_before_the_files_of_opentofu() throws IOException {
        String variable = "TF_TOKEN_" + registry.host().replaceAll("[.:]", "_");
        call(registry.host() + "/" + PAINT, "");
        registry.requireToken("first");
        assertThat(fail("init")).contains("No token was sent", variable);

        Files.writeString(root.resolve(".tofurc"), "credentials \"" + registry.host() + "\" { token = \"first\" }");
        succeed("init", "-upgrade");

        registry.requireToken("second");
        Files.writeString(
                Files.createDirectory(root.resolve(".terraform.d")).resolve("credentials.tfrc.json"),
                "{\"credentials\": {\"" + registry.host() + "\": {\"token\": \"second\"}}}");
        succeed("init", "-upgrade");

        registry.requireToken("third");
        assertThat(fail("init", "-upgrade")).contains("refused the token").doesNotContain("second");
        cli.setEnvironment(variable, "third");
        succeed("init", "-upgrade");
    }

    @Test
    void an_archive_gets_the_token_only_if_the_registry_says_so() {
        cli.setEnvironment("TF_TOKEN_" + registry.host().replaceAll("[.:]", "_"), "canary");
        String archive = "/files/" + PAINT + "/1.0.0.zip";
        succeed("init");
        assertThat(registry.requests).last().isEqualTo(archive);

        registry.publishInBody(
                PAINT, "1.1.0", "{\"location\": \"" + archive + "\", \"use_registry_credentials\": true}");
        succeed("init", "-upgrade");
        assertThat(registry.requests).last().isEqualTo(archive + " Bearer canary");
    }

    @Test
    void version_stays_a_variable_of_a_local_module() throws IOException {
        Files.createDirectory(cli.file("paint"));
        cli.write("paint/main.hcl", "variable \"version\" {}\nthing \"a\" { color = var.version }");
        call("./paint", "green");

        assertInstalls("green");
    }

    @Test
    void a_terraform_root_keeps_the_version_and_the_path_that_terraform_installed() throws IOException {
        String module = "thing \"a\" { color = \"%s in ${path.module}\" }\n";
        registry.publish(PAINT, "1.1.0", Map.of("main.hcl", module.formatted("green")));
        registry.publish(PAINT, "1.2.0", Map.of("main.hcl", module.formatted("blue")));
        Files.createDirectories(cli.file(".terraform/modules/m"));
        cli.write(".terraform/modules/m/main.hcl", module.formatted("green"))
                .write(".terraform/modules/modules.json", """
                        {"Modules": [{"Key": "", "Source": "", "Dir": "."}, {"Key": "m", "Version": "1.1.0",
                          "Source": "registry.terraform.io/team/paint/any", "Dir": ".terraform/modules/m"}]}
                        """)
                .write("skep.hcl", "skep { terraform_files = true }");

        assertInstalls("green in .terraform/modules/m");
        succeed("init", "-upgrade");
        assertThat(succeed("plan")).contains("blue in .skep/modules/");
    }

    @Test
    void a_provisioner_of_a_downloaded_module_gets_advice_that_its_caller_can_follow() throws IOException {
        registry.publish("team/join/any", "1.0.0", Map.of("main.tf", """
                resource "terraform_data" "join" {
                  provisioner "local-exec" { command = "docker swarm join" }
                }
                """));
        Path directory = Files.createDirectory(root.resolve("terraform"));
        Files.writeString(directory.resolve("main.tf"), block("nodes", "team/join/any", "1.0.0"));
        Files.writeString(
                directory.resolve("terraform.tfstate"), "{\"version\": 4, \"serial\": 1, \"lineage\": \"first\"}");
        CommandRunner skep = new CommandRunner(
                directory,
                Map.of("HOME", root.toString(), "SKEP_MODULE_MIRROR", "http://" + registry.host()),
                new FakePace(),
                Components::real);

        assertThat(skep.output(0, "adopt", "-terraform=."))
                .contains(
                        "A provisioner of module.nodes.terraform_data.join forms the swarm",
                        "module.nodes is downloaded")
                .doesNotContain("The provisioner at");
        assertThat(skep.output(1, "plan").replaceAll("[\\s│]+", " ")).contains("make the copy the source");
    }
}
