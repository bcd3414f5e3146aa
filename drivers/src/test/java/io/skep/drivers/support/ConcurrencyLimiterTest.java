package io.skep.drivers.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.contract.Sites;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ConcurrencyLimiterTest {
    /**
     * A driver with a limit of two concurrent creates. Each create blocks until the test releases it, and then fails.
     */
    private record BlockingDriver(Semaphore started, Semaphore proceed) implements Driver {
        @Override
        public String name() {
            return "narrow";
        }

        @Override
        public int maxConcurrentCreates() {
            return 2;
        }

        @Override
        public Schema settings() {
            return Schema.EMPTY;
        }

        @Override
        public Optional<Found> find(Site site, HostTag tag) {
            return Optional.empty();
        }

        @Override
        public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
            started.release();
            proceed.acquire();
            throw new RemoteException("no room", false);
        }

        @Override
        public void destroy(Site site, HostTag tag) {}
    }

    @Test
    @Timeout(120)
    void a_third_create_waits_until_one_of_two_finishes_or_fails(@TempDir Path directory) throws Exception {
        BlockingDriver driver = new BlockingDriver(new Semaphore(0), new Semaphore(0));
        HostTag tag = new Sites(directory, "shop", "lineage-1").tag("alpha");
        BlockingQueue<String> progress = new LinkedBlockingQueue<>();
        Site site = new Site(tag.owner(), directory, directory, Entries.NONE, progress::add);
        for (int hosts = 0; hosts < 3; hosts++) {
            Thread.startVirtualThread(new FutureTask<>(() -> ConcurrencyLimiter.create(driver, site, tag)));
        }

        driver.started().acquire(2);
        assertThat(progress.take()).isEqualTo("Waiting: the narrow driver creates at most 2 hosts at a time");
        assertThat(driver.started().availablePermits()).isZero();
        driver.proceed().release(3);
        driver.started().acquire();
    }
}
