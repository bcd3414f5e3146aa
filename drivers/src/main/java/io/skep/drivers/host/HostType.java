package io.skep.drivers.host;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.SimulatedIds;
import io.skep.drivers.support.VmReference;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.SensitiveAttributes;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.Importing;
import io.skep.plans.core.model.Capabilities.Listing;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Capabilities.Pinning;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PartialListException;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.ResourceType.Coupling;
import io.skep.plans.core.model.ResourceType.Heading;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.hook.HookEvent;
import io.skep.plans.hook.Hooks;
import io.skep.plans.hook.RunHook;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The {@code host} resource type, which exposes any driver as a resource. */
public final class HostType implements ResourceType, Pinning, Listing, Importing, Diffing, Naming, Rehearsable {

    /** The resource kind, as it appears in addresses. */
    public static final String KIND = Kinds.HOST;

    private static final String SIMULATED = "simulated";
    private static final Set<String> PASSWORDS = Set.of("passphrase", "password", "sudo_password");

    /**
     * The key of an observed value that is not part of the spec. It lists the settings whose change reboots the host.
     */
    private static final String RESTARTED_BY = "restarted_by";

    /** What this type reads from a {@code host} block. */
    private record Block(Entries driver, Optional<String> name, Optional<Entries> engine) {
        private static final SpecReader<Block> READER = SpecReader.of(Block.class);

        static Block of(Entries values) {
            return READER.read(values);
        }
    }

    private final ChangedAddress changedAddress;

    /** Creates a type that replaces a host whenever its address changes. */
    public HostType() {
        this((_, _, _) -> false);
    }

    /** Creates a type that keeps a host whose machine it recognizes at a new address. */
    public HostType(MachineIdentity identity) {
        this.changedAddress = new ChangedAddress(identity);
    }

    /**
     * Returns the resource that a {@code host} block declares. The block must contain a labeled {@code driver} block
     * that matches {@link Drivers#schemas}, and may have a {@code name} attribute. Invalid settings are reported to the
     * block's diagnostics.
     */
    public static Resource resource(EvaluatedBlock block) {
        return resource(block, false);
    }

    /**
     * Returns the resource that a {@code host} block declares, but as a simulated host, whichever driver the block
     * names.
     */
    public static Resource simulatedResource(EvaluatedBlock block) {
        return resource(block, true);
    }

    private static Resource resource(EvaluatedBlock block, boolean simulated) {
        Map.Entry<String, Value> driverBlock =
                Block.of(block.body()).driver().entries().firstEntry();
        if (driverBlock == null) {
            throw new IllegalArgumentException(block.address() + " has no driver block; the schema must require it");
        }
        Entries configured = driverBlock.getValue() instanceof Entries entries ? entries : Entries.NONE;

        if (driverBlock.getKey().equals(VmReference.DRIVER)) {
            rejectSensitiveOutputs(block, "driver." + driverBlock.getKey() + ".", configured);
        }
        Driver driver = Drivers.named(driverBlock.getKey());
        for (String problem : driver.problems(configured)) {
            block.diagnostics().error("Invalid driver settings", block.address() + ": " + problem, block.range());
        }
        Entries settings = simulated ? configured : completeSettings(block, driver, configured);
        HostSpec spec = simulated && !driverBlock.getKey().equals(SIMULATED)
                ? new HostSpec(SIMULATED, nameOf(block), SimulatedIds.standingInFor(driverBlock.getKey()))
                : new HostSpec(driverBlock.getKey(), nameOf(block), settings);
        // A host without an engine runs no containers, and skep may have no route to it.
        boolean replacesHostKey = Block.of(block.body()).engine().isPresent() && spec.exposesHostKey();
        Entries values = spec.toEntries(true);
        return new Resource(
                block.address(),
                replacesHostKey ? values.with(HostSpec.HOST_KEY_REPLACED, Values.bool(true)) : values,
                hostDependencies(block),
                block.range().toString());
    }

    private static Entries completeSettings(EvaluatedBlock block, Driver driver, Entries configured) {
        try {
            Entries settings = driver.completed(configured, block.files());
            return driver.acceptsPortablePaths()
                    ? HostPaths.mapSettings(
                            settings, new LocalPaths(block.files().path("."))::toPortable)
                    : settings;
        } catch (UserError e) {
            block.diagnostics()
                    .error("Invalid driver settings", block.address() + ": " + e.getMessage(), block.range());
            return configured;
        }
    }

    /**
     * Returns whether an attribute of a host block is part of its endpoint, which the state stores in clear except for the
     * passwords. The provider driver refuses such a value instead, because a provider's secret may have spread to it.
     */
    public static boolean storesInClear(String path) {
        return path.matches("driver\\.(?!" + VmReference.DRIVER + "\\.)[^.]+\\.(jump\\.)?\\w+")
                && isStoredInClear(path.substring(path.lastIndexOf('.') + 1));
    }

    static boolean isStoredInClear(String setting) {
        return Endpoint.OUTPUTS.contains(setting) && !PASSWORDS.contains(setting);
    }

    private static void rejectSensitiveOutputs(EvaluatedBlock block, String prefix, Entries settings) {
        settings.entries().forEach((name, value) -> {
            if (isStoredInClear(name)) {
                SensitiveAttributes.reject(block, prefix + name, value);
            } else if (name.equals("jump")) {
                Conversions.toList(value).orElse(List.of(value)).stream()
                        .filter(Entries.class::isInstance)
                        .forEach(jump -> rejectSensitiveOutputs(block, prefix + "jump.", (Entries) jump));
            }
        });
    }

    /**
     * Returns the block's dependencies on other hosts and on providers' resources. Other dependencies are dropped, because the machine need not
     * wait for the engine's archives or the node's settings.
     */
    private static SortedSet<Address> hostDependencies(EvaluatedBlock block) {
        TreeSet<Address> hosts = new TreeSet<>(block.dependencies());
        hosts.removeIf(dependency -> !dependency.kind().equals(KIND)
                && !dependency.is(Kinds.CLOUD_INIT)
                && !Kinds.isFromProvider(dependency.kind()));
        return hosts;
    }

    /**
     * Returns the name of the host that a block declares: its {@code name} attribute, else its {@code for_each} key,
     * else its label.
     */
    public static String nameOf(EvaluatedBlock block) {
        return Block.of(block.body()).name().orElse(block.address().label());
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Heading heading() {
        return new Heading(40, "Hosts", "hosts");
    }

    @Override
    public Entries forCopy(Entries spec, CopyContext copy) {
        return HostCopy.of(spec, copy);
    }

    @Override
    public Schema schema() {
        return HostSpec.SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of("address", "id", "name", "port", "private_address", "user");
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        HostSpec spec = HostSpec.of(target.address(), target.spec());
        HostTag tag = new HostTag(context.ownership(), target.address(), spec.name());
        try {
            Driver driver = Drivers.named(spec.driver());
            Site site = Site.of(
                    context,
                    spec.driver().equals(VmReference.DRIVER)
                            ? VmAccess.forRefresh(context, target)
                            : HostSpec.settingsForRefresh(target));
            Optional<Found> host = driver.find(site, tag);
            Optional<String> missingJumpHost =
                    host.flatMap(Found::endpoint).flatMap(endpoint -> findMissingJumpHost(context, endpoint));
            if (missingJumpHost.isPresent()) {
                return target.stored().isPresent()
                        ? new Observed.Unreachable("Host " + spec.name() + " is reached through "
                                + missingJumpHost.get() + ", which does not exist")
                        : new Observed.Absent();
            }
            return host.isPresent()
                    ? changedAddress.follow(
                            context,
                            target,
                            tag,
                            observePresent(
                                    site, spec, host.get(), target.stored().isPresent(), target))
                    : new Observed.Absent(driver.leftovers(site, tag).orElse(""));
        } catch (ForeignHost e) {
            return toObserved(e);
        } catch (DriverUnavailableException e) {
            return target.stored().isPresent() ? unreachable(spec, e) : new Observed.Absent();
        } catch (RemoteException e) {
            return unreachable(spec, e);
        }
    }

    @Override
    public PinnedSpec pin(ReadContext context, Resource desired, RefreshTarget target, Observed observed) {
        return new PinnedSpec(Entries.NONE, ChangedAddress.warnings(desired.address(), observed));
    }

    @Override
    public List<Difference> reviseDifferences(List<Difference> differences, Entries observed) {
        return BackingVm.revise(ChangedAddress.revise(differences, observed), observed);
    }

    @Override
    public List<Difference> inducedDifferences(Entries desired, Change dependencyChange) {
        return BackingVm.of(desired).flatMap(vm -> vm.restart(dependencyChange)).stream()
                .toList();
    }

    @Override
    public Entries plannedOutputs(Change change, Observed observed, String lineage) {
        return BackingVm.plannedOutputs(change);
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.replacedIf(BackingVm.of(resource.spec())
                .filter(vm -> vm.resource().equals(dependency))
                .isPresent());
    }

    @Override
    public Entries retainedOutputs(Change change, Observed observed, Entries storedSpec, Entries outputs) {
        return CloudIds.planned(change, observed, storedSpec, outputs);
    }

    /** Returns the first host of the topology that the endpoint uses as a jump host but that does not exist, if any. */
    private static Optional<String> findMissingJumpHost(ReadContext context, Endpoint endpoint) {
        return endpoint.via().flatMap(jump -> switch (jump) {
            case Jump.OfTopology(String host) ->
                context.observed(Address.parse(host)) instanceof Observed.Absent ? Optional.of(host) : Optional.empty();
            case Jump.Machine(String _, Endpoint jumpEndpoint) -> findMissingJumpHost(context, jumpEndpoint);
        });
    }

    @Override
    public Optional<Observed> readForImport(ReadContext context, RefreshTarget target, String id)
            throws InterruptedException {
        HostSpec spec = HostSpec.of(target.address(), target.spec());
        HostTag tag = new HostTag(context.ownership(), target.address(), spec.name());
        try {
            Site site = Site.of(
                    context,
                    spec.driver().equals(VmReference.DRIVER)
                            ? VmAccess.forImport(context, target)
                            : HostSpec.settingsForRefresh(target));
            return Optional.of(Drivers.named(spec.driver())
                    .adopt(site, tag, id)
                    .<Observed>map(host -> observePresent(site, spec, host, true, target))
                    .orElseGet(Observed.Absent::new));
        } catch (ForeignHost e) {
            return Optional.of(toObserved(e));
        } catch (RemoteException e) {
            return Optional.of(unreachable(spec, e));
        }
    }

    @Override
    public Optional<String> moveRestriction(Address from, Address to, Entries spec) {
        return Drivers.named(HostSpec.of(from, spec).driver()).moveRestriction();
    }

    @Override
    public Optional<String> coexistenceConflict(Address address, Entries before, Entries after) {
        return Optional.of("its engine and its swarm node depend on it, so the old host must be destroyed first");
    }

    @Override
    public List<OwnedResource> listOwned(ReadContext context) throws RemoteException, InterruptedException {
        TaggedHosts tagged = TaggedHosts.of(context);
        List<OwnedResource> owned = tagged.hosts().stream()
                .map(TaggedHosts.TaggedHost::toOwnedResource)
                .toList();
        if (!tagged.failures().isEmpty()) {
            throw new PartialListException(
                    owned, String.join("; ", tagged.failures().values()));
        }
        return owned;
    }

    private static Observed unreachable(HostSpec spec, RemoteException e) {
        return new Observed.Unreachable(
                "Cannot refresh host " + spec.name() + " (driver " + spec.driver() + "): " + e.getMessage());
    }

    /**
     * Builds the observed state of an existing host. A host that is not in the state is reported as not ready, so that
     * the create step runs again and adds it.
     */
    private static Observed.Present observePresent(
            Site site, HostSpec spec, Found host, boolean inState, RefreshTarget target) {
        Entries storedOutputs = target.outputs();
        HostSpec observed =
                new HostSpec(spec.driver(), spec.name(), spec.settings().overlaidWith(host.settings()));
        // An SSH key that is missing from this machine is not drift of the host. MissingKeyCheck rejects such a plan
        // instead.
        boolean ready = host.ready()
                || (host.endpoint().isPresent()
                        && new LocalPaths(site.directory())
                                .missingGeneratedKey(storedOutputs)
                                .isPresent());
        Entries values = BackingVm.observe(observed.toEntries(ready && inState), site);
        if (host.endpoint().isEmpty()) {
            values = values.with(Observed.STOPPED, Values.bool(true));
        }
        Driver driver = Drivers.named(spec.driver());
        Entries outputs = HostKeyStage.keepTrust(outputsOf(site, spec.name(), host), storedOutputs);
        if (spec.exposesHostKey()) {
            outputs = new LocalHostKeys(site.directory(), site.dataDirectory())
                    .trust(spec.name(), outputs, target.stored().isPresent());
        }
        if (HostKeyStage.of(outputs) == HostKeyStage.REPLACED) {
            values = values.with(HostSpec.HOST_KEY_REPLACED, Values.bool(true));
        }
        List<String> restartedBy = driver.restartedBy();
        return new Observed.Present(
                restartedBy.isEmpty() ? values : values.with(RESTARTED_BY, Values.texts(restartedBy)), outputs);
    }

    /** Returns the outputs of a host resource: its endpoint, its name and the driver's ID for it. */
    static Entries outputsOf(Site site, String name, Found host) {
        TreeMap<String, Value> outputs = new TreeMap<>();
        host.endpoint().ifPresent(endpoint -> {
            // Clear every endpoint output first, so that no value of a previous endpoint survives.
            Endpoint.OUTPUTS.forEach(key -> outputs.put(key, Value.NOTHING));
            outputs.putAll(HostPaths.portableOutputs(endpoint.toOutputs(), site.directory(), site.settings())
                    .entries());
        });
        outputs.put("name", Values.text(name));
        outputs.put("id", Values.text(host.id()));
        host.cloudIds().forEach((kind, id) -> outputs.put(kind.output(), Values.text(id)));
        Optional<String> endpointAddress = host.endpoint().map(Endpoint::address);
        host.privateAddress()
                .or(() -> endpointAddress)
                .ifPresent(address -> outputs.put("private_address", Values.text(address)));
        return new Entries(outputs);
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        Address address = create.address();
        List<Step> steps = new ArrayList<>(List.of(createStep(address, create.after())));
        steps.addAll(hostKeySteps(address, create.after()));
        String reason = context.change(address) instanceof Change.Replace ? RunHook.REPLACE : RunHook.CREATE;
        steps.addAll(Hooks.of(context).steps(HookEvent.AFTER_CREATE, address, reason));
        return steps;
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        // A VM that stays keeps its replaced host key, and so must the local record of that key.
        boolean vmStays = context.change(delete.address()) instanceof Change.Delete
                && BackingVm.of(delete.before())
                        .filter(vm -> !vm.isDestroyed(context))
                        .isPresent();
        return vmStays ? List.of() : List.of(destroyStep(delete.address(), delete.before()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        boolean pending = context.isPending(update.address());
        List<String> paths = update.differences().stream().map(Difference::path).toList();
        List<Step> steps = new ArrayList<>();
        if (pending || !paths.equals(List.of(HostSpec.HOST_KEY_REPLACED))) {
            CreateHost create = createStep(update.address(), update.after());
            steps.add(create);
            if (restartsHost(update)) {
                steps.add(new AwaitSsh(update.address(), create.name()));
            }
        }
        if (pending || paths.contains(HostSpec.HOST_KEY_REPLACED)) {
            steps.addAll(hostKeySteps(update.address(), update.after()));
        }
        return steps;
    }

    private static List<Step> hostKeySteps(Address address, Entries after) {
        String name = HostSpec.of(address, after).name();
        return HostSpec.Stored.of(after).hostKeyReplaced()
                ? List.of(new GenerateHostKey(address, name), new ActivateHostKey(address, name))
                : List.of();
    }

    private static boolean restartsHost(Change.Update update) {
        HostSpec spec = HostSpec.of(update.address(), update.after());
        List<String> restartedBy = Drivers.named(spec.driver()).restartedBy();
        return update.differences().stream()
                .map(Difference::path)
                .anyMatch(path -> path.equals("ready")
                        || restartedBy.stream().anyMatch(setting -> path.endsWith("[\"" + setting + "\"]")));
    }

    private static CreateHost createStep(Address address, Entries after) {
        HostSpec spec = HostSpec.of(address, after);
        return new CreateHost(address, spec.driver(), spec.name(), spec.settings());
    }

    private static Step destroyStep(Address address, Entries before) {
        HostSpec spec = HostSpec.of(address, before);
        return new DestroyHost(address, spec.driver(), spec.name(), spec.settings());
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of(
                "CreateHost",
                CreateHost.class,
                "DestroyHost",
                DestroyHost.class,
                "GenerateHostKey",
                GenerateHostKey.class,
                "ActivateHostKey",
                ActivateHostKey.class,
                "ReachHost",
                AwaitSsh.class,
                "PowerHost",
                PowerHost.class);
    }

    /** Drops the message's final period, because the reason is embedded in other sentences. */
    private static Observed toObserved(ForeignHost e) {
        return new Observed.Foreign(e.reason().replaceFirst("\\.$", ""));
    }
}
