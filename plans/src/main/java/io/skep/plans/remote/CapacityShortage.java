package io.skep.plans.remote;

import java.io.Serializable;

/**
 * Describes a cloud's lack of capacity or an exhausted account quota.
 *
 * @param machine the requested machine type, such as {@code t3.large}
 * @param place the affected zone or region
 * @param word the cloud's error code, such as {@code VcpuLimitExceeded}
 * @param said the cloud's error message, which may name the limit
 * @param advice a sentence that tells the user what to do next
 */
public record CapacityShortage(String machine, String place, String word, String said, String advice) implements Serializable {}
