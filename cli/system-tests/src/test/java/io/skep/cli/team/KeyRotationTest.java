package io.skep.cli.team;

import static io.skep.cli.team.Teammate.SSH_KEY;
import static io.skep.cli.team.Teammate.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.scenarios.invariants.RevokedAccess;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.apply.Ownership;
import io.skep.plans.fake.FakePace;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rotated SSH key reaches the other checkouts, wherever the rotation stops. */
@Tag("long")
class KeyRotationTest {
    private static final String ROTATED = "ssh { rotate { key = 1 } }";

    @TempDir
    private Path root;

    @Test
    void another_checkout_logs_in_at_every_moment_of_a_rotation() throws IOException {
        Teammate ann = Teammate.join(root, "ann").configure(key('a'));
        Teammate bob = Teammate.join(root, "bob").configure(key('a'));
        FakePace clock = new FakePace();
        List<Boolean> canLogIn = new ArrayList<>();
        AtomicReference<Runnable> observer = new AtomicReference<>(() -> {});
        try (SimulatedWorld world = SimulatedWorld.inMemory(
                ann.file(""),
                clock,
                FleetFixture.beforeEachCall((_, _) -> observer.get().run()))) {
            SimulatedSkep skep = new SimulatedSkep(ann.directory(), world, clock);
            assertThat(skep.run("apply", "-auto-approve").exit()).isZero();
            String old = Files.readString(ann.file(SSH_KEY + ".pub"));
            observer.set(() -> {
                bob.run("state", "list");
                LoginKey key = new LoginKey(
                        new Site(new Ownership("shop", ""), bob.directory(), bob.file(""), Entries.NONE, _ -> {}),
                        "simulated");
                canLogIn.add(Stream.concat(Stream.of(key.ensure()), key.retiredLines().stream())
                        .anyMatch(line ->
                                !RevokedAccess.hostsAccepting(world, line).isEmpty()));
            });
            ann.configure(key('a'), "", ROTATED);

            assertThat(skep.run("apply", "-auto-approve", "-parallelism=1").exit())
                    .isZero();

            assertThat(canLogIn).containsOnly(true);
            assertThat(RevokedAccess.hostsAccepting(world, old)).isEmpty();
            assertThat(bob.file(SSH_KEY)).hasSameTextualContentAs(ann.file(SSH_KEY));
        }
    }

    @Test
    void another_checkout_finishes_a_rotation_that_has_missed_a_host() throws IOException {
        Teammate ann = Teammate.join(root, "ann").configure(key('a'));
        ann.run("apply", "-auto-approve", "-var=hosts=2");
        ann.configure(key('a'), "", ROTATED).run("apply", "-auto-approve", "-var=hosts=2", "-target=login.h[0]");

        Teammate bob = Teammate.join(root, "bob").configure(key('a'), "", ROTATED);

        assertThat(bob.run("apply", "-auto-approve", "-var=hosts=2").out()).contains("login.h[1]", "1 added");
        ann.run("plan", "-detailed-exitcode", "-var=hosts=2");
    }

    @Test
    void an_outdated_key_is_refused_with_the_way_to_get_the_new_one() throws IOException {
        Teammate ann = Teammate.join(root, "ann").configure("");
        ann.run("apply", "-auto-approve");
        Teammate bob = Teammate.join(root, "bob").configure("", "", ROTATED);
        Files.createDirectories(bob.file("keys"));
        Files.copy(ann.file(SSH_KEY), bob.file(SSH_KEY));
        ann.configure("", "", ROTATED).run("apply", "-auto-approve");

        assertThat(bob.execute("apply", "-auto-approve").err().replace('\n', ' '))
                .contains("was rotated on another machine");

        ann.configure(key('a'), "", ROTATED).run("state", "rekey");
        bob.configure(key('a'), "", ROTATED).run("plan", "-detailed-exitcode");
    }

    @Test
    void a_remote_state_must_be_encrypted_before_a_rotation() throws IOException {
        HttpServer server = SharedKeysTest.stateServer();
        try {
            String backend =
                    "http { address = \"http://127.0.0.1:" + server.getAddress().getPort() + "/shop\" }";
            Teammate ann = Teammate.withOwnBackend(root, "ann").configure("");
            ann.run("apply", "-auto-approve");
            ann.configure("enforced = false", backend, ROTATED).run("state", "migrate");

            SimulatedSkep.RunResult refused = ann.execute("apply", "-auto-approve");
            assertThat(refused.exit()).isEqualTo(8);
            ExpectedWarnings.assertRaised(HostWarnings.NEW_KEY_NOT_SHARED, refused.out());

            ann.configure(key('a'), backend, ROTATED).run("state", "rekey");
            ann.run("apply", "-auto-approve");
            Teammate.withOwnBackend(root, "runner")
                    .configure(key('a'), backend, ROTATED)
                    .run("plan", "-detailed-exitcode");
        } finally {
            server.stop(0);
        }
    }
}
