package io.skep.cli.live;

import static io.skep.cli.live.TaggedHosts.tag;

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
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The part of the driver contract that a real account can run: everything that needs no access to the cloud's internals
 * and no injected fault. It creates two hosts and destroys them.
 */
final class LiveContract {

    static final List<String> HOSTS = List.of("alpha", "beta");

    /** Logs in to a host and runs a command as root. */
    interface Login {
        void to(String name, Endpoint endpoint, Consumer<String> progress) throws RemoteException, InterruptedException;
    }

    private final Driver driver;
    private final Site site;
    private final Login login;

    LiveContract(Driver driver, Site site, Login login) {
        this.driver = driver;
        this.site = site;
        this.login = login;
    }

    /** Runs the contract. If it throws, the caller must destroy the {@link #HOSTS}. */
    void run() throws Violation, RemoteException, InterruptedException {
        HostTag alpha = tag(site, HOSTS.getFirst());
        HostTag beta = tag(site, HOSTS.getLast());
        expect(
                "a host that was never created is not found",
                driver.find(site, alpha).isEmpty());

        Found created = create(alpha);
        expect("a created host is ready", created.ready() && created.endpoint().isPresent());
        login.to(alpha.name(), created.endpoint().orElseThrow(), site::progress);
        expect("a host is found by its tags", driver.find(site, alpha).equals(Optional.of(created)));
        expect("creating it again returns the same host", create(alpha).equals(created));
        expect("another lineage cannot take its name", isForeignToAnotherLineage(alpha.name()));

        String betaId = create(beta).id();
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

        driver.destroy(site, beta);
        new TaggedHosts(driver, site, HOSTS).expectNothingLeft();
        site.progress("ok: the last host takes the shared resources with it");
    }

    private Found create(HostTag tag) throws RemoteException, InterruptedException {
        return Unhurried.call(() -> driver.create(site, tag), () -> {});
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
        login.to(tag.name(), started.flatMap(Found::endpoint).orElseThrow(), site::progress);
    }

    /** Only reads: if the driver were wrong, a create would leave a host that the clean-up does not know. */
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
}
