package io.skep.plans.pace;

import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An SSH port with a clock of its own, behind rules that count as iptables' {@code recent} module does. */
final class GuardedPort {

    /** The packet that completes {@code hits} within the window is kept out, and counted a second time. */
    record Rule(int hits, Duration window, Reception verdict) {
        static final Rule UFW = new Rule(6, Duration.ofSeconds(30), Reception.REFUSED);
        static final Rule DROP = new Rule(4, Duration.ofSeconds(60), Reception.DROPPED);
        static final Rule NONE = new Rule(Integer.MAX_VALUE, Duration.ZERO, Reception.REFUSED);
    }

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    final List<String> notices = new ArrayList<>();
    int attempts;
    int keptOut;

    private final Rule rule;
    private final List<Instant> hits = new ArrayList<>();
    private Instant now = START;
    private Instant kernelUp = START;
    private Instant serverUp = START;

    GuardedPort(Rule rule) {
        this.rule = rule;
    }

    /** Returns the pace of a new command. */
    ConnectionPace command(Path directory) {
        return new ConnectionPace(
                "alpha", "192.0.2.1", 22, Optional.of(directory), () -> now, this::pass, notices::add);
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    Duration clock() {
        return Duration.between(START, now);
    }

    Duration sinceServerListens() {
        return Duration.between(serverUp, now);
    }

    void reboot(Duration down, Duration untilServerListens) {
        hits.clear();
        kernelUp = now.plus(down);
        serverUp = kernelUp.plus(untilServerListens);
    }

    Reception connect(ConnectionPace pace, Patience patience) throws RemoteException, InterruptedException {
        return pace.connect(patience, () -> {
            attempts++;
            Reception reception = knock();
            pace.record(reception);
            if (reception != Reception.ADMITTED) {
                throw new NoAnswerException(reception.name());
            }
            return reception;
        });
    }

    /** Makes one connection, as any program does. */
    Reception knock() {
        if (now.isBefore(kernelUp)) {
            pass(Duration.ofSeconds(1));
            return Reception.ABSENT;
        }
        hits.add(now);
        if (hits.stream().filter(hit -> !hit.isBefore(now.minus(rule.window()))).count() < rule.hits()) {
            return now.isBefore(serverUp) ? Reception.REFUSED : Reception.ADMITTED;
        }
        keptOut++;
        hits.add(now);
        for (int resent = 0; rule.verdict() == Reception.DROPPED && resent < 4; resent++) {
            pass(Duration.ofMillis(2500));
            hits.add(now);
        }
        return rule.verdict();
    }
}
