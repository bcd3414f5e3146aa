package io.skep.cli.scenarios.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.fake.FakePace;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that a secret can be removed from the topology after its replacement failed, whichever request failed. */
@Tag("long")
class HalfReplacedSecretTest {
    private static final String HOST = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            """;

    /** Fails the single request at which the countdown reaches zero. */
    private record FailNthRequest(AtomicInteger countdown) implements Fate {
        @Override
        public void before(String target, String action) throws RemoteException {
            if (action.startsWith("dial") && countdown.decrementAndGet() == 0) {
                throw new RemoteException("refused", false);
            }
        }

        @Override
        public void after(String target, String action) {}
    }

    @TempDir
    private Path directory;

    @Test
    void removes_both_the_deposed_and_the_new_secret() throws IOException {
        AtomicInteger countdown = new AtomicInteger();
        FakePace clock = new FakePace();
        try (SimulatedWorld world =
                SimulatedWorld.inMemory(directory.resolve(".skep"), clock, new FailNthRequest(countdown))) {
            SimulatedSkep skep = new SimulatedSkep(directory, world, clock);
            boolean failureInjected = true;
            for (int request = 1; failureInjected; request++) {
                assertThat(applyWith(skep, "secret \"db\" { driver { name = \"one\" } }")
                                .exit())
                        .isZero();
                countdown.set(request);
                applyWith(skep, "secret \"db\" { driver { name = \"two\" } }");
                failureInjected = countdown.getAndSet(0) <= 0;

                RunResult removed = applyWith(skep, "");

                assertThat(removed.exit()).as(removed.out() + removed.err()).isZero();
                assertThat(world.swarms())
                        .allMatch(swarm -> swarm.objects("secrets").isEmpty());
            }
        }
    }

    private RunResult applyWith(SimulatedSkep skep, String secret) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), HOST + secret);
        return skep.run("apply", "-auto-approve");
    }
}
