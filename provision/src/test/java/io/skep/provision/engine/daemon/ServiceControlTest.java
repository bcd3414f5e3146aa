package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.Specs;
import io.skep.provision.engine.step.ConfigureEngine;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An engine whose service is no systemd's. */
class ServiceControlTest {

    private static final Entries SPEC = Specs.of(Entries.of(Map.of(
            "log_driver", Values.text("local"), "environment", Values.textEntries(Map.of("TMPDIR", "/it's here")))));

    @Test
    void each_init_has_its_own_words() {
        ServiceControl openrc = of("openrc");
        ServiceControl sysvinit = of("sysvinit");

        assertThat(openrc.restart().line())
                .contains("rc-update add docker default", "rc-service docker stop", "rc-service docker start");
        assertThat(sysvinit.restart().line())
                .contains("update-rc.d docker defaults", "service docker stop", "service docker start")
                .doesNotContain("systemctl");
        assertThat(openrc.stop().line()).isEqualTo("rc-service docker stop");
        assertThat(sysvinit.stop().line()).isEqualTo("service docker stop");
        assertThat(sysvinit.reload().line()).contains("kill -HUP \"$(cat /var/run/docker.pid)\"");
        assertThat(sysvinit.journal().line()).isEqualTo("tail -n 60 /var/log/docker.log");
        assertThat(sysvinit.journal().changes()).isFalse();
        assertThat(of("systemd").restart()).isEqualTo(EngineService.RESTART);
        assertThat(of("").restart()).isEqualTo(EngineService.RESTART);
    }

    @Test
    void its_environment_is_a_file_that_the_scripts_own_one_reads() throws Exception {
        PlayedEngine engine = PlayedEngine.runs("20.10.24+dfsg1").init("sysvinit");

        run(engine, SPEC, Entries.NONE);

        assertThat(engine.host.changes())
                .containsExactly(
                        EngineFiles.KEEP.line(),
                        "write /etc/docker/daemon.json 0644",
                        "write /etc/docker/skep.env 0600",
                        "sh -c 'grep -qxF '\\''[ ! -r /etc/docker/skep.env ] || . /etc/docker/skep.env'\\'' /etc/default/docker"
                                + " 2> /dev/null || echo '\\''[ ! -r /etc/docker/skep.env ] || . /etc/docker/skep.env'\\''"
                                + " >> /etc/default/docker'",
                        EngineService.VALIDATE.line(),
                        of("sysvinit").restart().line(),
                        ContainerCheck.COMMAND.line(),
                        EngineFiles.FORGET.line());
        assertThat(engine.host.file("/etc/docker/skep.env")).hasValue("""
                # Written by skep; changes made here are lost.
                export TMPDIR='/it'\\''s here'
                """);

        run(engine, Specs.of(Entries.NONE), SPEC);

        assertThat(engine.host.changes())
                .contains("rm -f /etc/docker/skep.env")
                .anyMatch(line -> line.contains("sed -i '\\''\\,/etc/docker/skep.env,d'\\'' /etc/default/docker"));
    }

    @Test
    void openrcs_scripts_read_a_folder_of_their_own() {
        assertThat(EnvironmentFile.of(HostFacts.parse("init=openrc\npackages=apk"))
                        .reader())
                .isEqualTo("/etc/conf.d/docker");
        assertThat(EnvironmentFile.of(HostFacts.parse("init=openrc\npackages=apt-get"))
                        .reader())
                .isEqualTo("/etc/default/docker");
    }

    @Test
    void the_environment_is_read_back_as_it_was_asked_for() {
        Entries spec = Specs.of(Entries.of(Map.of(
                "environment",
                Values.textEntries(Map.of("ONE", "a 'b' $c \"d\"\\", "TWO", "two\nlines")),
                "proxy",
                Entries.of(Map.of("http", Values.text("http://proxy:3128"))))));

        Entries seen = ServiceDropIn.seen(ServiceExports.of(ServiceDropIn.variables(spec)), Set.of("ONE", "TWO"));

        assertThat(seen.get("environment")).isEqualTo(spec.get("environment"));
        assertThat(Values.textOf(Values.entriesOf(seen, "proxy"), "http")).hasValue("http://proxy:3128");
    }

    @Test
    void certificates_are_refused_before_anything_is_touched() {
        PlayedEngine engine = PlayedEngine.runs("20.10.24+dfsg1").init("openrc");
        Entries tls = Specs.of(Entries.of(Map.of("tls", Entries.of(Map.of("listen", Values.text("0.0.0.0"))))));

        assertThatThrownBy(() -> run(engine, tls, Entries.NONE))
                .isInstanceOf(UserError.class)
                .hasMessage("alpha: tls needs systemd, which opens the engine's port, and debian 12 starts its services"
                        + " with openrc. Take tls out of its engine block; its engine is reached over SSH as well");
        assertThat(engine.host.changes()).isEmpty();
    }

    private static ServiceControl of(String init) {
        return ServiceControl.of(HostFacts.parse("init=" + init));
    }

    private static void run(PlayedEngine engine, Entries spec, Entries dropped) throws Exception {
        FakeHostContext world = new FakeHostContext(Path.of("/nowhere")).host("alpha", engine.host);
        new ConfigureEngine(Address.of("engine", "alpha"), spec, dropped).run(world);
    }
}
