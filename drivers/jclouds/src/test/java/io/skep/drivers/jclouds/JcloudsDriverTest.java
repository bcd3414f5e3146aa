package io.skep.drivers.jclouds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.contract.DriverContract;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;

/** Runs the driver contract against the in-memory stub provider that jclouds uses for its own tests. */
class JcloudsDriverTest extends DriverContract {

    private final StubCloud cloud = new StubCloud();

    @Override
    protected Driver driver() {
        return new JcloudsDriver(Map.of(), cloud.time, cloud.time, (_, _, _) -> cloud.nodes());
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return new JcloudsDriver(
                Map.of(),
                cloud.time,
                cloud.time,
                (_, _, _) -> new CrashingNodeService(cloud.nodes(), new AtomicInteger(mutations)));
    }

    @Override
    protected int objects() {
        return cloud.runningNodes().size();
    }

    @Override
    protected Object foreign(HostTag tag) throws Exception {
        cloud.createUnmanaged(HostLabels.machineName(tag));
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return cloud.runningNodes().toString();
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
    void destroying_the_last_host_keeps_the_ssh_key_for_a_host_being_created() throws Exception {
        create();
        Site site = sites().site(settings());
        ReentrantReadWriteLock keyLock = new ReentrantReadWriteLock();
        FutureTask<String> destroyTask = new FutureTask<>(() -> {
            new JcloudsHosts(cloud.nodes(), cloud.pacing, "openstack-nova", keyLock)
                    .destroy(site, sites().tag("alpha"));
            return "gone";
        });
        NodeService slowNodes = new ComputeServiceNodes(
                JcloudsProvider.OPENSTACK,
                cloud.service,
                (options, userData) -> {
                    Thread.ofPlatform().start(destroyTask);
                    while (!destroyTask.isDone() && !keyLock.hasQueuedThreads()) {
                        Thread.onSpinWait();
                    }
                },
                cloud.pacing);

        new JcloudsHosts(slowNodes, cloud.pacing, "openstack-nova", keyLock).create(site, sites().tag("beta"));

        assertThat(destroyTask.get()).isEqualTo("gone");
        assertThat(driver().find(site, sites().tag("beta"))).map(Found::ready).contains(true);
    }

    /** A cloud that does not respond. */
    private record UnreachableNodeService() implements NodeService {

        @Override
        public List<CloudNode> list() throws RemoteException {
            throw new RemoteException("CloudStack did not respond", true);
        }

        @Override
        public List<String> check(JcloudsSettings settings) {
            return List.of();
        }

        @Override
        public Optional<String> fault(String id) {
            return Optional.empty();
        }

        @Override
        public void create(String name, Map<String, String> metadata, String userData, JcloudsSettings settings) {}

        @Override
        public void start(String id) {}

        @Override
        public void destroy(String id) {}
    }

    @Test
    void an_unreachable_cloud_does_not_hide_the_machines_of_another() throws Exception {
        Found host = create();
        Map<String, String> environment = Map.of(
                "CLOUDSTACK_KEY", "k",
                "CLOUDSTACK_SECRET", "s",
                "CLOUDSTACK_ENDPOINT", "e",
                "OS_USERNAME", "u",
                "OS_PASSWORD", "p",
                "OS_AUTH_URL", "a",
                "OS_PROJECT_NAME", "n");
        Driver driver = new JcloudsDriver(
                environment,
                cloud.time,
                cloud.time,
                (provider, _, _) ->
                        provider == JcloudsProvider.OPENSTACK ? cloud.nodes() : new UnreachableNodeService());
        Site site = sites().site(settings());
        List<String> warnings = new ArrayList<>();
        Site listingSite = new Site(site.owner(), site.directory(), site.dataDirectory(), Entries.NONE, warnings::add);

        assertThat(driver.listHosts(listingSite)).singleElement().satisfies(tagged -> {
            assertThat(tagged.host().id()).isEqualTo(host.id());
        });
        assertThat(warnings).containsExactly("CloudStack did not respond");
    }

    @Test
    void a_missing_environment_variable_is_reported_with_the_command_to_set_it() {
        Driver driver = new JcloudsDriver(Map.of("CLOUDSTACK_KEY", "k"));
        Map<String, Value> cloudStackSettings = Map.of("provider", Values.text("cloudstack"));
        assertThatThrownBy(() -> driver.find(sites().site(cloudStackSettings), sites().tag("alpha")))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("export CLOUDSTACK_SECRET=...");
    }
}
