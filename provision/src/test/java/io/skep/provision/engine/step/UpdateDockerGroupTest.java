package io.skep.provision.engine.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.daemon.DockerGroup;
import io.skep.provision.engine.daemon.PlayedEngine;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UpdateDockerGroupTest {

    private static final Address ENGINE = Address.of("engine", "alpha");

    private final PlayedEngine engine = PlayedEngine.runs("28.5.2");
    private final FakeHostContext world = new FakeHostContext(Path.of("/nowhere")).host("alpha", engine.host);

    @BeforeEach
    void some_use_it_already() {
        engine.host.answers(DockerGroup.READING, 0, "docker:x:999:bob,carol,zoe\n");
    }

    @Test
    void those_who_are_asked_for_are_let_in_and_only_those_who_were_must_leave() throws Exception {
        new UpdateDockerGroup(ENGINE, users("ann", "bob"), users("bob", "carol")).run(world);

        assertThat(engine.host.changes()).containsExactly("gpasswd -a ann docker", "gpasswd -d carol docker");
    }

    @Test
    void a_user_whom_the_host_does_not_know_is_named_and_nobody_is_let_in() {
        engine.host.answers(DockerGroup.knowing("eve"), 2, "");

        assertThatThrownBy(() -> new UpdateDockerGroup(ENGINE, users("ann", "eve"), Entries.NONE).run(world))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("alpha: there is no user eve, who is to use docker.");
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void members_whom_nobody_asked_for_are_not_seen() throws Exception {
        RefreshTarget target = new RefreshTarget(ENGINE, Optional.of(users("ann", "bob")), Optional.of(users("carol")), Entries.NONE);

        assertThat(new EngineType().look(world, target))
                .isInstanceOfSatisfying(
                        Observed.Present.class,
                        seen -> assertThat(seen.values().get("users"))
                                .isEqualTo(Values.texts(List.of("bob", "carol"))));
    }

    @Test
    void who_was_let_in_leaves_with_the_engines_settings() throws Exception {
        new UnconfigureEngine(ENGINE, users("carol")).run(world);

        assertThat(engine.host.changes()).contains("gpasswd -d carol docker");
    }

    @Test
    void alpine_has_programs_of_its_own_for_it() {
        HostFacts alpine = HostFacts.parse("system=alpine\npackages=apk\n");

        assertThat(DockerGroup.adding("ann", alpine).line()).isEqualTo("addgroup ann docker");
        assertThat(DockerGroup.removing("ann", alpine).line()).isEqualTo("delgroup ann docker");
    }

    private static Entries users(String... names) {
        return Entries.NONE.with("users", Values.texts(List.of(names)));
    }
}
