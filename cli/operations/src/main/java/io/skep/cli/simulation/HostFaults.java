package io.skep.cli.simulation;

import io.skep.plans.apply.Pace;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.fake.FakeSwarm;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Injects random faults into one host, each at its own rate. The faults are seeded: the same operations in the same
 * order get the same faults.
 *
 * <ul>
 * <li>{@code conflict}: another client updates a service, network or node concurrently.
 * <li>{@code leader}: the managers elect a new leader.
 * <li>{@code fail}: the operation fails without taking effect.
 * <li>{@code lose}: the operation takes effect, but its response is lost.
 * <li>{@code late}: the operation is delayed by one minute.
 * <li>{@code cut}: the connection drops before the operation.
 * <li>{@code disk}: the disk is full until the next reboot.
 * <li>{@code reboot}: the host is down for 30 seconds, unless its swarm would lose quorum.
 * <li>{@code gone}: the host is destroyed, unless its swarm would lose quorum.
 * <li>{@code skew}: a correct clock is set ahead or behind by seconds, minutes or hours.
 * </ul>
 */
final class HostFaults implements Fate {

    private static final Duration DELAY = Duration.ofMinutes(1);
    private static final Duration REBOOT_DURATION = Duration.ofSeconds(30);
    private static final List<Duration> SKEWS =
            List.of(Duration.ofSeconds(10), Duration.ofMinutes(10), Duration.ofHours(2));
    private static final Set<String> READ_OPERATIONS = Set.of("look", "dial", "find");

    private final Map<String, Double> rates = new TreeMap<>();
    private final SplittableRandom random;
    private final SimulatedFleet fleet;
    private final Pace clock;

    /** Parses a fault specification such as {@code fail=0.1,seed=7}. */
    HostFaults(String specification, String host, SimulatedFleet fleet, Pace clock) {
        for (String part : specification.split(",", -1)) {
            String[] nameAndRate = part.split("=", 2);
            rates.put(nameAndRate[0], Double.parseDouble(nameAndRate[1]));
        }
        this.random =
                new SplittableRandom(Double.doubleToLongBits(rates.getOrDefault("seed", 0.0)) * 31 + host.hashCode());
        this.fleet = fleet;
        this.clock = clock;
    }

    @Override
    public void before(String host, String operation) throws RemoteException, InterruptedException {
        if (shouldInject("late")) {
            clock.pause(DELAY);
        }
        injectHostFaults(host);
        if (shouldInject("conflict")) {
            fleet.touch();
        }
        if (shouldInject("leader")) {
            fleet.swarms().forEach(FakeSwarm::changeLeader);
        }
        if (shouldInject("cut")) {
            throw new NoAnswerException(host + ": the connection was dropped (a simulated fault)");
        }
        if (!READ_OPERATIONS.contains(operation.split(" ", 2)[0]) && shouldInject("fail")) {
            throw new RemoteException(host + ": " + operation + " failed (a simulated fault)", false);
        }
    }

    /**
     * Injects the faults that change the host itself. Holds the fleet's lock from the quorum check until the fault is
     * applied. Otherwise two managers could pass the check concurrently, and both go down.
     */
    private void injectHostFaults(String host) {
        synchronized (fleet) {
            if (shouldInject("disk") && fleet.has(host)) {
                fleet.fillDisk(host, true);
            }
            if (shouldInject("reboot") && fleet.canLose(host)) {
                fleet.fillDisk(host, false);
                fleet.reboot(host, REBOOT_DURATION);
            }
            if (shouldInject("gone") && fleet.canLose(host)) {
                fleet.vanish(host);
            }
            if (shouldInject("skew")
                    && fleet.has(host)
                    && fleet.engine(host).skew().isZero()) {
                fleet.skew(host, randomSkew());
            }
        }
    }

    @Override
    public void after(String host, String operation) throws RemoteException {
        if (shouldInject("lose")) {
            throw new RemoteException(host + ": the response was lost (a simulated fault)", true);
        }
    }

    private synchronized Duration randomSkew() {
        Duration skew = SKEWS.get(random.nextInt(SKEWS.size()));
        return random.nextBoolean() ? skew : skew.negated();
    }

    private synchronized boolean shouldInject(String fault) {
        double rate = rates.getOrDefault(fault, 0.0);
        return rate > 0 && random.nextDouble() < rate;
    }
}
