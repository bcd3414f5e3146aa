package io.skep.plans.core.config;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A program that skep needs on hosts, and installs with a {@code package} resource that no block declares. */
public enum ImpliedPackage {
    /** Moves volumes. */
    RSYNC("rsync"),
    /** Backs up volumes. */
    RESTIC("restic"),
    /** Sends pings. */
    CURL("curl");

    private static final int HOSTS_AT_ONCE = 10;

    private final String program;

    ImpliedPackage(String program) {
        this.program = program;
    }

    public String program() {
        return program;
    }

    /** Returns the address of the block, which has one instance on each host. */
    public Address address() {
        return Address.of(Kinds.PACKAGE, "skep_" + program);
    }

    /** Returns the package that has the address of a resource's block. The user's own block may have taken its place. */
    public static Optional<ImpliedPackage> at(Address resource) {
        return Stream.of(values())
                .filter(implied -> implied.address().equals(resource.block()))
                .findFirst();
    }

    /** Installs the program on every node of the swarm. */
    public void addToNodes(SortedMap<Address, Resource> resources, String location) {
        addTo(resources, List.of("role=manager", "role=worker"), location);
    }

    /** Installs the program on some hosts. A block of the same name wins, for hosts that get the program from elsewhere. */
    public void addTo(SortedMap<Address, Resource> resources, List<String> hosts, String location) {
        Entries spec = Entries.NONE
                .with("names", new Value.Unique(new TreeSet<>(Set.of(program))))
                .with("hosts", Values.texts(hosts))
                .with("batch", Values.number(HOSTS_AT_ONCE));
        resources.putIfAbsent(address(), new Resource(address(), spec, new TreeSet<>(), location));
    }
}
