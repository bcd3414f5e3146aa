package io.skep.drivers.support;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.remote.RemoteException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Keeps the hosts that this process makes at once within each driver's {@link Driver#atOnce limit}. Safe for several threads. */
public final class Turns {
    private static final Map<String, Semaphore> FREE = new ConcurrentHashMap<>();

    private Turns() {}

    /** Makes a host once it is its turn. */
    public static Found create(Driver driver, Site site, HostTag tag) throws RemoteException, InterruptedException {
        Semaphore free = FREE.computeIfAbsent(driver.name(), _ -> new Semaphore(driver.atOnce(), true));
        if (!free.tryAcquire()) {
            site.say("waiting: " + driver.name() + " makes " + driver.atOnce() + " hosts at a time");
            free.acquire();
        }
        try {
            return driver.create(site, tag);
        } finally {
            free.release();
        }
    }
}
