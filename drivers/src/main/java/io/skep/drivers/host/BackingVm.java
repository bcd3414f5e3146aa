package io.skep.drivers.host;

import io.skep.drivers.Site;
import io.skep.drivers.support.SshSettings;
import io.skep.drivers.support.VmReference;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.InducedBy;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.ProvidedMachine;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The virtual machine behind a host with {@code driver "provider"}. The VM is a Terraform
 * provider's resource, which the driver block names. Replacing that resource or one of its parts
 * replaces the host, and updating one counts as a restart of the host.
 *
 * @param resource the address of the VM's resource
 * @param parts the other resources that make up the machine, such as its boot disk
 * @param liveAttributes the attributes whose update leaves the machine running
 * @param cloudInit the {@code cloud_init} resource that the machine boots with
 * @param acceptsNewHostKey whether the key that a new machine presents is trusted
 */
public record BackingVm(
        Address resource,
        List<Address> parts,
        List<String> liveAttributes,
        Optional<Address> cloudInit,
        boolean acceptsNewHostKey) {

    /**
     * The key for the VM's current address in the state. After a {@code moved} block, that address
     * differs from the one in the host's stored spec. A refresh puts the key in the host's
     * settings, and then in its observed values.
     */
    static final String FOUND_AT = "found_at";

    static final String RESOURCE_PATH = "settings[\"" + VmReference.RESOURCE + "\"]";

    private record Settings(
            String resource,
            List<String> parts,
            List<String> liveAttributes,
            Optional<String> cloudInit,
            boolean acceptNewHostKey) {
        private static final SpecReader<Settings> READER = SpecReader.of(Settings.class);
    }

    private record HostValues(String driver, Optional<String> foundAt) {
        private static final SpecReader<HostValues> READER = SpecReader.of(HostValues.class);
    }

    /** Returns the VM in a host's spec or observed values. A host of another driver has none. */
    public static Optional<BackingVm> of(Entries host) {
        HostValues values = HostValues.READER.read(host);
        return values.driver().equals(VmReference.DRIVER)
                ? Optional.of(of(HostSpec.Stored.of(host).merged(), values.foundAt()))
                : Optional.empty();
    }

    static BackingVm of(Entries settings, Optional<String> foundAt) {
        Settings read = Settings.READER.readKnownParts(settings);
        return new BackingVm(
                Address.parse(foundAt.orElse(read.resource())),
                read.parts().stream().map(Address::parse).toList(),
                read.liveAttributes(),
                read.cloudInit().map(name -> Address.parseReference(Kinds.CLOUD_INIT, name)),
                read.acceptNewHostKey());
    }

    /** Returns the resource, and then its parts. */
    public List<Address> resources() {
        return Stream.concat(Stream.of(resource), parts.stream()).toList();
    }

    /**
     * Returns the host block without its dependencies on the VMs of other hosts.
     *
     * <p>A host that refers to its VM through {@code each.value}, a local or a module depends on
     * every instance of the VM's block. A change to any one VM would then wait until all of those
     * hosts were drained. So only the instances whose values the host reads remain dependencies.
     */
    public static EvaluatedBlock withoutOtherVms(EvaluatedBlock block) {
        Value driver = OpaqueValues.entry(block.body().get("driver"), VmReference.DRIVER);
        List<Address> own = Stream.concat(
                        VmReference.referencedBy(OpaqueValues.entry(driver, VmReference.RESOURCE)).stream(),
                        VmReference.allReferencedBy(OpaqueValues.entry(driver, VmReference.PARTS)).stream())
                .toList();
        if (own.isEmpty()) {
            return block;
        }
        List<String> read = OpaqueValues.origins(List.of(block.body())).stream()
                .map(Value.Origin::resource)
                .toList();
        TreeSet<Address> dependencies = new TreeSet<>(block.dependencies());
        dependencies.removeIf(other ->
                own.stream().anyMatch(vm -> other.is(vm.kind()) && other.name().equals(vm.name()))
                        && !read.contains(other.toString()));
        return new EvaluatedBlock(
                block.address(),
                block.body(),
                block.sourceRanges(),
                dependencies,
                block.range(),
                block.diagnostics(),
                block.files());
    }

    /** Returns the machine that a host runs on now, and what the plan does to it. */
    static Optional<ProvidedMachine> providedMachine(Address host, PlanContext context) {
        return presentVm(host, context).map(vm -> {
            List<Address> restartedBy = vm.resources().stream()
                    .filter(resource -> vm.restart(context.change(resource)).isPresent())
                    .toList();
            // False if the host stays in the topology, but its driver block no longer names the VM
            // and all of its parts.
            boolean stillNamed = context.spec(host).isEmpty()
                    || context.spec(host)
                            .flatMap(BackingVm::of)
                            .filter(desired -> desired.resources().containsAll(vm.resources()))
                            .isPresent();
            return new ProvidedMachine(host, vm.resources(), restartedBy, stillNamed);
        });
    }

    /**
     * Returns the VM that the host runs on now.
     *
     * <ul>
     * <li>If the refresh did not find the host, this is the configured VM.
     * <li>If the topology names the VM that was observed, this is the configured VM with the
     * observed parts added.
     * <li>If the topology names another VM or none, this is the observed VM.
     * <li>If the host is switching to the provider driver and keeps its machine, this is the
     * configured VM.
     * </ul>
     */
    private static Optional<BackingVm> presentVm(Address host, PlanContext context) {
        Optional<BackingVm> desired = context.spec(host).flatMap(BackingVm::of);
        if (!(context.observed(host) instanceof Observed.Present(Entries values, Entries _))) {
            return desired;
        }
        return of(values)
                .map(vm -> desired.filter(other -> other.resource().equals(vm.resource()))
                        .map(other -> other.withPartsOf(vm))
                        .orElse(vm))
                .or(() -> desired.filter(_ -> ChangedDriver.keepsMachine(values)));
    }

    /** Returns a copy that also has the parts of another. */
    public BackingVm withPartsOf(BackingVm other) {
        List<Address> both =
                Stream.concat(parts.stream(), other.parts.stream()).distinct().toList();
        return new BackingVm(resource, both, liveAttributes, cloudInit, acceptsNewHostKey);
    }

    /** Returns whether the plan destroys or replaces the VM or one of its parts. */
    public boolean isDestroyed(PlanContext context) {
        return resources().stream().map(context::change).anyMatch(Change::destroys);
    }

    /**
     * Returns a difference for the plan if a change to the VM or its parts may restart the host. The provider protocol
     * does not say whether an update reboots a machine, so every update counts as a restart unless it changes only live
     * attributes. Creating a new part also counts as a restart.
     */
    public Optional<Difference> restart(Change change) {
        if (change instanceof Change.Create && parts.contains(change.address())) {
            return Optional.of(restartBy(change.address(), List.of()));
        }
        if (!(change instanceof Change.Update update) || !resources().contains(update.address())) {
            return Optional.empty();
        }
        List<String> paths = update.differences().stream()
                .map(Difference::path)
                .filter(path -> liveAttributes.stream().noneMatch(live -> IgnoreChanges.isWithin(path, live)))
                .toList();
        return paths.isEmpty() && !update.differences().isEmpty()
                ? Optional.empty()
                : Optional.of(restartBy(update.address(), paths));
    }

    private Difference restartBy(Address changed, List<String> paths) {
        List<String> causes = changed.equals(resource)
                ? paths
                : List.of(changed + (paths.isEmpty() ? "" : " (" + Wording.list(paths, 5) + ")"));
        return new InducedBy(
                        resource.toString(),
                        InducedBy.Event.MAY_RESTART,
                        causes.isEmpty() ? "" : Wording.list(causes, 5))
                .at(RESOURCE_PATH);
    }

    /** Returns a host's observed values with the address at which the refresh found its VM, if it has one. */
    static Entries observe(Entries values, Site site) {
        return values.with(FOUND_AT, site.settings().get(FOUND_AT));
    }

    /**
     * Drops two kinds of difference that do not affect the machine. One is the VM's new resource address after a {@code
     * moved} block. The other is a switch from one {@code cloud_init} to another, because user data matters only at the
     * first boot.
     */
    static List<Difference> revise(List<Difference> differences, Entries observed) {
        Optional<Value> foundAt = HostValues.READER.read(observed).foundAt().map(Text::new);
        return foundAt.isEmpty()
                ? differences
                : differences.stream()
                        .filter(difference -> !(difference.path().equals(RESOURCE_PATH)
                                && difference.after().equals(foundAt.get())))
                        .filter(difference -> !(difference.path().equals("access[\"cloud_init\"]")
                                && difference.before() instanceof Text
                                && difference.after() instanceof Text))
                        .toList();
    }

    /**
     * Returns the addresses and the port that an update of a VM-backed host changes, so that
     * dependents do not plan with the previous values. A new value that is not known yet is
     * returned as {@link Value#NOTHING}.
     */
    static Entries plannedOutputs(Change change) {
        if (!(change instanceof Change.Update update) || of(update.after()).isEmpty()) {
            return Entries.NONE;
        }
        Entries access = HostSpec.Stored.of(update.after()).access();
        TreeMap<String, Value> outputs = new TreeMap<>();
        for (String name : List.of("address", "private_address", "port")) {
            if (update.differences().stream()
                    .anyMatch(difference -> difference.path().equals("access[\"" + name + "\"]"))) {
                outputs.put(name, OpaqueValues.containsUnknown(access.get(name)) ? Value.NOTHING : access.get(name));
            }
        }
        // Apply the defaults for unset settings: the standard SSH port, and the address as the
        // private address.
        if (outputs.containsKey("port") && access.get("port") instanceof Value.Nothing) {
            outputs.put("port", Values.number(SshSettings.of(Entries.NONE).portOrDefault()));
        }
        if (access.get("private_address") instanceof Value.Nothing && outputs.containsKey("address")) {
            outputs.put("private_address", outputs.get("address"));
        }
        return new Entries(outputs);
    }
}
