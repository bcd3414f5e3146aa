package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/** The contract's tests under {@link CloudFaults}. Each starts and ends with an empty account. */
final class CloudFaultScenarios {

    /** How often the executor attempts a step whose error is retryable. */
    private static final int STEP_ATTEMPTS = 5;

    private final DriverContract contract;
    private final CloudFaults faults;
    private final Sites sites;
    private final Site site;
    private final HostTag tag;

    CloudFaultScenarios(DriverContract contract, CloudFaults faults) {
        this.contract = contract;
        this.faults = faults;
        this.sites = contract.sites();
        this.site = sites.site(contract.settings());
        this.tag = sites.tag("alpha");
    }

    List<DynamicTest> tests() {
        List<DynamicTest> tests = new ArrayList<>(List.of(
                scenario("waits as long as a rate limit asks, and says so", this::rateLimit),
                scenario("reads every page of a list", this::pagination),
                scenario("tolerates reads that lag behind writes", this::laggingReads),
                scenario("renews an expired token, or stops without losing anything", this::expiredToken),
                scenario("reports a lack of capacity", () -> shortage(faults::exhaustCapacity)),
                scenario("reports an exhausted quota", () -> shortage(faults::exhaustQuota)),
                scenario("creates nothing twice when a response is lost", () -> lostResponses(0)),
                scenario("creates nothing twice when a response is lost and reads lag", () -> lostResponses(2))));
        if (contract.driver() instanceof PowerControl) {
            tests.add(scenario("follows a public address that changes at a restart", this::changedAddress));
        }
        return tests;
    }

    private DynamicTest scenario(String name, Executable body) {
        return dynamicTest(name, () -> {
            try {
                body.execute();
            } finally {
                faults.clear();
                contract.driver().destroy(site, tag);
            }
            assertThat(contract.objects()).as("objects left in the account").isZero();
        });
    }

    private void rateLimit() throws Exception {
        Duration waitedBefore = faults.waited();
        sites.lines.clear();
        Duration requested = faults.throttle(2);

        assertThat(contract.driver().create(site, tag).ready()).isTrue();

        assertThat(faults.waited().minus(waitedBefore)).isPositive().isGreaterThanOrEqualTo(requested.multipliedBy(2));
        assertThat(sites.lines).anyMatch(line -> line.contains("rate limit"));
    }

    private void pagination() throws Exception {
        List<HostTag> tags = List.of(tag, sites.tag("beta"), sites.tag("gamma"));
        faults.paginate();
        Driver driver = contract.driver();
        for (HostTag each : tags) {
            driver.create(site, each);
        }
        int objects = contract.objects();

        for (HostTag each : tags) {
            assertThat(contract.driver().find(site, each)).map(Found::ready).contains(true);
            driver.create(site, each);
        }
        assertThat(contract.objects()).isEqualTo(objects);
        for (HostTag each : tags) {
            driver.destroy(site, each);
        }
        assertThat(contract.objects()).isZero();
    }

    private void laggingReads() throws Exception {
        int objects = objectsOfOneHost();
        faults.lagReads(2);

        Found created = createAsExecutorWould();

        faults.clear();
        assertThat(contract.driver().find(site, tag)).contains(created);
        assertThat(contract.objects()).isEqualTo(objects);
    }

    private void expiredToken() throws Exception {
        int objects = objectsOfOneHost();
        for (int requests : List.of(1, 3, 6, 10, 15)) {
            boolean renewable = faults.expireTokenAfter(requests);
            try {
                createAsExecutorWould();
            } catch (RemoteException | UserError e) {
                if (renewable) {
                    throw e;
                }
                assertThat(e).hasMessageFindingMatch("(?i)token|credentials");
                faults.clear();
                assertNothingIsHidden();
                contract.driver().create(site, tag);
            }
            faults.clear();
            assertThat(contract.objects())
                    .as("expired after %d requests", requests)
                    .isEqualTo(objects);
            contract.driver().destroy(site, tag);
        }
    }

    private void shortage(Runnable exhaust) throws Exception {
        int objects = objectsOfOneHost();
        exhaust.run();

        assertThatThrownBy(() -> contract.driver().create(site, tag)).isInstanceOf(CapacityException.class);

        assertNothingIsHidden();
        faults.clear();
        assertThat(contract.driver().create(site, tag).ready()).isTrue();
        assertThat(contract.objects()).isEqualTo(objects);
    }

    private void lostResponses(int laggingReads) throws Exception {
        int objects = objectsOfOneHost();
        int lostResponses = 0;
        for (boolean lost = true; lost; ) {
            int mutation = lostResponses + 1;
            faults.lagReads(laggingReads);
            faults.loseResponseTo(mutation);
            assertThat(createAsExecutorWould().ready()).isTrue();
            lost = faults.responseWasLost();
            lostResponses += lost ? 1 : 0;
            faults.clear();
            assertThat(contract.objects()).as("lost response %d", mutation).isEqualTo(objects);
            contract.driver().destroy(site, tag);
            assertThat(contract.objects())
                    .as("destroyed after lost response %d", mutation)
                    .isZero();
        }
        assertThat(lostResponses).isPositive();
    }

    private void changedAddress() throws Exception {
        Endpoint before = contract.driver().create(site, tag).endpoint().orElseThrow();
        faults.changeAddressOnStart();

        ((PowerControl) contract.driver()).setPower(site, tag, Power.OFF);
        ((PowerControl) contract.driver()).setPower(site, tag, Power.ON);

        Endpoint after =
                contract.driver().find(site, tag).flatMap(Found::endpoint).orElseThrow();
        assertThat(after.address()).isNotEqualTo(before.address());
        assertThat(after.trust()).isEqualTo(before.trust());
    }

    /** Asserts that the next plan would see whatever the account holds, and so could complete or destroy it. */
    private void assertNothingIsHidden() throws Exception {
        assertThat(contract.objects() == 0 || contract.hasHostOrLeftovers())
                .as("the driver reports the objects that it left")
                .isTrue();
    }

    private int objectsOfOneHost() throws Exception {
        contract.driver().create(site, tag);
        int objects = contract.objects();
        contract.driver().destroy(site, tag);
        return objects;
    }

    private Found createAsExecutorWould() throws RemoteException, InterruptedException {
        Driver driver = contract.driver();
        for (int attempt = 1; ; attempt++) {
            try {
                return driver.create(site, tag);
            } catch (RemoteException e) {
                if (!e.retryable() || attempt == STEP_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }
}
