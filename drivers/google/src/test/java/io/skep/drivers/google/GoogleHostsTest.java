package io.skep.drivers.google;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.contract.Sites;
import io.skep.plans.fake.FakePace;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What hosts on Compute Engine are made of, how they change, and what is said when Google refuses. */
class GoogleHostsTest {

    private static final Map<String, Value> USUAL = Map.of(
            "project", Values.text("acme"),
            "zone", Values.text("europe-west1-b"),
            "machine_type", Values.text("e2-small"),
            "ssh_from", Values.texts(List.of("198.51.100.0/24")));

    @TempDir
    private Path folder;

    private final FakeCompute compute = new FakeCompute();
    private Sites sites;
    private Driver driver;

    @BeforeEach
    void open() {
        sites = new Sites(folder, "shop", "f81d4fae-7dec-11d0-a765-00a0c91e6bf6");
        SdkComputeApiFactory clouds = new SdkComputeApiFactory(new FakePace());
        driver = new GoogleDriver(() -> new GoogleHosts(
                (project, _) -> clouds.of(project, Optional.of(compute.endpoint())),
                Map.of("GOOGLE_CLOUD_PROJECT", "acme"),
                new FakePace()));
    }

    @AfterEach
    void close() {
        compute.close();
    }

    private static Map<String, Value> with(Map<String, ? extends Value> more) {
        Map<String, Value> all = new TreeMap<>(USUAL);
        all.putAll(more);
        return all;
    }

    private Found create(String name, Map<String, Value> settings) throws Exception {
        return driver.create(sites.site(settings), sites.tag(name));
    }

    private JsonObject instance(String name) {
        return Objects.requireNonNull(compute.instances.all.get("zones/europe-west1-b/instances/shop-" + name));
    }

    private List<String> rules() {
        return compute.firewalls.all.keySet().stream()
                .map(path -> path.replaceFirst("global/firewalls/skep-shop-([a-z]+)-[0-9a-f]{10}", "$1"))
                .toList();
    }

    @Test
    void a_host_is_made_in_this_order_and_its_private_host_key_does_not_stay() throws Exception {
        Found host = create("alpha", USUAL);

        assertThat(compute.changes)
                .containsExactly(
                        "POST global/firewalls",
                        "POST global/firewalls",
                        "POST global/firewalls",
                        "POST zones/europe-west1-b/instances",
                        "POST zones/europe-west1-b/instances/shop-alpha/setMetadata");
        assertThat(rules()).containsExactly("closed", "members", "ssh");
        assertThat(instance("alpha").toString())
                .doesNotContain("PRIVATE KEY", "startup-script")
                .contains("\"hostname\":\"alpha.shop.internal\"");
        Endpoint endpoint = host.endpoint().orElseThrow();
        assertThat(endpoint.user()).isEqualTo("skep");
        assertThat(endpoint.address()).startsWith("203.0.113.");
        assertThat(host.privateAddress())
                .hasValueSatisfying(address -> assertThat(address).startsWith("10.132."));
        assertThat(endpoint.trust())
                .isInstanceOfSatisfying(
                        HostTrust.PublicKey.class,
                        key -> assertThat(instance("alpha").toString()).contains(key.line()));
    }

    @Test
    void a_stopped_host_is_found_but_not_ready_and_is_started_by_create() throws Exception {
        Found host = create("alpha", USUAL);
        for (String status : List.of("TERMINATED", "SUSPENDED")) {
            instance("alpha").addProperty("status", status);
            assertThat(driver.find(sites.site(USUAL), sites.tag("alpha"))).hasValueSatisfying(stopped -> {
                assertThat(stopped.ready()).isFalse();
                assertThat(stopped.endpoint()).isEmpty();
            });
            assertThat(create("alpha", USUAL)).isEqualTo(host);
        }
        assertThat(compute.changes)
                .filteredOn(each -> each.matches(".*/(start|resume)"))
                .hasSize(2);
    }

    @Test
    void changed_openings_labels_and_metadata_change_in_place_and_what_others_put_there_stays() throws Exception {
        create(
                "alpha",
                with(Map.of(
                        "open_ports", Values.texts(List.of("80")),
                        "tags", Values.texts(List.of("old")),
                        "labels", Values.textEntries(Map.of("team", "blue", "stage", "test")),
                        "metadata", Values.textEntries(Map.of("colour", "blue", "shape", "round")))));
        instance("alpha").getAsJsonObject("labels").addProperty("billing", "theirs");
        instance("alpha").getAsJsonObject("tags").getAsJsonArray("items").add("theirs");

        Map<String, Value> changed = with(Map.of(
                "tags", Values.texts(List.of("new")),
                "labels", Values.textEntries(Map.of("team", "red")),
                "metadata", Values.textEntries(Map.of("colour", "red"))));
        Found host = create("alpha", changed);

        assertThat(host.ready()).isTrue();
        assertThat(rules()).containsExactly("closed", "members", "ssh");
        assertThat(instance("alpha").getAsJsonObject("labels").toString())
                .contains("\"team\":\"red\"", "\"billing\":\"theirs\"")
                .doesNotContain("stage");
        assertThat(instance("alpha").getAsJsonObject("tags").toString())
                .contains("\"new\"", "\"theirs\"")
                .doesNotContain("\"old\"", "-open-");
        assertThat(instance("alpha").getAsJsonObject("metadata").toString())
                .contains("\"red\"")
                .doesNotContain("round");
        int changes = compute.changes.size();
        assertThat(create("alpha", changed)).isEqualTo(host);
        assertThat(compute.changes).hasSize(changes);
    }

    @Test
    void a_removed_rule_and_a_lost_login_key_are_made_good() throws Exception {
        Found host = create("alpha", USUAL);
        compute.firewalls.all.clear();
        assertThat(driver.find(sites.site(USUAL), sites.tag("alpha")))
                .map(Found::ready)
                .contains(false);
        assertThat(create("alpha", USUAL)).isEqualTo(host);
        assertThat(rules()).containsExactly("closed", "members", "ssh");

        String before = instance("alpha").getAsJsonObject("metadata").toString();
        new LoginKey(sites.site(USUAL), "google").remove();
        assertThat(driver.find(sites.site(USUAL), sites.tag("alpha")))
                .map(Found::ready)
                .contains(false);
        assertThat(create("alpha", USUAL)).isEqualTo(host);
        assertThat(instance("alpha").getAsJsonObject("metadata").toString()).isNotEqualTo(before);
    }

    @Test
    void many_hosts_made_and_destroyed_at_once_share_their_rules_and_leave_nothing() throws Exception {
        atOnce(tag -> driver.create(sites.site(USUAL), tag));
        assertThat(compute.instances.all).hasSize(12);
        assertThat(rules()).containsExactly("closed", "members", "ssh");
        atOnce(tag -> {
            driver.destroy(sites.site(USUAL), tag);
            return tag;
        });
        assertThat(compute.objects()).isZero();
        assertThat(sites.ownFolder()).isEmptyDirectory();
    }

    private interface Act {
        Object on(HostTag tag) throws Exception;
    }

    private void atOnce(Act act) throws Exception {
        List<Future<?>> running = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 0; number < 12; number++) {
                HostTag tag = sites.tag("h" + number);
                running.add(threads.submit(() -> act.on(tag)));
            }
        }
        for (Future<?> each : running) {
            each.get();
        }
    }

    @Test
    void hosts_are_listed_with_their_settings_without_any_record() throws Exception {
        Map<String, Value> settings = with(Map.of("disk", Values.number(20L << 30), "spot", Values.bool(true)));
        Found host = create("alpha", settings);

        assertThat(driver.ours(sites.site(Map.of()))).singleElement().satisfies(tagged -> {
            assertThat(tagged.tag()).isEqualTo(sites.tag("alpha"));
            assertThat(tagged.host()).isEqualTo(host);
            assertThat(tagged.host().settings().entries()).isEqualTo(settings);
        });
    }

    @Test
    void a_machine_type_that_somebody_changed_is_seen() throws Exception {
        create("alpha", USUAL);
        instance("alpha").addProperty("machineType", "https://www.googleapis.com/zones/z/machineTypes/e2-standard-8");
        assertThat(driver.find(sites.site(USUAL), sites.tag("alpha")))
                .map(host -> host.settings().get("machine_type"))
                .contains(Values.text("e2-standard-8"));
    }

    @Test
    void a_private_host_is_reached_through_another_one() throws Exception {
        Found host = create("beta", with(Map.of("private_only", Values.bool(true), "via", Values.text("gate"))));
        Endpoint endpoint = host.endpoint().orElseThrow();
        assertThat(endpoint.address()).startsWith("10.132.");
        assertThat(endpoint.via()).contains(new Jump.OfTopology("host.gate"));
        assertThat(host.privateAddress()).isEmpty();
        // That one comes from its private address, which ssh_from says nothing of.
        assertThat(compute.firewalls.all.toString()).contains("\"ports\":[\"22\",\"2377\",\"7946\"]");
        for (JsonElement each : instance("beta").getAsJsonArray("networkInterfaces")) {
            assertThat(each.getAsJsonObject().has("accessConfigs")).isFalse();
        }
    }

    @Test
    void while_google_is_busy_it_is_asked_again() throws Exception {
        compute.refusals.add(new Refused(429, "rateLimitExceeded", "Quota exceeded for quota metric 'Queries'"));
        compute.refusals.add(new Refused(503, "backendError", "Backend Error"));
        compute.refusals.add(new Refused(403, "rateLimitExceeded", "Rate Limit Exceeded"));
        assertThat(create("alpha", USUAL).ready()).isTrue();
        assertThat(compute.refusals).isEmpty();
    }

    @Test
    void what_google_refuses_is_told_with_what_to_do() throws Exception {
        compute.refusals.add(new Refused(403, "accessNotConfigured", "Compute Engine API has not been used in acme."));
        assertThatThrownBy(() -> driver.find(sites.site(USUAL), sites.tag("alpha")))
                .isInstanceOf(RemoteException.class)
                .hasMessage(
                        "Listing the instances of project acme failed: Compute Engine API has not been used in acme."
                                + " Type: gcloud services enable compute.googleapis.com --project acme");

        assertThatThrownBy(() ->
                        driver.find(sites.site(with(Map.of("project", Values.text("other")))), sites.tag("alpha")))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("'projects/other/aggregated/instances' was not found");

        create("alpha", with(Map.of("external_address", Values.text("192.0.2.9"))));
        assertThatThrownBy(() -> create("beta", with(Map.of("external_address", Values.text("192.0.2.9")))))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("Making instance shop-beta in europe-west1-b failed: ")
                .hasMessageContaining("'192.0.2.9' is already in use")
                .hasMessageNotContaining("PRIVATE");
    }

    @ParameterizedTest
    @CsvSource({
        "QUOTA_EXCEEDED, europe-west1, page \"Quotas\" of project acme",
        "ZONE_RESOURCE_POOL_EXHAUSTED, europe-west1-b, other zones",
    })
    void an_instance_for_which_there_is_no_quota_or_room_leaves_nothing_behind(String word, String place, String advice)
            throws Exception {
        create("alpha", USUAL);
        int objects = compute.objects();
        compute.operations.failure = new String[] {word, "Limit: 8.0."};
        assertThatThrownBy(() -> create("beta", USUAL))
                .hasMessage("No e2-small is to be had in " + place + " (" + word + ")")
                .isInstanceOfSatisfying(CapacityException.class, full -> {
                    assertThat(full.shortage().said()).isEqualTo("Limit: 8.0.");
                    assertThat(full.shortage().advice()).contains(advice);
                });
        assertThat(compute.objects()).isEqualTo(objects);
        assertThat(create("beta", USUAL).ready()).isTrue();
    }
}
