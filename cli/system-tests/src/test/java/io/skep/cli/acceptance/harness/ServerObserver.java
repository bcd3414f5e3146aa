package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.ServerSnapshot.Route;
import io.skep.cli.acceptance.harness.ServerSnapshot.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Checks guarantee 26 from outside: what a lived-in host did before a command, it does afterwards, unless skep said otherwise.
 * A plan can announce a reboot, and that a unit or an engine restarts or stops. Nothing excuses a lost route, name resolution,
 * login or package manager.
 */
public final class ServerObserver {

    /** skep's own units, and those that systemd starts on demand and ends when they are idle. */
    private static final Pattern PASSING_UNITS =
            Pattern.compile("skep-.*|systemd-(hostnamed|timedated|localed)\\.service|user(-runtime-dir)?@.*");

    private final LivedInHosts hosts;
    private final UnaryOperator<String> address;
    private Map<String, ServerSnapshot> last;

    /**
     * Takes the first look, at which everything must work, because what fails already could not be seen to break.
     *
     * @param address gives a host's address in the topology
     */
    public ServerObserver(LivedInHosts hosts, UnaryOperator<String> address) throws InterruptedException {
        this.hosts = hosts;
        this.address = address;
        last = hosts.snapshots();
        last.forEach((host, server) -> {
            assertThat(server.failing()).as("what fails on %s", host).isEmpty();
            assertThat(server.units()).as("the units of %s", host).containsKey("ownerdb.service");
        });
    }

    /** Looks again, and returns the differences from the last look that skep did not announce. One look serves two commands. */
    public List<String> unnamedChanges(Announcement announced) throws InterruptedException {
        Map<String, ServerSnapshot> before = last;
        last = hosts.snapshots();
        List<String> changes = new ArrayList<>();
        before.forEach((host, old) -> {
            ServerSnapshot now = Objects.requireNonNull(last.get(host));
            List.of(
                            compareUnits(announced, address.apply(host), old, now),
                            compareRoutes(old, now),
                            compareProbes(old, now))
                    .forEach(found -> found.forEach(change -> changes.add(host + ": " + change)));
        });
        return changes;
    }

    private static List<String> compareUnits(
            Announcement announced, String host, ServerSnapshot old, ServerSnapshot now) {
        List<String> changes = new ArrayList<>();
        boolean booted = !old.boot().equals(now.boot());
        if (booted && !announced.boots(host)) {
            changes.add("the machine rebooted");
        }
        old.units().forEach((name, unit) -> {
            // Some units run only at the first boot.
            if (unit.failed()
                    || (booted && unit.exited())
                    || PASSING_UNITS.matcher(name).matches()) {
                return;
            }
            Unit current = now.units().get(name);
            if (current == null) {
                if (!announced.stopsUnit(host, name)) {
                    changes.add(name + " stopped");
                }
            } else if (!booted
                    && !current.invocation().equals(unit.invocation())
                    && !announced.restartsUnit(host, name)) {
                changes.add(name + " restarted");
            }
        });
        now.units().forEach((name, unit) -> {
            Unit earlier = old.units().get(name);
            if (unit.failed()
                    && (earlier == null || !earlier.failed())
                    && !PASSING_UNITS.matcher(name).matches()) {
                changes.add(name + " failed");
            }
        });
        return changes;
    }

    /** Docker's bridges come and go with its networks, but must keep out of the ranges that the host reaches otherwise. */
    private static List<String> compareRoutes(ServerSnapshot old, ServerSnapshot now) {
        List<String> changes = new ArrayList<>();
        List<Route> own = old.routes().stream()
                .filter(route -> !route.leadsToDockersBridge())
                .toList();
        own.stream()
                .filter(route -> !now.routes().contains(route))
                .forEach(route -> changes.add("the route " + route.text() + " is gone"));
        now.routes().stream()
                .filter(route -> !old.routes().contains(route))
                .filter(route -> !route.leadsToDockersBridge() || own.stream().anyMatch(route::overlaps))
                .forEach(route -> changes.add("the route " + route.text() + " is new"));
        return changes;
    }

    /** A new task counts too, since everything worked in the containers that were there before. */
    private static List<String> compareProbes(ServerSnapshot old, ServerSnapshot now) {
        return now.failing().entrySet().stream()
                .filter(probe -> !old.failing().containsKey(probe.getKey()))
                .map(probe -> (probe.getKey() + " fails: " + probe.getValue()).strip())
                .toList();
    }
}
