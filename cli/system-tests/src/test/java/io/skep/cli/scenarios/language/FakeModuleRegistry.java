package io.skep.cli.scenarios.language;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** A module registry on loopback, with its API under {@code /api}. */
public final class FakeModuleRegistry implements AutoCloseable {

    /** The URL and the {@code Authorization} header of each request. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Map<String, byte[]> files = new ConcurrentHashMap<>();
    private final Map<String, String> headerLocations = new ConcurrentHashMap<>();
    private final Map<String, List<String>> versions = new ConcurrentHashMap<>();
    private volatile String token = "";

    public FakeModuleRegistry() throws IOException {
        serve("/.well-known/terraform.json", utf8("{\"modules.v1\": \"/api\"}"));
        server.createContext("/", this::answer);
        server.start();
    }

    public String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    void requireToken(String value) {
        token = value;
    }

    void serve(String path, byte[] content) {
        files.put(path, content);
    }

    /** Publishes a zip, at a location relative to the answer. */
    public void publish(String module, String version, Map<String, String> content) throws IOException {
        serve("/files/" + module + "/" + version + ".zip", zip(content));
        publishInBody(module, version, "{\"location\": \"/files/" + module + "/" + version + ".zip\"}");
    }

    void publishInBody(String module, String version, String json) {
        serve(list(module, version), utf8(json));
    }

    void publishInHeader(String module, String version, String location) {
        headerLocations.put(list(module, version), location);
    }

    /** Lists a version, and returns the path at which clients ask for its location. */
    private String list(String module, String version) {
        List<String> listed = versions.computeIfAbsent(module, _ -> new CopyOnWriteArrayList<>());
        listed.add("{\"version\": \"" + version + "\"}");
        serve(
                "/api/" + module + "/versions",
                utf8(listed.stream().collect(Collectors.joining(",", "{\"modules\": [{\"versions\": [", "]}]}"))));
        return "/api/" + module + "/" + version.replaceFirst("^v", "") + "/download";
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String authorization = Objects.toString(exchange.getRequestHeaders().getFirst("Authorization"), "");
            requests.add((exchange.getRequestURI() + " " + authorization).strip());
            byte[] content = files.get(path);
            if (path.startsWith("/api/") && !token.isEmpty() && !authorization.equals("Bearer " + token)) {
                exchange.sendResponseHeaders(401, -1);
            } else if (headerLocations.containsKey(path)) {
                exchange.getResponseHeaders().set("X-Terraform-Get", headerLocations.get(path));
                exchange.sendResponseHeaders(204, -1);
            } else if (content == null) {
                exchange.sendResponseHeaders(404, -1);
            } else {
                exchange.sendResponseHeaders(200, content.length);
                exchange.getResponseBody().write(content);
            }
        }
    }

    static byte[] zip(Map<String, String> content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> file : new TreeMap<>(content).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(utf8(file.getValue()));
            }
        }
        return bytes.toByteArray();
    }

    /** A text that starts with {@code ->} gives a symbolic link, and one that starts with {@code #!} a program. */
    static byte[] tarGz(Map<String, String> content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
            for (Map.Entry<String, String> file : new TreeMap<>(content).entrySet()) {
                boolean isLink = file.getValue().startsWith("->");
                byte[] text = utf8(isLink ? "" : file.getValue());
                TarArchiveEntry entry =
                        new TarArchiveEntry(file.getKey(), isLink ? TarConstants.LF_SYMLINK : TarConstants.LF_NORMAL);
                entry.setLinkName(isLink ? file.getValue().substring(2) : "");
                entry.setMode(Integer.parseInt(file.getValue().startsWith("#!") ? "755" : "644", 8));
                entry.setSize(text.length);
                tar.putArchiveEntry(entry);
                tar.write(text);
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
