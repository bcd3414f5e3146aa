package io.skep.plans.provider.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.skep.plans.core.format.PinPolicy;
import io.skep.plans.failure.UserError;
import io.skep.plans.retry.RetryPolicy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A topology's directory, an empty cache, and a default registry on loopback that has hashicorp/dns 1.0.0. */
abstract class InstallationFixture {

    static final String ZIP = "/files/hashicorp/dns/1.0.0.zip";

    @TempDir
    Path root;

    Path directory;
    Path lock;
    FakeProviderRegistry registry;
    Duration timeout = Duration.ofMinutes(1);
    final Map<String, String> environment = new HashMap<>();
    final List<String> progress = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start() throws IOException {
        directory = Files.createDirectory(root.resolve("topology"));
        lock = directory.resolve(ProviderLock.FILE);
        useCache("cache");
        registry = new FakeProviderRegistry();
        registry.publish("hashicorp/dns", "1.0.0");
    }

    @AfterEach
    void stop() {
        registry.close();
    }

    void useCache(String name) {
        environment.put("XDG_CACHE_HOME", root.resolve(name).toString());
    }

    ProviderInstaller installer(Path topology, PinPolicy policy) {
        RegistryClient client =
                new RegistryClient(environment, progress::add, RetryPolicy.ofAttempts(2, Duration.ZERO), timeout);
        return new ProviderInstaller(
                topology,
                environment,
                policy,
                progress::add,
                new ProviderDownloads(environment, progress::add, client, URI.create("http://" + registry.host())));
    }

    void init(PinPolicy policy, String... constraints) {
        installer(directory, policy).install(Map.of("dns", List.of(constraints)));
    }

    void init() {
        init(PinPolicy.KEEP);
    }

    ProviderPackage find(String constraint) {
        return new ProviderPackages(directory, environment, _ -> {})
                .find(ProviderSource.parse("dns"), VersionConstraint.parse(constraint));
    }

    /** Returns the message and the next steps of the error that the action must throw. */
    static String error(ThrowingCallable action) {
        UserError error = catchThrowableOfType(UserError.class, action);
        assertThat(error).isNotNull();
        return error.getMessage() + " " + error.nextSteps();
    }

    /** Returns the error of an init, which must leave no lock file and no package behind. */
    String refusal() throws IOException {
        String error = error(this::init);
        try (Stream<Path> files = Files.walk(root)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allMatch(file -> file.endsWith("lock") || file.toString().contains(".hashes"));
        }
        return error;
    }
}
