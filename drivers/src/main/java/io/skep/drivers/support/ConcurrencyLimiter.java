package io.skep.drivers.support;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.remote.RemoteException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Limits how many hosts this process creates concurrently to each driver's {@link Driver#maxConcurrentCreates limit}. Thread-safe.
 */
public final class ConcurrencyLimiter {
    private static final Map<String, Semaphore> PERMITS_BY_DRIVER = new ConcurrentHashMap<>();

    private ConcurrencyLimiter() {}

    /** Creates a host, first waiting until the driver is below its limit. */
    public static Found create(Driver driver, Site site, HostTag tag) throws RemoteException, InterruptedException {
        Semaphore permits = PERMITS_BY_DRIVER.computeIfAbsent(
                driver.name(), _ -> new Semaphore(driver.maxConcurrentCreates(), true));
        if (!permits.tryAcquire()) {
            site.progress("Waiting: the " + driver.name() + " driver creates at most " + driver.maxConcurrentCreates()
                    + " hosts at a time");
            permits.acquire();
        }
        try {
            return driver.create(site, tag);
        } finally {
            permits.release();
        }
    }
}
