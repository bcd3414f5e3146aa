package io.skep.cli.starter;

import java.util.Optional;

/**
 * The quota that a new cloud account reaches first with hosts of the default size.
 *
 * @param perHost how much of the quota each host takes
 * @param page where the user sees the account's actual quota
 */
record StartingQuota(int limit, int perHost, String unit, String page) {

    static Optional<StartingQuota> of(StarterDriver driver) {
        return switch (driver) {
            // The default type, t3.small, has two vCPUs.
            case AWS ->
                Optional.of(
                        new StartingQuota(5, 2, "on-demand vCPUs in a region", "Service Quotas in the AWS console"));
            case DIGITALOCEAN -> Optional.of(new StartingQuota(3, 1, "Droplets", "Settings in the control panel"));
            case GOOGLE ->
                Optional.of(new StartingQuota(
                        4, 1, "external addresses in a region", "Quotas in the Google Cloud console"));
            case HETZNER -> Optional.of(new StartingQuota(5, 1, "servers", "Limits in the Hetzner Console"));
            case OPENSTACK ->
                Optional.of(new StartingQuota(10, 1, "instances", "Compute, Overview in the cloud's dashboard"));
            case LAB, SIMULATED -> Optional.empty();
        };
    }

    /** Returns what to do if this many hosts exceed the quota. */
    Optional<String> warning(int hostCount) {
        int needed = hostCount * perHost;
        if (needed <= limit) {
            return Optional.empty();
        }
        return Optional.of("A new account's quota may be only " + limit + " " + unit + ", and these hosts need "
                + needed
                + ". Check it under " + page + ". If it is too small, request an increase, or delete the new topology"
                + " and run init again with -count=" + limit / perHost + ".");
    }
}
