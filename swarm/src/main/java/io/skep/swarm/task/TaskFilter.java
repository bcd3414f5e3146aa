package io.skep.swarm.task;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.manager.HostLookup;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Which tasks somebody means who names services and hosts: those of the services, on the hosts; where no service or no host is named, of
 * all and on all.
 */
public record TaskFilter(SortedSet<String> services, SortedSet<Address> hosts) {
    public TaskFilter {
        services = Collections.unmodifiableSortedSet(new TreeSet<>(services));
        hosts = Collections.unmodifiableSortedSet(new TreeSet<>(hosts));
    }

    /** Understands what was typed: a name or an address, {@code web}, {@code service.web}, {@code host.worker["delta"]}. */
    public static TaskFilter of(TaskListing survey, ReadContext window, Collection<String> words) {
        SortedSet<String> services = new TreeSet<>();
        SortedSet<Address> hosts = new TreeSet<>();
        Collection<Address> known = window.outputs("host").keySet();
        for (String word : words) {
            Optional<String> service = service(survey.services(), word);
            if (service.isPresent()) {
                services.add(service.get());
            } else {
                hosts.add(HostLookup.among(known, word).orElseThrow(() -> neither(word, survey.services(), known)));
            }
        }
        return new TaskFilter(services, hosts);
    }

    /** The service that is meant: by its name in the swarm, else by its address. */
    public static Optional<String> service(Collection<String> services, String word) {
        if (services.contains(word)) {
            return Optional.of(word);
        }
        return word.contains("service.")
                ? Optional.of(ObjectNames.docker(Address.parse(word))).filter(services::contains)
                : Optional.empty();
    }

    private static UserError neither(String word, Collection<String> services, Collection<Address> hosts) {
        return new UserError("No service and no host is called " + word + ". Services: "
                + (services.isEmpty() ? "none" : String.join(", ", services)) + ". Hosts: "
                + hosts.stream().map(Address::toString).collect(Collectors.joining(", ")) + ".");
    }

    /** Those of the tasks that are meant. */
    public List<TaskInfo> among(List<TaskInfo> tasks) {
        return tasks.stream()
                .filter(task -> services.isEmpty() || services.contains(task.service()))
                .filter(task -> hosts.isEmpty()
                        || task.host().filter(host -> hosts.contains(host)).isPresent())
                .toList();
    }
}
