package io.skep.cli.acceptance.random;

import io.skep.cli.acceptance.harness.BalancedClients;
import io.skep.cli.acceptance.harness.BalancedClients.Rewind;
import io.skep.cli.acceptance.harness.RandomLab;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Checks guarantee 18 for the database's declared volume. Its log only grows and has no backup, so a copy that is complete
 * after an episode shows that one existed at every instant. The clients notice a task that starts on less.
 */
final class VolumeInspector {

    private static final String GUARANTEE = "VolumesComplete";

    private final RandomLab lab;
    private final EngineEvents events;
    private final BalancedClients clients;
    private final BiConsumer<String, String> violated;
    private final Set<String> lost = new HashSet<>();
    private int rewindsChecked;

    VolumeInspector(RandomLab lab, EngineEvents events, BalancedClients clients, BiConsumer<String, String> violated) {
        this.lab = lab;
        this.events = events;
        this.clients = clients;
        this.violated = violated;
    }

    /** Checks an episode after which the volume belongs on this host. */
    void check(Episode episode, String holder) throws InterruptedException {
        for (String host : events.hosts()) {
            if (!host.equals(holder)
                    && lab.attempt(host, "docker ps --filter volume=data --format 'runs {{.ID}}'")
                            .text()
                            .contains("runs ")) {
                violated.accept(GUARANTEE, "a container uses the volume on " + host + ", which is not its host");
            }
        }
        // The latest write shows the log that the task has now, and every write so far is on disk before the log is
        // read.
        clients.write();
        Set<String> writes = clients.writes().keySet();
        Set<String> stored = BalancedClients.writesIn(lab.attempt(holder, "cat /var/lib/docker/volumes/data/_data/log")
                .text());
        List<Rewind> rewinds = clients.rewinds().stream().skip(rewindsChecked).toList();
        rewindsChecked += rewinds.size();
        boolean excused = false;
        for (Rewind rewind : rewinds) {
            if (mayHaveVanished(episode, rewind)) {
                excused = true;
            } else {
                violated.accept(GUARANTEE, "a task ran on an empty or partial copy: " + rewind);
            }
        }
        List<String> missing = writes.stream()
                .filter(write -> !stored.contains(write) && lost.add(write))
                .toList();
        if (!missing.isEmpty() && !excused) {
            violated.accept(GUARANTEE, holder + " lacks " + missing.size() + " writes, such as " + missing.getFirst());
        }
    }

    /** An empty volume needs consent even then. Without it, only an earlier copy may take the place of the one that vanished. */
    private static boolean mayHaveVanished(Episode episode, Rewind rewind) {
        return episode.announces("losses", "volume.data")
                ? !episode.vanished().isEmpty()
                : episode.vanished().contains(rewind.from()) && rewind.linesAfter() > 1;
    }
}
