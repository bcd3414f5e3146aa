package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.store.MachineError;
import java.net.URI;
import java.time.Duration;

/**
 * The engine of a machine that was just started, which may have another address since.
 *
 * @param call for whom
 */
record StartedEngine(MachineInvocation call, MachineConfig machine) {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Waits until it listens. Whether its certificate fits a new address is told by {@code env}. */
    void await() throws InterruptedException {
        MachineLook driver = call.drivers().of(machine);
        new MachineHostKey(call, machine).follow(driver.access(machine));
        URI engine = URI.create(driver.url(machine));
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!OpenPort.answers(engine.getHost(), engine.getPort())) {
            if (System.nanoTime() > end) {
                throw MachineError.failed("Machine \"" + machine.name() + "\" runs, and no engine answers at " + engine
                        + ". To see to that, type: " + call.program() + " provision " + machine.name());
            }
            Thread.sleep(PAUSE);
        }
    }
}
