package io.skep.provision.engine.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.PlayedEngine;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.engine.daemon.RootlessService;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ChangeEngineUserTest {

    private static final Address ENGINE = Address.of("engine", "alpha");
    private static final Entries ANNS = Entries.NONE.with("rootless", Values.text("ann"));

    private final PlayedEngine engine = PlayedEngine.runs("28.5.2");

    @Test
    void removes_the_users_data_root_when_switching_to_root() throws Exception {
        engine.host
                .file(Rootless.MARK, "ann\n")
                .file(EngineFiles.DAEMON, "{\"data-root\": \"/srv/ann\", \"debug\": true}");

        new ChangeEngineUser(ENGINE, Entries.NONE).run(world(engine));

        assertThat(engine.host.changes())
                .containsExactly(
                        "write " + EngineFiles.DAEMON + " 0644",
                        EngineFiles.FORGET.line(),
                        RootlessService.LEAVE.line());
        assertThat(engine.host.file(EngineFiles.DAEMON).orElseThrow())
                .contains("debug")
                .doesNotContain("/srv/ann");
    }

    @Test
    void does_not_stop_a_working_engine_if_rootless_tools_are_missing() {
        engine.host.answers(RootlessService.MISSING, 0, "rootlesskit is missing\n");
        Entries adopted = ANNS.with("source", Values.text("none"));

        assertThatThrownBy(() -> new ChangeEngineUser(ENGINE, adopted).run(world(engine)))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("alpha: Docker Engine cannot run as ann: rootlesskit is missing.");
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void installs_dockers_rootless_extras_for_an_engine_from_docker() throws Exception {
        engine.host.answers("docker.io 2> /dev/null | grep -qE", 1, "");

        new ChangeEngineUser(ENGINE, ANNS).run(world(engine));

        assertThat(engine.host.changes()).anyMatch(line -> line.contains("apt install docker-ce-rootless-extras "));
    }

    @Test
    void rejects_a_swarm_member_and_a_host_without_systemd() {
        engine.inSwarm().init("openrc");

        assertThatThrownBy(() -> new ChangeEngineUser(ENGINE, ANNS).run(world(engine)))
                .hasMessageContainingAll("does not use systemd", "its swarm membership");
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void removes_a_rootless_setup_before_installing_an_engine_for_root() throws Exception {
        PlayedEngine none = new PlayedEngine();
        none.host.file(Rootless.MARK, "ann\n");

        new InstallEngine(ENGINE, Entries.NONE).run(world(none));

        assertThat(none.host.changes()).containsSubsequence(RootlessService.LEAVE.line(), EngineFiles.KEEP.line());
    }

    private static FakeHostContext world(PlayedEngine engine) {
        return new FakeHostContext(Path.of("/nowhere")).host("alpha", engine.host);
    }
}
