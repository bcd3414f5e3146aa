package io.skep.drivers.host.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.contract.Sites;
import io.skep.drivers.hetzner.FakeHetzner;
import io.skep.drivers.host.HostSpec;
import io.skep.drivers.host.account.AccountQueries.Occasion;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the check of a new host treats the providers' resources of the same plan. */
class AccountQueriesTest {
    private static final Address HOST = Address.of(Kinds.HOST, "web");
    private static final Address NETWORK = Address.of("hcloud_network", "main");
    private static final Address SUBNET = Address.of("hcloud_network_subnet", "main");

    @TempDir
    private Path directory;

    private final FakeHetzner cloud = new FakeHetzner();
    private final List<Change> changes = new ArrayList<>();
    private final Map<Address, Resource> desired = new HashMap<>();

    AccountQueriesTest() throws IOException {}

    @AfterEach
    void stop() {
        cloud.close();
    }

    private void create(Address address, Entries spec, Address... dependencies) {
        changes.add(new Change.Create(address, spec, /* resumed= */ false));
        desired.put(address, new Resource(address, spec, new TreeSet<>(List.of(dependencies)), ""));
    }

    private void createHost(Entries settings, Address... dependencies) {
        create(HOST, new HostSpec("hetzner", "web", settings).toEntries(/* ready= */ true), dependencies);
    }

    private static Entries inNetwork(String name) {
        return Values.textEntries(Map.of("location", "fsn1", "network", name));
    }

    private static Entries named(String name) {
        return Values.textEntries(Map.of("name", name));
    }

    private List<Diagnostic> check() throws InterruptedException {
        AccountQueries queries =
                new AccountQueries(new Sites(directory, "shop", "lineage").site(Map.of()), Occasion.APPLY);
        queries.check(cloud.driver(), NewHost.among(changes, desired));
        return queries.result().diagnostics();
    }

    @Test
    void a_network_that_the_host_waits_for_through_its_subnet_need_not_exist() throws Exception {
        create(NETWORK, named("backend"));
        create(SUBNET, Entries.NONE, NETWORK);
        createHost(inNetwork("backend"), SUBNET);

        assertThat(check()).isEmpty();
    }

    @Test
    void a_network_that_the_host_does_not_wait_for_gets_a_warning() throws Exception {
        create(NETWORK, named("backend"));
        createHost(inNetwork("backend"));

        assertThat(check())
                .singleElement()
                .matches(diagnostic -> !diagnostic.isError())
                .asString()
                .contains("depends_on", "\"backend\" is not a valid network");
    }

    @Test
    void neither_another_name_nor_another_type_of_resource_excuses_a_missing_network() throws Exception {
        Address volume = Address.of("hcloud_volume", "data");
        create(NETWORK, named("backend"));
        create(volume, named("bakend"));
        createHost(inNetwork("bakend"), NETWORK, volume);

        assertThat(check()).singleElement().matches(Diagnostic::isError);
    }

    @Test
    void a_driver_learns_which_absent_settings_are_unknown() {
        createHost(inNetwork("backend").with("image", OpaqueValues.UNKNOWN));

        NewHost host = NewHost.among(changes, desired).getFirst();

        assertThat(host.pending(host.awaited()).unknownSettings()).containsExactly("image");
    }
}
