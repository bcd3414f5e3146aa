package io.skep.cli.simulation;

import io.skep.drivers.simulated.SimulatedMachine;
import io.skep.plans.remote.Command;
import io.skep.provision.simulated.SimulatedComputer;
import io.skep.swarm.fake.FakeEngine;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One machine of a simulated fleet, with its operating system and engine. Guarded by the fleet's lock. */
final class SimulatedHost {

    private final SimulatedMachine machine;
    private final SimulatedComputer computer;
    private final FakeEngine engine;
    private @Nullable Instant awayUntil;
    private boolean reboots;
    private boolean firewallFlushed;

    SimulatedHost(SimulatedMachine machine, SimulatedComputer computer, FakeEngine engine) {
        this.machine = machine;
        this.computer = computer;
        this.engine = engine;
        heard();
    }

    SimulatedMachine machine() {
        return machine;
    }

    String name() {
        return machine.tag().name();
    }

    SimulatedComputer computer() {
        return computer;
    }

    FakeEngine engine() {
        return engine;
    }

    boolean diskFull() {
        return computer.diskFull();
    }

    void fillDisk(boolean full) {
        computer.fillDisk(full);
    }

    /** Removes Docker's firewall rules until the engine restarts. */
    void flushFirewall() {
        firewallFlushed = true;
    }

    boolean firewallFlushed() {
        return firewallFlushed;
    }

    private void restartEngine() {
        engine.restart();
        firewallFlushed = false;
    }

    /** Makes the host unreachable until the given time. Its engine sends no heartbeats meanwhile. */
    void leave(Instant until, boolean rebooting) {
        awayUntil = until;
        reboots = rebooting;
        heard();
    }

    /**
     * Ends the host's outage if it has elapsed, completing a pending reboot, and returns whether the host is reachable.
     */
    boolean there(Instant now) {
        Instant until = awayUntil;
        if (until != null && !now.isBefore(until)) {
            awayUntil = null;
            if (reboots) {
                computer.reboot();
                restartEngine();
            }
            heard();
        }
        return awayUntil == null;
    }

    /** Applies the side effects of a command that ran on the host, such as an engine restart. */
    void ran(Command command) {
        if (command.line().contains("systemctl restart docker")) {
            restartEngine();
        }
        heard();
    }

    /**
     * Starts or stops the engine's heartbeats. The swarm receives them only while the engine runs and the host is
     * reachable.
     */
    void heard() {
        if (awayUntil == null && computer.engineRuns()) {
            if (engine.silenced()) {
                engine.wake();
            }
        } else if (!engine.silenced()) {
            engine.silence();
        }
    }
}
