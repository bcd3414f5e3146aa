package io.skep.cli.simulation;

import io.skep.drivers.simulated.SimulatedMachine;
import io.skep.plans.remote.Command;
import io.skep.provision.engine.step.SystemPatches;
import io.skep.provision.simulated.SimulatedComputer;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.service.mount.SimulatedTaskFiles;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One machine of a simulated fleet, with its operating system and engine. Guarded by the fleet's lock. */
final class SimulatedHost {

    private final SimulatedMachine machine;
    private final SimulatedComputer computer;
    private final FakeEngine engine;
    private @Nullable Instant unreachableUntil;
    private boolean poweredOff;
    private boolean rebootPending;
    private boolean firewallFlushed;

    SimulatedHost(SimulatedMachine machine, SimulatedComputer computer, FakeEngine engine) {
        this.machine = machine;
        this.computer = computer;
        this.engine = engine;
        this.poweredOff = machine.isOff();
        engine.readsLabelsFrom(computer::engineLabels);
        engine.tasks().readAnonymousVolumesFrom(task -> SimulatedTaskFiles.volumesOf(task, computer::readFile));
        updateHeartbeat();
    }

    SimulatedMachine machine() {
        return machine;
    }

    SimulatedComputer computer() {
        return computer;
    }

    FakeEngine engine() {
        return engine;
    }

    boolean isDiskFull() {
        return computer.isDiskFull();
    }

    void setDiskFull(boolean full) {
        computer.setDiskFull(full);
    }

    /** Removes Docker's firewall rules until the engine restarts. */
    void flushFirewall() {
        firewallFlushed = true;
    }

    boolean isFirewallFlushed() {
        return firewallFlushed;
    }

    private void restartEngine() {
        engine.restart();
        firewallFlushed = false;
    }

    void setPoweredOff(boolean off) {
        if (off != poweredOff) {
            poweredOff = off;
            engine.stopTasks();
            updateHeartbeat();
        }
    }

    /** Makes the host unreachable until the given time. Its engine sends no heartbeats meanwhile. */
    void makeUnreachable(Instant until, boolean rebooting) {
        unreachableUntil = until;
        rebootPending = rebooting;
        updateHeartbeat();
    }

    /**
     * Ends the host's outage if it has elapsed, completing a pending reboot, and returns whether the host is reachable.
     */
    boolean checkReachable(Instant now) {
        Instant until = unreachableUntil;
        if (until != null && !now.isBefore(until)) {
            unreachableUntil = null;
            if (rebootPending) {
                computer.reboot();
                restartEngine();
            }
            updateHeartbeat();
        }
        return unreachableUntil == null;
    }

    /** Applies the side effects of a command that ran on the host, such as an engine restart. */
    void afterCommand(Command command) {
        if (command.line().contains("systemctl restart docker")) {
            restartEngine();
        } else if (command.line().contains("systemctl reload docker")) {
            engine.reload();
        } else if (command.line().equals(SystemPatches.REBOOT.line())) {
            engine.stopTasks();
        }
        updateHeartbeat();
    }

    /**
     * Starts or stops the engine's heartbeats. The swarm receives them only while the engine runs and the host is
     * reachable.
     */
    void updateHeartbeat() {
        if (!poweredOff && unreachableUntil == null && computer.isEngineRunning()) {
            if (engine.silenced()) {
                engine.wake();
            }
        } else if (!engine.silenced()) {
            engine.silence();
        }
    }
}
