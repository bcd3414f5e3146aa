package io.skep.plans.remote;

import java.io.Serializable;

/**
 * What a cloud has no more of, for now or for this account.
 *
 * @param machine the type that was asked for: {@code t3.large}
 * @param place the zone or region that lacks it
 * @param word the cloud's own for why: {@code VcpuLimitExceeded}
 * @param said the cloud's sentence, which may name the limit
 * @param advice what to do next, as a sentence
 */
public record CapacityShortage(String machine, String place, String word, String said, String advice) implements Serializable {}
