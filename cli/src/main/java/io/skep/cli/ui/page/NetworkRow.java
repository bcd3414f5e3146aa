package io.skep.cli.ui.page;

import io.skep.swarm.status.SubnetUsage;

/** The address use of one subnet. */
record NetworkRow(String name, String subnet, long used, long capacity, Tone tone) {

    private static final int WARNING_PERCENT = 75;

    static NetworkRow of(SubnetUsage usage) {
        Tone tone = usage.used() >= usage.capacity()
                ? Tone.ERROR
                : usage.used() * 100 / usage.capacity() >= WARNING_PERCENT ? Tone.WARNING : Tone.OK;
        return new NetworkRow(usage.network(), usage.subnet(), usage.used(), usage.capacity(), tone);
    }
}
