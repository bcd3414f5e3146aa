package io.skep.swarm.service.task;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.HostLookup;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Selects the tasks of the given services on the given hosts. An empty set matches all services or all hosts. */
public record TaskFilter(SortedSet<String> services, SortedSet<Address> hosts) {
    public TaskFilter {
        services = Collections.unmodifiableSortedSet(new TreeSet<>(services));
        hosts = Collections.unmodifiableSortedSet(new TreeSet<>(hosts));
    }

    /**
     * Parses command-line arguments. Each is the name or the address of a service, a stack or a host, such as {@code web}, {@code service.web} or {@code
     * host.worker["delta"]}.
     */
    public static TaskFilter parse(TaskListing listing, ReadContext context, Collection<String> args) {
        SortedSet<String> services = new TreeSet<>();
        SortedSet<Address> hosts = new TreeSet<>();
        Collection<Address> knownHosts = context.outputs(Kinds.HOST).keySet();
        for (String arg : args) {
            Optional<Address> host = HostLookup.find(context, arg);
            // A host's own name comes before a service's short one.
            Optional<SwarmService> service = host.isPresent()
                    ? listing.lookup().byNameOrAddress(arg)
                    : listing.lookup().find(arg);
            if (service.isPresent()) {
                services.add(service.get().name());
            } else if (host.isPresent()) {
                hosts.add(host.get());
            } else {
                List<SwarmService> stack = listing.lookup().ofStack(arg);
                if (stack.isEmpty()) {
                    throw notFound(arg, listing.services(), knownHosts);
                }
                stack.forEach(member -> services.add(member.name()));
            }
        }
        return new TaskFilter(services, hosts);
    }

    private static UserError notFound(String arg, Collection<String> services, Collection<Address> hosts) {
        return new UserError("No service or host is named " + arg + ". Services: "
                + (services.isEmpty() ? "none" : String.join(", ", services)) + ". Hosts: "
                + hosts.stream().map(Address::toString).collect(Collectors.joining(", ")) + ".");
    }

    /** Returns the tasks that match this filter. */
    public List<TaskInfo> apply(List<TaskInfo> tasks) {
        return tasks.stream()
                .filter(task -> services.isEmpty() || services.contains(task.service()))
                .filter(task -> hosts.isEmpty()
                        || task.host().filter(host -> hosts.contains(host)).isPresent())
                .toList();
    }
}
