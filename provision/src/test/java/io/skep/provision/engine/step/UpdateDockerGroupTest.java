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
import io.skep.provision.engine.daemon.FakeEngineHost;
import io.skep.provision.engine.daemon.security.DockerGroup;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UpdateDockerGroupTest {

    private static final Address ENGINE = Address.of("engine", "alpha");

    private final FakeEngineHost engine = FakeEngineHost.runningVersion("28.5.2");
    private final FakeHostContext context = new FakeHostContext(Path.of("/nowhere")).withHost("alpha", engine.host);

    @BeforeEach
    void stubExistingMembers() {
        engine.host.stub(DockerGroup.READ_MEMBERS, 0, "docker:x:999:bob,carol,zoe\n");
    }

    @Test
    void adds_configured_users_and_removes_only_previously_configured_ones() throws Exception {
        new UpdateDockerGroup(ENGINE, users("ann", "bob"), users("bob", "carol")).run(context);

        assertThat(engine.host.changes()).containsExactly("gpasswd -a ann docker", "gpasswd -d carol docker");
    }

    @Test
    void names_an_unknown_user_and_adds_no_users() {
        engine.host.stub(DockerGroup.lookupCommand("eve"), 2, "");

        assertThatThrownBy(() -> new UpdateDockerGroup(ENGINE, users("ann", "eve"), Entries.NONE).run(context))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("alpha: cannot add eve to the docker group: no such user.");
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void does_not_observe_unmanaged_members() throws Exception {
        RefreshTarget target =
                new RefreshTarget(ENGINE, Optional.of(users("ann", "bob")), Optional.of(users("carol")), Entries.NONE);

        assertThat(new EngineType().read(context, target))
                .isInstanceOfSatisfying(
                        Observed.Present.class,
                        observed -> assertThat(observed.values().get("users"))
                                .isEqualTo(Values.texts(List.of("bob", "carol"))));
    }

    @Test
    void unconfigure_removes_the_managed_users() throws Exception {
        new UnconfigureEngine(ENGINE, users("carol")).run(context);

        assertThat(engine.host.changes()).contains("gpasswd -d carol docker");
    }

    @Test
    void uses_busybox_commands_on_alpine() {
        HostFacts alpine = HostFacts.parse("system=alpine\npackages=apk\n");

        assertThat(DockerGroup.addCommand("ann", alpine).line()).isEqualTo("addgroup ann docker");
        assertThat(DockerGroup.removeCommand("ann", alpine).line()).isEqualTo("delgroup ann docker");
    }

    private static Entries users(String... names) {
        return Entries.NONE.with("users", Values.texts(List.of(names)));
    }
}
