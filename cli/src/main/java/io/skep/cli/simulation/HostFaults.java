package io.skep.cli.simulation;

import io.skep.plans.apply.Pace;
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

    private static final Duration LATE = Duration.ofMinutes(1);
    private static final Duration REBOOT = Duration.ofSeconds(30);
    private static final List<Duration> SKEWS =
            List.of(Duration.ofSeconds(10), Duration.ofMinutes(10), Duration.ofHours(2));
    private static final Set<String> LOOKS = Set.of("look", "dial", "find");

    private final Map<String, Double> rates = new TreeMap<>();
    private final SplittableRandom random;
    private final SimulatedFleet world;
    private final Pace pace;

    /** Parses a fault specification such as {@code fail=0.1,seed=7}. */
    HostFaults(String text, String host, SimulatedFleet world, Pace pace) {
        for (String part : text.split(",", -1)) {
            String[] sides = part.split("=", 2);
            rates.put(sides[0], Double.parseDouble(sides[1]));
        }
        this.random =
                new SplittableRandom(Double.doubleToLongBits(rates.getOrDefault("seed", 0.0)) * 31 + host.hashCode());
        this.world = world;
        this.pace = pace;
    }

    @Override
    public void before(String place, String act) throws RemoteException, InterruptedException {
        if (strikes("late")) {
            pace.pause(LATE);
        }
        befall(place);
        if (strikes("conflict")) {
            world.touch();
        }
        if (strikes("leader")) {
            world.swarms().forEach(FakeSwarm::changeLeader);
        }
        if (strikes("cut")) {
            throw new RemoteException(place + ": the connection was dropped (a simulated fault)", true);
        }
        if (!LOOKS.contains(act.split(" ", 2)[0]) && strikes("fail")) {
            throw new RemoteException(place + ": " + act + " failed (a simulated fault)", false);
        }
    }

    /**
     * Injects the faults that change the host itself. Holds the fleet's lock from the quorum check until the fault is
     * applied, so that two managers cannot both go down, each counting on the other for quorum.
     */
    private void befall(String place) {
        synchronized (world) {
            if (strikes("disk") && world.has(place)) {
                world.fillDisk(place, true);
            }
            if (strikes("reboot") && world.spares(place)) {
                world.fillDisk(place, false);
                world.reboot(place, REBOOT);
            }
            if (strikes("gone") && world.spares(place)) {
                world.vanish(place);
            }
            if (strikes("skew")
                    && world.has(place)
                    && world.engine(place).skew().isZero()) {
                world.skew(place, someSkew());
            }
        }
    }

    @Override
    public void after(String place, String act) throws RemoteException {
        if (strikes("lose")) {
            throw new RemoteException(place + ": the response was lost (a simulated fault)", true);
        }
    }

    private synchronized Duration someSkew() {
        Duration skew = SKEWS.get(random.nextInt(SKEWS.size()));
        return random.nextBoolean() ? skew : skew.negated();
    }

    private synchronized boolean strikes(String fault) {
        double rate = rates.getOrDefault(fault, 0.0);
        return rate > 0 && random.nextDouble() < rate;
    }
}
