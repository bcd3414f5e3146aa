package io.skep.cli.scenarios.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One plan restarts an engine once, whatever it changes there, and says whether that restart is a reboot. */
@Tag("long")
class OneRestartTest extends FleetFixture {

    private static final String OLD = "version = \"27.5\"";
    private static final String VERSION = "version = \"28.5\"";
    private static final String SETTING = "log_driver = \"local\"";
    private static final String PATCH = "patch_level = \"2027-01\"";
    private static final String ALWAYS = "reboot = \"always\"";
    private static final String REBOOTS = "Hosts that reboot, with all that runs on them: host.w";
    private static final String MAY_REBOOT = "Hosts that may reboot, with all that runs on them: host.w";

    /** The restarts and reboots of the worker. */
    private final List<String> outages = new ArrayList<>();

    /** A part of the command after which the connection to the worker breaks, or empty. */
    private String breakAfter = "";

    @Override
    public Fate fate() {
        return new Fate() {
            @Override
            public void before(String host, String operation) {
                if (host.equals("w") && operation.contains("systemctl restart docker")) {
                    outages.add("restart");
                } else if (host.equals("w") && operation.contains("reboot.target")) {
                    outages.add("reboot");
                }
            }

            @Override
            public void after(String host, String operation) throws RemoteException {
                if (host.equals("w") && !breakAfter.isEmpty() && operation.contains(breakAfter)) {
                    throw new RemoteException("the connection broke", /* retryable= */ false);
                }
            }
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            28.5 | log_driver = "local"                          | ''                             | restart
            28.5 | tls { listen = "0.0.0.0" }                    | ''                             | restart
            28.5 | proxy { http = "http://proxy.example:3128" }  | restart = ["docker.service"]   | restart
            28.5 | storage_opts = ["overlay2.size=10G"]          | reboot = true                  | reboot
            28.5 | patch_level = "1"; reboot = "always"          | ''                             | reboot
            28.5 | patch_level = "1"; log_driver = "local"       | ''                             | restart
            27.5 | log_driver = "local"                          | restart = ["docker.service"]   | restart
            27.5 | patch_level = "1"; log_driver = "local"       | ''                             | restart
            27.5 | patch_level = "1"; reboot = "always"          | reboot = true                  | reboot
            """)
    void several_changes_share_one_restart(String version, String engine, String hostSetting, String outage)
            throws IOException {
        createSwarm();
        writeWorker(hostSetting, "version = \"" + version + "\"", engine.replace(';', '\n'));

        String output = unwrap(succeed("apply", "-auto-approve"));

        assertThat(outages).containsExactly(outage);
        assertThat(output.contains(REBOOTS)).as(output).isEqualTo(outage.equals("reboot"));
        assertNoChanges();
    }

    @Test
    void the_engine_of_a_server_that_is_taken_over_restarts_once() throws IOException {
        writeTopology(host("w", OLD, ""));
        succeed("apply", "-auto-approve");
        succeed("state", "rm", "engine.w");
        writeTopology(host("w", VERSION + "\n" + SETTING, ""));
        outages.clear();

        succeed("apply", "-auto-approve");

        assertThat(outages).containsExactly("restart");
        assertNoChanges();
    }

    @Test
    void a_saved_plan_restarts_once_too() throws IOException {
        createSwarm();
        writeWorker("", VERSION, SETTING);
        succeed("plan", "-out=next.plan");

        assertThat(succeed("apply", "next.plan"))
                .contains("Change Docker Engine on w with one restart (version 28.5, settings)");
        assertThat(outages).containsExactly("restart");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SYSTEMD_OFFLINE",
                "apt upgrade",
                "engine-before.new",
                "dockerd --validate --config-file /etc",
                "reboot.target"
            })
    void an_interrupted_change_is_finished_with_one_restart(String command) throws IOException {
        createSwarm();
        writeWorker("", VERSION, SETTING, PATCH, ALWAYS);
        breakAfter = command;
        assertThat(skep.run("apply", "-auto-approve").exit()).isNotZero();
        breakAfter = "";
        outages.clear();

        succeed("apply", "-auto-approve");

        assertThat(outages).containsExactly("reboot");
        assertNoChanges();
    }

    @Test
    void a_failed_setting_is_rolled_back_and_the_new_version_stays() throws IOException {
        createSwarm();
        writeWorker("", VERSION, "log_opts = { max-size = \"huge\" }");

        String output = unwrappedOutput(6, "apply", "-auto-approve");

        assertThat(output).contains("does not work with the new settings", "The node accepts tasks again");
        assertThat(succeed("plan")).contains("huge").doesNotContain("\"28.5\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            patch_level = "1"; reboot = "always" | ''                           | reboot
            patch_level = "1"                    | ''                           | may reboot
            patch_level = "1"; reboot = "never"  | ''                           | engine restart
            ''                                   | reboot = true                | reboot
            ''                                   | restart = ["docker.service"] | engine restart
            """)
    void the_impact_calls_a_reboot_a_reboot(String engine, String hostSetting, String purpose) throws IOException {
        createSwarm();
        writeWorker(hostSetting, OLD, engine.replace(';', '\n'));

        String plan = unwrap(succeed("plan", "-out=next.plan"));

        assertThat(plan).contains("in this order: w (" + purpose + ")");
        assertThat(plan.contains(REBOOTS)).isEqualTo(purpose.equals("reboot"));
        assertThat(plan.contains(MAY_REBOOT)).isEqualTo(purpose.equals("may reboot"));
        String json = succeed("show", "-json", "next.plan").replaceAll("\\s", "");
        if (purpose.equals("engine restart")) {
            assertThat(json).doesNotContain("\"reboots\"");
        } else {
            assertThat(json).contains("\"reboots\":[{\"address\":\"host.w\",\"certain\":" + purpose.equals("reboot"));
            assertThat(succeed("show", "-html", "next.plan")).contains("reboot, with all that runs on them");
        }
    }

    @Test
    void a_reboot_is_certain_although_an_earlier_setting_asks_only_for_a_restart() throws IOException {
        String topology = host("w", OLD, "") + """
        file "a" {
          path    = "/etc/a"
          content = "old"
          restart = ["docker.service"]
        }
        file "b" {
          path    = "/etc/b"
          content = "old"
          reboot  = true
        }
        """;
        writeTopology(topology);
        succeed("apply", "-auto-approve");
        outages.clear();
        writeTopology(topology.replace("\"old\"", "\"new\""));

        assertThat(unwrap(succeed("apply", "-auto-approve"))).contains(REBOOTS);
        assertThat(outages).containsExactly("reboot");

        writeTopology(topology.replace("\"old\"", "\"new\"")
                .replaceFirst("\"new\"", "\"newer\"")
                .replace("reboot ", "batch = 2\nreboot "));
        assertThat(unwrap(succeed("plan"))).doesNotContain(REBOOTS);
    }

    @Test
    void a_possible_reboot_does_not_hide_a_certain_restart() throws IOException {
        writeTopology(host("w", OLD, ""));
        succeed("apply", "-auto-approve");
        writeTopology(host("w", VERSION + "\n" + PATCH, ""));

        assertThat(unwrap(succeed("plan")))
                .contains(
                        MAY_REBOOT + ": because of patch_level (without a drain)",
                        "Engines restarted without a drain: host.w: because of patch_level, version");
    }

    @Test
    void the_impact_names_the_reboot_of_a_server_that_gets_its_first_engine() throws IOException {
        writeTopology("host \"w\" {\n  driver \"simulated\" {}\n}\n");
        succeed("apply", "-auto-approve");
        writeTopology(host("w", PATCH + "\n" + ALWAYS, ""));

        assertThat(unwrap(succeed("apply", "-auto-approve"))).contains(MAY_REBOOT);
        assertThat(outages).contains("reboot");
    }

    @Test
    void a_new_value_of_reboot_is_shown_and_restarts_nothing() throws IOException {
        writeWorker("", OLD, PATCH);
        succeed("apply", "-auto-approve");
        outages.clear();
        writeWorker("", OLD, PATCH, ALWAYS);

        String output = unwrap(succeed("apply", "-auto-approve"));

        assertThat(output).contains("+ reboot = \"always\"", "No node is drained");
        assertThat(outages).isEmpty();
        assertNoChanges();
    }

    private void createSwarm() throws IOException {
        writeWorker("", OLD);
        succeed("apply", "-auto-approve");
        outages.clear();
    }

    /** Writes a swarm of two. Unless {@code hostSetting} is empty, the worker gets a file with that field. */
    private void writeWorker(String hostSetting, String... engine) throws IOException {
        String file = """
                file "limits" {
                  hosts   = [host.w]
                  path    = "/etc/limits"
                  content = "1"
                  %s
                }
                """.formatted(hostSetting);
        writeTopology(host("m", OLD, "swarm { role = \"manager\" }")
                + host("w", String.join("\n", engine), "swarm { role = \"worker\" }")
                + (hostSetting.isEmpty() ? "" : file));
    }

    private static String host(String name, String engine, String swarm) {
        return """
                host "%s" {
                  driver "simulated" {}
                  engine {
                    %s
                  }
                  %s
                }
                """.formatted(name, engine, swarm);
    }
}
