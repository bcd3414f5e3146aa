package io.skep.cli.live;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Finds and destroys hosts of a live run by their tags. It needs no state, which may be missing what a failure left. */
record TaggedHosts(Driver driver, Site site, List<String> names) {

    static HostTag tag(Site site, String name) {
        return new HostTag(site.owner(), Address.of(Kinds.HOST, name), name);
    }

    /** Destroys the hosts, and returns what is or may be left in the account. One failure does not stop the rest. */
    List<String> cleanUp() throws InterruptedException {
        List<String> leftovers = new ArrayList<>();
        for (String name : names) {
            try {
                destroy(tag(site, name));
            } catch (RemoteException | RuntimeException e) {
                leftovers.add(name + " could not be destroyed: " + e.getMessage());
            }
        }
        leftovers.addAll(leftovers());
        return leftovers;
    }

    void expectNothingLeft() throws Violation, InterruptedException {
        List<String> leftovers = leftovers();
        if (!leftovers.isEmpty()) {
            throw new Violation("nothing is left, but found " + String.join("; ", leftovers));
        }
    }

    private List<String> leftovers() throws InterruptedException {
        List<String> leftovers = new ArrayList<>();
        for (String name : names) {
            try {
                driver.find(site, tag(site, name)).ifPresent(host -> leftovers.add(name + ": machine " + host.id()));
                driver.leftovers(site, tag(site, name)).ifPresent(remains -> leftovers.add(name + ": " + remains));
            } catch (RemoteException | RuntimeException e) {
                leftovers.add(name + " could not be read: " + e.getMessage());
            }
        }
        return leftovers;
    }

    private void destroy(HostTag tag) throws RemoteException, InterruptedException {
        Backoff backoff =
                RetryPolicy.ofAttempts(5, Duration.ofSeconds(1)).exponential().start();
        while (true) {
            try {
                driver.destroy(site, tag);
                return;
            } catch (RemoteException e) {
                if (!e.isOutcomeUnknown() || !backoff.awaitNext()) {
                    throw e;
                }
            }
        }
    }
}
