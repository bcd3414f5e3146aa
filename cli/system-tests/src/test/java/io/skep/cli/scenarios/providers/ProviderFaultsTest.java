package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.cli.components.Components;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.provider.InstalledProviders;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real providers that are missing, crash, hang or lose their skep. The REST provider calls a server in this process. */
@Tag("long")
@Tag("tools")
class ProviderFaultsTest {
    private static final String PASSWORD = "resource \"random_password\" \"db\" { length = 30 }\n";

    private final Map<String, byte[]> objects = new ConcurrentHashMap<>();
    private final AtomicInteger creates = new AtomicInteger();
    private final CountDownLatch finished = new CountDownLatch(1);

    /** Runs after a request has taken effect, and before its answer. */
    private volatile Consumer<String> beforeAnswer = _ -> {};

    private volatile boolean broken;
    private HttpServer server;
    private ProviderProject project;

    @BeforeEach
    void startServer(@TempDir Path directory) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::answer);
        server.start();
        project = new ProviderProject(directory, Components.real())
                .write("""
                provider "restapi" { uri = "http://127.0.0.1:%d" }
                resource "restapi_object" "a" {
                  path = "/things"
                  data = jsonencode({ id = "a" })
                }
                """.formatted(server.getAddress().getPort()));
    }

    @AfterEach
    void stopServer() {
        finished.countDown();
        server.stop(0);
        assertThat(providersOf(ProcessHandle.current()))
                .as("providers that outlived their command")
                .isEmpty();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestMethod().equals("POST")) {
                creates.incrementAndGet();
                objects.put("/things/a", exchange.getRequestBody().readAllBytes());
            }
            byte[] body = objects.get("/things/a");
            beforeAnswer.accept(exchange.getRequestMethod());
            exchange.sendResponseHeaders(broken ? 403 : body == null ? 404 : 200, 0);
            exchange.getResponseBody().write(body == null ? new byte[0] : body);
        }
    }

    private static List<ProcessHandle> providersOf(ProcessHandle parent) {
        return parent.descendants()
                .filter(process -> process.info().command().orElse("").contains("terraform-provider-"))
                .toList();
    }

    private void hang() {
        try {
            finished.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void a_failed_read_is_not_absence() {
        project.apply();
        broken = true;
        assertThat(project.run(1, "apply", "-auto-approve"))
                .contains("Resource is unreachable", "403")
                .doesNotContain("will be created");
        assertThat(project.run(0, "status")).contains("restapi_object.a could not be checked for drift", "403");
        broken = false;
        project.assertNoChanges();
        assertThat(creates).hasValue(1);
    }

    @Test
    void a_missing_provider_loses_nothing() {
        project.apply();
        project.environment.put("SKEP_PLUGIN_DIR", project.directory.toString());
        assertThat(project.run(1, "destroy", "-auto-approve")).contains("hashicorp/restapi");
        assertThat(project.run(0, "state", "list")).contains("restapi_object.a");
        project.environment.put("SKEP_PLUGIN_DIR", ProviderProject.MIRROR.toString());
        project.assertNoChanges();
    }

    @Test
    void a_provider_that_hangs_is_given_up() {
        project.apply();
        CountDownLatch reading = new CountDownLatch(1);
        beforeAnswer = _ -> {
            reading.countDown();
            hang();
        };

        // The limit also applies to the provider's start, for which a busy machine needs a longer one.
        int seconds = 0;
        String printed = "";
        while (reading.getCount() > 0 && seconds < 60) {
            seconds = Math.max(1, seconds * 2);
            project.environment.put(InstalledProviders.TIMEOUT_VARIABLE, seconds + "s");
            printed = project.run(1, "plan");
        }

        assertThat(printed)
                .contains("did not answer ReadResource within " + seconds + " s", InstalledProviders.TIMEOUT_VARIABLE);

        beforeAnswer = _ -> {};
        project.environment.remove(InstalledProviders.TIMEOUT_VARIABLE);
        project.assertNoChanges();
    }

    @Test
    void a_crash_in_a_create_is_a_possible_orphan_that_can_be_imported() {
        beforeAnswer = _ -> providersOf(ProcessHandle.current()).forEach(ProcessHandle::destroyForcibly);
        assertThat(project.run(ExitCode.PARTIAL.number(), "apply", "-auto-approve"))
                .contains("crashed with exit code 137");
        beforeAnswer = _ -> {};
        assertThat(project.run(1, "apply", "-auto-approve")).contains("Possible orphan", "state rm restapi_object.a");
        project.run(0, "state", "rm", "restapi_object.a");
        project.run(0, "import", "restapi_object.a", "/things/a");
        project.apply();
        assertThat(creates).hasValue(1);
    }

    @Test
    void a_killed_skep_takes_its_provider_with_it_and_reports_the_create() throws Exception {
        CountDownLatch creating = new CountDownLatch(1);
        beforeAnswer = _ -> {
            creating.countDown();
            hang();
        };
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("skep.installation"), "bin/skep")
                                .toString(),
                        "apply",
                        "-auto-approve")
                .directory(project.directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(project.directory.resolve("output").toFile());
        builder.environment().putAll(project.environment);
        Process skep = builder.start();
        assertThat(creating.await(3, TimeUnit.MINUTES))
                .as(
                        "the provider starts to create; skep printed:%n%s",
                        Files.readString(project.directory.resolve("output")))
                .isTrue();
        List<ProcessHandle> providers = providersOf(skep.toHandle());
        skep.destroyForcibly().waitFor();
        assertThat(providers).hasSize(1);
        Await.that("the provider is no longer alive").eagerly().until(providers.getFirst()::isAlive, alive -> !alive);
        assertThat(Files.readString(project.directory.resolve("output")))
                .as("libraries print nothing")
                .doesNotContain("WARNING", "INFO");

        beforeAnswer = _ -> {};
        assertThat(project.run(1, "plan")).contains("Possible orphan", "-replace=restapi_object.a");
        assertThat(project.run(0, "plan", "-destroy")).contains("Possible orphan", "remove it by hand");
        assertThat(creates).hasValue(1);
        objects.clear();
        project.apply("-replace=restapi_object.a");
        project.assertNoChanges();
    }

    @Test
    void a_program_that_is_no_provider_is_named_with_what_it_said() throws IOException {
        String program =
                "mirror/registry.opentofu.org/hashicorp/restapi/1.0.0/" + platform() + "/terraform-provider-restapi";
        project.environment.put(
                "SKEP_PLUGIN_DIR", project.directory.resolve("mirror").toString());
        project.write(program, "#!/bin/sh\necho 'panic: no licence' >&2\nexit 2\n");
        Files.setPosixFilePermissions(project.directory.resolve(program), PosixFilePermissions.fromString("rwx------"));
        assertThat(project.run(1, "plan"))
                .contains("hashicorp/restapi", "crashed with exit code 2", "panic: no licence");
        assertThat(project.write(program, "#!/bin/sh\necho '1|4|unix|/none|netrpc'\n")
                        .run(1, "plan"))
                .contains("does not speak plug-in protocol 5 or 6");
        project.environment.put(InstalledProviders.TIMEOUT_VARIABLE, "1s");
        assertThat(project.write(program, "#!/bin/sh\nexec sleep 600\n").run(1, "plan"))
                .contains("did not start within 1 s");
    }

    private static String platform() throws IOException {
        try (Stream<Path> files = Files.find(
                ProviderProject.MIRROR,
                6,
                (file, _) -> file.getFileName().toString().startsWith("terraform-provider-restapi"))) {
            return files.findFirst().orElseThrow().getParent().getFileName().toString();
        }
    }

    @Test
    void a_generated_secret_needs_an_encrypted_state_and_reaches_the_swarm() throws IOException {
        project.write(PASSWORD + """
                host "a" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                swarm {}
                secret "db" { value = random_password.db.result }
                service "web" {
                  image = "img:1"
                  env   = { URL = "postgres://shop:${random_password.db.result}@${host.a.address}" }
                  secret { source = secret.db }
                }
                output "password" {
                  value     = random_password.db.result
                  sensitive = true
                }
                """);
        assertThat(project.run(1, "apply", "-auto-approve"))
                .contains("State encryption required", "random_password.db", "state rekey");
        project.run(1, "plan");
        project.environment.put("SKEP_STATE_PASSPHRASE", "correct horse battery staple");
        String printed = project.apply();
        String password = project.run(0, "output", "-raw", "password").strip();
        assertThat(password).hasSize(30);
        project.assertNoChanges();
        printed += project.run(0, "plan", "-replace=random_password.db", "-out=next.plan")
                + project.run(0, "apply", "next.plan");
        assertThat(printed).contains("secret.db").doesNotContain(password);
        assertThat(project.run(0, "output", "-raw", "password").strip())
                .hasSize(30)
                .isNotEqualTo(password);
        assertThat(Files.readString(project.directory.resolve("next.plan"), StandardCharsets.ISO_8859_1))
                .doesNotContain(password);
        project.assertNoChanges();

        Path pulled = Files.writeString(project.directory.resolve("pulled.json"), project.run(0, "state", "pull"));
        ProviderProject unencrypted =
                new ProviderProject(project.directory.resolve("copy"), Components.real()).write("");
        assertThat(unencrypted.run(1, "state", "push", pulled.toString())).contains("must stay encrypted");

        Files.writeString(project.directory.resolve("old.key"), project.environment.remove("SKEP_STATE_PASSPHRASE"));
        String topology = Files.readString(project.directory.resolve("main.hcl"));
        project.write(
                "main.hcl",
                topology.replace(
                        "\"shop\" }",
                        "\"shop\"\n state {\n encryption {\n fallback { passphrase_file = \"old.key\" }\n}\n}\n}"));
        assertThat(project.run(1, "state", "rekey")).contains("must stay encrypted", "random_password.db");
    }

    @Test
    void a_state_that_exists_takes_a_secret_after_a_rekey() throws IOException {
        project.write("").run(0, "plan");
        assertThat(project.write(PASSWORD).run(1, "plan")).contains("State encryption required");

        project.environment.put("SKEP_STATE_PASSPHRASE", "correct horse battery staple");
        assertThat(project.run(1, "plan")).contains("is not encrypted", "state rekey");
        project.run(0, "state", "rekey");
        project.apply();
    }
}
