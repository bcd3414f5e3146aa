package io.skep.cli.live;

import io.skep.drivers.Driver;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The part of the driver contract that a real account can run: everything that needs no access to the cloud's internals
 * and no injected fault. It creates two hosts, and destroys them however it ends.
 */
final class LiveContract {

    static final List<String> HOSTS = List.of("alpha", "beta");

    /** Logs in to a host and runs a command as root. */
    interface Login {
        void to(String name, Endpoint endpoint) throws RemoteException, InterruptedException;
    }

    /** A part of the contract that does not hold. */
    @SuppressWarnings("serial") // never serialized
    static final class Violation extends Exception {
        Violation(String expectation) {
            super("expected that " + expectation);
        }
    }

    private final Driver driver;
    private final Site site;
    private final Login login;

    LiveContract(Driver driver, Site site, Login login) {
        this.driver = driver;
        this.site = site;
        this.login = login;
    }

    /** Runs the contract. The caller must call {@link #cleanUp} afterwards, whether this returns or throws. */
    void run() throws Violation, RemoteException, InterruptedException {
        HostTag alpha = tag(site, HOSTS.getFirst());
        HostTag beta = tag(site, HOSTS.getLast());
        expect(
                "a host that was never created is not found",
                driver.find(site, alpha).isEmpty());

        Found created = driver.create(site, alpha);
        expect("a created host is ready", created.ready() && created.endpoint().isPresent());
        login.to(alpha.name(), created.endpoint().orElseThrow());
        expect("a host is found by its tags", driver.find(site, alpha).equals(Optional.of(created)));
        expect(
                "creating it again returns the same host",
                driver.create(site, alpha).equals(created));
        expect("another lineage cannot take its name", isForeignToAnotherLineage(alpha.name()));

        String betaId = driver.create(site, beta).id();
        expect("a second host is another machine", !betaId.equals(created.id()));
        if (driver instanceof PowerControl power
                && power.supportedPowerStates(site.settings()).contains(Power.OFF)) {
            restart(power, alpha, created.id());
        }

        driver.destroy(site, alpha);
        expect("a destroyed host is gone", driver.find(site, alpha).isEmpty());
        expect(
                "the other host is unaffected",
                driver.find(site, beta).filter(Found::ready).isPresent());
        driver.destroy(site, alpha);
        site.progress("ok: destroying a host twice succeeds");
    }

    /** Destroys both hosts, and returns what is or may be left in the account. One failure does not stop the rest. */
    List<String> cleanUp() throws InterruptedException {
        List<String> leftovers = new ArrayList<>();
        for (String name : HOSTS) {
            try {
                destroy(tag(site, name));
            } catch (RemoteException | RuntimeException e) {
                leftovers.add(name + " could not be destroyed: " + e.getMessage());
            }
        }
        for (String name : HOSTS) {
            try {
                driver.find(site, tag(site, name))
                        .map(host -> "machine " + host.id())
                        .ifPresent(machine -> leftovers.add(name + ": " + machine));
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

    private void restart(PowerControl power, HostTag tag, String id)
            throws Violation, RemoteException, InterruptedException {
        power.setPower(site, tag, Power.OFF);
        expect(
                "a stopped host is not ready",
                driver.find(site, tag).filter(host -> !host.ready()).isPresent());
        power.setPower(site, tag, Power.ON);
        Optional<Found> started = driver.find(site, tag).filter(Found::ready);
        expect("the same machine starts again", started.map(Found::id).equals(Optional.of(id)));
        login.to(tag.name(), started.flatMap(Found::endpoint).orElseThrow());
    }

    /** Only reads: if the driver were wrong, a create would leave a host that {@link #cleanUp} does not know. */
    private boolean isForeignToAnotherLineage(String name) throws RemoteException, InterruptedException {
        Site other = new Site(
                new Ownership(site.owner().topology(), UUID.randomUUID().toString()),
                site.directory(),
                site.dataDirectory(),
                site.settings(),
                site.progressListener());
        try {
            driver.find(other, tag(other, name));
            return false;
        } catch (ForeignHost e) {
            return true;
        }
    }

    private void expect(String expectation, boolean holds) throws Violation {
        if (!holds) {
            throw new Violation(expectation);
        }
        site.progress("ok: " + expectation);
    }

    private static HostTag tag(Site site, String name) {
        return new HostTag(site.owner(), Address.of("host", name), name);
    }
}
