package io.skep.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.live.FakeSkep.Fault;
import io.skep.drivers.Driver;
import io.skep.drivers.digitalocean.FakeDigitalOcean;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the program behind {@code ./dev live} against a mock of DigitalOcean, with a fake in place of skep. */
@Tag("long")
class LiveRunTest {

    @TempDir
    private Path directory;

    @TempDir
    private Path work;

    private final StringWriter out = new StringWriter();
    private final Map<String, String> environment = new HashMap<>();
    private FakeDigitalOcean cloud;
    private Driver driver;
    private FakeSkep skep;
    private LiveContract.Login login = (_, _, _) -> {};

    @BeforeEach
    void start() throws IOException {
        cloud = new FakeDigitalOcean();
        driver = cloud.driver();
        skep = new FakeSkep(driver);
        environment.put("HOME", directory.toString());
        write("", "");
    }

    @AfterEach
    void stop() {
        cloud.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "y\n", "no\n"})
    void creates_nothing_without_approval(String answer) throws Exception {
        assertThat(run(answer)).isFalse();

        assertThat(out.toString())
                .contains("will be billed to", "at most 2 at once", "s-1vcpu-2gb", "debian-13-x64", "busybox:")
                .contains("Nothing was created")
                .doesNotContain("ok:");
        assertThat(report()).contains("Canceled");
        assertThat(cloud.objects()).isZero();
    }

    @Test
    void runs_the_contract_and_the_swarm_and_leaves_the_account_empty() throws Exception {
        List<Integer> objectsAtLogin = new ArrayList<>();
        login = (_, _, _) -> objectsAtLogin.add(cloud.objects());

        assertThat(run("yes\n")).as(out.toString()).isTrue();

        assertThat(objectsAtLogin).hasSize(2).doesNotContain(0);
        assertThat(cloud.objects()).isZero();
        assertThat(out.toString()).containsOnlyOnce("Type \"yes\"");
        assertThat(report())
                .contains("Every step passed", "skep v9.9.9", "Docker Engine 28.5.0", "region = \"fra1\"")
                .containsPattern("\\| The driver contract \\| passed \\| \\d+ s \\|")
                .contains("| Release a change | passed |", "| Nothing is left | passed |")
                .doesNotContain("Output of");
    }

    @Test
    void cleans_up_after_a_failure_of_the_contract() throws Exception {
        login = (_, _, _) -> {
            throw new RemoteException("permission denied", false);
        };

        assertThat(run("yes\n")).isFalse();

        assertThat(out.toString()).contains("FAILED: permission denied", "Nothing is left");
        assertThat(skep.applyEnvironments).isEmpty();
        assertThat(cloud.objects()).isZero();
    }

    @Test
    void cleans_up_after_an_interrupt_of_the_contract() throws Exception {
        login = (_, _, _) -> {
            throw new InterruptedException();
        };

        assertThat(run("yes\n")).isFalse();

        assertThat(out.toString()).contains("Interrupted", "Nothing is left");
        assertThat(cloud.objects()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            APPLY_FAILS           ; Create the swarm | FAILED      ; skep apply succeeds, but it exited with 1
            APPLY_IS_INTERRUPTED  ; Create the swarm | interrupted ; Interrupted.
            APPLY_CRASHES         ; Create the swarm | FAILED      ; IllegalStateException: a bug
            PLAN_HAS_CHANGES      ; The plan is empty | FAILED     ; expected that the plan is empty
            RELEASE_IS_IGNORED    ; Release a change | FAILED      ; expected that the service on the manager answers "release 2
            MACHINE_IS_KEPT       ; Replace the worker | FAILED    ; expected that the worker is a new machine
            NODE_IS_KEPT          ; Replace the worker | FAILED    ; expected that the worker is a new node
            SUCCESSOR_IS_DOWN     ; Replace the worker | FAILED    ; expected that the swarm has two nodes, and both are Ready
            DESTROY_LEAVES_A_HOST ; Nothing is left | FAILED       ; but found manager: machine
            """)
    void reports_a_fault_of_skep_and_cleans_up_by_tags(Fault fault, String row, String reason) throws Exception {
        skep.fault = fault;

        assertThat(run("yes\n")).isFalse();

        assertThat(report()).contains("| " + row + " |", reason, "The run did not pass. Nothing is left");
        assertThat(cloud.objects()).isZero();
    }

    @Test
    void an_interrupt_after_a_failure_stops_neither_the_clean_up_nor_the_report() throws Exception {
        skep.fault = Fault.APPLY_FAILS;
        skep.duringApply = _ -> Thread.currentThread().interrupt();

        run("yes\n");

        assertThat(Thread.interrupted()).isTrue();
        assertThat(report()).contains("Nothing is left in the account");
        assertThat(cloud.objects()).isZero();
    }

    @Test
    void names_what_it_cannot_remove() throws Exception {
        skep.fault = Fault.APPLY_FAILS;
        skep.duringApply = _ -> cloud.forbid("droplets");

        assertThat(run("yes\n")).isFalse();

        assertThat(cloud.objects()).isPositive();
        assertThat(out.toString()).contains("LEFT: manager could not be destroyed");
        assertThat(report())
                .contains("worker could not be destroyed", "it may still be billed")
                .doesNotContain("Nothing is left");
    }

    @Test
    void a_run_that_is_killed_has_left_a_report() throws Exception {
        List<String> reports = new ArrayList<>();
        skep.duringApply = _ -> reports.add(report());

        run("yes\n");

        assertThat(reports.getFirst())
                .contains("| Create the swarm | did not finish |", "may be left", "of the topology skep-live-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jump { host = host.bastion }", "jump { address = host.bastion.address }"})
    void refuses_a_host_that_needs_another(String jump) throws Exception {
        write(jump, """
                host "bastion" {
                  driver "simulated" {}
                }
                """);

        assertThat(run("yes\n")).isFalse();

        assertThat(report()).contains("Nothing was created", "bastion, which a live run does not create");
    }

    @Test
    void the_variables_of_the_users_topology_do_not_reach_skep() throws Exception {
        environment.putAll(Map.of("SKEP_WORKSPACE", "production", "SKEP_CLI_ARGS_apply", "-target=x"));
        environment.putAll(Map.of("SKEP_TIMEOUT_FACTOR", "7", LiveRun.IMAGE_VARIABLE, "mirror.test/web:1"));

        run("yes\n");

        assertThat(skep.applyEnvironments.getFirst())
                .containsEntry("SKEP_TIMEOUT_FACTOR", "7")
                .doesNotContainKeys("SKEP_WORKSPACE", "SKEP_CLI_ARGS_apply");
        assertThat(work.resolve("topology/main.hcl")).content().contains("\"mirror.test/web:1\"");
    }

    @Test
    void no_secret_reaches_the_report_or_the_output() throws Exception {
        write("user_data = \"#!/bin/sh\\necho planted-user-data\\n\"\ntags = [var.tag]", """
                variable "tag" {
                  type      = string
                  sensitive = true
                }
                """);
        environment.putAll(Map.of("SKEP_VAR_tag", "planted-variable", "HCLOUD_TOKEN", "planted-token"));
        environment.putAll(Map.of("CLOUDSTACK_KEY", "planted-key", "OS_CLOUD", "mine"));
        plant(".config/openstack/clouds.yaml", "clouds: {mine: {auth: {password: planted-password}}}");
        plant(".config/openstack/secure.yaml", "not: [yaml\napplication_credential_secret: 'planted-credential'\n");
        plant(".aws/credentials", "[default]\naws_secret_access_key = planted/aws+key\n");
        environment.put("GOOGLE_APPLICATION_CREDENTIALS", plant("key.json", "{\"refresh_token\":\"planted-refresh\"}"));
        skep.fault = Fault.APPLY_FAILS;
        skep.duringApply = output -> """
                Error: the cloud repeats echo planted-user-data
                planted-variable planted-token planted-key planted-password planted-credential
                planted/aws+key planted%2Faws%2Bkey planted-refresh
                docker swarm join --token SWMTKN-1-planted https://ann:planted@proxy.test eyJplanted.a.b
                -----BEGIN OPENSSH PRIVATE KEY-----
                planted
                -----END OPENSSH PRIVATE KEY-----
                the last line
                """.lines().forEach(output);

        run("yes\n");

        assertThat(List.of(report(), out.toString()))
                .allSatisfy(text -> assertThat(text)
                        .contains("Error: the cloud repeats", "the last line", "user_data = (sensitive value)")
                        .doesNotContain("planted"));
        assertThat(work.resolve("topology/main.hcl")).content().doesNotContain("planted");
    }

    private String plant(String path, String text) throws IOException {
        Path file = directory.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text).toString();
    }

    private void write(String settings, String blocks) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), """
                host "alpha" {
                  driver "digitalocean" {
                    region   = "fra1"
                    ssh_from = ["198.51.100.7/32"]
                    %s
                  }
                }
                %s
                """.formatted(settings, blocks));
    }

    private boolean run(String answer) throws IOException {
        LiveRun.Tools tools = new LiveRun.Tools(driver, login, skep, RetryPolicy.ofAttempts(2, Duration.ZERO));
        return new LiveRun(tools, work, environment, new PrintWriter(out, true))
                .run(directory, new BufferedReader(new StringReader(answer)), () -> {});
    }

    private String report() {
        try {
            return Files.readString(work.resolve(LiveReport.FILE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
