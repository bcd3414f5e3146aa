package io.skep.drivers.simulated;

import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.replacing;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.drivers.CloudIdSource;
import io.skep.drivers.Driver;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.support.SimulatedIds;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.CloudId;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Creates simulated hosts, which are stored in skep's data directory. Their endpoints can only reach the simulation,
 * because no real SSH server has such a host key.
 */
public final class SimulatedDriver implements Driver, PowerControl {

    /** The prefix of a simulated host key. The machine's number follows it. */
    public static final String HOST_KEY_PREFIX = "simulated ";

    private static final String DEFAULT_IMAGE = "debian-12";
    private static final Set<String> IMAGES = Set.of("debian-12", "debian-13", "ubuntu-24.04");
    private static final Set<String> FAULT_NAMES =
            Set.of("conflict", "cut", "disk", "fail", "gone", "late", "leader", "lose", "reboot", "seed", "skew");
    private static final Schema SCHEMA = Schema.of(
            replacing("image", TEXT, "The operating system: debian-12, debian-13 or ubuntu-24.04."),
            optional("boot", new Type.Duration(), "How long the host takes to boot. Default: 0s."),
            optional(
                    "faults",
                    new Type.MapOf(new Type.Number(false), false),
                    "Faults to inject, each with a rate from 0 to 1: fail, lose, late, cut, disk, reboot, gone, skew, conflict, leader; and their seed."));

    private record Settings(@Default(DEFAULT_IMAGE) String image, Duration boot, Entries faults) {}

    private static final SpecReader<Settings> READER = SpecReader.of(Settings.class, SCHEMA);

    private final SimulatedIds simulatedIds;

    /** Creates the driver. It finds the cloud that a host stands in for by passing its name to {@code drivers}. */
    public SimulatedDriver(Function<String, Driver> drivers) {
        this.simulatedIds = new SimulatedIds(drivers);
    }

    @Override
    public String name() {
        return "simulated";
    }

    @Override
    public Schema settings() {
        return SCHEMA;
    }

    @Override
    public Entries defaults(Entries settings) {
        return Entries.NONE.with("image", Values.text(DEFAULT_IMAGE)).with("boot", Values.text("0s"));
    }

    @Override
    public List<String> problems(Entries settings) {
        List<String> problems = new ArrayList<>();
        Settings given = READER.readKnownParts(settings);
        Optional.of(given.image())
                .filter(image -> !IMAGES.contains(image))
                .ifPresent(image -> problems.add("Unknown image \"" + image + "\". Valid images: "
                        + String.join(", ", new TreeSet<>(IMAGES)) + "."));
        for (String fault : given.faults().entries().keySet()) {
            if (!FAULT_NAMES.contains(fault)) {
                problems.add("Unknown fault \"" + fault + "\". Valid faults: "
                        + String.join(", ", new TreeSet<>(FAULT_NAMES)) + ".");
            }
        }
        return problems;
    }

    @Override
    public Map<CloudId, CloudIdSource> cloudIds(Entries settings, String hostName) {
        Map<CloudId, CloudIdSource> ids = new HashMap<>();
        for (CloudId id : CloudId.values()) {
            ids.put(
                    id,
                    SimulatedIds.SHARED.contains(id)
                            ? CloudIdSource.fixed(simulatedIds.of(id, settings, 0))
                            : CloudIdSource.NEW);
        }
        return ids;
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<SimulatedMachine> machine =
                SimulatedMachines.requireOpen(site.dataDirectory()).findByName(tag);
        machine.ifPresent(existing -> rejectForeign(existing, tag));
        return machine.map(existing -> toFound(site, existing));
    }

    @Override
    public List<Tagged> listHosts(Site site) {
        return SimulatedMachines.findOpen(site.dataDirectory()).stream()
                .flatMap(machines -> machines.all().stream())
                .filter(machine ->
                        machine.tag().owner().topology().equals(site.owner().topology()))
                .map(machine -> new Tagged(machine.tag(), toFound(site, machine)))
                .toList();
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        find(site, tag);
        // A machine that needs no SSH key stays keyless, or everyone who shares its topology would suddenly need a copy
        // of the key file. A machine whose key was rotated keeps its keys too, because only a login changes them.
        String keys = SimulatedMachines.requireOpen(site.dataDirectory())
                .existing(tag)
                .filter(machine -> machine.authorizedKey().isEmpty()
                        || !loginKey(site).retiredLines().isEmpty())
                .map(SimulatedMachine::authorizedKey)
                .orElseGet(loginKey(site)::ensure);
        Settings settings = READER.readKnownParts(site.settings());
        return toFound(
                site,
                SimulatedMachines.requireOpen(site.dataDirectory())
                        .create(tag, settings.image(), encodeFaults(settings.faults()), settings.boot(), keys));
    }

    /** Encodes the {@code faults} setting in the format that a simulated machine stores. */
    public static String encodeFaults(Entries rates) {
        return rates.entries().entrySet().stream()
                .map(entry -> entry.getKey() + "=" + ValuePrinter.print(entry.getValue()))
                .collect(Collectors.joining(","));
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<SimulatedMachine> machine =
                SimulatedMachines.requireOpen(site.dataDirectory()).findByName(tag);
        if (machine.filter(existing -> existing.tag().equals(tag)).isPresent()) {
            SimulatedMachines.requireOpen(site.dataDirectory()).remove(tag);
        }
    }

    @Override
    public Set<Power> supportedPowerStates(Entries settings) {
        return Set.of(Power.OFF, Power.KILLED, Power.ON);
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        SimulatedMachines.requireOpen(site.dataDirectory()).setPower(tag, desired);
    }

    private static void rejectForeign(SimulatedMachine machine, HostTag tag) {
        if (!machine.tag().equals(tag)) {
            throw new ForeignHost("A simulated machine for " + tag.name() + " already exists, and it belongs to "
                    + machine.tag().address() + " of topology "
                    + machine.tag().owner().topology() + " (lineage "
                    + machine.tag().owner().lineage() + "). Rename one of the hosts.");
        }
    }

    private static LoginKey loginKey(Site site) {
        return new LoginKey(site, "simulated");
    }

    private Found toFound(Site site, SimulatedMachine machine) {
        Optional<Path> key = Optional.of(loginKey(site).file().toAbsolutePath())
                .filter(_ -> !machine.authorizedKey().isEmpty());
        Endpoint endpoint = new Endpoint(
                machine.address(), 22, "root", key, new HostTrust.PublicKey(HOST_KEY_PREFIX + machine.number()));
        Entries settings = machine.image().equals(DEFAULT_IMAGE)
                ? Entries.NONE
                : Entries.NONE.with("image", Values.text(machine.image()));
        Found host = new Found(
                "simulated-" + machine.number(),
                !machine.isOff() && (key.isEmpty() || loginKey(site).exists()),
                Optional.of(endpoint).filter(_ -> !machine.isOff()),
                Optional.empty(),
                settings);
        for (CloudId id : CloudId.values()) {
            host = host.with(id, simulatedIds.of(id, site.settings(), machine.number()));
        }
        return host;
    }
}
