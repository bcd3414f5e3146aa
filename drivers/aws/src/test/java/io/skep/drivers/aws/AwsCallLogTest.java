package io.skep.drivers.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.skep.plans.log.DebugLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** Isolated, because the debug log belongs to the process. */
@Tag("long")
@Isolated
class AwsCallLogTest {
    private final List<String> lines = new CopyOnWriteArrayList<>();

    @BeforeEach
    void startLog() {
        DebugLog.setSink(entry -> lines.add(entry.peer() + " " + entry.outcome() + ": " + entry.request()));
    }

    @AfterEach
    void stopLog() {
        DebugLog.setSink(null);
    }

    @Test
    void logs_each_attempt_with_its_status() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("<DescribeVpcsResponse/>".getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        try (Ec2Client client = Ec2TestAccount.client(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()), Ec2TestAccount.REGION)) {
            try {
                client.describeVpcs();
            } finally {
                server.stop(0);
            }
            assertThatThrownBy(client::describeSubnets).isInstanceOf(SdkClientException.class);
        }

        assertThat(lines.getFirst()).isEqualTo("127.0.0.1 status 200: Ec2 DescribeVpcs");
        assertThat(lines.subList(1, lines.size()))
                .hasSizeGreaterThan(1)
                .containsOnly("127.0.0.1 failed: Ec2 DescribeSubnets");
    }
}
