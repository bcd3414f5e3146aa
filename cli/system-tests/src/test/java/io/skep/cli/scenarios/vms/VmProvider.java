package io.skep.cli.scenarios.vms;

import io.skep.cli.simulated.SimulatedWorld;
import io.skep.drivers.HostTag;
import io.skep.drivers.simulated.SimulatedDriver;
import io.skep.drivers.simulated.SimulatedMachine;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.Ownership;
import io.skep.plans.provider.protocol.ProviderClient;
import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.ProviderSchema.TypeSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Shape;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A provider whose {@code fake_vm} is a machine of the simulated fleet, whose {@code local_sensitive_file} is a file with an absolute name, and whose other types are nothing. A new image
 * replaces a VM, and an update leaves its address unknown until it is applied. A successor has its predecessor's ID, and a note that starts with {@code id-} changes the ID instead of the address.
 *
 * @param beforeChange is told of each change to a VM or a record, such as {@code update alpha}, before it is made
 */
record VmProvider(SimulatedWorld world, Consumer<String> beforeChange)
        implements Providers, ProviderSchema, ProviderClient {

    private static final ValueSchema SET = ValueSchema.of(Shape.STRING).with(Trait.OPTIONAL);
    private static final ValueSchema COMPUTED = ValueSchema.of(Shape.STRING).with(Trait.COMPUTED);
    private static final ValueSchema NAMED = ValueSchema.object(Map.of("name", SET, "note", SET, "id", COMPUTED));
    private static final Map<String, ValueSchema> TYPES = Map.of(
            "fake_image", NAMED,
            "fake_record", NAMED,
            "local_file", NAMED,
            "local_sensitive_file",
                    ValueSchema.object(Map.of("name", SET, "filename", SET, "content", SET, "id", COMPUTED)),
            "docker_config", NAMED,
            "fake_eip", NAMED,
            "fake_eip_association", NAMED,
            "fake_volume_attachment", NAMED,
            "fake_vm",
                    ValueSchema.object(Map.of(
                            "name",
                            SET,
                            "image",
                            SET,
                            "memory",
                            SET,
                            "note",
                            SET,
                            "user_data",
                            SET,
                            "id",
                            COMPUTED,
                            "ip",
                            COMPUTED,
                            "host_key",
                            COMPUTED)));

    @Override
    public ProviderSchema schema(String source, String constraint) {
        return this;
    }

    @Override
    public ProviderClient connect(String source, Value config) {
        return this;
    }

    @Override
    public boolean canStoreSecrets() {
        return true;
    }

    @Override
    public String version() {
        return "1.0.0";
    }

    @Override
    public ValueSchema configuration() {
        return ValueSchema.object(Map.of());
    }

    @Override
    public SortedSet<String> typeNames(boolean data) {
        return new TreeSet<>(data ? Set.of("fake_record") : TYPES.keySet());
    }

    @Override
    public Optional<TypeSchema> type(String name, boolean data) {
        return Optional.ofNullable(TYPES.get(name))
                .filter(_ -> typeNames(data).contains(name))
                .map(block -> new TypeSchema(name, 0, block.with(Trait.NESTED)));
    }

    @Override
    public Reply configure(Value config) {
        return Reply.of(config);
    }

    @Override
    public Reply validate(TypeSchema type, boolean data, Value config) {
        return Reply.of(config);
    }

    @Override
    public Reply move(
            TypeSchema type,
            String source,
            String sourceType,
            long schemaVersion,
            Value stored,
            String privateData,
            Value identity) {
        return Reply.of(stored);
    }

    @Override
    public Reply upgrade(TypeSchema type, long schemaVersion, Value stored) {
        return Reply.of(stored);
    }

    @Override
    public Reply read(TypeSchema type, Value object, String privateData, Value identity) {
        if (isFile(type)) {
            return Reply.of(Files.exists(fileOf(object)) ? object : Value.NOTHING);
        }
        return Reply.of(
                isVm(type)
                        ? machine(nameOf(object))
                                .<Value>map(found -> describe((Entries) object, found))
                                .orElse(Value.NOTHING)
                        : object);
    }

    @Override
    public Reply readData(TypeSchema type, Value config) {
        return Reply.of(((Entries) config).with("id", Values.text(nameOf(config))));
    }

    @Override
    public Reply importObject(TypeSchema type, String id) {
        return Reply.of(Values.textEntries(Map.of("id", id, "name", id, "image", "one", "memory", "1", "note", "a"))
                .overlaidWith(Entries.of(Map.of("user_data", Value.NOTHING))));
    }

    @Override
    public Reply plan(TypeSchema type, Value prior, Value proposed, Value config, String privateData, Value identity) {
        if (!(proposed instanceof Entries planned) || proposed.equals(prior)) {
            return Reply.of(proposed);
        }
        List<String> unknown = prior instanceof Entries
                ? List.of(idSuffix(planned).isEmpty() ? "ip" : "id")
                : List.of("id", "ip", "host_key");
        for (String name : unknown) {
            planned = type.block().attributes().containsKey(name) ? planned.with(name, OpaqueValues.UNKNOWN) : planned;
        }
        List<List<String>> replacing = isFile(type)
                ? List.of(List.of("name"), List.of("filename"), List.of("content"))
                : List.of(List.of(isVm(type) ? "image" : "name"));
        return new Reply(planned, "", replacing, false, List.of(), List.of());
    }

    @Override
    public Reply apply(ApplyContext context, TypeSchema type, Value prior, Reply planned, Value config)
            throws RemoteException, InterruptedException {
        if (isFile(type)) {
            write(prior, planned.value());
        }
        if (!(planned.value() instanceof Entries object)) {
            announce(type, "destroy " + nameOf(prior));
            if (isVm(type)) {
                world.machines().remove(machine(nameOf(prior)).orElseThrow().tag());
            }
            return Reply.of(Value.NOTHING);
        }
        String name = nameOf(object);
        Entries applied = object.with("id", Values.text(name + idSuffix(object)));
        announce(type, (prior instanceof Entries ? "update " : "create ") + name);
        if (!isVm(type)) {
            return Reply.of(applied);
        }
        HostTag tag = new HostTag(new Ownership("elsewhere", "none"), Address.of("host", name), name);
        return Reply.of(describe(applied, world.machines().create(tag, "debian-12", "", Duration.ZERO, "")));
    }

    @Override
    public boolean isResponsive() {
        return true;
    }

    private void announce(TypeSchema type, String change) {
        if (!type.name().equals("fake_image")) {
            beforeChange.accept(change);
        }
    }

    private Optional<SimulatedMachine> machine(String name) {
        return world.machines().all().stream()
                .filter(machine -> machine.tag().name().equals(name))
                .findFirst();
    }

    private static Entries describe(Entries vm, SimulatedMachine machine) {
        return vm.with("ip", Values.text(machine.address()))
                .with("host_key", Values.text(SimulatedDriver.HOST_KEY_PREFIX + machine.number()));
    }

    private static void write(Value prior, Value planned) {
        try {
            if (planned instanceof Entries file) {
                Files.writeString(fileOf(file), Values.textOf(file, "content").orElseThrow());
            } else {
                Files.deleteIfExists(fileOf(prior));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path fileOf(Value object) {
        return Path.of(Values.textOf((Entries) object, "filename").orElseThrow());
    }

    private static boolean isFile(TypeSchema type) {
        return type.name().equals("local_sensitive_file");
    }

    private static boolean isVm(TypeSchema type) {
        return type.name().equals("fake_vm");
    }

    private static String idSuffix(Entries object) {
        return object.get("note") instanceof Value.Text(String note) && note.startsWith("id-") ? note : "";
    }

    private static String nameOf(Value object) {
        return Values.textOf((Entries) object, "name").orElseThrow();
    }
}
