package io.skep.cli.takeover;

import io.skep.drivers.generic.inventory.HostBlockLabels;
import io.skep.plans.core.state.State;
import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.provider.object.ObjectAddress;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the {@code host} blocks for the nodes of a swarm that is taken over from Terraform.
 *
 * <p>If every instance of a block of VMs is a node, they share one host block. The VMs' {@code count} or {@code
 * for_each} then goes on deciding the size of the swarm:
 *
 * <pre>{@code
 * host "worker" {
 *   count = length(hcloud_server.worker)
 *   driver "provider" {
 *     resource = hcloud_server.worker[count.index]
 *     address  = hcloud_server.worker[count.index].ipv4_address
 *   }
 * }
 * }</pre>
 *
 * <p>Every other node gets a block of its own. Not thread-safe.
 */
public final class VmHostBlocks {

    /** The types that make up a machine together with the instance that they name in this attribute. */
    private static final Map<String, String> PARTS =
            Map.of("linode_instance_disk", "linode_id", "linode_instance_config", "linode_id");

    private final State state;
    private final HostLogin login;
    private final List<ObjectAddress> found;
    private final Map<String, String> blocks = new TreeMap<>();
    private final Set<String> names = new HashSet<>();
    private final SortedMap<Address, NodeMatch> hosts = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private final Optional<JumpVm> jump;

    /** The VM that has the address of the jump host, and the host that stands for it. */
    public record JumpVm(Address host, Address vm) {}

    public VmHostBlocks(List<NodeMatch> matches, State state, HostLogin login) {
        this.state = state;
        this.login = login;
        this.found = ObjectAddress.in(state);
        this.jump = login.jump().flatMap(address -> addJumpHost(address, matches));
        Map<String, List<NodeMatch>> byVmBlock = matches.stream()
                .filter(match ->
                        match.resource().isPresent() && !match.resource().equals(jump.map(JumpVm::vm)))
                .collect(Collectors.groupingBy(match -> blockOf(vm(match)), TreeMap::new, Collectors.toList()));
        byVmBlock.forEach(this::addGroup);
        matches.stream().filter(match -> match.resource().isEmpty()).forEach(this::addGeneric);
    }

    private void addGroup(String vmBlock, List<NodeMatch> group) {
        if (addRepeated(vmBlock, group)) {
            return;
        }
        group.forEach(this::addSingle);
        boolean hasInstanceKeys = !vm(group.getFirst()).toString().equals(vmBlock);
        if (hasInstanceKeys) {
            notes.add("Each node of " + vmBlock + " has a host block of its own. A further VM joins the"
                    + " swarm only if you write one for it.");
        }
    }

    private void addGeneric(NodeMatch match) {
        String label = HostBlockLabels.unique(match.node().hostname(), blocks);
        blocks.put(label, HostLogin.genericHost(label, match.addresses().getFirst(), loginText()));
        hosts.put(Address.of(Kinds.HOST, label), match);
    }

    /** Returns the reference to an address, with an expression such as {@code each.key} in place of one key. */
    private static String referenceWithKey(Address address, String key, String expression) {
        return reference(address.levels().stream()
                .map(level -> level.key().equals(Optional.of(key)) ? level.keyed(Optional.of(expression)) : level)
                .toList());
    }

    /** Returns the formatted blocks, without their engines and nodes. */
    public String text() {
        return GeneratedFiles.format(SwarmFiles.HOSTS, String.join("\n", blocks.values()));
    }

    public SortedMap<Address, NodeMatch> hosts() {
        return hosts;
    }

    public Optional<JumpVm> jump() {
        return jump;
    }

    /** Returns what the user must add before a VM is replaced. */
    public List<String> notes() {
        return notes;
    }

    /** A jump host that is a node cannot share a block with the nodes that refer to it. */
    private Optional<JumpVm> addJumpHost(String ip, List<NodeMatch> matches) {
        List<ObjectAddress> addresses = found.stream()
                .filter(address -> address.isOfVm() && address.ip().equals(ip))
                .toList();
        if (addresses.stream().map(ObjectAddress::resource).distinct().count() != 1) {
            return Optional.empty();
        }
        Address vm = addresses.getFirst().resource();
        Address host = Address.of(Kinds.HOST, HostBlockLabels.unique(vm.dashedName(), blocks));
        Function<Address, String> reference = address -> reference(address.levels());
        Optional<NodeMatch> node = matches.stream()
                .filter(match -> match.resource().equals(Optional.of(vm)))
                .findFirst()
                .map(match -> new NodeMatch(match.node(), List.of(ip), match.resource()));
        node.ifPresent(match -> add(host, match));
        String settings = node.map(match -> settings(match, reference).getFirst())
                .orElseGet(() -> resourceSettings(vm, reference) + "address = "
                        + addresses.getFirst().expression(reference.apply(vm)) + "\n");
        blocks.put(host.name(), hostBlock(host.name(), "", settings + login.directText()));
        return Optional.of(new JumpVm(host, vm));
    }

    private String loginText() {
        return jump.map(via -> login.directText() + "\njump {\nhost = " + via.host() + "\n}\n")
                .orElseGet(login::text);
    }

    private static Address vm(NodeMatch match) {
        return match.resource().orElseThrow();
    }

    private static String blockOf(Address address) {
        return reference(address.levels().stream().map(Address::block).toList());
    }

    private static String reference(List<Address> levels) {
        return levels.stream().map(Address::reference).collect(Collectors.joining("."));
    }

    /**
     * Adds one host block for the whole group, and returns true. That is possible if the group has every instance of
     * its block of VMs, and the same settings fit them all.
     */
    private boolean addRepeated(String block, List<NodeMatch> group) {
        List<Address> levels = vm(group.getFirst()).levels();
        List<Address> keyed =
                levels.stream().filter(level -> level.key().isPresent()).toList();
        long instances = state.resources().keySet().stream()
                .filter(address -> blockOf(address).equals(block))
                .count();
        if (keyed.size() != 1 || instances != group.size()) {
            return false;
        }
        int depth = levels.indexOf(keyed.getFirst());
        boolean counted = !keyed.getFirst().key().orElseThrow().startsWith("\"");
        Function<NodeMatch, String> keyOf =
                match -> vm(match).levels().get(depth).key().orElseThrow();
        String key = counted ? "count.index" : "each.key";
        Function<NodeMatch, List<String>> possibleSettings =
                match -> settings(match, address -> referenceWithKey(address, keyOf.apply(match), key));
        List<String> commonSettings = new ArrayList<>(possibleSettings.apply(group.getFirst()));
        group.forEach(match -> commonSettings.retainAll(possibleSettings.apply(match)));
        if (commonSettings.isEmpty()) {
            return false;
        }
        String label = HostBlockLabels.unique(
                levels.stream()
                        .map(Address::name)
                        .filter(name -> levels.size() == 1 || !name.equals("this"))
                        .collect(Collectors.joining("-")),
                blocks);
        String all = reference(
                levels.subList(0, depth + 1).stream().map(Address::block).toList());
        group.forEach(match -> add(Address.of(Kinds.HOST, label).keyed(Optional.of(keyOf.apply(match))), match));
        // A host is named by its key alone, which another block may have too.
        boolean clashes = !counted && !group.stream().map(keyOf).map(names::add).reduce(true, Boolean::logicalAnd);
        blocks.put(
                label,
                hostBlock(
                        label,
                        (counted ? "count = length(" + all + ")\n" : "for_each = toset(keys(" + all + "))\n")
                                + (clashes ? "name = \"" + label + "-${each.key}\"\n" : "") + "\n",
                        commonSettings.getFirst() + loginText()));
        return true;
    }

    private void addSingle(NodeMatch match) {
        String label = HostBlockLabels.unique(vm(match).dashedName(), blocks);
        add(Address.of(Kinds.HOST, label), match);
        blocks.put(
                label,
                hostBlock(
                        label,
                        "",
                        settings(match, address -> reference(address.levels())).getFirst() + loginText()));
    }

    private void add(Address host, NodeMatch match) {
        hosts.put(host, match);
        if (attributesWith(match, match.addresses()).isEmpty()) {
            notes.add(host + " has a fixed address, because no attribute of " + vm(match) + " holds it.");
        }
        found.stream()
                .filter(address -> address.isFloating() && match.addresses().contains(address.ip()))
                .findFirst()
                .ifPresent(address -> notes.add("A successor of " + vm(match)
                        + " starts with another address than the one it keeps. Set the address of " + host + " to "
                        + address.expression(address.resource().reference()) + "."));
        if (advertisesOther(match, match.addresses().getFirst())
                && attributesWith(match, List.of(match.node().address())).isEmpty()) {
            notes.add(host + " is in the swarm as " + match.node().address() + ", which no attribute of " + vm(match)
                    + " holds. Set its private_address.");
        }
    }

    private static String hostBlock(String label, String repetition, String settings) {
        return "host " + ValuePrinter.quote(label) + " {\n" + repetition + "driver \"provider\" {\n" + settings
                + "}\n}\n";
    }

    /** Returns each way to write the settings that tie a host to its VM, the preferred one first. */
    private List<String> settings(NodeMatch match, Function<Address, String> reference) {
        String vm = reference.apply(vm(match));
        String resource = resourceSettings(vm(match), reference);
        Optional<String> internal = attributesWith(match, List.of(match.node().address())).stream()
                .findFirst()
                .map(address -> "private_address = " + address.expression(vm) + "\n");
        BiFunction<String, String, String> text = (address, ip) -> resource + "address = " + address + "\n"
                + internal.filter(_ -> advertisesOther(match, ip)).orElse("");
        List<ObjectAddress> addresses = attributesWith(match, match.addresses());
        return addresses.isEmpty()
                ? List.of(text.apply(
                        HclLiterals.string(match.addresses().getFirst()),
                        match.addresses().getFirst()))
                : addresses.stream()
                        .map(address -> text.apply(address.expression(vm), address.ip()))
                        .toList();
    }

    private String resourceSettings(Address vm, Function<Address, String> reference) {
        List<String> parts = partsOf(vm).map(reference).toList();
        return "resource = " + reference.apply(vm) + "\n"
                + (parts.isEmpty() ? "" : "parts = [" + String.join(", ", parts) + "]\n");
    }

    private static boolean advertisesOther(NodeMatch match, String address) {
        return !match.node().address().isEmpty() && !match.node().address().equals(address);
    }

    private List<ObjectAddress> attributesWith(NodeMatch match, List<String> addresses) {
        return found.stream()
                .filter(address -> address.resource().equals(vm(match)) && addresses.contains(address.ip()))
                .toList();
    }

    private Stream<Address> partsOf(Address vm) {
        return state.resources().keySet().stream()
                .filter(address -> !address.isDeposed()
                        && PARTS.containsKey(address.kind())
                        && attribute(address, Objects.requireNonNull(PARTS.get(address.kind())))
                                .equals(attribute(vm, "id")));
    }

    private Optional<Value.Text> attribute(Address resource, String name) {
        return state.resource(resource)
                .flatMap(stored -> ProviderObject.in(stored.outputs()))
                .flatMap(object -> Conversions.toText(ValueSchema.part(object.value(), name)));
    }
}
