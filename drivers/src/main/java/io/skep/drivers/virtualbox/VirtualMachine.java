package io.skep.drivers.virtualbox;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.vm.VmSettings;
import io.skep.plans.apply.Ownership;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.function.JsonDecoder;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the properties of a VirtualBox machine.
 *
 * @param facts the properties that {@link VBoxCommands#facts} prints
 * @param marks the metadata that skep set when it created the machine; empty if skep did not create it
 * @param access the machine's SSH keys. They are written last, so a machine without them is incomplete and is
 *     recreated.
 */
record VirtualMachine(Map<String, String> facts, Entries marks, Entries access) {

    static final String MARKS = "io.skep.host";
    static final String ACCESS = "io.skep.access";

    private static final String HOST_KEY = "host_key";
    private static final String LOGIN = "login";

    private static final Pattern FACT = Pattern.compile("\"?([^\"=]+)\"?=\"?(.*?)\"?");
    private static final Pattern MARK = Pattern.compile("Key: (\\S+), Value: (.*)");

    /** Parses the output of {@link VBoxCommands#facts} and {@link VBoxCommands#marks}. */
    static VirtualMachine read(String facts, String marks) {
        Map<String, String> written = pairs(MARK, marks);
        return new VirtualMachine(pairs(FACT, facts), entries(written.get(MARKS)), entries(written.get(ACCESS)));
    }

    private static Map<String, String> pairs(Pattern form, String lines) {
        return lines.lines()
                .map(form::matcher)
                .filter(Matcher::matches)
                .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2), (first, _) -> first));
    }

    private static Entries entries(@Nullable String json) {
        return json != null && JsonDecoder.value(json) instanceof Entries entries ? entries : Entries.NONE;
    }

    /** Returns the metadata to set on a new machine, as JSON. */
    static String marks(HostTag tag, String privateAddress, Entries settings) {
        return JsonEncoder.of(Entries.of(Map.of(
                "topology", Values.text(tag.owner().topology()),
                "lineage", Values.text(tag.owner().lineage()),
                "address", Values.text(tag.address().toString()),
                "name", Values.text(tag.name()),
                "private_address", Values.text(privateAddress),
                "settings", settings)));
    }

    /** Returns the JSON to set on a complete machine: its public host key and the authorized public key. */
    static String access(String hostKey, String login) {
        return JsonEncoder.of(Entries.of(Map.of(HOST_KEY, Values.text(hostKey), LOGIN, Values.text(login))));
    }

    String id() {
        return fact("UUID");
    }

    /**
     * Returns the machine's state: {@code poweroff}, {@code running}, {@code paused}, {@code saved}, {@code aborted} or
     * a transient state.
     */
    String state() {
        return fact("VMState");
    }

    boolean running() {
        return state().equals("running");
    }

    /** Returns whether the machine is neither running nor holding a saved state. */
    boolean off() {
        return state().equals("poweroff") || state().equals("aborted");
    }

    boolean saved() {
        return state().endsWith("saved");
    }

    /** Returns whether the machine accepts the SSH key that is on this computer. */
    boolean lets(LoginKey key) {
        return key.exists() && access.get(LOGIN).equals(Values.text(key.ensure()));
    }

    /** Returns whether a medium is attached to one of the machine's drives. */
    boolean holds(Path medium) {
        return facts.containsValue(medium.toString());
    }

    boolean hasSnapshots() {
        return facts.containsKey("SnapshotName");
    }

    boolean whole() {
        return !access.equals(Entries.NONE);
    }

    /** Returns the directory that VirtualBox keeps for the machine. */
    Path folder() {
        return Path.of(fact("CfgFile")).toAbsolutePath().resolveSibling("");
    }

    Path disk() {
        return folder().resolve("disk.vdi");
    }

    /** Returns the path of the cloud-init seed. */
    Path seed() {
        return folder().resolve("seed.iso");
    }

    /** Returns the file that receives the machine's boot output. */
    Path console() {
        return folder().resolve("console.log");
    }

    boolean belongsTo(Ownership owner) {
        return tag().filter(tag -> tag.owner().equals(owner)).isPresent();
    }

    /** Returns the host tag, if the machine has skep's metadata. */
    Optional<HostTag> tag() {
        return Values.textOf(marks, "name")
                .map(name -> new HostTag(
                        new Ownership(mark("topology"), mark("lineage")), Address.parse(mark("address")), name));
    }

    /** Describes the apparent owner, as a clause for an error message. */
    String whose() {
        return tag().map(tag -> "it belongs to " + tag.address() + " of topology \""
                        + tag.owner().topology() + "\" with lineage "
                        + tag.owner().lineage())
                .orElse("skep did not create it");
    }

    /** Returns the local port that is forwarded to the machine's SSH server. */
    Optional<Integer> sshPort() {
        return facts.entrySet().stream()
                .filter(fact -> fact.getKey().startsWith("Forwarding("))
                .map(fact -> fact.getValue().split(",", -1))
                .filter(rule -> rule.length > 3 && rule[0].equals(VBoxCommands.SSH))
                .map(rule -> Integer.valueOf(rule[3]))
                .findFirst();
    }

    Optional<String> privateAddress() {
        return Values.textOf(marks, "private_address");
    }

    boolean hasSizeOf(VmSettings size) {
        return fact("cpus").equals(Long.toString(size.cpus())) && fact("memory").equals(Long.toString(size.memory()));
    }

    Found found(LoginKey key) {
        boolean reachable = whole() && running() && sshPort().isPresent();
        Optional<Endpoint> endpoint = reachable
                ? Optional.of(new Endpoint(
                        "127.0.0.1",
                        sshPort().get(),
                        VmSettings.USER,
                        Optional.of(key.file().toAbsolutePath()),
                        new HostTrust.PublicKey(Values.textOf(access, HOST_KEY).orElseThrow())))
                : Optional.empty();
        return new Found(id(), reachable && lets(key), endpoint, privateAddress(), settings());
    }

    private Entries settings() {
        TreeMap<String, Value> settings =
                new TreeMap<>(Values.entriesOf(marks, "settings").entries());
        settings.put("cpus", Values.number(Long.parseLong(fact("cpus"))));
        settings.put("memory", Values.number(Long.parseLong(fact("memory")) << 20));
        return new Entries(settings);
    }

    private String fact(String name) {
        return facts.getOrDefault(name, "");
    }

    private String mark(String name) {
        return Values.textOf(marks, name).orElse("");
    }
}
