package io.skep.drivers.virtualbox;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.vm.LocalVms;
import io.skep.drivers.vm.VmSettings;
import io.skep.plans.apply.Ownership;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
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
 * @param properties the properties that {@link VBoxCommands#showInfo} prints
 * @param metadata the metadata that skep set when it created the machine; empty if skep did not create it
 * @param access the machine's SSH keys. They are written last, so a machine without them is incomplete and is
 *     recreated.
 */
record VirtualMachine(Map<String, String> properties, Entries metadata, Entries access) {

    static final String METADATA = "io.skep.host";
    static final String ACCESS = "io.skep.access";

    private static final String HOST_KEY = "host_key";
    private static final String AUTHORIZED_KEY = "login";

    private static final Pattern PROPERTY_LINE = Pattern.compile("\"?([^\"=]+)\"?=\"?(.*?)\"?");
    private static final Pattern EXTRA_DATA_LINE = Pattern.compile("Key: (\\S+), Value: (.*)");

    private record Stored(Optional<String> privateAddress, Entries settings) {}

    private record Keys(Optional<String> hostKey) {}

    private static final SpecReader<Stored> STORED = SpecReader.of(Stored.class);
    private static final SpecReader<Keys> KEYS = SpecReader.of(Keys.class);

    /** Parses the output of {@link VBoxCommands#showInfo} and {@link VBoxCommands#listExtraData}. */
    static VirtualMachine parse(String showInfoOutput, String extraDataOutput) {
        Map<String, String> extraData = parsePairs(EXTRA_DATA_LINE, extraDataOutput);
        return new VirtualMachine(
                parsePairs(PROPERTY_LINE, showInfoOutput),
                entries(extraData.get(METADATA)),
                entries(extraData.get(ACCESS)));
    }

    private static Map<String, String> parsePairs(Pattern pattern, String lines) {
        return lines.lines()
                .map(pattern::matcher)
                .filter(Matcher::matches)
                .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2), (first, _) -> first));
    }

    private static Entries entries(@Nullable String json) {
        return json != null && JsonDecoder.decode(json) instanceof Entries entries ? entries : Entries.NONE;
    }

    /** Returns the metadata to set on a new machine, as JSON. */
    static String metadataJson(HostTag tag, String privateAddress, Entries settings) {
        return JsonEncoder.encode(LocalVms.StoredTag.encode(tag)
                .with("private_address", Values.text(privateAddress))
                .with("settings", settings));
    }

    /** Writes a new seed for the machine, which must be off. Returns the JSON to store under {@link #ACCESS}. */
    String writeSeed(HostTag tag, LoginKey key, VirtualBoxSettings settings, String address) {
        LocalVms.SeedKeys keys =
                LocalVms.writeSeed(seed(), tag, key, settings.vmSettings().networkConfig(address), settings.mounts());
        return JsonEncoder.encode(
                Values.textEntries(Map.of(HOST_KEY, keys.hostKey(), AUTHORIZED_KEY, keys.authorizedKey())));
    }

    String id() {
        return property("UUID");
    }

    /**
     * Returns the machine's state: {@code poweroff}, {@code running}, {@code paused}, {@code saved}, {@code aborted} or
     * a transient state.
     */
    String state() {
        return property("VMState");
    }

    boolean isRunning() {
        return state().equals("running");
    }

    /** Returns whether the machine is neither running nor holding a saved state. */
    boolean isOff() {
        return state().equals("poweroff") || state().equals("aborted");
    }

    boolean isSaved() {
        return state().endsWith("saved");
    }

    /** Returns whether the machine accepts the SSH key that is on this computer. */
    boolean acceptsKey(LoginKey key) {
        return Values.textOf(access, AUTHORIZED_KEY).filter(key::isOrWas).isPresent();
    }

    /** Returns whether a medium is attached to one of the machine's drives. */
    boolean isAttached(Path medium) {
        return properties.containsValue(medium.toString());
    }

    boolean hasSnapshots() {
        return properties.containsKey("SnapshotName");
    }

    boolean isComplete() {
        return !access.equals(Entries.NONE);
    }

    /** Returns the directory that VirtualBox keeps for the machine. */
    Path directory() {
        return Path.of(property("CfgFile")).toAbsolutePath().resolveSibling("");
    }

    Path disk() {
        return directory().resolve("disk.vdi");
    }

    /** Returns the path of the cloud-init seed. */
    Path seed() {
        return directory().resolve("seed.iso");
    }

    /** Returns the file that receives the machine's boot output. */
    Path consoleLog() {
        return directory().resolve("console.log");
    }

    boolean belongsTo(Ownership owner) {
        return tag().filter(tag -> tag.owner().equals(owner)).isPresent();
    }

    /** Returns the host tag, if the machine has skep's metadata. */
    Optional<HostTag> tag() {
        return LocalVms.StoredTag.decode(metadata);
    }

    /** Returns the local port that is forwarded to the machine's SSH server. */
    Optional<Integer> sshPort() {
        return properties.entrySet().stream()
                .filter(property -> property.getKey().startsWith("Forwarding("))
                .map(property -> property.getValue().split(",", -1))
                .filter(rule -> rule.length > 3 && rule[0].equals(VBoxCommands.SSH_RULE))
                .map(rule -> Integer.valueOf(rule[3]))
                .findFirst();
    }

    Optional<String> privateAddress() {
        return STORED.read(metadata).privateAddress();
    }

    boolean hasSizeOf(VmSettings size) {
        return property("cpus").equals(Long.toString(size.cpus()))
                && property("memory").equals(Long.toString(size.memoryMb()));
    }

    Found toFound(LoginKey key) {
        boolean reachable = isComplete() && isRunning() && sshPort().isPresent();
        Optional<Endpoint> endpoint = reachable
                ? Optional.of(LocalVms.endpoint(
                        sshPort().get(), key, KEYS.read(access).hostKey().orElseThrow()))
                : Optional.empty();
        return new Found(id(), reachable && acceptsKey(key), endpoint, privateAddress(), settings());
    }

    private Entries settings() {
        TreeMap<String, Value> settings =
                new TreeMap<>(STORED.read(metadata).settings().entries());
        settings.put("cpus", Values.number(Long.parseLong(property("cpus"))));
        settings.put("memory", Values.number(Long.parseLong(property("memory")) << 20));
        return new Entries(settings);
    }

    private String property(String name) {
        return properties.getOrDefault(name, "");
    }
}
