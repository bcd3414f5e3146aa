package io.skep.drivers.google;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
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
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The driver keeps the contract on a Compute Engine that is spoken to over HTTP and loses answers. */
class GoogleDriverTest extends PoweredContract {

    private final FakeCompute compute = new FakeCompute();

    @AfterEach
    void close() {
        compute.close();
    }

    @Override
    protected Driver driver() {
        return driver(new FakePace(), compute.endpoint());
    }

    private static Driver driver(Pace pace, String endpoint) {
        SdkComputeApiFactory clouds = new SdkComputeApiFactory(pace);
        return new GoogleDriver(
                () -> new GoogleHosts((project, _) -> clouds.of(project, Optional.of(endpoint)), Map.of(), pace));
    }

    /** Its way to Google is cut right after a request: whoever notices is dead. */
    @Override
    protected Driver dyingAfter(int acts) {
        AtomicInteger left = new AtomicInteger(acts);
        Pace pace = new FakePace();
        Pace last = new Pace() {
            @Override
            public Instant now() {
                return pace.now();
            }

            @Override
            public void pause(Duration duration) throws InterruptedException {
                if (left.get() == 0) {
                    throw new Killed(compute.changes.getLast());
                }
                pace.pause(duration);
            }
        };
        return driver(last, compute.line(left));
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
        instance.addProperty("name", GoogleNames.of(tag));
        instance.addProperty("zone", "zones/europe-west1-b");
        instance.addProperty("status", "RUNNING");
        compute.instances.all.put("zones/europe-west1-b/instances/" + GoogleNames.of(tag), instance);
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return String.valueOf(compute.instances.all.get("zones/europe-west1-b/instances/" + GoogleNames.of(tag)));
    }

    @Test
    void a_driver_whose_way_is_cut_dies_at_once() {
        Driver dying = dyingAfter(1);

        assertThatThrownBy(() -> dying.create(sites().site(settings()), sites().tag("alpha")))
                .isInstanceOf(Killed.class);
        assertThat(compute.changes).hasSize(1);
    }

    @Test
    void an_answer_lost_at_any_request_leaves_no_second_thing() throws Exception {
        driver().create(sites().site(settings()), sites().tag("alpha"));
        int objects = objects();
        int requests = compute.changes.size();
        driver().destroy(sites().site(settings()), sites().tag("alpha"));

        for (int lost = 1; lost <= requests; lost++) {
            compute.losing = lost;
            assertThat(driver().create(sites().site(settings()), sites().tag("alpha"))
                            .ready())
                    .isTrue();
            assertThat(objects()).as("answer %d lost", lost).isEqualTo(objects);
            driver().destroy(sites().site(settings()), sites().tag("alpha"));
            assertThat(objects()).as("answer %d lost", lost).isZero();
        }
    }

    @Tag("slow")
    @Tag("clouds")
    @Test
    void the_example_is_planned_and_its_hosts_come_and_go() throws Exception {
        String block = "driver \"google\" {";
        new ExampleRunner("google", folder, Map.of("SKEP_VAR_project", "acme"))
                .run(text -> text.replace(block, block + "\nendpoint = \"" + compute.endpoint() + "\""), this::objects);
    }
}
