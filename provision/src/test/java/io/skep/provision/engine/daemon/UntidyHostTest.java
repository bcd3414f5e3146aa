package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.DaemonKeys;
import io.skep.provision.engine.step.ConfigureEngine;
import io.skep.provision.engine.step.InstallEngine;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The engine's steps on a host whose owner has flags, masks, links or private files. */
class UntidyHostTest {
    private static final Address ENGINE = Address.of("engine", "alpha");
    private static final Entries LABELS = Entries.of(Map.of("labels", Values.textEntries(Map.of("size", "small"))));
    private static final Entries LOGS = Entries.of(Map.of("log_driver", Values.text("local")));
    private static final String UNIT = """
            unit # /lib/systemd/system/docker.service
            unit [Service]
            unit ExecStart=/usr/sbin/dockerd -H fd:// $DOCKER_OPTS
            unit\s
            unit # /etc/systemd/system/docker.service.d/site.conf
            """;

    private final PlayedEngine engine = PlayedEngine.runs("20.10.24");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "unit ExecStart=\nunit ExecStart=/usr/sbin/dockerd --label rack=r1",
                "unit ExecStart=/usr/sbin/dockerd -D \\\nunit   --label=rack=r1",
                "unit Environment=A=b \"DOCKER_OPTS=--debug --label rack=r1\"",
                "unit Environment=DOCKER_OPTS='--label rack=r1'",
                "variable # /etc/default/site.conf\nvariable DOCKER_OPTS=\"--label rack=r1\""
            })
    void a_flag_that_conflicts_is_named_with_its_file_before_anything_is_written(String setup) {
        engine.host.answers(HostSetup.COMMAND, 0, UNIT + setup);

        assertThatThrownBy(() -> configure(LABELS))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("the flag --label", "site.conf", "\"labels\"");
        assertThat(engine.host.changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "unit #ExecStart=/usr/sbin/dockerd --label rack=r1",
                "unit ExecStart=/usr/sbin/dockerd --label a=b\nunit ExecStart=\nunit ExecStart=/usr/sbin/dockerd",
                "variable #DOCKER_OPTS=\"--label rack=r1\"",
                "variable UNUSED=\"--label rack=r1\"",
                "variable DOCKER_OPTS=\"--debug\" # --label rack=r1"
            })
    void a_flag_that_dockerd_does_not_get_is_no_conflict(String setup) throws Exception {
        engine.host.answers(HostSetup.COMMAND, 0, UNIT + setup);

        configure(LABELS);

        assertThat(engine.host.changes()).contains(EngineService.RELOAD.line());
    }

    @ParameterizedTest
    @CsvSource({
        "--log-opt, log-opts",
        "--insecure-registry, insecure-registries",
        "--registry-mirror, registry-mirrors",
        "--add-runtime, runtimes",
        "--dns, dns",
        "-s, storage-driver"
    })
    void a_flag_is_matched_with_its_key(String flag, String key) {
        assertThat(DaemonKeys.ofFlag(flag)).isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({"--log-driver=journald, false", "--log-opt max-size=1m, false", "--log-driver json-file, true"})
    void the_default_log_limit_gives_way_to_flags(String flags, boolean limited) throws Exception {
        PlayedEngine bare = new PlayedEngine();
        bare.host.answers(
                HostSetup.COMMAND, 0, "variable # /etc/default/docker\nvariable DOCKER_OPTS=\"" + flags + "\"\n");

        new InstallEngine(ENGINE, Entries.NONE).run(new FakeHostContext(Path.of("/nowhere")).host("alpha", bare.host));

        assertThat(bare.host.file(EngineFiles.DAEMON).isPresent()).isEqualTo(limited);
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker.service", "docker.socket"})
    void a_masked_unit_is_named_if_the_engine_has_to_start(String unit) throws Exception {
        engine.host.answers(HostSetup.COMMAND, 0, UNIT + "masked " + unit);
        configure(LABELS);

        assertThatThrownBy(() -> configure(LOGS)).hasMessageContaining("sudo systemctl unmask " + unit);
        assertThat(engine.host.changes()).doesNotContain(EngineService.RESTART.line());
    }

    @Test
    void systemds_own_refusal_is_shown_instead_of_old_journal_lines() {
        engine.failsToStart("level=error msg=\"last week\"").stopped();
        engine.host.answers(
                EngineService.RESTART.line(),
                () -> new CommandResult(1, "", "Failed to restart docker.service: Unit data.mount not found.\n"));

        assertThatThrownBy(() -> configure(Entries.NONE))
                .hasMessageContaining("Unit data.mount not found")
                .hasMessageNotContaining("last week");
    }

    @Test
    void live_restore_does_not_reach_the_restart_of_a_node() {
        engine.inSwarm().host.file(EngineFiles.DAEMON, "{\"live-restore\": true}");

        assertThatThrownBy(() -> configure(LOGS)).hasMessageContaining("enables live-restore");
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void a_failed_reload_does_not_restart_a_node() {
        engine.inSwarm().host.answers(EngineService.RELOAD, 1, "");

        assertThatThrownBy(() -> configure(LABELS)).hasMessageContaining("did not reload");
        assertThat(engine.host.changes())
                .endsWith(EngineFiles.RESTORE.line())
                .doesNotContain(EngineService.RESTART.line());
    }

    @Test
    void the_file_keeps_its_link_mode_and_owner_even_when_it_becomes_empty() throws Exception {
        engine.host
                .file(EngineFiles.DAEMON, "{\"log-driver\": \"local\"}")
                .answers(HostSetup.COMMAND, 0, "link /srv/my config/daemon.json\nmode 640\nowner 0:999\n");

        new ConfigureEngine(ENGINE, Entries.NONE, LOGS).run(world());

        assertThat(engine.host.changes())
                .containsSubsequence(
                        "write /srv/my config/daemon.json 0640", "chown 0:999 '/srv/my config/daemon.json'")
                .doesNotContain("rm -f " + EngineFiles.DAEMON);
    }

    @Test
    void an_upgrade_after_which_no_container_starts_fails() {
        engine.host.answers(ContainerCheck.COMMAND, 1, "docker: Error response from daemon: no cgroup.\n");
        engine.binary("20.10.25");

        assertThatThrownBy(() -> new InstallEngine(ENGINE, Entries.NONE).run(world()))
                .hasMessageContaining("starts no container: no cgroup");
    }

    @Test
    void a_container_check_that_cannot_run_is_a_warning() throws Exception {
        engine.host.answers(ContainerCheck.COMMAND, 3, "the host has no tar\n");
        FakeHostContext world = world();

        new ConfigureEngine(ENGINE, LOGS, Entries.NONE).run(world);

        assertThat(world.said()).contains("warning: cannot check that alpha starts containers: the host has no tar");
    }

    @Test
    void packages_that_cannot_be_downloaded_stop_an_upgrade_before_it_installs_anything() throws Exception {
        PlayedEngine old = PlayedEngine.runs("19.03.1");
        old.host.answers("--download-only", 100, "E: Failed to fetch http://m/docker.io.deb 404\n");
        EngineHost host = EngineHost.of(new FakeHostContext(Path.of("/nowhere")).host("alpha", old.host), ENGINE);

        assertThatThrownBy(() ->
                        InstallEngine.stage(host, host.status(), Entries.NONE.with("version", Values.text("20.10"))))
                .hasMessageContainingAll("cannot be downloaded", "docker.io.deb 404");
        assertThat(host.status().binary()).isEqualTo("19.03.1");
    }

    private void configure(Entries spec) throws Exception {
        new ConfigureEngine(ENGINE, spec, Entries.NONE).run(world());
    }

    private FakeHostContext world() {
        return new FakeHostContext(Path.of("/nowhere")).host("alpha", engine.host);
    }
}
