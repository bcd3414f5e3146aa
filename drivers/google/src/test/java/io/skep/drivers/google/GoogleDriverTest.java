package io.skep.drivers.google;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.contract.CloudFaults;
import io.skep.drivers.contract.ExampleRunner;
import io.skep.drivers.contract.PoweredContract;
import io.skep.plans.apply.Pace;
import io.skep.plans.fake.FakePace;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the driver contract against a mock Compute Engine that is accessed over HTTP and can drop responses. */
@Tag("long")
class GoogleDriverTest extends PoweredContract {

    private final FakeCompute compute = new FakeCompute();

    @AfterEach
    void close() {
        compute.close();
    }

    @Override
    protected Driver driver() {
        return compute.driver();
    }

    @Override
    protected Optional<CloudFaults> faults() {
        return Optional.of(compute.faults);
    }

    /**
     * Returns a driver whose connection is cut after the given number of mutating requests. It is killed as soon as it
     * waits to retry.
     */
    @Override
    protected Driver dyingAfter(int mutations) {
        AtomicInteger remaining = new AtomicInteger(mutations);
        Pace clock = new FakePace();
        Pace killingPace = new Pace() {
            @Override
            public Instant now() {
                return clock.now();
            }

            @Override
            public void pause(Duration duration) throws InterruptedException {
                if (remaining.get() == 0) {
                    throw new Killed(compute.mutations.getLast());
                }
                clock.pause(duration);
            }
        };
        return new GoogleDriver(compute.environment(compute.openEndpoint(remaining)), killingPace);
    }

    @Override
    protected int objects() {
        return compute.objects();
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of(
                "project", Values.text("acme"),
                "zone", Values.text("europe-west1-b"),
                "ssh_from", Values.texts(List.of("198.51.100.0/24")),
                "open_ports", Values.texts(List.of("80", "443")),
                "data_disk", Values.number(20L << 30));
    }

    @Override
    protected Object foreign(HostTag tag) {
        JsonObject instance = new JsonObject();
        instance.addProperty("name", GoogleNames.instanceName(tag));
        instance.addProperty("zone", "zones/europe-west1-b");
        instance.addProperty("status", "RUNNING");
        compute.instances.byPath.put("zones/europe-west1-b/instances/" + GoogleNames.instanceName(tag), instance);
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return String.valueOf(
                compute.instances.byPath.get("zones/europe-west1-b/instances/" + GoogleNames.instanceName(tag)));
    }

    @Test
    void the_metadata_gets_a_rotated_login_key_in_place_of_the_old_one() throws Exception {
        Site site = sites().site(settings());
        String name = driver().create(site, sites().tag("alpha")).id();
        LoginKey key = new LoginKey(site, "google");
        String old = key.ensure();

        key.rotate();
        driver().updateLoginKey(site, sites().tag("alpha"));

        assertThat(compute.metadata(name).get("ssh-keys"))
                .endsWith(":" + key.ensure())
                .doesNotContain(old);
    }

    @Test
    void a_driver_is_killed_as_soon_as_its_connection_is_cut() {
        Driver dying = dyingAfter(1);

        assertThatThrownBy(() -> dying.create(sites().site(settings()), sites().tag("alpha")))
                .isInstanceOf(Killed.class);
        assertThat(compute.mutations).hasSize(1);
    }

    @Test
    void a_lost_response_to_any_request_creates_no_duplicate_resource() throws Exception {
        driver().create(sites().site(settings()), sites().tag("alpha"));
        int objects = objects();
        int requests = compute.mutations.size();
        driver().destroy(sites().site(settings()), sites().tag("alpha"));

        for (int lostResponse = 1; lostResponse <= requests; lostResponse++) {
            compute.faults.loseResponseTo(lostResponse);
            assertThat(driver().create(sites().site(settings()), sites().tag("alpha"))
                            .ready())
                    .isTrue();
            assertThat(objects()).as("response %d lost", lostResponse).isEqualTo(objects);
            driver().destroy(sites().site(settings()), sites().tag("alpha"));
            assertThat(objects()).as("response %d lost", lostResponse).isZero();
        }
    }

    @Tag("slow")
    @Tag("clouds")
    @Test
    void plans_the_example_and_creates_and_destroys_its_hosts() throws Exception {
        Map<String, String> environment = new TreeMap<>(compute.environment());
        environment.put("SKEP_VAR_project", "acme");
        new ExampleRunner("google", folder, environment).run(text -> text, this::objects);
    }
}
