package io.skep.drivers.contract;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The faults that a test has asked of a mock cloud. The mock asks this class what happens to each request, and answers
 * in its own API's terms. Thread-safe.
 */
public class InjectedFaults implements CloudFaults {

    /** Whether a driver can obtain a new token by itself. */
    public enum Token {
        RENEWABLE,
        FIXED
    }

    public final SimulatedTime time = new SimulatedTime();

    /** The wait that the cloud's rate limit error asks for, or zero if it names none. */
    public final Duration retryAfter;

    private final Token token;
    private final Map<String, Integer> hiddenReads = new HashMap<>();
    private int throttled;
    private int lag;
    private long requestsUntilExpiry = Long.MAX_VALUE;
    private int mutationsUntilLoss;
    private boolean lost;
    private boolean paginated;
    private boolean outOfCapacity;
    private boolean overQuota;
    private boolean changesAddress;

    public InjectedFaults(Duration retryAfter, Token token) {
        this.retryAfter = retryAfter;
        this.token = token;
    }

    /** Counts a request, and returns whether the rate limit rejects it. */
    public synchronized boolean throttles() {
        return throttled-- > 0;
    }

    /** Counts a request, and returns whether its token has expired. A renewable token expires only once. */
    public synchronized boolean expiresToken() {
        long remaining = requestsUntilExpiry--;
        return token == Token.RENEWABLE ? remaining == 0 : remaining <= 0;
    }

    /** Counts a change, and returns whether its response is dropped. */
    public synchronized boolean losesResponse() {
        boolean loses = --mutationsUntilLoss == 0;
        lost |= loses;
        return loses;
    }

    /** Lets the reads of a new object lag. */
    public synchronized void created(String id) {
        hiddenReads.put(id, lag);
    }

    /** Returns whether the next read omits the object. */
    public synchronized boolean isHidden(String id) {
        return hiddenReads.getOrDefault(id, 0) > 0;
    }

    /** Counts a read of the object, and returns whether it omits the object. */
    public synchronized boolean omits(String id) {
        boolean hidden = isHidden(id);
        hiddenReads.computeIfPresent(id, (_, reads) -> reads - 1);
        return hidden;
    }

    public synchronized boolean isPaginated() {
        return paginated;
    }

    public synchronized boolean isOutOfCapacity() {
        return outOfCapacity;
    }

    public synchronized boolean isOverQuota() {
        return overQuota;
    }

    public synchronized boolean changesAddressOnStart() {
        return changesAddress;
    }

    @Override
    public synchronized Duration throttle(int requests) {
        throttled = requests;
        return retryAfter;
    }

    @Override
    public synchronized Duration waited() {
        return time.slept();
    }

    @Override
    public synchronized void paginate() {
        paginated = true;
    }

    @Override
    public synchronized void lagReads(int reads) {
        lag = reads;
    }

    @Override
    public synchronized boolean expireTokenAfter(int requests) {
        requestsUntilExpiry = requests;
        return token == Token.RENEWABLE;
    }

    @Override
    public synchronized void exhaustCapacity() {
        outOfCapacity = true;
    }

    @Override
    public synchronized void exhaustQuota() {
        overQuota = true;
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
    public synchronized void changeAddressOnStart() {
        changesAddress = true;
    }

    @Override
    public synchronized void clear() {
        hiddenReads.clear();
        throttled = 0;
        lag = 0;
        requestsUntilExpiry = Long.MAX_VALUE;
        mutationsUntilLoss = 0;
        paginated = false;
        outOfCapacity = false;
        overQuota = false;
        changesAddress = false;
    }
}
