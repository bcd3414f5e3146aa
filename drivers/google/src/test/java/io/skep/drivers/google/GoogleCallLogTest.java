package io.skep.drivers.google;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.contract.Sites;
import io.skep.plans.log.DebugLog;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Isolated, because the debug log belongs to the process. */
@Tag("long")
@Isolated
class GoogleCallLogTest {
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
    void logs_each_request_with_its_status(@TempDir Path directory) throws Exception {
        try (FakeCompute compute = new FakeCompute()) {
            Sites sites = new Sites(directory, "shop", "lineage");
            compute.driver().create(sites.site(new GoogleDriverTest().settings()), sites.tag("alpha"));
        }

        assertThat(lines)
                .anyMatch(line -> line.matches("127.0.0.1 status 200: POST /compute/v1/projects/.*/instances"))
                .anyMatch(line -> line.startsWith("127.0.0.1 status 404: GET /compute/v1/"));
    }
}
