package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.machine.MachineCliFixture.Result;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@code create} handles obsolete flag values and concurrent runs in an empty store. */
class CreateTest {
    @TempDir
    private Path store;

    private MachineCliFixture cli;

    @BeforeEach
    void create_empty_store() {
        cli = new MachineCliFixture(store);
    }

    @Test
    void replaces_the_removed_overlay_storage_driver_with_overlay2() {
        assertThat(create("web", "--engine-storage-driver", "overlay").err())
                .contains(
                        "WARNING: Docker Engine 24.0 removed the overlay storage driver. This machine uses overlay2.");
        assertThat(cli.runSuccessfully("inspect", "-f", "{{.HostOptions.EngineOptions.StorageDriver}}", "web"))
                .isEqualTo("overlay2\n");
        assertThat(create("other", "--engine-storage-driver", "btrfs").err()).isEmpty();
    }

    @Test
    void warns_only_if_the_default_install_url_is_set_explicitly() {
        assertThat(create("plain").err()).isEmpty();
        assertThat(create("typed", "--engine-install-url=https://get.docker.com")
                        .err())
                .contains("WARNING: skep does not run the default --engine-install-url script");
        cli.withEnv("MACHINE_DOCKER_INSTALL_URL", "https://example.org/install.sh");
        assertThat(create("told").err()).isEmpty();
    }

    @Test
    void concurrent_creates_in_an_empty_store_share_one_working_ca() throws Exception {
        List<Callable<Result>> tasks = IntStream.range(0, 10)
                .<Callable<Result>>mapToObj(number -> () -> create("m" + number))
                .toList();
        List<Result> results;
        try (ExecutorService executor = Executors.newFixedThreadPool(tasks.size())) {
            results = executor.invokeAll(tasks).stream().map(Future::resultNow).toList();
        }

        assertThat(results)
                .allSatisfy(
                        result -> assertThat(result.exitCode()).as(result.err()).isZero());
        assertThat(results)
                .filteredOn(result -> result.out().contains("Creating CA"))
                .hasSize(1);
        try (MockTlsEngine engine = MockTlsEngine.start(store)) {
            cli.runSuccessfully("create", "-d", "none", "--url", engine.url(), "web");
            assertThat(cli.runSuccessfully("version", "web")).isEqualTo("28.5.2\n");
        }
    }

    private Result create(String name, String... options) {
        List<String> args = new ArrayList<>(List.of("create", "-d", "none", "--url", "tcp://127.0.0.1:1"));
        args.addAll(List.of(options));
        args.add(name);
        return cli.run(args.toArray(String[]::new));
    }
}
