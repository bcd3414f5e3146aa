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
    void roots_engine_is_never_left_with_the_users_data_root() throws Exception {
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
    void an_engine_that_works_is_not_stopped_for_one_whose_programs_are_missing() {
        engine.host.answers(RootlessService.MISSING, 0, "rootlesskit is missing\n");
        Entries adopted = ANNS.with("source", Values.text("none"));

        assertThatThrownBy(() -> new ChangeEngineUser(ENGINE, adopted).run(world(engine)))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("alpha: Docker Engine cannot run as ann: rootlesskit is missing.");
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void an_engine_from_dockers_packages_gets_dockers_rootless_ones() throws Exception {
        engine.host.answers("docker.io 2> /dev/null | grep -qE", 1, "");

        new ChangeEngineUser(ENGINE, ANNS).run(world(engine));

        assertThat(engine.host.changes()).anyMatch(line -> line.contains("apt install docker-ce-rootless-extras "));
    }

    @Test
    void a_member_of_a_swarm_and_a_host_without_systemd_are_refused() {
        engine.inSwarm().init("openrc");

        assertThatThrownBy(() -> new ChangeEngineUser(ENGINE, ANNS).run(world(engine)))
                .hasMessageContainingAll("not started by systemd", "its place in a swarm");
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void what_was_made_ready_for_a_user_goes_before_roots_engine_is_installed() throws Exception {
        PlayedEngine none = new PlayedEngine();
        none.host.file(Rootless.MARK, "ann\n");

        new InstallEngine(ENGINE, Entries.NONE).run(world(none));

        assertThat(none.host.changes()).containsSubsequence(RootlessService.LEAVE.line(), EngineFiles.KEEP.line());
    }

    private static FakeHostContext world(PlayedEngine engine) {
        return new FakeHostContext(Path.of("/nowhere")).host("alpha", engine.host);
    }
}
