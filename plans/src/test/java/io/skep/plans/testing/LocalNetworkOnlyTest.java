package io.skep.plans.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks for the verdict on foreign addresses without connecting. Only a server of the test's own gets connections. */
class LocalNetworkOnlyTest {

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost:8080/", "https://127.0.0.9/", "socket://[::1]:22"})
    void this_machine_is_reached_directly(URI destination) {
        assertThat(ProxySelector.getDefault().select(destination)).containsExactly(Proxy.NO_PROXY);
    }

    @ParameterizedTest
    @CsvSource({"https://203.0.113.7/, HTTP", "socket://203.0.113.7:22, SOCKS", "http://[2001:db8::1]/, HTTP"})
    void a_foreign_address_gets_the_proxy_that_does_not_exist(URI destination, Proxy.Type type) {
        assertThat(ProxySelector.getDefault().select(destination))
                .containsExactly(new Proxy(type, LocalNetworkOnly.NO_SUCH_PROXY));
    }

    @Test
    void clients_do_not_fall_back_to_a_direct_connection() throws IOException {
        ProxySelector guard = ProxySelector.getDefault();
        ProxySelector.setDefault(new EverythingIsForeign());
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                Socket socket = new Socket();
                HttpClient client = HttpClient.newHttpClient()) {
            URI url = URI.create("http://localhost:" + server.getLocalPort());
            HttpRequest request =
                    HttpRequest.newBuilder(url).timeout(Duration.ofSeconds(30)).build();

            assertThatIOException().isThrownBy(() -> socket.connect(server.getLocalSocketAddress()));
            assertThatIOException().isThrownBy(() -> client.send(request, BodyHandlers.discarding()));
            assertThatIOException()
                    .isThrownBy(() -> url.toURL().openConnection().connect());

            try (Socket direct = new Socket(Proxy.NO_PROXY)) {
                direct.connect(server.getLocalSocketAddress());
                try (Socket first = server.accept()) {
                    assertThat(first.getPort())
                            .as("the first client that arrived")
                            .isEqualTo(direct.getLocalPort());
                }
            }
        } finally {
            ProxySelector.setDefault(guard);
        }
    }

    /** Gives every destination the verdict of a foreign one. */
    private static final class EverythingIsForeign extends ProxySelector {
        @Override
        public List<Proxy> select(URI destination) {
            return new LocalNetworkOnly().select(URI.create(destination.getScheme() + "://203.0.113.7:1"));
        }

        @Override
        public void connectFailed(URI destination, SocketAddress proxy, IOException failure) {
            new LocalNetworkOnly().connectFailed(destination, proxy, failure);
        }
    }
}
