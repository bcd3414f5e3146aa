package io.skep.drivers.jclouds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.drivers.contract.SimulatedTime;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jclouds.cloudstack.CloudStackApi;
import org.jclouds.cloudstack.compute.options.CloudStackTemplateOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the network options against a mock of CloudStack's listZones and listSecurityGroups. */
class CloudStackNetworkingTest {
    private static final String GROUP_ID = "0e1f6a52-7c1d-4b0a-9a57-3f1c2d4e5b6a";

    private final HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final CloudStackNetworking networking;

    CloudStackNetworkingTest() throws IOException {
        http.createContext("/", CloudStackNetworkingTest::serve);
        http.start();
        SimulatedTime time = new SimulatedTime();
        networking = new CloudStackNetworking(ComputeServiceNodes.open(
                        JcloudsProvider.CLOUDSTACK,
                        Optional.of("http://127.0.0.1:" + http.getAddress().getPort() + "/client/api"),
                        Map.of("CLOUDSTACK_KEY", "key", "CLOUDSTACK_SECRET", "secret"),
                        new JcloudsPacing(time, time))
                .service()
                .getContext()
                .unwrapApi(CloudStackApi.class));
    }

    private static void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String query = exchange.getRequestURI().getQuery();
            String reply = query.contains("command=listZones")
                    ? """
                      {"listzonesresponse": {"count": 1, "zone": [{"id": "z", "name": "north", "networktype": "%s"}]}}
                      """.formatted(query.contains("id=basic") ? "Basic" : "Advanced")
                    : """
                      {"listsecuritygroupsresponse": {"count": 1, "securitygroup": [{"id": "g1", "name": "swarm"}]}}
                      """;
            byte[] body = reply.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @AfterEach
    void stop() {
        http.stop(0);
    }

    private static CloudStackTemplateOptions options(String... groups) {
        CloudStackTemplateOptions options = new CloudStackTemplateOptions();
        options.securityGroups(List.of(groups));
        return options;
    }

    @Test
    void a_basic_zone_takes_security_groups_by_name_or_id_and_no_static_nat() {
        CloudStackTemplateOptions options = options("swarm", GROUP_ID);

        assertThat(networking.configure(options, "basic", true)).isEmpty();
        assertThat(options.getSecurityGroupIds()).containsExactly("g1", GROUP_ID);
        assertThat(options.shouldSetupStaticNat()).isFalse();
        assertThatThrownBy(() -> networking.configure(options("swam"), "basic", true))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("security_groups", "Did you mean \"swarm\"?");
    }

    @Test
    void an_advanced_zone_gives_a_warning() {
        CloudStackTemplateOptions options = options("swarm");

        assertThat(networking.configure(options, "advanced", true))
                .singleElement()
                .asString()
                .contains("advanced networking");
        assertThat(options.getSecurityGroupIds()).isEmpty();
    }

    @Test
    void an_advanced_zone_acquires_no_address_for_a_private_host() {
        CloudStackTemplateOptions options = options();
        assertThat(options.shouldSetupStaticNat()).isTrue();

        assertThat(networking.configure(options, "advanced", false)).isEmpty();
        assertThat(options.shouldSetupStaticNat()).isFalse();
    }
}
