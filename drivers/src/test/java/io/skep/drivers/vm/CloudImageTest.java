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

/** Tests that images are downloaded once and completely, even if a download is interrupted. */
class CloudImageTest {

    @TempDir
    private Path directory;

    private final byte[] image = new byte[300_000];
    private final List<String> requestedRanges = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String url;

    @BeforeEach
    void start_the_server() throws IOException {
        for (int index = 0; index < image.length; index++) {
            image[index] = (byte) ((index * 31) >> 3);
        }
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/small.img", this::serveImage);
        server.createContext(
                "/SHA256SUMS",
                exchange -> send(exchange, 200, (checksum() + " *small.img\n").getBytes(StandardCharsets.US_ASCII)));
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    @AfterEach
    void stop_the_server() {
        server.stop(0);
    }

    private void serveImage(HttpExchange exchange) throws IOException {
        String range = exchange.getRequestHeaders().getFirst("Range");
        requestedRanges.add("" + range);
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

    private String checksum() throws IOException {
        Path copy = directory.resolve("copy");
        Files.write(copy, image);
        return Sha256.hex(image);
    }

    private Path fetch(Optional<String> checksum) throws Exception {
        Site site = new Sites(directory, "shop", "lineage-1").site(Map.of());
        return new CloudImage(url + "small.img", checksum).fetch(site, directory.resolve("images"));
    }

    private Path partialFile() throws Exception {
        Site site = new Sites(directory, "shop", "lineage-1").site(Map.of());
        String id = new CloudImage(url + "small.img", Optional.of(checksum())).id(site);
        return directory.resolve("images").resolve(id + "-small.img.part");
    }

    private void writePartialDownload(byte[] bytes, String version) throws Exception {
        Files.createDirectories(partialFile().getParent());
        Files.write(partialFile(), bytes);
        Files.writeString(Path.of(partialFile().toString().replace(".part", ".version")), version);
    }

    @Test
    void downloads_an_image_once_and_verifies_it_against_a_checksum_list() throws Exception {
        assertThat(fetch(Optional.of(url + "SHA256SUMS"))).hasBinaryContent(image);
        assertThat(fetch(Optional.of(url + "SHA256SUMS"))).hasBinaryContent(image);
        assertThat(requestedRanges).containsExactly("null");
    }

    @Test
    void resumes_a_partial_download() throws Exception {
        writePartialDownload(Arrays.copyOf(image, 100_000), "\"1\"");
        assertThat(fetch(Optional.of(checksum()))).hasBinaryContent(image);
        assertThat(requestedRanges).containsExactly("bytes=100000-");
    }

    @Test
    void discards_a_partial_download_that_is_outdated_or_corrupt() throws Exception {
        writePartialDownload(new byte[100_000], "\"0\"");
        assertThat(fetch(Optional.of(checksum()))).hasBinaryContent(image);
        Files.delete(fetch(Optional.of(checksum())));
        writePartialDownload(new byte[100_000], "\"1\"");
        assertThat(fetch(Optional.of(checksum()))).hasBinaryContent(image);
        assertThat(requestedRanges).containsExactly("bytes=100000-", "bytes=100000-", "null");
    }

    @Test
    void rejects_and_deletes_an_image_that_does_not_match_its_checksum() {
        assertThatThrownBy(() -> fetch(Optional.of("0".repeat(64))))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("small.img")
                .hasMessageContaining("checksum");
        assertThat(directory.resolve("images")).isDirectoryNotContaining("glob:**.{img,part}");
    }

    @Test
    void verifies_a_checksum_that_is_added_later() throws Exception {
        fetch(Optional.empty());
        assertThatThrownBy(() -> fetch(Optional.of("0".repeat(64)))).hasMessageContaining("checksum");
    }

    @Test
    void a_missing_image_file_is_reported_with_the_setting_to_fix() {
        Site site = new Sites(directory, "shop", "lineage-1").site(Map.of());
        assertThatThrownBy(() -> new CloudImage("nope.img", Optional.empty()).fetch(site, directory))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("nope.img")
                .hasMessageContaining("image =");
    }
}
