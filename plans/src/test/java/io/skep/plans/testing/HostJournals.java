package io.skep.plans.testing;

import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Saves the logs of a failed test's hosts under {@code target/journals}, before its teardown removes the hosts, and
 * names the directory in the failure. JUnit registers it for all tests.
 *
 * <p>It reads only the hosts that a fixture of the running test class has announced, because other JVMs run their tests
 * on the same engine.
 */
public final class HostJournals
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterTestExecutionCallback,
                AfterAllCallback,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler {

    private static final String AS_ROOT = "[ \"$(id -u)\" = 0 ] || sudo='sudo -n'; ";
    private static final String JOURNAL = "$sudo journalctl --no-pager -o short-iso-precise";

    /** The script for each log. A host without systemd has files instead of a journal. */
    private static final Map<String, String> LOGS = Map.of(
            "journal", AS_ROOT + JOURNAL + " || $sudo cat /var/log/messages",
            "engine", AS_ROOT + JOURNAL + " -t dockerd -t containerd || $sudo cat /var/log/docker.log");

    private static final Set<String> FILTERS = ConcurrentHashMap.newKeySet();
    private static final Map<String, List<String>> SHELLS = new ConcurrentHashMap<>();
    private static final Map<String, String> FILES = new ConcurrentHashMap<>();

    private static volatile boolean mayStillFail;

    /** Announces the containers that match a filter of {@code docker ps}, now or later. */
    public static void watch(String filter) {
        FILTERS.add(filter);
    }

    /** Announces a host that {@code docker exec} does not reach, with the command that runs a script on it. */
    public static void watch(String host, List<String> shell) {
        SHELLS.put(host, shell);
    }

    /** Reads the logs of containers that are about to be removed, if the test has not ended yet. */
    public static void beforeRemoving(String filter) {
        if (mayStillFail) {
            readContainers(filter);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        mayStillFail = true;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        FILES.clear();
        mayStillFail = true;
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        mayStillFail = false;
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (context.getEnclosingTestClasses().isEmpty()) {
            FILTERS.clear();
            SHELLS.clear();
            FILES.clear();
        }
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withJournals(context, failure);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withJournals(context, failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withJournals(context, failure);
    }

    private static Throwable withJournals(ExtensionContext context, Throwable failure) {
        mayStillFail = false;
        // By name, because the class belongs to a library that only JUnit depends on.
        if (failure.getClass().getName().equals("org.opentest4j.TestAbortedException")) {
            return failure;
        }
        FILTERS.forEach(HostJournals::readContainers);
        SHELLS.forEach(HostJournals::readHost);
        if (FILES.isEmpty()) {
            return failure;
        }
        try {
            Path directory = Files.createTempDirectory(
                    Files.createDirectories(Path.of("target", "journals").toAbsolutePath()),
                    context.getRequiredTestClass().getSimpleName() + "-");
            for (Map.Entry<String, String> file : FILES.entrySet()) {
                Files.writeString(directory.resolve(file.getKey()), file.getValue());
            }
            String summary = failure.toString().strip().lines().limit(5).collect(Collectors.joining("\n"));
            return new AssertionError("The hosts' journals are in " + directory + "\n" + summary, failure);
        } catch (IOException e) {
            failure.addSuppressed(e);
            return failure;
        }
    }

    private static void readContainers(String filter) {
        CommandResult listing = run(List.of("docker", "ps", "--all", "--filter", filter, "--format", "{{.Names}}"));
        listing.stdout().lines().forEach(name -> {
            read(name + ".console.log", List.of("docker", "logs", "--timestamps", name));
            readHost(name, List.of("docker", "exec", name, "sh", "-c"));
        });
    }

    private static void readHost(String name, List<String> shell) {
        LOGS.forEach((log, script) -> read(
                name + "." + log + ".log",
                Stream.concat(shell.stream(), Stream.of(script)).toList()));
    }

    /** The file of a host that does not answer says why. */
    private static void read(String file, List<String> command) {
        CommandResult result = run(command);
        FILES.put(file, result.stdout() + result.stderr());
    }

    private static CommandResult run(List<String> command) {
        try {
            return LocalProcess.quiet(command, Duration.ofMinutes(1)).run();
        } catch (IOException e) {
            return new CommandResult(1, "", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new CommandResult(1, "", e.toString());
        }
    }
}
