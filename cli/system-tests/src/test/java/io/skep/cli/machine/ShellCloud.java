package io.skep.cli.machine;

import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;

/**
 * A mock cloud whose machines the {@code shell} plugin creates. One mock engine responds for all of them, and the host
 * of the machine {@code web} is simulated.
 *
 * @param cli the command line that is configured to use this cloud
 */
record ShellCloud(MachineCliFixture cli, SimulatedWorld simulation, MockTlsEngine engine) implements AutoCloseable {
    private static final String CLOUD_SCRIPT = """
            #!/bin/sh
            # A cloud whose machines are files that tell how they stand: an act, a machine, and the folder where that is recorded.
            cd "$(dirname "$0")" && mkdir -p machines || exit 1
            case $1 in
            name) basename "$(mktemp -u machines/m-XXXXXX)" ;;
            create)
                echo running >"machines/$2"
                # No SSH server answers for a file, so its host key is known from the beginning.
                echo "elsewhere ssh-ed25519 AAAA" >>"$3/known_hosts"
                if [ -e refuses ]; then echo "no more machines today"; exit 1; fi
                if [ -e dies ]; then
                    rm dies
                    # Not before it is written down which machine is made, which skep asks for every second.
                    for _ in $(seq 300); do if grep -q -e "$2" "$3/config.json"; then break; fi; sleep 0.1; done
                    kill -9 $PPID
                fi
                ;;
            start | restart) echo running >"machines/$2" ;;
            stop | kill) echo stopped >"machines/$2" ;;
            remove) rm "machines/$2" ;;
            state) cat "machines/$2" ;;
            esac
            """;

    /**
     * Creates a cloud in the directory. Its store already contains a machine named {@code first} with the {@code none}
     * driver.
     */
    static ShellCloud create(Path directory) throws IOException, GeneralSecurityException, InterruptedException {
        Path store = directory.resolve("store");
        // Certificates are validated against the real clock.
        FakePace clock = new FakePace();
        clock.pause(Duration.between(clock.now(), Instant.now()));
        SimulatedWorld simulation = SimulatedWorld.inMemory(store.resolve("machines/web/skep/.skep"), clock, Fate.NONE);
        MachineCliFixture cli = new MachineCliFixture(store)
                .withEnv("PATH", directory.toString())
                .withEnv(
                        "SHELL_PROGRAM",
                        ShellPlugin.install(directory, CLOUD_SCRIPT).toString())
                .withSimulation(simulation, clock);
        cli.runSuccessfully("create", "-d", "none", "--url", "tcp://127.0.0.1:1", "first");
        return new ShellCloud(cli, simulation, MockTlsEngine.start(store));
    }

    @Override
    public void close() {
        engine.close();
        simulation.close();
    }
}
