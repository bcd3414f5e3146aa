package io.skep.swarm.image;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class DockerHubTest {

    @Test
    void a_host_learns_a_digest_without_downloading_the_manifest() throws Exception {
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.getResponseHeaders().add("Docker-Content-Digest", "sha256:12");
                exchange.sendResponseHeaders(200, -1);
            } else {
                byte[] body = "{\"token\":\"t0\",\"access_token\":\"other\"}\n".getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
            exchange.close();
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            Command query = new DockerHub(url + "/token?service=hub", url)
                    .digestQuery(new ImageName("redis:7"), Optional.of(RegistryCredentials.of("ann", "pw")));

            CommandResult answer = LocalProcess.quiet(List.of("sh", "-c", query.line()), Duration.ofMinutes(1))
                    .withInput(query.input().orElseThrow())
                    .runWith(Map.of("PATH", System.getenv("PATH")));

            assertThat(DockerHub.digestIn(answer)).contains("sha256:12");
            assertThat(query.line()).doesNotContain("YW5uOnB3");
            assertThat(requests)
                    .containsExactly(
                            "GET /token?service=hub&scope=repository:library/redis:pull Basic YW5uOnB3",
                            "HEAD /v2/library/redis/manifests/7 Bearer t0");
        } finally {
            server.stop(0);
        }
    }
}
