package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import java.util.Optional;
import org.junit.jupiter.api.Test;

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
    protected abstract Driver dyingAfter(int acts);

    /** Returns the number of the topology's objects in the backend, counting hosts and shared resources. */
    protected abstract int objects() throws Exception;

    /**
     * Creates an object that skep does not own under the name the host would have. Returns a snapshot to compare with
     * {@link #foreignNow}.
     */
    protected abstract Object foreign(HostTag tag) throws Exception;

    /** Returns a snapshot of the foreign object's current state. */
    protected abstract Object foreignNow(HostTag tag) throws Exception;

    /** Returns whether the next run would find the host or any leftovers of it. */
    private boolean somethingIsThere() throws Exception {
        return driver().find(site(), tag()).isPresent()
                || driver().remains(site(), tag()).isPresent();
    }

    /**
     * Looks up a host that is not in the state, as a plan does. Only in this case may a driver report that it is
     * unavailable.
     */
    private Optional<Found> neverMade() throws Exception {
        try {
            return driver().find(site(), tag());
        } catch (DriverUnavailableException nothingToFindItBy) {
            return Optional.empty();
        }
    }

    @Test
    void what_was_created_is_found_by_its_tag_without_any_record() throws Exception {
        assertThat(neverMade()).isEmpty();
        Found made = driver().create(site(), tag());
        assertThat(made.ready()).isTrue();
        assertThat(made.endpoint()).isPresent();
        assertThat(driver().remains(site(), sites().tag("beta"))).isEmpty();
        assertThat(driver().find(site(), tag())).contains(made);
    }

    @Test
    void creating_twice_gives_the_same_host_and_no_second_one() throws Exception {
        Found first = driver().create(site(), tag());
        int objects = objects();
        assertThat(driver().create(site(), tag())).isEqualTo(first);
        assertThat(objects()).isEqualTo(objects);
    }

    @Test
    void destroying_leaves_nothing_and_may_be_done_again() throws Exception {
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
    void something_foreign_of_the_same_name_is_refused_and_never_touched() throws Exception {
        Object before = foreign(tag());
        assertThatThrownBy(() -> driver().find(site(), tag())).isInstanceOf(ForeignHost.class);
        assertThatThrownBy(() -> driver().create(site(), tag())).isInstanceOf(ForeignHost.class);
        driver().destroy(site(), tag());
        assertThat(foreignNow(tag())).isEqualTo(before);
    }

    @Test
    void a_host_of_the_same_topology_name_in_another_lineage_is_foreign() throws Exception {
        driver().create(site(), tag());
        Sites others = sites().ofLineage("lineage-2");
        assertThatThrownBy(() -> driver().create(others.site(settings()), others.tag("alpha")))
                .isInstanceOf(ForeignHost.class)
                .hasMessageContaining("lineage-1");
        driver().destroy(others.site(settings()), others.tag("alpha"));
        assertThat(driver().find(site(), tag())).map(Found::ready).contains(true);
    }

    @Test
    void a_create_killed_after_any_of_its_acts_is_completed_by_the_next_without_a_duplicate() throws Exception {
        driver().create(site(), tag());
        int objects = objects();
        driver().destroy(site(), tag());
        for (int acts = 1; killed(acts, "create"); acts++) {
            Found done = driver().create(site(), tag());
            assertThat(done.ready()).as("after %d mutations", acts).isTrue();
            assertThat(objects()).as("after %d mutations", acts).isEqualTo(objects);
            driver().destroy(site(), tag());
            assertThat(objects()).as("destroyed after %d mutations", acts).isZero();
        }
    }

    @Test
    void a_create_killed_after_any_of_its_acts_is_found_again_and_leaves_nothing_once_destroyed() throws Exception {
        for (int acts = 1; killed(acts, "create"); acts++) {
            assertThat(somethingIsThere()).as("after %d mutations", acts).isTrue();
            driver().destroy(site(), tag());
            assertThat(objects()).as("after %d mutations", acts).isZero();
        }
    }

    @Test
    void a_destroy_killed_after_any_of_its_acts_is_found_again_until_nothing_is_left() throws Exception {
        boolean killed = true;
        for (int acts = 1; killed; acts++) {
            driver().create(site(), tag());
            killed = killed(acts, "destroy");
            assertThat(somethingIsThere()).as("after %d mutations", acts).isEqualTo(objects() > 0);
            driver().destroy(site(), tag());
            assertThat(objects()).as("after %d mutations", acts).isZero();
        }
    }

    /**
     * Runs the operation and returns whether the driver was killed. An operation that needs fewer mutations completes
     * normally.
     */
    private boolean killed(int acts, String verb) throws Exception {
        try {
            Driver dying = dyingAfter(acts);
            if (verb.equals("create")) {
                dying.create(site(), tag());
                driver().destroy(site(), tag());
            } else {
                dying.destroy(site(), tag());
            }
            return false;
        } catch (Killed died) {
            return true;
        }
    }

    /** Simulates a process that is killed between two changes to the backend. */
    @SuppressWarnings("serial") // never serialized
    public static final class Killed extends Error {
        public Killed(String after) {
            super("killed after: " + after);
        }
    }
}
