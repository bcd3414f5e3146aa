package io.skep.cli.takeover;

import io.skep.plans.core.state.State;
import io.skep.plans.provider.object.ObjectAddress;
import io.skep.plans.text.value.Value;
import io.skep.swarm.document.AdoptedResource;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the addresses of VMs in the objects of a swarm. They are adopted as text, which goes stale when a VM is replaced. Only the user
 * knows whether one stands for that VM, and a reference would restart the service whenever the VM is replaced.
 */
final class LiteralAddresses {

    private LiteralAddresses() {}

    /** Returns a line for each field that holds such an address. It quotes no value. */
    static List<String> in(List<AdoptedResource> objects, State state) {
        List<ObjectAddress> all = ObjectAddress.in(state);
        // An address of its own stays when the VM behind it is replaced.
        List<ObjectAddress> ofVms = all.stream()
                .filter(address -> address.isOfVm() && !address.isLoopback())
                .filter(address -> all.stream()
                        .noneMatch(other -> other.isFloating() && other.ip().equals(address.ip())))
                .toList();
        return objects.stream()
                .flatMap(object -> object.body().entries().entrySet().stream()
                        .flatMap(field -> find(object.address() + ": " + field.getKey(), field.getValue(), ofVms)))
                .distinct()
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

    /** Returns whether a text has an address, and not just a longer one that contains it. */
    private static boolean holds(String text, String ip) {
        String part = ip.contains(":") ? "[\\p{XDigit}:]" : "\\d";
        return text.contains(ip)
                && Pattern.compile("(?<!" + part + ")" + Pattern.quote(ip) + "(?!" + part + ")")
                        .matcher(text)
                        .find();
    }
}
