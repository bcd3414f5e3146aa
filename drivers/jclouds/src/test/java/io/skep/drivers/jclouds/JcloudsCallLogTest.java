package io.skep.drivers.jclouds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.log.DebugLog;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Isolated, because the debug log belongs to the process. */
@Tag("long")
@Isolated
class JcloudsCallLogTest {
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
    void logs_each_request_with_its_status() throws Exception {
        NodeService nodes;
        try (FakeNovaServer nova = new FakeNovaServer()) {
            nodes = ComputeServiceNodes.open(
                    JcloudsProvider.OPENSTACK,
                    Optional.empty(),
                    nova.environment(),
                    new JcloudsPacing(nova.faults.time, nova.faults.time));
            nodes.list();
        }
        assertThatThrownBy(nodes::list).isInstanceOf(RemoteException.class);

        assertThat(lines)
                .contains(
                        "127.0.0.1 status 200: GET /v2.1/servers/detail", "127.0.0.1 failed: GET /v2.1/servers/detail");
    }

    @Test
    void keeps_only_the_command_of_a_query() {
        var logger = new JcloudsCallLog().createLoggerFactory().getLogger("any");
        logger.debug(
                "Sending request %s: %s",
                1, "GET https://cloud.example:8443/api?apiKey=canary&command=listZones&userdata=canary HTTP/1.1");
        logger.debug("Receiving response %s: %s", 1, "HTTP/1.1 200 OK");

        assertThat(lines).containsExactly("cloud.example status 200: GET /api?command=listZones");
    }
}
