package io.skep.drivers.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.drivers.Site;
import io.skep.drivers.contract.Sites;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Images come once, whole, from a server that may break off. */
class CloudImageTest {

    @TempDir
    private Path folder;

    private final byte[] image = new byte[300_000];
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String url;

    @BeforeEach
    void a_server() throws IOException {
        for (int at = 0; at < image.length; at++) {
            image[at] = (byte) ((at * 31) >> 3);
        }
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/small.img", this::answer);
        server.createContext(
                "/SHA256SUMS",
                exchange -> send(exchange, 200, (sum() + " *small.img\n").getBytes(StandardCharsets.US_ASCII)));
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    @AfterEach
    void the_server_ends() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String range = exchange.getRequestHeaders().getFirst("Range");
        asked.add("" + range);
        exchange.getResponseHeaders().add("ETag", "\"1\"");
        if (range != null && "\"1\"".equals(exchange.getRequestHeaders().getFirst("If-Range"))) {
            int from = Integer.parseInt(range.replaceAll("\\D", ""));
            send(exchange, 206, Arrays.copyOfRange(image, from, image.length));
        } else {
            send(exchange, 200, image);
        }
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private String sum() throws IOException {
        Path copy = folder.resolve("copy");
        Files.write(copy, image);
        return Sha256.hex(image);
    }

    private Path fetch(Optional<String> checksum) throws Exception {
        Site site = new Sites(folder, "shop", "lineage-1").site(Map.of());
        return new CloudImage(url + "small.img", checksum).file(site, folder.resolve("images"));
    }

    private Path part() throws Exception {
        Site site = new Sites(folder, "shop", "lineage-1").site(Map.of());
        String id = new CloudImage(url + "small.img", Optional.of(sum())).id(site);
        return folder.resolve("images").resolve(id + "-small.img.part");
    }

    private void left(byte[] bytes, String version) throws Exception {
        Files.createDirectories(part().getParent());
        Files.write(part(), bytes);
        Files.writeString(Path.of(part().toString().replace(".part", ".version")), version);
    }

    @Test
    void an_image_is_fetched_once_and_checked_by_the_list_beside_it() throws Exception {
        assertThat(fetch(Optional.of(url + "SHA256SUMS"))).hasBinaryContent(image);
        assertThat(fetch(Optional.of(url + "SHA256SUMS"))).hasBinaryContent(image);
        assertThat(asked).containsExactly("null");
    }

    @Test
    void what_an_earlier_try_left_is_taken_up() throws Exception {
        left(Arrays.copyOf(image, 100_000), "\"1\"");
        assertThat(fetch(Optional.of(sum()))).hasBinaryContent(image);
        assertThat(asked).containsExactly("bytes=100000-");
    }

    @Test
    void what_was_left_of_another_version_or_is_broken_is_thrown_away() throws Exception {
        left(new byte[100_000], "\"0\"");
        assertThat(fetch(Optional.of(sum()))).hasBinaryContent(image);
        Files.delete(fetch(Optional.of(sum())));
        left(new byte[100_000], "\"1\"");
        assertThat(fetch(Optional.of(sum()))).hasBinaryContent(image);
        assertThat(asked).containsExactly("bytes=100000-", "bytes=100000-", "null");
    }

    @Test
    void an_image_that_its_checksum_is_not_of_is_refused_and_not_kept() {
        assertThatThrownBy(() -> fetch(Optional.of("0".repeat(64))))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("small.img")
                .hasMessageContaining("checksum");
        assertThat(folder.resolve("images")).isDirectoryNotContaining("glob:**.{img,part}");
    }

    @Test
    void a_checksum_that_is_written_later_is_checked_too() throws Exception {
        fetch(Optional.empty());
        assertThatThrownBy(() -> fetch(Optional.of("0".repeat(64)))).hasMessageContaining("checksum");
    }

    @Test
    void a_file_that_is_not_there_is_told_with_what_to_write() {
        Site site = new Sites(folder, "shop", "lineage-1").site(Map.of());
        assertThatThrownBy(() -> new CloudImage("nope.img", Optional.empty()).file(site, folder))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("nope.img")
                .hasMessageContaining("image =");
    }
}
