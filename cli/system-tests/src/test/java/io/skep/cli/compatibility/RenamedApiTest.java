package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.plans.apply.Ownership;
import io.skep.plans.fake.FakePace;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The old and the new name of a method do the same, whichever of them a program implements or calls. */
class RenamedApiTest {
    private static final Ownership OWNER = new Ownership("shop", "lineage");
    private static final HostTag TAG = new HostTag(OWNER, Address.of("host", "a"), "a");
    private static final Found HOST = new Found("1", true, Optional.empty(), Optional.empty(), Entries.NONE);
    private static final List<Tagged> HOSTS = List.of(new Tagged(TAG, HOST));

    private final List<String> lines = new ArrayList<>();
    private final Site site = new Site(OWNER, Path.of("shop"), Path.of("data"), Entries.NONE, lines::add);

    @Test
    void a_driver_that_implements_the_old_names_answers_to_both() throws Exception {
        Driver driver = new PlainDriver() {
            @Override
            public List<Tagged> ours(Site site) {
                return HOSTS;
            }

            @Override
            public Optional<String> remains(Site site, HostTag tag) {
                return Optional.of("its disk");
            }

            @Override
            public Optional<String> bound() {
                return Optional.empty();
            }

            @Override
            public int atOnce() {
                return Math.min(3, super.atOnce());
            }
        };

        assertAnswers(driver, List.of(HOSTS, Optional.of("its disk"), Optional.empty(), 3));
    }

    @Test
    void a_driver_that_implements_the_new_names_answers_to_both() throws Exception {
        Driver driver = new PlainDriver() {
            @Override
            public List<Tagged> listHosts(Site site) {
                return HOSTS;
            }

            @Override
            public Optional<String> leftovers(Site site, HostTag tag) {
                return Optional.of("its disk");
            }

            @Override
            public Optional<String> moveRestriction() {
                return Optional.empty();
            }

            @Override
            public int maxConcurrentCreates() {
                return Math.min(3, super.maxConcurrentCreates());
            }
        };

        assertAnswers(driver, List.of(HOSTS, Optional.of("its disk"), Optional.empty(), 3));
    }

    @Test
    void a_driver_that_implements_neither_has_the_same_defaults_under_both() throws Exception {
        String restriction = "the plain driver identifies the host by its resource address";

        assertAnswers(
                new PlainDriver(), List.of(List.of(), Optional.empty(), Optional.of(restriction), Integer.MAX_VALUE));
    }

    @Test
    void a_site_and_an_exception_keep_their_old_methods() {
        site.say("one");
        site.lines().accept("two");

        assertThat(lines).containsExactly("one", "two");
        assertThat(List.of(site.folder(), site.ownFolder())).containsExactly(Path.of("shop"), Path.of("data"));
        assertThat(RemoteException.stillOpen("lost").isOutcomeUnknown()).isTrue();
        assertThat(new RemoteException("refused", false).open()).isFalse();
    }

    @Test
    void type_runs_a_command(@TempDir Path directory) {
        SimulatedSkep.Left result = new SimulatedSkep(directory, new FakePace()).type("version");

        assertThat(result.exit()).isZero();
        assertThat(result.out()).startsWith("skep ");
    }

    private void assertAnswers(Driver driver, List<?> expected) throws Exception {
        assertThat(List.<Object>of(driver.ours(site), driver.remains(site, TAG), driver.bound(), driver.atOnce()))
                .isEqualTo(expected);
        assertThat(List.<Object>of(
                        driver.listHosts(site),
                        driver.leftovers(site, TAG),
                        driver.moveRestriction(),
                        driver.maxConcurrentCreates()))
                .isEqualTo(expected);
    }

    private static class PlainDriver implements Driver {
        @Override
        public String name() {
            return "plain";
        }

        @Override
        public Schema settings() {
            return Schema.EMPTY;
        }

        @Override
        public Optional<Found> find(Site site, HostTag tag) {
            return Optional.empty();
        }

        @Override
        public Found create(Site site, HostTag tag) {
            return HOST;
        }

        @Override
        public void destroy(Site site, HostTag tag) {}
    }
}
