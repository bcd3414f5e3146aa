package io.skep.cli.acceptance.workflows;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Announcement;
import io.skep.cli.acceptance.harness.BackgroundPoller;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.SecretScanner;
import io.skep.cli.acceptance.harness.ServerObserver;
import io.skep.cli.acceptance.harness.Skep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Runs skep, and keeps what it printed, the command lines that held a secret meanwhile, and what it did to the servers unannounced. */
final class WatchedCommands {
    private final Skep skep;
    private final SecretScanner secrets;
    private final ServerObserver observer;
    private final List<String> outputs = new ArrayList<>();
    private final List<String> commandLines = new ArrayList<>();
    private final List<String> unnamedChanges = new ArrayList<>();

    WatchedCommands(Skep skep, SecretScanner secrets, ServerObserver observer) {
        this.skep = skep;
        this.secrets = secrets;
        this.observer = observer;
    }

    List<String> outputs() {
        return outputs;
    }

    List<String> commandLines() {
        return commandLines;
    }

    /** Returns the changes since the last call. */
    List<String> takeUnnamedChanges() {
        List<String> changes = List.copyOf(unnamedChanges);
        unnamedChanges.clear();
        return changes;
    }

    /** Returns what the next apply may do. The next look at the servers covers this plan too. */
    Announcement plan() throws Exception {
        Result plan = watched(() -> skep.run("plan", "-json"));
        assertThat(plan.exitCode()).as(plan.text()).isZero();
        return Announcement.ofEvents(plan.text());
    }

    void succeed(String... args) throws Exception {
        succeed(Announcement.NOTHING, args);
    }

    void succeed(Announcement announced, String... args) throws Exception {
        Result result = run(announced, args);
        assertThat(result.exitCode()).as(result.text()).isZero();
    }

    Result run(Announcement announced, String... args) throws Exception {
        Result result = watched(() -> skep.run(args));
        observe(announced, String.join(" ", args));
        return result;
    }

    void observe(Announcement announced, String title) throws InterruptedException {
        observer.unnamedChanges(announced).forEach(change -> unnamedChanges.add(title + ": " + change));
    }

    /** Runs a command without a look at the servers. */
    Result watched(Callable<Result> command) throws Exception {
        try (BackgroundPoller<List<String>> lines =
                BackgroundPoller.every(Duration.ofMillis(50), secrets.commandLineProbe())) {
            Result result = command.call();
            outputs.add(result.text());
            lines.values().forEach(commandLines::addAll);
            return result;
        }
    }
}
