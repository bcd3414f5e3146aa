package io.skep.drivers.digitalocean;

import io.skep.drivers.contract.CloudFaults;
import io.skep.drivers.contract.SimulatedTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** The faults of {@link FakeDigitalOcean}. Thread-safe. */
final class FakeDigitalOceanFaults implements CloudFaults {

    static final Duration RETRY_AFTER = Duration.ofSeconds(20);

    final SimulatedTime time = new SimulatedTime();
    volatile int pageSize = 2;
    volatile boolean noCapacity;
    volatile boolean noQuota;
    volatile boolean newAddressOnStart;

    private final Map<String, Integer> hiddenReads = new HashMap<>();
    private int throttled;
    private int lag;
    private long tokenRequests = Long.MAX_VALUE;
    private int mutationsUntilLoss;
    private boolean lost;

    synchronized boolean rejectsRate() {
        boolean rejects = throttled > 0;
        throttled -= rejects ? 1 : 0;
        return rejects;
    }

    synchronized boolean rejectsToken() {
        return tokenRequests-- <= 0;
    }

    synchronized boolean losesResponse() {
        boolean loses = --mutationsUntilLoss == 0;
        lost |= loses;
        return loses;
    }

    synchronized void created(String path) {
        hiddenReads.putIfAbsent(path, lag);
    }

    synchronized boolean isHidden(String path) {
        return hiddenReads.getOrDefault(path, 0) > 0;
    }

    synchronized void countRead(String path) {
        hiddenReads.computeIfPresent(path, (_, reads) -> reads - 1);
    }

    @Override
    public synchronized Duration throttle(int requests) {
        throttled = requests;
        return RETRY_AFTER;
    }

    @Override
    public Duration waited() {
        return time.slept();
    }

    @Override
    public void paginate() {
        pageSize = 1;
    }

    @Override
    public synchronized void lagReads(int reads) {
        hiddenReads.clear();
        lag = reads;
    }

    @Override
    public synchronized boolean expireTokenAfter(int requests) {
        tokenRequests = requests;
        return false;
    }

    @Override
    public void exhaustCapacity() {
        noCapacity = true;
    }

    @Override
    public void exhaustQuota() {
        noQuota = true;
    }

    @Override
    public synchronized void loseResponseTo(int mutation) {
        mutationsUntilLoss = mutation;
        lost = false;
    }

    @Override
    public synchronized boolean responseWasLost() {
        return lost;
    }

    @Override
    public void changeAddressOnStart() {
        newAddressOnStart = true;
    }

    @Override
    public synchronized void clear() {
        lagReads(0);
        pageSize = 2;
        noCapacity = false;
        noQuota = false;
        newAddressOnStart = false;
        throttled = 0;
        tokenRequests = Long.MAX_VALUE;
        mutationsUntilLoss = 0;
    }
}
