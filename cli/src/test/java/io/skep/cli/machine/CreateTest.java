package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.machine.Desk.Done;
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

    private Desk desk;

    @BeforeEach
    void create_empty_store() {
        desk = new Desk(store);
    }

    @Test
    void replaces_the_removed_overlay_storage_driver_with_overlay2() {
        assertThat(create("web", "--engine-storage-driver", "overlay").err())
                .contains("WARNING: Docker Engine 24.0 removed the overlay storage driver. This machine uses overlay2.");
        assertThat(desk.must("inspect", "-f", "{{.HostOptions.EngineOptions.StorageDriver}}", "web"))
                .isEqualTo("overlay2\n");
        assertThat(create("other", "--engine-storage-driver", "btrfs").err()).isEmpty();
    }

    @Test
    void warns_only_if_the_default_install_url_is_set_explicitly() {
        assertThat(create("plain").err()).isEmpty();
        assertThat(create("typed", "--engine-install-url=https://get.docker.com")
                        .err())
                .contains("WARNING: skep does not run the default --engine-install-url script");
        desk.with("MACHINE_DOCKER_INSTALL_URL", "https://example.org/install.sh");
        assertThat(create("told").err()).isEmpty();
    }

    @Test
    void concurrent_creates_in_an_empty_store_share_one_working_ca() throws Exception {
        List<Callable<Done>> ten = IntStream.range(0, 10)
                .<Callable<Done>>mapToObj(number -> () -> create("m" + number))
                .toList();
        List<Done> done;
        try (ExecutorService threads = Executors.newFixedThreadPool(ten.size())) {
            done = threads.invokeAll(ten).stream().map(Future::resultNow).toList();
        }

        assertThat(done)
                .allSatisfy(each -> assertThat(each.code()).as(each.err()).isZero());
        assertThat(done).filteredOn(each -> each.out().contains("Creating CA")).hasSize(1);
        try (EngineOverTls engine = EngineOverTls.of(store)) {
            desk.must("create", "-d", "none", "--url", engine.url(), "web");
            assertThat(desk.must("version", "web")).isEqualTo("28.5.2\n");
        }
    }

    private Done create(String name, String... options) {
        List<String> words = new ArrayList<>(List.of("create", "-d", "none", "--url", "tcp://127.0.0.1:1"));
        words.addAll(List.of(options));
        words.add(name);
        return desk.type(words.toArray(String[]::new));
    }
}
