package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.plans.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Sends requests with curl in the background until it is closed. No request is retried. */
public final class HttpTraffic implements AutoCloseable {

    private final List<String> replies = new ArrayList<>();
    private final BackgroundPoller<Integer> poller;

    /** Starts sending. Each connection carries ten requests, so both new and reused connections are covered. */
    public HttpTraffic(String url, String... options) {
        poller = BackgroundPoller.every(Duration.ofMillis(100), () -> {
            List<String> batch = get(url + "?[1-10]", options);
            synchronized (replies) {
                replies.addAll(batch);
                return replies.size();
            }
        });
    }

    /** Expects success, and returns the lines of the reply. */
    public static List<String> get(String url, String... options) throws InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("curl", "-fsS", "--fail-early", "--noproxy", "*", "--max-time", "30", url));
        command.addAll(List.of(options));
        Result result = new LocalCommand(Path.of("/"), command.toArray(String[]::new)).run();
        assertThat(result.exitCode())
                .as("%s printed:%n%s", command, result.text())
                .isZero();
        return result.text().lines().toList();
    }

    /** Waits for thirty more replies, and asserts that no request has failed since the start. */
    public void awaitReplies() throws Exception {
        int expected = replies().size() + 30;
        Await.that(expected + " replies have arrived")
                .until(
                        () -> replies().size(),
                        count -> count >= expected || !poller.failures().isEmpty());
        assertThat(poller.failures()).as("failed requests").isEmpty();
    }

    /** Returns the replies so far, without consecutive duplicates. */
    public List<String> changes() {
        List<String> changes = new ArrayList<>();
        for (String reply : replies()) {
            if (changes.isEmpty() || !changes.getLast().equals(reply)) {
                changes.add(reply);
            }
        }
        return changes;
    }

    private List<String> replies() {
        synchronized (replies) {
            return List.copyOf(replies);
        }
    }

    @Override
    public void close() {
        poller.close();
    }
}
