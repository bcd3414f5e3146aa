package io.skep.cli.scenarios.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.simulated.Fate;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.provision.warning.EngineWarnings;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies that the first plan for an engine that skep did not install shows every restart and every setting that will
 * be overwritten.
 */
@Tag("long")
class ExistingEngineTest extends FleetFixture {

    private static final String RESTART = "Engines restarted without a drain";
    private static final String OVERWRITE = EngineWarnings.ENGINE_SETTINGS_REPLACED.label();
    private static final String EXISTING_DAEMON_JSON = """
            {"insecure-registries": ["old.example:5000"], "labels": ["rack=r1"], "mtu": 1400,
             "log-opts": {"max-size": "5m", "splunk-token": "canary"}}
            """;

    private final AtomicInteger restarts = new AtomicInteger();

    @Override
    public Fate fate() {
        return beforeEachCall((_, action) -> restarts.addAndGet(action.contains("systemctl restart docker") ? 1 : 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    ``                                     | false | ``
                    labels = { size = "small" }            | false | ``
                    storage_driver = "overlayfs"           | false | ``
                    storage_driver = "overlay2"            | true  | storage_driver: "overlayfs" -> "overlay2"
                    data_root = "/var/lib/docker"          | false | ``
                    storage_opts = []                      | false | ``
                    options = { mtu = 1400, debug = true } | false | ``
                    labels = { rack = "r2" }               | false | labels["rack"]: (sensitive value) -> "r2"
                    insecure_registries = ["new:5000"]     | false | (sensitive value) -> ["new:5000"]
                    insecure_registries = []               | false | (sensitive value) -> []
                    options = { mtu = 1300 }               | true  | options["mtu"]: 1400 -> 1300
                    log_opts = { max-size = "5m" }         | true  | log_opts["splunk-token"]: (sensitive value) -> null
                    version = "28.5"                       | true  | version: "29.0.2+dfsg1" -> "28.5"
                    log_driver = "local"                   | true  | ``
                    environment = { GODEBUG = "x" }        | true  | ``
                    hardening = "cis"                      | true  | ``
                    tls { listen = "0.0.0.0" }             | true  | ``
                    """)
    void the_first_plan_matches_what_apply_does(String setting, boolean restart, String overwritten)
            throws IOException {
        createHostWithExistingConfig("engine {}");
        succeed("state", "rm", "engine.a");
        writeHost("engine {\n" + setting + "\n}");

        RunResult plan = skep.run("plan");
        restarts.set(0);
        RunResult apply = skep.run("apply", "-auto-approve");

        String planOutput = plan.out() + plan.err();
        assertThat(apply.exit()).as(apply.out() + apply.err()).isZero();
        assertThat(restarts.get() > 0).isEqualTo(restart);
        assertThat(planOutput.contains(RESTART)).as(planOutput).isEqualTo(restart);
        assertThat(planOutput.contains(OVERWRITE)).as(planOutput).isEqualTo(!overwritten.isEmpty());
        assertThat(planOutput).contains(overwritten).doesNotContain("canary");
    }

    @Test
    void the_plan_says_that_a_removed_setting_gets_its_earlier_value_back() throws IOException {
        String note = "gets back the value that daemon.json had";
        createHostWithExistingConfig("engine {}");
        writeHost("engine { options = { mtu = 1300 } }");
        assertThat(output(0, "apply", "-auto-approve")).doesNotContain(note);

        writeHost("engine {}");

        assertThat(output(0, "plan")).contains(note);
    }

    @Test
    void the_plan_says_that_hardening_separates_the_containers_on_the_default_bridge() throws IOException {
        createHostWithExistingConfig("engine {}");
        writeHost("engine { hardening = \"cis\" }");
        assertThat(unwrappedOutput(0, "plan")).contains("will no longer reach each other");

        writeHost("engine {\nhardening = \"cis\"\noptions = { icc = true }\n}");
        assertThat(unwrappedOutput(0, "plan")).doesNotContain("will no longer reach each other");
    }

    @Test
    void reads_an_existing_daemon_json_even_if_no_engine_is_installed() throws IOException {
        createHostWithExistingConfig("");
        writeHost("engine { insecure_registries = [\"new:5000\"] }");

        RunResult plan = skep.run("plan");

        String replacedOutput = plan.out() + plan.err();
        ExpectedWarnings.assertRaised(EngineWarnings.ENGINE_SETTINGS_REPLACED, replacedOutput);
        assertThat(replacedOutput).contains(OVERWRITE, "insecure_registries:").doesNotContain(RESTART, "old.example");
    }

    @Test
    void a_later_plan_shows_the_restart_of_an_engine_outside_the_swarm() throws IOException {
        createHostWithExistingConfig("engine {}");
        writeHost("engine { log_driver = \"local\" }");

        RunResult plan = skep.run("plan");

        assertThat(plan.out() + plan.err()).contains(RESTART, "host.a: because of log_driver");
    }

    private void createHostWithExistingConfig(String engine) throws IOException {
        writeHost(engine);
        succeed("apply", "-auto-approve");
        world.write("a", "/etc/docker/daemon.json", EXISTING_DAEMON_JSON);
    }

    private void writeHost(String engine) throws IOException {
        writeTopology("host \"a\" {\n  driver \"simulated\" {}\n" + engine + "\n}\n");
    }
}
