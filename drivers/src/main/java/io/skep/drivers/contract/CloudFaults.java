package io.skep.drivers.contract;

import java.time.Duration;

/**
 * Makes a mock cloud misbehave as real clouds do. A fault lasts until {@link #clear}, unless its method says otherwise.
 * Each mock expresses a fault in its own API's terms, as the vendor documents them.
 */
public interface CloudFaults {

    /**
     * Rejects the next requests with the cloud's rate limit error.
     *
     * @return the wait that each rejection asks for, or zero if this cloud's errors name none
     */
    Duration throttle(int requests);

    /** Returns the total time that the test's drivers have waited, on the simulated clock that they were given. */
    Duration waited();

    /** Returns one item per page in every list, and also empty pages with a continuation token if the API has them. */
    void paginate();

    /** Omits each object that is created from now on from the first {@code reads} responses that would contain it. */
    void lagReads(int reads);

    /**
     * Expires the current token after that many more requests.
     *
     * @return whether a driver can obtain a new token by itself; if not, the token stays invalid until {@link #clear}
     */
    boolean expireTokenAfter(int requests);

    /** Refuses new machines because the location has no capacity. */
    void exhaustCapacity();

    /** Refuses new machines because the account has reached its quota. */
    void exhaustQuota();

    /** Performs the {@code mutation}-th change from now, counting from 1, but drops the connection instead of responding. */
    void loseResponseTo(int mutation);

    /** Returns whether a response was dropped since the last call of {@link #loseResponseTo}. */
    boolean responseWasLost();

    /** Gives a stopped machine another public address when it starts. */
    void changeAddressOnStart();

    /** Ends all faults. */
    void clear();
}
