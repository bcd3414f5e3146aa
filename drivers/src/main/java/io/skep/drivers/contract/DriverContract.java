package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.CloudIdSource;
import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.plans.resource.CloudId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * The contract tests for every driver that creates hosts. Each such driver, including a third-party one, has a test
 * class that extends this one. Requires JUnit and AssertJ.
 *
 * <p>Every call uses a new driver instance, as a new process would, so a driver must not rely on what an earlier
 * instance held in memory.
 */
public abstract class DriverContract extends HostContract {

    /**
     * Returns a driver on the same backend that throws {@link Killed} right after its {@code mutations}-th change to
     * the backend.
     */
    protected abstract Driver dyingAfter(int mutations);

    /** Returns the number of the topology's objects in the backend, counting hosts and shared resources. */
    protected abstract int objects() throws Exception;

    /**
     * Creates an object that skep does not own under the name the host would have. Returns a snapshot to compare with
     * {@link #foreignNow}.
     */
    protected abstract Object foreign(HostTag tag) throws Exception;

    /** Returns a snapshot of the foreign object's current state. */
    protected abstract Object foreignNow(HostTag tag) throws Exception;

    /** Returns the faults of the mock cloud, for a driver that talks to a cloud's API. */
    protected Optional<CloudFaults> faults() {
        return Optional.empty();
    }

    @TestFactory
    List<DynamicTest> survives_the_faults_of_a_real_cloud() {
        return faults().map(faults -> new CloudFaultScenarios(this, faults).tests())
                .orElse(List.of());
    }

    /** Returns whether the next run would find the host or any leftovers of it. */
    final boolean hasHostOrLeftovers() throws Exception {
        return driver().find(site(), tag()).isPresent()
                || driver().leftovers(site(), tag()).isPresent();
    }

    /**
     * Looks up a host that is not in the state, as a plan does. A driver that is unavailable counts as having no such
     * host, which is allowed only before the host is created.
     */
    private Optional<Found> findBeforeCreate() throws Exception {
        try {
            return driver().find(site(), tag());
        } catch (DriverUnavailableException e) {
            return Optional.empty();
        }
    }

    @Test
    void finds_a_created_host_by_its_tag_without_state() throws Exception {
        assertThat(findBeforeCreate()).isEmpty();
        Found created = driver().create(site(), tag());
        assertThat(created.ready()).isTrue();
        assertThat(created.endpoint()).isPresent();
        assertThat(driver().leftovers(site(), sites().tag("beta"))).isEmpty();
        assertThat(driver().find(site(), tag())).contains(created);
    }

    @Test
    void reports_the_cloud_ids_that_it_declares_and_keeps_its_promises_to_plans() throws Exception {
        Map<CloudId, CloudIdSource> declared = driver().cloudIds(site().settings(), tag().name());

        Map<CloudId, String> reported = driver().create(site(), tag()).cloudIds();

        declared.forEach((kind, source) -> {
            assertThat(reported.get(kind)).as(kind.output()).isNotEmpty();
            source.value().ifPresent(value -> assertThat(reported).containsEntry(kind, value));
        });
    }

    @Test
    void create_is_idempotent() throws Exception {
        Found first = driver().create(site(), tag());
        int objects = objects();
        assertThat(driver().create(site(), tag())).isEqualTo(first);
        assertThat(objects()).isEqualTo(objects);
    }

    @Test
    void destroy_removes_everything_and_is_idempotent() throws Exception {
        driver().create(site(), tag());
        driver().create(site(), sites().tag("beta"));
        driver().destroy(site(), tag());
        assertThat(driver().find(site(), tag())).isEmpty();
        assertThat(driver().find(site(), sites().tag("beta"))).map(Found::ready).contains(true);
        driver().destroy(site(), tag());
        driver().destroy(site(), sites().tag("beta"));
        driver().destroy(site(), sites().tag("beta"));
        assertThat(objects()).isZero();
    }

    @Test
    void rejects_a_foreign_object_with_the_same_name_and_leaves_it_unchanged() throws Exception {
        Object before = foreign(tag());
        assertThatThrownBy(() -> driver().find(site(), tag())).isInstanceOf(ForeignHost.class);
        assertThatThrownBy(() -> driver().create(site(), tag())).isInstanceOf(ForeignHost.class);
        driver().destroy(site(), tag());
        assertThat(foreignNow(tag())).isEqualTo(before);
    }

    @Test
    void treats_a_host_from_another_lineage_as_foreign() throws Exception {
        driver().create(site(), tag());
        Sites otherLineage = sites().ofLineage("lineage-2");
        assertThatThrownBy(() -> driver().create(otherLineage.site(settings()), otherLineage.tag("alpha")))
                .isInstanceOf(ForeignHost.class)
                .hasMessageContaining("lineage-1");
        driver().destroy(otherLineage.site(settings()), otherLineage.tag("alpha"));
        assertThat(driver().find(site(), tag())).map(Found::ready).contains(true);
    }

    @Test
    void resumes_a_create_killed_at_any_point_without_duplicates() throws Exception {
        driver().create(site(), tag());
        int objects = objects();
        driver().destroy(site(), tag());
        for (int mutations = 1; runUntilKilled(mutations, "create"); mutations++) {
            Found resumed = driver().create(site(), tag());
            assertThat(resumed.ready()).as("after %d mutations", mutations).isTrue();
            assertThat(objects()).as("after %d mutations", mutations).isEqualTo(objects);
            driver().destroy(site(), tag());
            assertThat(objects()).as("destroyed after %d mutations", mutations).isZero();
        }
    }

    @Test
    void finds_and_destroys_the_leftovers_of_a_create_killed_at_any_point() throws Exception {
        for (int mutations = 1; runUntilKilled(mutations, "create"); mutations++) {
            assertThat(hasHostOrLeftovers()).as("after %d mutations", mutations).isTrue();
            driver().destroy(site(), tag());
            assertThat(objects()).as("after %d mutations", mutations).isZero();
        }
    }

    @Test
    void finds_and_destroys_the_leftovers_of_a_destroy_killed_at_any_point() throws Exception {
        boolean killed = true;
        for (int mutations = 1; killed; mutations++) {
            driver().create(site(), tag());
            killed = runUntilKilled(mutations, "destroy");
            assertThat(hasHostOrLeftovers()).as("after %d mutations", mutations).isEqualTo(objects() > 0);
            driver().destroy(site(), tag());
            assertThat(objects()).as("after %d mutations", mutations).isZero();
        }
    }

    /**
     * Runs the operation and returns whether the driver was killed. An operation that needs fewer mutations completes
     * normally.
     */
    private boolean runUntilKilled(int mutations, String operation) throws Exception {
        try {
            Driver dyingDriver = dyingAfter(mutations);
            if (operation.equals("create")) {
                dyingDriver.create(site(), tag());
                driver().destroy(site(), tag());
            } else {
                dyingDriver.destroy(site(), tag());
            }
            return false;
        } catch (Killed e) {
            return true;
        }
    }

    /** Simulates a process that is killed between two changes to the backend. */
    @SuppressWarnings("serial") // never serialized
    public static final class Killed extends Error {
        public Killed(String lastMutation) {
            super("killed after: " + lastMutation);
        }
    }
}
