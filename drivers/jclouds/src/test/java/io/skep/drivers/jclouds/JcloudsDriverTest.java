package io.skep.drivers.jclouds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.contract.DriverContract;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;

/** The driver keeps the contract on the cloud in memory with which jclouds tests itself. */
class JcloudsDriverTest extends DriverContract {

    private final StubCloud cloud = new StubCloud();

    @Override
    protected Driver driver() {
        return new JcloudsDriver(Map.of(), (provider, endpoint) -> cloud.nodes());
    }

    @Override
    protected Driver dyingAfter(int acts) {
        return new JcloudsDriver(
                Map.of(), (provider, endpoint) -> new DyingNodes(cloud.nodes(), new AtomicInteger(acts)));
    }

    @Override
    protected int objects() {
        return cloud.running().size();
    }

    @Override
    protected Object foreign(HostTag tag) throws Exception {
        cloud.makeByHand(JcloudsMetadata.nameOf(tag));
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return cloud.running().toString();
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of("provider", Values.text("openstack-nova"), "image", Values.text("UBUNTU"));
    }

    private Found create() throws Exception {
        return driver().create(sites().site(settings()), sites().tag("alpha"));
    }

    @Test
    void a_stopped_machine_is_found_but_not_ready_and_is_started_by_create() throws Exception {
        Found host = create();
        cloud.service.suspendNode(host.id());
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .map(Found::ready)
                .contains(false);
        assertThat(create()).isEqualTo(host);
    }

    @Test
    void the_last_host_leaves_the_login_key_to_one_that_is_on_its_way() throws Exception {
        create();
        Site site = sites().site(settings());
        ReentrantReadWriteLock gate = new ReentrantReadWriteLock();
        FutureTask<String> going = new FutureTask<>(() -> {
            new JcloudsHosts(cloud.nodes(), "openstack-nova", gate).destroy(site, sites().tag("alpha"));
            return "gone";
        });
        NodeService slow = new ComputeServiceNodes(JcloudsProvider.OPENSTACK, cloud.service, (options, userData) -> {
            Thread.ofPlatform().start(going);
            while (!going.isDone() && !gate.hasQueuedThreads()) {
                Thread.onSpinWait();
            }
        });

        new JcloudsHosts(slow, "openstack-nova", gate).create(site, sites().tag("beta"));

        assertThat(going.get()).isEqualTo("gone");
        assertThat(driver().find(site, sites().tag("beta"))).map(Found::ready).contains(true);
    }

    /** A cloud that does not answer. */
    private record Silent() implements NodeService {

        @Override
        public List<CloudNode> list() throws RemoteException {
            throw new RemoteException("CloudStack does not answer", true);
        }

        @Override
        public void make(String name, Map<String, String> metadata, String userData, JcloudsSettings settings) {}

        @Override
        public void start(String id) {}

        @Override
        public void destroy(String id) {}
    }

    @Test
    void a_cloud_that_does_not_answer_hides_no_machine_of_another() throws Exception {
        Found host = create();
        Map<String, String> both = Map.of(
                "CLOUDSTACK_KEY", "k",
                "CLOUDSTACK_SECRET", "s",
                "CLOUDSTACK_ENDPOINT", "e",
                "OS_USERNAME", "u",
                "OS_PASSWORD", "p",
                "OS_AUTH_URL", "a",
                "OS_PROJECT_NAME", "n");
        Driver driver = new JcloudsDriver(
                both, (provider, endpoint) -> provider == JcloudsProvider.OPENSTACK ? cloud.nodes() : new Silent());
        Site site = sites().site(settings());
        List<String> unasked = new ArrayList<>();
        Site listing = new Site(site.owner(), site.folder(), site.ownFolder(), Entries.NONE, unasked::add);

        assertThat(driver.ours(listing)).singleElement().satisfies(tagged -> {
            assertThat(tagged.host().id()).isEqualTo(host.id());
        });
        assertThat(unasked).containsExactly("CloudStack does not answer");
    }

    @Test
    void what_the_environment_lacks_is_told_with_what_to_type() {
        Driver driver = new JcloudsDriver(Map.of("CLOUDSTACK_KEY", "k"));
        Map<String, Value> stack = Map.of("provider", Values.text("cloudstack"));
        assertThatThrownBy(() -> driver.find(sites().site(stack), sites().tag("alpha")))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("export CLOUDSTACK_SECRET=...");
    }
}
