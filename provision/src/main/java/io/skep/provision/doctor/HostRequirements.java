package io.skep.provision.doctor;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a topology demands of its hosts. Pure.
 *
 * @param resources that it asks for
 */
public record HostRequirements(SortedMap<Address, Resource> resources) {

    private static final int DATA_PATH = 4789;
    private static final int MANAGERS = 2377;

    /** The ports its nodes need of each other. */
    public List<SwarmPort> ports() {
        int data = swarm().flatMap(spec -> Values.longOf(spec, "data_path_port"))
                .orElse((long) DATA_PATH)
                .intValue();
        return List.of(
                new SwarmPort("tcp", MANAGERS, true),
                new SwarmPort("tcp", 7946, false),
                new SwarmPort("udp", 7946, false),
                new SwarmPort("udp", data, false));
    }

    /** The same without those that some node has elsewhere than at its address for the others: nothing is certain of them. */
    List<SwarmPort> certainPorts() {
        boolean listens = anyNodeSays("listen_addr");
        boolean carries = anyNodeSays("data_path_addr");
        return ports().stream()
                .filter(port -> !(listens && port.managers()) && !(carries && carriesOverlays(port)))
                .toList();
    }

    private static boolean carriesOverlays(SwarmPort port) {
        return port.protocol().equals("udp") && port.number() != 7946;
    }

    private boolean anyNodeSays(String key) {
        return resources.values().stream()
                .anyMatch(each -> each.address().kind().equals("node")
                        && Values.textOf(each.spec(), key).isPresent());
    }

    /** What may be said of hosts, given its pools and subnets. */
    public HostChecks rules() {
        List<String> pools =
                swarm().map(spec -> Values.textsOf(spec, "default_addr_pool")).orElse(List.of());
        List<String> subnets = new ArrayList<>();
        resources.forEach((address, resource) -> {
            boolean overlay = Values.textOf(resource.spec(), "driver")
                    .filter(driver -> !driver.equals("overlay"))
                    .isEmpty();
            if (address.kind().equals("network") && overlay) {
                Values.textOf(resource.spec(), "subnet").ifPresent(subnets::add);
            }
        });
        return HostChecks.of(pools, subnets);
    }

    /** Whether a host is or will be a manager; one that is to be no node counts as one. */
    public boolean manager(Address host) {
        return spec(host.as("node"))
                .flatMap(each -> Values.textOf(each, "role"))
                .filter("worker"::equals)
                .isEmpty();
    }

    /** The folder in which a host's engine is to keep its files; empty where nothing is written of it. */
    public String dataRoot(Address host) {
        return spec(host.as("engine"))
                .flatMap(engine -> Values.textOf(engine, "data_root"))
                .orElse("");
    }

    /** What is asked of a resource; empty where it is not asked for. */
    Optional<Entries> spec(Address address) {
        return Optional.ofNullable(resources.get(address)).map(Resource::spec);
    }

    private Optional<Entries> swarm() {
        return spec(Address.of("swarm", "cluster"));
    }
}
