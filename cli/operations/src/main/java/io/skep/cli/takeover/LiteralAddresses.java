package io.skep.cli.takeover;

import io.skep.plans.core.state.State;
import io.skep.plans.provider.object.ObjectAddress;
import io.skep.plans.text.value.Value;
import io.skep.swarm.engineapi.document.AdoptedResource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the IP addresses of VMs in an adopted swarm's objects, such as {@code DB_HOST=10.0.0.5} in a service's
 * environment.
 *
 * <p>They are adopted as plain text, which goes stale when the VM is replaced. skep only reports them. It cannot know
 * whether an address stands for that VM, and a reference would restart the service whenever the VM is replaced.
 */
final class LiteralAddresses {

    private LiteralAddresses() {}

    /** Returns a line for each field that holds such an address. It quotes no value. */
    static List<String> in(List<AdoptedResource> objects, State state) {
        List<ObjectAddress> addresses = addressesLostWithTheirVms(state);
        Set<String> lines = new LinkedHashSet<>();
        for (AdoptedResource object : objects) {
            object.body()
                    .entries()
                    .forEach((field, value) -> find(object.address() + ": " + field, value, addresses)
                            .forEach(lines::add));
        }
        return List.copyOf(lines);
    }

    /** Leaves out floating IPs, which stay when the VM behind them is replaced. */
    private static List<ObjectAddress> addressesLostWithTheirVms(State state) {
        List<ObjectAddress> all = ObjectAddress.in(state);
        Set<String> floating = all.stream()
                .filter(ObjectAddress::isFloating)
                .map(ObjectAddress::ip)
                .collect(Collectors.toSet());
        return all.stream()
                .filter(address -> address.isOfVm() && !address.isLoopback() && !floating.contains(address.ip()))
                .toList();
    }

    private static Stream<String> find(String path, Value value, List<ObjectAddress> addresses) {
        return switch (value) {
            case Value.Entries(var entries) ->
                entries.entrySet().stream()
                        .flatMap(entry -> find(path + "." + entry.getKey(), entry.getValue(), addresses));
            case Value.Items(var items) -> items.stream().flatMap(item -> find(path, item, addresses));
            case Value.Unique(var members) ->
                members.stream().flatMap(member -> find(path, new Value.Text(member), addresses));
            case Value.Text(String text) ->
                addresses.stream()
                        .filter(address -> holds(text, address.ip()))
                        .map(ObjectAddress::ip)
                        .distinct()
                        .map(ip -> path + " has the value of " + preferredExpression(ip, addresses));
            default -> Stream.empty();
        };
    }

    private static String preferredExpression(String ip, List<ObjectAddress> addresses) {
        ObjectAddress first = addresses.stream()
                .filter(address -> address.ip().equals(ip))
                .findFirst()
                .orElseThrow();
        return first.expression(first.resource().toString());
    }

    /** Returns whether a text contains the whole address. {@code 10.0.0.50} does not count for {@code 10.0.0.5}. */
    private static boolean holds(String text, String ip) {
        String part = ip.contains(":") ? "[\\p{XDigit}:]" : "\\d";
        return text.contains(ip)
                && Pattern.compile("(?<!" + part + ")" + Pattern.quote(ip) + "(?!" + part + ")")
                        .matcher(text)
                        .find();
    }
}
