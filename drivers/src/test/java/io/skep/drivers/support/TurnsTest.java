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

class TurnsTest {
    /**
     * A driver with a limit of two concurrent creates. Each create blocks until the test releases it, and then fails.
     */
    private record Narrow(Semaphore begun, Semaphore let) implements Driver {
        @Override
        public String name() {
            return "narrow";
        }

        @Override
        public int atOnce() {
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
            begun.release();
            let.acquire();
            throw new RemoteException("no room", false);
        }

        @Override
        public void destroy(Site site, HostTag tag) {}
    }

    @Test
    @Timeout(120)
    void a_third_create_waits_until_one_of_two_finishes_or_fails(@TempDir Path folder) throws Exception {
        Narrow driver = new Narrow(new Semaphore(0), new Semaphore(0));
        HostTag tag = new Sites(folder, "shop", "lineage-1").tag("alpha");
        BlockingQueue<String> said = new LinkedBlockingQueue<>();
        Site site = new Site(tag.owner(), folder, folder, Entries.NONE, said::add);
        for (int hosts = 0; hosts < 3; hosts++) {
            Thread.startVirtualThread(new FutureTask<>(() -> Turns.create(driver, site, tag)));
        }

        driver.begun().acquire(2);
        assertThat(said.take()).isEqualTo("Waiting: the narrow driver creates at most 2 hosts at a time");
        assertThat(driver.begun().availablePermits()).isZero();
        driver.let().release(3);
        driver.begun().acquire();
    }
}
