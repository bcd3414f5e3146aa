package io.skep.plans.provider.object;

import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * An IP address among the attributes of a provider's object.
 *
 * @param path the traversal that reads it, such as {@code .network_data[0].ip_address}
 * @param sensitive whether skep hides that attribute
 * @param extraction the expression, around {@code %s}, that takes the address from the attribute
 */
public record ObjectAddress(Address resource, String path, String ip, boolean sensitive, String extraction) {

    /** Guesses from a resource type's name whether it is a VM, because no provider's schema says so. */
    private static final Pattern VM_TYPE = Pattern.compile(
            "(?!.*(sql|_db_|_rds_|redis|database|_dns_)).*_(instance|server|droplet|machine|vm|qemu|lxc|container|device)"
                    + "(_v\\d+|_from_template)?|libvirt_domain");

    private static final Pattern IP =
            Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|\\p{XDigit}{1,4}(:\\p{XDigit}{0,4}){2,7}");
    /**
     * A static address as libvirt and Proxmox write it, such as {@code 10.0.0.5/24} or {@code
     * ip=10.0.0.5/24,gw=10.0.0.1}.
     */
    private static final String EMBEDDED = "^(?:ip=)?([0-9.]+)/[0-9]+(?:,.*)?$";

    /** The attributes whose addresses belong to something else, such as a gateway. */
    private static final Pattern OF_OTHERS = Pattern.compile(
            "(?i).*(gateway|\\bgw|dns|nameserver|mask|broadcast|mac_?addr|\\.mac\\b|connection|ports).*");

    private static final Pattern PRIVATE =
            Pattern.compile("(10|127|192\\.168|172\\.(1[6-9]|2\\d|3[01])|169\\.254)\\..*");

    /** The order in which to try addresses: IPv4 first, then public before private. */
    public static final Comparator<ObjectAddress> PREFERRED = Comparator.comparing(
                    (ObjectAddress found) -> found.ip.contains(":"))
            .thenComparingInt(found -> found.extraction.length())
            .thenComparing(found -> PRIVATE.matcher(found.ip).matches())
            .thenComparingInt(found -> found.path.length())
            .thenComparing(ObjectAddress::path);

    /** Returns the addresses of the current objects of a state, in the preferred order. */
    public static List<ObjectAddress> in(State state) {
        List<ObjectAddress> found = new ArrayList<>();
        state.resources().forEach((address, stored) -> {
            if (Kinds.isProviderResource(address.kind()) && !address.isDeposed()) {
                collect(address, "", ProviderObject.attributes(stored.outputs()), false, found);
            }
        });
        found.sort(PREFERRED);
        return found;
    }

    /** Returns whether an object is a VM that has this IP address or DNS name. */
    public static boolean isVmAt(String name, Address resource, Entries attributes) {
        if (!isVm(resource)) {
            return false;
        }
        List<ObjectAddress> found = new ArrayList<>();
        collect(resource, "", attributes, false, found);
        return IP.matcher(name).matches()
                ? found.stream().anyMatch(address -> address.ip.equals(name))
                : attributes.entries().values().stream()
                        .map(value -> value instanceof Value.Masked ? StoredSecret.content(value) : value)
                        .anyMatch(new Value.Text(name)::equals);
    }

    private static void collect(
            Address resource, String path, Value value, boolean sensitive, List<ObjectAddress> found) {
        switch (value) {
            case Value.Masked masked -> collect(resource, path, StoredSecret.content(masked), true, found);
            case Entries(var entries) ->
                entries.forEach(
                        (key, part) -> collect(resource, path + HclLiterals.access(key), part, sensitive, found));
            case Value.Items(var items) ->
                IntStream.range(0, items.size())
                        .forEach(index ->
                                collect(resource, path + "[" + index + "]", items.get(index), sensitive, found));
            case Value.Text(String text) -> {
                String ip = isVm(resource) ? text.replaceFirst(EMBEDDED, "$1") : text;
                if (IP.matcher(ip).matches()
                        && !ip.equals("0.0.0.0")
                        && !OF_OTHERS.matcher(path).matches()) {
                    found.add(new ObjectAddress(
                            resource,
                            path,
                            ip,
                            sensitive,
                            ip.equals(text) ? "%s" : "regex(\"" + EMBEDDED + "\", %s)[0]"));
                }
            }
            default -> {}
        }
    }

    /** Returns the VMs of a state, also those whose address it does not tell. */
    public static List<Address> vmsIn(State state) {
        return state.resources().keySet().stream()
                .filter(address -> !address.isDeposed() && isVm(address))
                .toList();
    }

    public static boolean isVm(Address resource) {
        return VM_TYPE.matcher(resource.kind()).matches();
    }

    public boolean isOfVm() {
        return isVm(resource);
    }

    /** Returns whether every machine has this address. A guest agent reports it with the others. */
    public boolean isLoopback() {
        return ip.startsWith("127.");
    }

    /** Returns whether this is a floating, elastic or reserved IP, which outlives a VM. */
    public boolean isFloating() {
        return resource.kind().matches(".*_(eip|floating_?ip|reserved_ip)(_v\\d+)?");
    }

    /** Returns the expression that reads the address, given the one for its object. */
    public String expression(String object) {
        return extraction.formatted(sensitive ? "nonsensitive(" + object + path + ")" : object + path);
    }
}
