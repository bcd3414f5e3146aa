package io.skep.cli.acceptance.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Announcement;
import io.skep.cli.acceptance.harness.HostSnapshot;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.ServerObserver;
import io.skep.cli.acceptance.harness.Skep;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs skep on {@link UsedServers}, and has an {@link ImpactObserver} and a {@link ServerObserver} judge each run. A run that is refused or fails ends the test. */
final class ObservedRuns {

    private final UsedServers servers;
    private final Skep skep;
    private final List<String> unnamed = new ArrayList<>();
    private final List<String> otherViolations = new ArrayList<>();
    private int runs;
    private int named;

    ObservedRuns(UsedServers servers, Skep skep) {
        this.servers = servers;
        this.skep = skep;
    }

    /** Returns the effects that no impact named. */
    List<String> unnamed() {
        return List.copyOf(unnamed);
    }

    List<String> otherViolations() {
        return List.copyOf(otherViolations);
    }

    String summary() {
        return "%d runs, %d named effects, %d unnamed effects, %d other violations. The outputs are in %s"
                .formatted(runs, named, unnamed.size(), otherViolations.size(), skep.directory());
    }

    /** Saves a plan with these flags, and applies it. */
    void apply(String edit, String... flags) throws Exception {
        observe("apply: " + edit, () -> {
            String plan = skep("plan -out=next.plan -json " + String.join(" ", flags));
            return new Outcome(Announcement.ofEvents(plan), skep("apply -json next.plan"));
        });
    }

    /** Runs a command line, which must leave the topology's pending edits alone. */
    void command(String line) throws Exception {
        command(line, () -> "");
    }

    /** Like {@link #command(String)}. Whatever happens in {@code afterward} is held against the command's impact too. */
    void command(String line, Callable<String> afterward) throws Exception {
        String configuration = servers.configuration();
        observe(line, () -> {
            String output = skep(line + " -json");
            afterward.call();
            return new Outcome(Announcement.ofEvents(output), output);
        });
        if (!servers.configuration().equals(configuration)) {
            violated(line, "the configuration changed from " + configuration + " to " + servers.configuration());
        }
    }

    private record Outcome(Announcement announced, String output) {}

    private void observe(String title, Callable<Outcome> run) throws Exception {
        Instant start = Instant.now();
        runs++;
        servers.startDisposableContainers();
        servers.awaitTasks();
        Map<String, HostSnapshot> before = servers.snapshots();
        ServerObserver wholeServers = new ServerObserver(servers.hosts(), host -> "host." + host);
        Outcome outcome = run.call();
        servers.awaitTasks();
        ImpactObserver observer = new ImpactObserver(outcome.announced(), before, servers.snapshots());

        named += observer.named().size();
        System.out.printf(
                "run %d (%s) took %d s: %d named, %d unnamed, %d untouched%n",
                runs,
                title,
                Duration.between(start, Instant.now()).toSeconds(),
                observer.named().size(),
                observer.unnamed().size(),
                observer.untouched().size());
        observer.named().forEach(effect -> System.out.println("  named     " + effect));
        observer.untouched().forEach(subject -> System.out.println("  untouched " + subject));
        observer.unnamed().forEach(effect -> report(unnamed, "UNNAMED  ", title, effect));
        wholeServers.unnamedChanges(outcome.announced()).forEach(change -> report(unnamed, "UNNAMED  ", title, change));
        if (observer.unnamed().isEmpty()) {
            checkReadBack(title, outcome.output(), observer);
        }
    }

    /** After a run that kept to its impact, the read-back must raise no alarm, and must not be silent about what happened. */
    private void checkReadBack(String title, String output, ImpactObserver observer) {
        List<JsonNode> findings = messages(output, "read_back")
                .flatMap(message -> message.required("findings").valueStream())
                .toList();
        for (JsonNode finding : findings) {
            if (!finding.path("verdict").asString("").equals("planned")) {
                violated(title, "the read-back raised a false alarm: " + finding);
            }
        }
        if (findings.isEmpty() && !observer.named().isEmpty()) {
            violated(title, "the read-back found nothing");
        }
    }

    private static Stream<JsonNode> messages(String output, String type) {
        return output.lines()
                .filter(line -> line.contains("\"type\":\"" + type + "\""))
                .map(JsonMapper.shared()::readTree);
    }

    /** Runs a command line that must succeed, without observing it, and returns its output. */
    String skep(String line) throws IOException, InterruptedException {
        String[] words = line.strip().split(" +", -1);
        Result result = skep.run(words);
        Files.writeString(skep.directory().resolve("%03d-%s.txt".formatted(runs, words[0])), result.text());
        assertThat(result.exitCode())
                .as("skep %s printed:%n%s", line, result.text())
                .isZero();
        return result.text();
    }

    void violated(String title, String finding) {
        report(otherViolations, "VIOLATED ", title, finding);
    }

    private static void report(List<String> findings, String verdict, String title, String finding) {
        findings.add(title + ": " + finding);
        System.out.println("  " + verdict + " " + finding);
    }
}
