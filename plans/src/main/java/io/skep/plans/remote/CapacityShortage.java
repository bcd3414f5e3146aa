package io.skep.plans.remote;

import java.io.Serializable;

/**
 * Describes a cloud's lack of capacity or an exhausted account quota.
 *
 * @param machineType the requested machine type, such as {@code t3.large}
 * @param location the affected zone or region
 * @param errorCode the cloud's error code, such as {@code VcpuLimitExceeded}
 * @param message the cloud's error message, which may name the limit
 * @param advice a sentence that tells the user what to do next
 */
public record CapacityShortage(String machineType, String location, String errorCode, String message, String advice)
        implements Serializable {}
