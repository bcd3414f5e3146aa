package io.skep.cli.acceptance.random;

import io.skep.cli.acceptance.harness.Announcement;
import io.skep.cli.acceptance.harness.HostSnapshot;
import io.skep.cli.acceptance.harness.HostSnapshot.Container;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Compares what a run did to each host with the impact that skep printed for it as JSON. */
final class ImpactObserver {

    /** The effects after which a container does not run. */
    private static final Set<String> FINAL_EFFECTS = Set.of("stop", "auto_remove", "remove");

    private final Announcement announced;
    private final JsonNode impact;
    private final List<String> named = new ArrayList<>();
    private final List<String> unnamed = new ArrayList<>();
    private final Set<String> untouched = new TreeSet<>();

    /** Judges the hosts of which there is a snapshot from before and from after the apply. */
    ImpactObserver(Announcement announced, Map<String, HostSnapshot> before, Map<String, HostSnapshot> after) {
        this.announced = announced;
        impact = announced.impact();
        listAnnounced();
        before.forEach((host, old) -> Optional.ofNullable(after.get(host)).ifPresent(now -> {
            compareHost(host, old, now);
            old.containers()
                    .forEach((id, container) -> compareContainer(
                            host,
                            container,
                            Optional.ofNullable(now.containers().get(id))));
            compareData(host, old, now);
            compareMounts(host, old, now, after);
            // A host that joins as a drained node had no tasks to lose.
            boolean wasActive = !old.node().isEmpty() && !isDrained(old, before);
            if (wasActive && isDrained(now, after)) {
                untouched.remove("host." + host);
                note(announced.drains("host." + host, "availability"), host + ": the node is not active");
            }
        }));
    }

    /** Returns what happened as the impact said. */
    List<String> named() {
        return List.copyOf(named);
    }

    /** Returns what happened although the impact did not name it. */
    List<String> unnamed() {
        return List.copyOf(unnamed);
    }

    /** Returns the hosts, services and containers that the impact named, and to which nothing lasting happened. */
    List<String> untouched() {
        return List.copyOf(untouched);
    }

    private void listAnnounced() {
        impact.path("drains")
                .findValues("address")
                .forEach(node -> untouched.add(node.asString().replace("node.", "host.")));
        impact.path("undrained_restarts").forEach(host -> untouched.add(host.asString()));
        impact.path("services")
                .forEach(service -> untouched.add(service.path("address").asString()));
        for (JsonNode host : impact.path("hosts")) {
            String name = host.path("address").asString().replace("host.", "");
            host.path("containers")
                    .forEach(each -> untouched.add(
                            name + ": the container " + each.path("name").asString()));
        }
    }

    /** A service leaves a volume behind if it runs only on other hosts now. */
    private void compareMounts(String host, HostSnapshot old, HostSnapshot now, Map<String, HostSnapshot> after) {
        for (String service : servicesWithVolumes(old)) {
            boolean runsElsewhere = after.values().stream()
                    .anyMatch(other -> servicesWithVolumes(other).contains(service));
            if (runsElsewhere && !servicesWithVolumes(now).contains(service)) {
                note(
                        announced
                                .entries("left_behind", "service." + service)
                                .findAny()
                                .isPresent(),
                        host + ": " + service + " left its volume behind");
            }
        }
    }

    private static List<String> servicesWithVolumes(HostSnapshot host) {
        return host.containers().values().stream()
                .filter(container -> container.running()
                        && !container.service().isEmpty()
                        && !container.mounts().isEmpty())
                .map(Container::service)
                .distinct()
                .toList();
    }

    private void compareHost(String host, HostSnapshot old, HostSnapshot now) {
        if (!old.hostname().equals(now.hostname())) {
            note(false, host + ": the hostname is now " + now.hostname());
        }
        if (!old.engine().isEmpty() && now.engine().isEmpty()) {
            note(false, host + ": the engine is down");
        } else if (!old.engine().isEmpty() && !old.engine().equals(now.engine())) {
            untouched.remove("host." + host);
            note(announced.restartsEngine("host." + host), host + ": the engine restarted");
        }
        if (!old.node().isEmpty() && !old.node().equals(now.node())) {
            untouched.remove("host." + host);
            boolean dissolves = impact.path("losses")
                    .valueStream()
                    .anyMatch(loss -> loss.path("kind").asString("").equals("swarm"));
            note(
                    dissolves
                            || announced.drains("host." + host, "remove")
                            || announced.drains("host." + host, "replace"),
                    host + ": the node left the swarm");
        }
    }

    private void compareContainer(String host, Container old, Optional<Container> now) {
        boolean staysStopped = !old.running()
                && now.filter(same -> same.startedAt().equals(old.startedAt())).isPresent();
        if (now.equals(Optional.of(old)) || staysStopped || old.name().startsWith("skep-")) {
            return;
        }
        if (!old.service().isEmpty()) {
            if (old.running()) {
                untouched.remove("service." + old.service());
                note(
                        announced
                                .entries("services", "service." + old.service())
                                .findAny()
                                .isPresent(),
                        host + ": a task of " + old.service() + " stopped");
            }
            return;
        }
        List<String> effects = announced
                .entries("hosts", "host." + host)
                .flatMap(entry -> entry.path("containers").valueStream())
                .filter(entry -> entry.path("name").asString("").equals(old.name()))
                .map(entry -> entry.path("effect").asString(""))
                .toList();
        String subject = host + ": the container " + old.name();
        untouched.remove(subject);
        if (now.filter(same -> same.running() && same.startedAt().equals(old.startedAt()))
                .isPresent()) {
            note(effects.contains("disconnect"), subject + " has other networks");
        } else if (now.filter(Container::running).isEmpty()) {
            note(
                    effects.stream().anyMatch(FINAL_EFFECTS::contains),
                    subject + (now.isEmpty() ? " is gone" : " stays stopped"));
        } else {
            // A restart policy starts a container again when its host is started.
            boolean wasPoweredOff = effects.contains("stop") && announced.lists("powered_off", "host." + host);
            note(
                    old.running() && (effects.contains("restart") || wasPoweredOff),
                    subject + (old.running() ? " restarted" : " was started"));
        }
    }

    private void compareData(String host, HostSnapshot old, HostSnapshot now) {
        for (String volume : old.volumes()) {
            String name = volume.split(" ", 2)[0];
            if (!now.volumes().contains(volume) && !name.startsWith("skep-")) {
                note(
                        namesVolume(host, name) || isRestored(volume, now),
                        host + ": the volume " + name + " is gone or has other data");
            }
        }
        old.images().stream()
                .filter(image ->
                        !now.images().contains(image) && !image.startsWith("skep-") && !image.contains("<none>"))
                .forEach(image -> note(false, host + ": the image " + image + " is gone"));
    }

    /** Returns whether the impact says that a volume gets other data, or this is the old copy whose data it has got. */
    private boolean isRestored(String volume, HostSnapshot now) {
        String[] nameAndChecksum = volume.split(" ", 2);
        String declared = nameAndChecksum[0].split("\\.old-", 2)[0];
        boolean isReplaced = announced.lists("replaced_data", "volume." + declared);
        return isReplaced
                && (declared.equals(nameAndChecksum[0]) || now.volumes().contains(declared + " " + nameAndChecksum[1]));
    }

    private boolean namesVolume(String host, String name) {
        return Stream.of("volumes", "losses")
                        .anyMatch(key -> announced
                                .entries(key, "volume." + name)
                                .findAny()
                                .isPresent())
                || Stream.concat(
                                announced.entries("hosts", "host." + host),
                                impact.path("losses").valueStream())
                        .flatMap(entry -> entry.path("volumes").valueStream())
                        .anyMatch(volume -> volume.asString("").equals(name));
    }

    private static boolean isDrained(HostSnapshot host, Map<String, HostSnapshot> all) {
        return all.values().stream().anyMatch(manager -> manager.drained().contains(host.node()));
    }

    private void note(boolean isNamed, String effect) {
        (isNamed ? named : unnamed).add(effect);
    }
}
