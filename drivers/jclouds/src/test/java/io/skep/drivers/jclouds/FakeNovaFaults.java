package io.skep.drivers.jclouds;

import io.skep.drivers.contract.CloudFaults;
import io.skep.drivers.contract.SimulatedTime;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The faults of a {@link FakeNovaServer}. */
final class FakeNovaFaults implements CloudFaults {
    static final Duration RETRY_AFTER = Duration.ofSeconds(7);

    final SimulatedTime time = new SimulatedTime();
    volatile boolean paged;
    volatile boolean outOfCapacity;
    volatile boolean overQuota;

    private final Map<String, Integer> hiddenReads = new ConcurrentHashMap<>();
    private final AtomicInteger throttled = new AtomicInteger();
    private final AtomicInteger requestsUntilExpiry = new AtomicInteger(-1);
    private final AtomicInteger mutationsUntilLoss = new AtomicInteger();
    private volatile int lag;
    private volatile boolean lost;

    boolean throttles() {
        return throttled.getAndDecrement() > 0;
    }

    boolean expiresToken() {
        return requestsUntilExpiry.getAndDecrement() == 0;
    }

    boolean dropsResponse() {
        boolean drops = mutationsUntilLoss.decrementAndGet() == 0;
        if (drops) {
            lost = true;
        }
        return drops;
    }

    void created(String id) {
        hiddenReads.put(id, lag);
    }

    /** Counts a read of the server, and returns whether it shows the server. */
    boolean shows(String id) {
        return hiddenReads.merge(id, -1, Integer::sum) < 0;
    }

    @Override
    public Duration throttle(int requests) {
        throttled.set(requests);
        return RETRY_AFTER;
    }

    @Override
    public Duration waited() {
        return time.slept();
    }

    @Override
    public void paginate() {
        paged = true;
    }

    @Override
    public void lagReads(int reads) {
        lag = reads;
    }

    @Override
    public boolean expireTokenAfter(int requests) {
        requestsUntilExpiry.set(requests);
        return true;
    }

    @Override
    public void exhaustCapacity() {
        outOfCapacity = true;
    }

    @Override
    public void exhaustQuota() {
        overQuota = true;
    }

    @Override
    public void loseResponseTo(int mutation) {
        mutationsUntilLoss.set(mutation);
        lost = false;
    }

    @Override
    public boolean responseWasLost() {
        return lost;
    }

    @Override
    public void changeAddressOnStart() {
        throw new UnsupportedOperationException("The jclouds driver has no power control");
    }

    @Override
    public void clear() {
        throttled.set(0);
        requestsUntilExpiry.set(-1);
        mutationsUntilLoss.set(0);
        paged = false;
        outOfCapacity = false;
        overQuota = false;
        lag = 0;
        hiddenReads.clear();
    }
}
