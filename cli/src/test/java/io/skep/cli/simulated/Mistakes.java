package io.skep.cli.simulated;

import java.util.List;
import java.util.SplittableRandom;

/** Generates scenarios in which a topology requests something impossible, or a host breaks without going down. */
final class Mistakes {
    private static final Shape START =
            Shape.of("alpha=manager bravo=manager charlie=manager delta=worker echo=worker +web=3 :version=27.5");

    private Mistakes() {}

    /** Returns the scenario for a seed, which is deterministic. Its last topology is one that can be applied. */
    static Scenario scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Shape good = START.with("batch", Integer.toString(1 + random.nextInt(2)));
        Shape wrong = random.nextBoolean() ? good.with("version", "28.5") : good.with("data_path-worker", "eth0");
        String role = random.nextBoolean() ? "worker" : "manager";
        switch (random.nextInt(4)) {
            case 0 -> wrong = wrong.with("version", "28.99");
            case 1 -> wrong = wrong.with("data_path-" + role, "192.168.77.0/24");
            case 2 -> wrong = wrong.with("data_path-" + role, "eth7");
            default -> {
                good = good.with("restart", "none");
                wrong = wrong.with("restart", "none");
            }
        }
        List<String> hosts = List.copyOf(START.hosts().keySet());
        Operation damage =
                new Operation(random.nextBoolean() ? "crash" : "flush", hosts.get(random.nextInt(hosts.size())), 0, "");
        return new Scenario(List.of(Operation.apply(good), Operation.apply(wrong), Operation.apply(good), damage));
    }
}
