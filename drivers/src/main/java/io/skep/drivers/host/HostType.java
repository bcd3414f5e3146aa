package io.skep.drivers.host;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PartialListException;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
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

/** The kind {@code host}: turns any driver into a resource. */
public final class HostType implements ResourceType {

    /** The kind in addresses. */
    public static final String KIND = "host";

    private static final String SIMULATED = "simulated";

    /** The drivers that are known to resolve their path settings with {@link Site#path}. Others get them as written. */
    private static final Set<String> PORTABLE_SETTINGS = Set.of("generic", "aws");

    /** Seen of a host beside its spec, for who has to know whether a change of it starts it again. */
    private static final String RESTARTED_BY = "restarted_by";

    /**
     * The resource that one {@code host} block asks for. The block must have a labelled block {@code driver} with the
     * schemas of {@link Drivers#schemas}, and may have an attribute {@code name}. What is wrong with the settings goes
     * to the item's problems.
     */
    public static Resource resource(EvaluatedBlock item) {
        return resource(item, false);
    }

    /** The same, except that the host is one of a simulated world, whichever driver the block names. */
    public static Resource simulated(EvaluatedBlock item) {
        return resource(item, true);
    }

    private static Resource resource(EvaluatedBlock item, boolean simulated) {
        Map.Entry<String, Value> chosen =
                Values.entriesOf(item.body(), "driver").entries().firstEntry();
        if (chosen == null) {
            throw new IllegalArgumentException(item.address() + " has no driver block; the schema must require it");
        }
        Entries written = chosen.getValue() instanceof Entries entries ? entries : Entries.NONE;
        for (String problem : Drivers.named(chosen.getKey()).problems(written)) {
            item.problems().error("Wrong driver settings", item.address() + ": " + problem, item.place());
        }
        Entries settings = simulated ? written : completed(item, chosen.getKey(), written);
        HostSpec spec = simulated && !chosen.getKey().equals(SIMULATED)
                ? new HostSpec(SIMULATED, nameOf(item), Entries.NONE)
                : new HostSpec(chosen.getKey(), nameOf(item), settings);
        return new Resource(
                item.address(), spec.toEntries(true), needs(item), item.place().toString());
    }

    private static Entries completed(EvaluatedBlock item, String driver, Entries written) {
        try {
            Entries settings = Drivers.named(driver).completed(written, item.beside());
            return PORTABLE_SETTINGS.contains(driver)
                    ? HostPaths.mapSettings(
                            settings, new LocalPaths(item.beside().path("."))::portable)
                    : settings;
        } catch (UserError wrong) {
            item.problems().error("Wrong driver settings", item.address() + ": " + wrong.getMessage(), item.place());
            return written;
        }
    }

    /** A machine lives on nothing but other machines: what its engine loads or its node is told must not replace it. */
    private static SortedSet<Address> needs(EvaluatedBlock item) {
        TreeSet<Address> hosts = new TreeSet<>(item.needs());
        hosts.removeIf(need -> !need.kind().equals(KIND));
        return hosts;
    }

    /** The name of the host a block stands for: as written, else its key in {@code for_each}, else its label. */
    public static String nameOf(EvaluatedBlock item) {
        return Values.textOf(item.body(), "name").orElse(item.address().label());
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Schema schema() {
        return HostSpec.SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return List.of("address", "id", "name", "port", "private_address", "user");
    }

    @Override
    public Observed look(ReadContext window, RefreshTarget target) throws InterruptedException {
        HostSpec spec = HostSpec.of(target.address(), target.spec());
        HostTag tag = new HostTag(window.ownership(), target.address(), spec.name());
        try {
            Driver driver = Drivers.named(spec.driver());
            Site site = Site.of(window, HostSpec.forLooking(target));
            Optional<Found> host = driver.find(site, tag);
            Optional<String> missing = host.flatMap(Found::endpoint).flatMap(endpoint -> missing(window, endpoint));
            if (missing.isPresent()) {
                return target.recorded().isPresent()
                        ? new Observed.Unreachable("The way to host " + spec.name() + " leads through " + missing.get()
                                + ", which is not there")
                        : new Observed.Absent();
            }
            return host.isPresent()
                    ? present(site, spec, host.get(), target.recorded().isPresent(), target.outputs())
                    : new Observed.Absent(driver.remains(site, tag).orElse(""));
        } catch (ForeignHost foreign) {
            return new Observed.Foreign(foreign.why());
        } catch (DriverUnavailableException missing) {
            return target.recorded().isPresent() ? unreachable(spec, missing) : new Observed.Absent();
        } catch (RemoteException failed) {
            return unreachable(spec, failed);
        }
    }

    /** The host of the topology on the way that does not exist, or not yet. */
    private static Optional<String> missing(ReadContext window, Endpoint endpoint) {
        return endpoint.via().flatMap(jump -> switch (jump) {
            case Jump.OfTopology(String host) ->
                window.seen(Address.parse(host)) instanceof Observed.Absent ? Optional.of(host) : Optional.empty();
            case Jump.Machine(String _, Endpoint before) -> missing(window, before);
        });
    }

    @Override
    public Optional<Observed> adopt(ReadContext window, RefreshTarget target, String id) throws InterruptedException {
        HostSpec spec = HostSpec.of(target.address(), target.spec());
        HostTag tag = new HostTag(window.ownership(), target.address(), spec.name());
        try {
            Site site = Site.of(window, HostSpec.forLooking(target));
            return Optional.of(Drivers.named(spec.driver())
                    .adopt(site, tag, id)
                    .map(host -> present(site, spec, host, true, Entries.NONE))
                    .orElseGet(Observed.Absent::new));
        } catch (ForeignHost foreign) {
            return Optional.of(new Observed.Foreign(foreign.why()));
        } catch (RemoteException failed) {
            return Optional.of(unreachable(spec, failed));
        }
    }

    @Override
    public Optional<String> bound(Address from, Address to, Entries spec) {
        return Drivers.named(HostSpec.of(from, spec).driver()).bound();
    }

    @Override
    public Optional<String> alone(Address address, Entries before, Entries after) {
        return Optional.of("its engine and its part in the swarm stand on it, so the old one must be gone first");
    }

    @Override
    public List<OwnedResource> ours(ReadContext window) throws RemoteException, InterruptedException {
        TaggedHosts marked = TaggedHosts.of(window);
        List<OwnedResource> owned = marked.hosts().stream().map(TaggedHosts.Host::owned).toList();
        if (!marked.silent().isEmpty()) {
            throw new PartialListException(owned, String.join("; ", marked.silent().values()));
        }
        return owned;
    }

    private static Observed unreachable(HostSpec spec, RemoteException failed) {
        return new Observed.Unreachable(
                "Cannot look for host " + spec.name() + " (driver " + spec.driver() + "): " + failed.getMessage());
    }

    /** A host that nobody recorded is not ready: creating it again is what records it. */
    private static Observed present(Site site, HostSpec spec, Found host, boolean recorded, Entries known) {
        HostSpec seen = new HostSpec(spec.driver(), spec.name(), spec.settings().overlaidWith(host.settings()));
        // A missing key says nothing about the host, so it is not drift. MissingKeys refuses the plan.
        boolean ready = host.ready()
                || (host.endpoint().isPresent()
                        && new LocalPaths(site.folder())
                                .missingGeneratedKey(known)
                                .isPresent());
        Entries values = seen.toEntries(ready && recorded);
        if (host.endpoint().isEmpty()) {
            values = values.with(Observed.STOPPED, Values.bool(true));
        }
        List<String> restartedBy = Drivers.named(spec.driver()).restartedBy();
        return new Observed.Present(
                restartedBy.isEmpty() ? values : values.with(RESTARTED_BY, Values.texts(restartedBy)),
                outputsOf(site, spec.name(), host));
    }

    /** Whatever a host's resource tells others: its endpoint, its name and the driver's id. */
    static Entries outputsOf(Site site, String name, Found host) {
        TreeMap<String, Value> outputs = new TreeMap<>();
        host.endpoint().ifPresent(endpoint -> {
            // What an earlier endpoint had and this one has not must not go on counting.
            Endpoint.OUTPUTS.forEach(key -> outputs.put(key, Value.NOTHING));
            outputs.putAll(HostPaths.portableOutputs(endpoint.toOutputs(), site.folder(), site.settings())
                    .entries());
        });
        outputs.put("name", Values.text(name));
        outputs.put("id", Values.text(host.id()));
        Optional<String> reached = host.endpoint().map(Endpoint::address);
        host.privateAddress()
                .or(() -> reached)
                .ifPresent(address -> outputs.put("private_address", Values.text(address)));
        return new Entries(outputs);
    }

    @Override
    public List<Step> steps(Change change, PlanContext planned) {
        return switch (change) {
            case Change.NoOp _, Change.Forget _ -> List.of();
            case Change.Create create -> List.of(create(create.address(), create.after()));
            case Change.Update update -> {
                CreateHost create = create(update.address(), update.after());
                yield startsAgain(update)
                        ? List.of(create, new AwaitSsh(update.address(), create.name()))
                        : List.of(create);
            }
            case Change.Delete delete -> List.of(destroy(delete.address(), delete.before()));
            case Change.Replace replace -> {
                List<Step> both = new ArrayList<>();
                both.add(destroy(replace.address(), replace.before()));
                both.add(create(replace.address(), replace.after()));
                yield both;
            }
        };
    }

    private static boolean startsAgain(Change.Update update) {
        HostSpec spec = HostSpec.of(update.address(), update.after());
        List<String> restartedBy = Drivers.named(spec.driver()).restartedBy();
        return update.differences().stream()
                .map(Difference::path)
                .anyMatch(path -> path.equals("ready")
                        || restartedBy.stream().anyMatch(setting -> path.endsWith("[\"" + setting + "\"]")));
    }

    private static CreateHost create(Address address, Entries after) {
        HostSpec spec = HostSpec.of(address, after);
        return new CreateHost(address, spec.driver(), spec.name(), spec.settings());
    }

    private static Step destroy(Address address, Entries before) {
        HostSpec spec = HostSpec.of(address, before);
        return new DestroyHost(address, spec.driver(), spec.name(), spec.settings());
    }

    @Override
    public Map<String, Class<? extends Step>> acts() {
        return Map.of(
                "CreateHost", CreateHost.class,
                "DestroyHost", DestroyHost.class,
                "ReachHost", AwaitSsh.class,
                "PowerHost", PowerHost.class);
    }
}
