package io.skep.drivers;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.util.Set;

/**
 * What a {@link Driver} may be besides: one that turns its hosts off, which keep their disks, and on again. It is asked for hosts only that it
 * finds.
 */
public interface PowerControl {

    /** What is wanted of a host. */
    enum Power {
        /** It was shut down in order, and finding it gives one that is not ready. */
        OFF,
        /** Its power was cut, whatever it was doing: for one that no longer answers. */
        KILLED,
        /** What it had in memory is on a disk, and it goes on from there when it is turned on. */
        SAVED,
        /** It runs, and finding it gives one that is ready, maybe at another address. */
        ON
    }

    /** What it can do with a host of these settings; {@link #power} is asked for nothing else. */
    default Set<Power> powers(Entries settings) {
        return Set.of(Power.OFF, Power.ON);
    }

    /** Shuts a host down or starts it, and returns when it is as wanted; nothing is done where it is so already. */
    void power(Site site, HostTag tag, Power wanted) throws RemoteException, InterruptedException;
}
