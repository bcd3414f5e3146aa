package io.skep.provision.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.fake.FakeHost;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HostPreflightTest {

    private static final Instant NOW = Instant.ofEpochMilli(1_700_000_000_500L);
    private static final String HEALTHY = """
            clock 1700000000500
            disk 20971520
            mtu 1500
            route 10.9.0.0/24 dev eth0 proto kernel
            """;
    private static final String DEBIAN = """
            system=debian
            version=12
            architecture=x86_64
            init=systemd
            packages=apt-get
            """;

    private final FakeHostContext world = new FakeHostContext(Path.of("/nowhere"));
    private final TreeMap<Address, Resource> wanted = new TreeMap<>();
    private final List<Change> changes = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final List<Finding> found = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();

    @Test
    void a_plan_that_changes_neither_engines_nor_nodes_asks_no_host() throws Exception {
        FakeHost host = host("a", "10.9.0.1", HEALTHY);
        host.silence("nobody may ask");
        is("a");
        changes.add(new Change.Create(Address.of("service", "web"), Entries.NONE, false));

        preflight();

        assertThat(lines).isEmpty();
        assertThat(events).isEmpty();
    }

    @Test
    void hosts_that_are_not_there_yet_or_did_not_answer_a_moment_ago_are_left_to_their_steps() throws Exception {
        host("made", "10.9.0.1", HEALTHY).silence("nobody may ask");
        joins("made", "worker");
        world.sees(Address.of("host", "made"), new Observed.Absent());
        host("silent", "10.9.0.2", HEALTHY).silence("nobody may ask");
        joins("silent", "worker");
        world.sees(Address.of("engine", "silent"), new Observed.Unreachable("connection refused"));

        preflight();

        assertThat(lines).isEmpty();
    }

    @Test
    void clocks_of_one_swarm_that_are_far_apart_are_grave_and_this_machines_own_is_not() {
        host("a", "10.9.0.1", HEALTHY.replace("1700000000500", "1700007200500"));
        is("a");
        host("b", "10.9.0.2", HEALTHY.replace("1700000000500", "1700007200500"));
        joins("b", "worker");
        host("c", "10.9.0.3", HEALTHY);
        joins("c", "worker");

        assertThatThrownBy(this::preflight)
                .isInstanceOf(PreflightFailure.class)
                .hasMessageContaining("for the reason above. Nothing was changed.");
        assertThat(graveWords()).containsExactly("c: its clock is 7200 s behind that of a");
        assertThat(found)
                .filteredOn(each -> !each.fatal())
                .extracting(Finding::what)
                .contains("its clock is 7200 s ahead of this machine's");
    }

    @Test
    void a_route_in_the_swarms_pool_is_grave_where_a_host_joins_and_not_where_it_only_gets_an_engine()
            throws Exception {
        wanted.put(
                Address.of("swarm", "cluster"),
                resource(
                        "swarm.cluster", Entries.NONE.with("default_addr_pool", Values.texts(List.of("10.9.0.0/16")))));
        host("a", "10.9.0.1", HEALTHY);
        installs("a");
        preflight();
        assertThat(found).isEmpty();

        joins("a", "manager");
        assertThatThrownBy(this::preflight).isInstanceOf(PreflightFailure.class);
        assertThat(graveWords())
                .containsExactly("a: its route to 10.9.0.0/24 overlaps 10.9.0.0/16, which overlays get addresses from");
        assertThat(lines).noneMatch(line -> line.startsWith("Trying"));
    }

    @Test
    void a_disk_is_judged_where_the_engine_is_to_keep_its_files() throws Exception {
        host("a", "10.9.0.1", HEALTHY.replace("20971520", "1000")).answers("sh /data", 0, HEALTHY);
        installs("a");
        assertThatThrownBy(this::preflight).isInstanceOf(PreflightFailure.class);
        assertThat(graveWords()).containsExactly("a: only 0 MB are free where the engine keeps its files");

        wanted.put(
                Address.of("engine", "a"), resource("engine.a", Entries.NONE.with("data_root", Values.text("/data"))));
        preflight();
        assertThat(found).isEmpty();
    }

    @Test
    void a_system_without_packages_is_grave_and_so_are_servers_of_packages_that_have_no_address() {
        host("a", "10.9.0.1", HEALTHY).answers(HostFacts.READING, 0, "system=plan9\nversion=4\n");
        installs("a");
        host("b", "10.9.0.2", HEALTHY).answers("indextargets", 0, "deb.example.org security.example.org\n");
        installs("b");

        assertThatThrownBy(this::preflight).isInstanceOf(PreflightFailure.class).hasMessageContaining("the 2 reasons");
        assertThat(graveWords())
                .containsExactly(
                        "a: Docker Engine can be installed on Debian, Ubuntu, RHEL and its kin, Fedora, Amazon Linux, SUSE, Alpine and Arch; this is plan9 4 with an unknown"
                                + " init and no known package tool",
                        "b: it finds none of the servers that packages come from: deb.example.org, security.example.org");
    }

    @Test
    void only_ports_of_hosts_that_join_are_judged_and_only_where_their_addresses_are_certain() {
        String knocks = "/dev/tcp/";
        host("a", "10.9.0.1", HEALTHY + "node 10.9.0.1\naddress 10.9.0.1/24\n")
                .answers("use Socket", 0, "watching\nudp 7946 b\nudp 4789 b\ntcp 2377 10.9.0.2\ntcp 7946 10.9.0.2\n")
                .answers(knocks, 0, "knocking\n");
        is("a");
        host("b", "10.9.0.2", HEALTHY + "address 10.9.0.2/24\n")
                .answers("use Socket", 0, "watching\nudp 7946 a\ntcp 7946 10.9.0.1\n")
                .answers(knocks, 0, "knocking\n");
        joins("b", "worker");
        host("translated", "192.0.2.1", HEALTHY + "address 10.9.0.3/24\n")
                .answers("use Socket", 0, "watching\n")
                .answers(knocks, 0, "knocking\n");
        joins("translated", "worker");

        assertThatThrownBy(this::preflight).isInstanceOf(PreflightFailure.class);
        assertThat(graveWords()).containsExactly("b: 4789/udp is not reached from a");
        assertThat(lines)
                .containsExactly(
                        "Looking over before anything is changed: b, translated",
                        "Trying ports between 2 of the 3 hosts (skep doctor tries all): 2377/tcp, 7946/tcp, 7946/udp, 4789/udp");
        assertThat(events).filteredOn(Event.LookStarted.class::isInstance).hasSize(3);
        assertThat(events).filteredOn(Event.LookEnded.class::isInstance).hasSize(3);
    }

    @Test
    void ports_that_nodes_have_at_other_addresses_are_not_tried() {
        wanted.put(
                Address.of("node", "a"),
                resource(
                        "node.a",
                        Entries.NONE
                                .with("listen_addr", Values.text("eth1:2378"))
                                .with("data_path_addr", Values.text("eth2"))));

        assertThat(new HostRequirements(wanted).certainPorts())
                .extracting(SwarmPort::toString)
                .containsExactly("7946/tcp", "7946/udp");
        assertThat(new HostRequirements(wanted).ports()).hasSize(4);
    }

    private List<String> graveWords() {
        return found.stream()
                .filter(Finding::fatal)
                .map(each -> each.host() + ": " + each.what())
                .toList();
    }

    /** A host that is there, without an engine. */
    private FakeHost host(String name, String address, String sight) {
        FakeHost host = new FakeHost().answers("echo \"clock", 0, sight).answers(HostFacts.READING, 0, DEBIAN);
        world.host(name, host);
        wanted.put(Address.of("host", name), resource("host." + name, Entries.NONE));
        wanted.put(
                Address.of("node", name),
                resource(
                        "node." + name,
                        Entries.NONE
                                .with("advertise_addr", Values.text(address))
                                .with("role", Values.text("manager"))));
        return host;
    }

    private void is(String name) {
        Address node = Address.of("node", name);
        world.sees(node, new Observed.Present(Entries.NONE, Entries.NONE));
        changes.add(new Change.NoOp(node));
    }

    private void installs(String name) {
        changes.add(new Change.Create(Address.of("engine", name), Entries.NONE, false));
    }

    private void joins(String name, String role) {
        Address node = Address.of("node", name);
        wanted.computeIfPresent(
                node, (_, there) -> resource(node.toString(), there.spec().with("role", Values.text(role))));
        changes.add(new Change.Create(node, Entries.NONE, false));
    }

    private static Resource resource(String address, Entries spec) {
        String[] words = address.split("\\.", 2);
        return new Resource(Address.of(words[0], words[1]), spec, new TreeSet<>(), "main.hcl:1:1");
    }

    private void preflight() throws InterruptedException {
        found.clear();
        Plan plan = new Plan(
                "test",
                "",
                "lineage",
                1,
                wanted,
                List.of(),
                changes,
                List.of(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(Map.of()),
                new TreeMap<>(),
                List.of());
        new HostPreflight(() -> NOW, events::add, new HostPreflight.Told() {
                    @Override
                    public void line(String text) {
                        lines.add(text);
                    }

                    @Override
                    public void findings(List<Finding> findings) {
                        found.addAll(findings);
                    }
                })
                .over(plan, world);
    }
}
