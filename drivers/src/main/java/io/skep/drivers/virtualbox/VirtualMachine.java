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
 * A machine of VirtualBox.
 *
 * @param facts what {@link VBoxCommands#facts} tells
 * @param marks what skep wrote on it when it was made; none on machines that are not skep's
 * @param access how one logs in to it, written last: a machine without it is not whole, and is made anew
 */
record VirtualMachine(Map<String, String> facts, Entries marks, Entries access) {

    static final String MARKS = "io.skep.host";
    static final String ACCESS = "io.skep.access";

    private static final String HOST_KEY = "host_key";
    private static final String LOGIN = "login";

    private static final Pattern FACT = Pattern.compile("\"?([^\"=]+)\"?=\"?(.*?)\"?");
    private static final Pattern MARK = Pattern.compile("Key: (\\S+), Value: (.*)");

    /** Reads what {@link VBoxCommands#facts} and {@link VBoxCommands#marks} told. */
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

    /** What is written on a machine when it is made. */
    static String marks(HostTag tag, String privateAddress, Entries settings) {
        return JsonEncoder.of(Entries.of(Map.of(
                "topology", Values.text(tag.owner().topology()),
                "lineage", Values.text(tag.owner().lineage()),
                "address", Values.text(tag.address().toString()),
                "name", Values.text(tag.name()),
                "private_address", Values.text(privateAddress),
                "settings", settings)));
    }

    /** What is written on a machine that is whole: the public halves of its own key and of the one that its system lets in. */
    static String access(String hostKey, String login) {
        return JsonEncoder.of(Entries.of(Map.of(HOST_KEY, Values.text(hostKey), LOGIN, Values.text(login))));
    }

    String id() {
        return fact("UUID");
    }

    /** {@code poweroff}, {@code running}, {@code paused}, {@code saved}, {@code aborted} and some that pass. */
    String state() {
        return fact("VMState");
    }

    boolean running() {
        return state().equals("running");
    }

    /** Whether it neither runs nor keeps what it did. */
    boolean off() {
        return state().equals("poweroff") || state().equals("aborted");
    }

    boolean saved() {
        return state().endsWith("saved");
    }

    /** Whether one can log in to it with the key that is here. */
    boolean lets(LoginKey key) {
        return key.exists() && access.get(LOGIN).equals(Values.text(key.ensure()));
    }

    /** Whether a file is in one of its drives. */
    boolean holds(Path medium) {
        return facts.containsValue(medium.toString());
    }

    boolean hasSnapshots() {
        return facts.containsKey("SnapshotName");
    }

    boolean whole() {
        return !access.equals(Entries.NONE);
    }

    /** The folder that VirtualBox keeps for the machine. */
    Path folder() {
        return Path.of(fact("CfgFile")).toAbsolutePath().resolveSibling("");
    }

    Path disk() {
        return folder().resolve("disk.vdi");
    }

    /** What its system sets itself up by. */
    Path seed() {
        return folder().resolve("seed.iso");
    }

    /** What its system says while it starts. */
    Path console() {
        return folder().resolve("console.log");
    }

    boolean belongsTo(Ownership owner) {
        return tag().filter(tag -> tag.owner().equals(owner)).isPresent();
    }

    /** Whose it is, where it bears the marks of a host. */
    Optional<HostTag> tag() {
        return Values.textOf(marks, "name")
                .map(name -> new HostTag(
                        new Ownership(mark("topology"), mark("lineage")), Address.parse(mark("address")), name));
    }

    /** Whose it seems to be, for people. */
    String whose() {
        return tag().map(tag -> "it belongs to " + tag.address() + " of topology \""
                        + tag.owner().topology() + "\" with lineage "
                        + tag.owner().lineage())
                .orElse("skep did not make it");
    }

    /** The port of this machine that leads to its SSH server. */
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
