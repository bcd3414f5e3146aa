package io.skep.provision.engine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.fake.FakeHost;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class PackageDeliveryTest {
    private static final String CONTENT = "an engine";
    private static final String SHA256 = Sha256.hex(CONTENT.getBytes(UTF_8));
    private static final String UPLOADED = "/archives/skep-" + SHA256;
    private static final Command LIST = Command.readOnly("list-downloads");

    @TempDir
    private Path root;

    private final AtomicInteger downloads = new AtomicInteger();

    @Test
    void five_hosts_download_a_package_once() throws Exception {
        List<FakeHost> hosts = Stream.generate(() -> withMirrorRate(1)).limit(5).toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<List<String>> result : threads.invokeAll(hosts.stream()
                    .<Callable<List<String>>>map(host -> () -> deliver(host, CONTENT))
                    .toList())) {
                assertThat(result.get()).noneMatch(line -> line.startsWith("warning"));
            }
        }

        assertThat(downloads).hasValue(1);
        assertThat(hosts.stream().flatMap(host -> host.file(UPLOADED).stream()))
                .hasSize(4)
                .containsOnly(CONTENT);
    }

    @Test
    void a_host_with_a_faster_mirror_gets_nothing_from_the_cache() throws Exception {
        deliver(withMirrorRate(1), CONTENT);
        FakeHost nearMirror = withMirrorRate(1000);
        FakeHost farFromSkep = withMirrorRate(1).stub(PackageDelivery.RECEIVE_SAMPLE, 1, "");

        deliver(nearMirror, CONTENT);
        deliver(farFromSkep, CONTENT);

        assertThat(nearMirror.changes()).isEmpty();
        assertThat(farFromSkep.changes()).isEmpty();
    }

    @Test
    void a_package_with_another_checksum_is_not_cached() throws Exception {
        assertThat(deliver(withMirrorRate(1), "an enginX"))
                .anyMatch(line -> line.contains("does not have the checksum"));
        assertThat(root.resolve("packages")).isEmptyDirectory();
    }

    @Test
    void a_damaged_file_is_downloaded_again_and_unused_files_are_removed() throws Exception {
        Path packages = Files.createDirectory(root.resolve("packages"));
        Files.writeString(packages.resolve(SHA256), "an enginX");
        Files.setLastModifiedTime(Files.createFile(packages.resolve("old")), FileTime.from(Instant.EPOCH));
        FakeHost host = withMirrorRate(1);

        deliver(host, CONTENT);

        assertThat(host.file(UPLOADED)).isEmpty();
        assertThat(packages.resolve(SHA256)).hasContent(CONTENT);
        assertThat(packages.resolve("old")).doesNotExist();
    }

    @Test
    void the_host_accepts_only_a_file_with_the_listed_checksum() throws Exception {
        String other = "0".repeat(64);
        Files.writeString(root.resolve("skep-" + SHA256), CONTENT);
        Files.writeString(root.resolve("skep-" + other), CONTENT);

        LocalShell.Result result = new LocalShell(root)
                .run(Command.mutating(
                        "sh",
                        "-c",
                        PackageDelivery.VERIFY_AND_RENAME,
                        "sh",
                        root.toString(),
                        other,
                        "bad.deb",
                        SHA256,
                        "good.deb"));

        assertThat(result.exit()).isOne();
        assertThat(root.toFile().list()).containsExactly("good.deb");
    }

    private static FakeHost withMirrorRate(int bytesPerSecond) {
        return new FakeHost()
                .stub(
                        LIST,
                        0,
                        "directory /archives/\npackage engine.deb 9 " + SHA256 + "\nmirror " + bytesPerSecond
                                + " 1000\n");
    }

    /** Returns the progress lines. */
    private List<String> deliver(FakeHost host, String mirrorContent) throws RemoteException, InterruptedException {
        FakeHostContext context = new FakeHostContext(root).withHost("a", host).withCache(root);
        PackageDelivery.deliver(EngineHost.of(context, Address.of("engine", "a")), LIST, () -> {
            downloads.incrementAndGet();
            host.file("/archives/engine.deb", mirrorContent);
        });
        return context.progressLines();
    }
}
