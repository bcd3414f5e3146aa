package io.skep.cli.view.message;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.provision.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Groups messages that differ only in the host that they are about, so that text output prints them once. A message is
 * about the first host that it mentions, by name or by the address of the host, its engine or its node.
 */
public final class HostMessages {
    private static final int MAX_LISTED_HOSTS = 10;
    private static final String INSTANCE = "[\\w-]++(?:\\[(?:\"[^\"\\\\]*+\"|\\d++)])?";

    /** Matches the address of a host, an engine or a node as group 1, or else any word, which may be a host's name. */
    private static final Pattern ADDRESS_OR_WORD = Pattern.compile(
            "((?:module\\." + INSTANCE + "\\.)*+(?:host|engine|node)\\." + INSTANCE + ")|[\\w-]++(?:\\.[\\w-]++)*+");

    private final Set<String> names;

    private HostMessages(Set<String> names) {
        this.names = names;
    }

    /** Recognizes the names of the hosts among the given resources. */
    public static HostMessages forResources(Collection<Address> resources) {
        return new HostMessages(resources.stream()
                .filter(address -> address.is(Kinds.HOST))
                .map(Address::label)
                .collect(Collectors.toSet()));
    }

    /** Recognizes the names of the plan's hosts. */
    public static HostMessages forPlan(Plan plan) {
        return forResources(plan.changes().stream().map(Change::address).toList());
    }

    /** Recognizes the names of the hosts that the problems are about. */
    public static HostMessages forProblems(List<Problem> problems) {
        return forProblems(problems, List.of());
    }

    /** Recognizes the names of these hosts, and of the hosts that the problems are about. */
    public static HostMessages forProblems(List<Problem> problems, Collection<Address> hosts) {
        return new HostMessages(Stream.concat(
                        problems.stream().map(Problem::host), hosts.stream().map(Address::label))
                .collect(Collectors.toSet()));
    }

    /** The first of several equivalent messages, and the hosts that the others are about. */
    public record HostGroup<T>(T first, List<String> otherHosts) {
        /** Returns the separator and a sentence that lists the other hosts, or an empty string if there are none. */
        public String otherHostsAfter(String separator) {
            if (otherHosts.isEmpty()) {
                return "";
            }
            return separator + "The same applies to " + Wording.list(otherHosts, MAX_LISTED_HOSTS) + ".";
        }
    }

    /** Groups the warnings. Every error stays in a group of its own. */
    public List<HostGroup<Diagnostic>> groupWarnings(List<Diagnostic> diagnostics) {
        return group(
                diagnostics,
                // An empty text mentions no host, so an error is never grouped.
                each -> each.isError()
                        ? ""
                        : each.summary() + "\n" + each.detail() + "\n" + each.hint() + each.subject() + each.values());
    }

    /** Returns the groups in the order of their first messages. A message that mentions no host is never grouped. */
    public <T> List<HostGroup<T>> group(List<T> messages, Function<T, String> toText) {
        // Each group is its first message and the set of its hosts. hostsByTemplate holds the same sets, so a later
        // message joins a group by adding its host to the set.
        List<Map.Entry<T, Set<String>>> groups = new ArrayList<>();
        Map<String, Set<String>> hostsByTemplate = new HashMap<>();
        for (T message : messages) {
            String text = toText.apply(message);
            Optional<String> host = ADDRESS_OR_WORD
                    .matcher(text)
                    .results()
                    .flatMap(match -> mentionedHost(match).stream())
                    .findFirst();
            Set<String> hosts = host.map(
                            name -> hostsByTemplate.computeIfAbsent(template(text, name), _ -> new LinkedHashSet<>()))
                    .orElseGet(LinkedHashSet::new);
            if (hosts.isEmpty()) {
                groups.add(Map.entry(message, hosts));
                host.ifPresent(hosts::add);
            } else if (!hosts.add(host.orElseThrow())) {
                // The group already has a host with this label. Two hosts can share a label, so give the message a
                // group of its own. Otherwise one of the two would be hidden.
                groups.add(Map.entry(message, Set.of()));
            }
        }
        return groups.stream()
                .map(each -> new HostGroup<>(
                        each.getKey(), each.getValue().stream().skip(1).toList()))
                .toList();
    }

    private Optional<String> mentionedHost(MatchResult match) {
        return match.group(1) != null
                ? Optional.of(Address.parse(match.group()).label())
                : Optional.of(match.group()).filter(names::contains);
    }

    /**
     * Replaces each mention of the host with a placeholder. The placeholder for an address includes its kind, so that a
     * message about an engine is not grouped with one about a node.
     */
    private String template(String text, String host) {
        return ADDRESS_OR_WORD.matcher(text).replaceAll(match -> {
            if (mentionedHost(match).filter(host::equals).isEmpty()) {
                return Matcher.quoteReplacement(match.group());
            }
            return match.group(1) == null
                    ? "\0"
                    : "\0" + Address.parse(match.group()).kind();
        });
    }
}
