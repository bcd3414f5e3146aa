package io.skep.cli.rehearsal;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.secret.MountedFiles;
import io.skep.plans.core.model.secret.OutsideSecrets;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateBuilder;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.CopyDifferences;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.image.build.ImageType;
import io.skep.swarm.manager.Cluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The change that an apply would make to the real cluster, as two sets of resources.
 *
 * @param state the real state, with the topology's {@code moved} blocks applied
 * @param plan the plan for the real cluster
 * @param resolver computes the topology's deferred values
 */
public record PendingChange(Topology topology, State state, Plan plan, ValueResolver resolver) {

    /** Creates the change. A move changes no infrastructure, so the copy starts with the new addresses. */
    public static PendingChange of(Topology topology, State state, Plan plan, ValueResolver resolver) {
        StateBuilder moved = new StateBuilder(state);
        plan.metadata().stateUpdates().stream()
                .filter(update ->
                        update instanceof JournalEntry.Moved move && !move.to().isDeposed())
                .forEach(move -> moved.apply(state.serial(), move));
        return new PendingChange(topology, moved.build(), plan, resolver);
    }

    /** Returns whether every host is simulated, in which case lab hosts would not resemble them. */
    public boolean isSimulated() {
        return new CopyContext(Cluster.ADDRESS, true, state, topology, new CopyDifferences()).isRealClusterSimulated();
    }

    /** Returns the resources as they were last applied, and those that the plan imports. */
    SortedMap<Address, Resource> before(CopyDifferences differences) {
        SortedMap<Address, Resource> resources = new TreeMap<>();
        Map<Address, Change> changes = plan.changes().stream().collect(Collectors.toMap(Change::address, each -> each));
        for (ResourceState stored : state.resources().values()) {
            Address address = stored.address();
            // The source of an earlier build is gone, so the copy gets the finished image instead.
            if (!address.isDeposed()
                    && !address.kind().equals(ImageType.KIND)
                    && stored.status() != ResourceStatus.CREATING) {
                Change change = changes.getOrDefault(address, new Change.NoOp(address));
                Entries spec = withOutsideValues(withMountedFile(stored, change), change);
                if (stored.isPending()) {
                    differences.add(
                            address, "The last apply did not finish, so the copy may start from other settings.");
                    if (address.is(Kinds.SERVICE) && changes.get(address) instanceof Change.Update update) {
                        spec = asObserved(spec, update.before());
                    }
                }
                resources.put(address, withReferences(new Resource(address, spec, stored.dependencies(), "")));
            }
        }
        plan.omissions()
                .silentHosts()
                .forEach(host -> differences.add(
                        host, "A host does not answer, but its copy does. Deferred changes are left out."));
        for (Address imported : plan.metadata().imports().keySet()) {
            configured(imported).ifPresent(resource -> resources.put(imported, resource));
            differences.add(imported, "Imported resources are created from their configuration.");
        }
        return resources;
    }

    /** Returns a stored spec with the content of its mounted file, of which the state has only the digest. */
    private Entries withMountedFile(ResourceState stored, Change change) {
        if (MountedFiles.pathIn(stored.spec()).isEmpty()) {
            return stored.spec();
        }
        Entries applied = switch (change) {
            case Change.Replace replace -> replace.before();
            case Change.Delete delete -> delete.before();
            default -> configured(stored.address()).map(Resource::spec).orElse(stored.spec());
        };
        return stored.spec()
                .with(MountedFiles.TEXT, applied.get(MountedFiles.TEXT))
                .with(MountedFiles.BINARY, applied.get(MountedFiles.BINARY));
    }

    /** Returns a stored spec with its stack's values from env files and the shell, which the swarm or the topology has. */
    private Entries withOutsideValues(Entries stored, Change change) {
        if (OpaqueValues.leaves(stored).noneMatch(OutsideSecrets::isOutside)) {
            return stored;
        }
        SecretDigest digests = new SecretDigest(state.lineage());
        Map<String, Value> byDigest = new HashMap<>();
        Stream.concat(change.valuesBefore().stream(), configured(change.address()).map(Resource::spec).stream())
                .flatMap(OpaqueValues::leaves)
                .filter(Value.Secret.class::isInstance)
                .flatMap(secret -> OpaqueValues.leaves(OpaqueValues.reveal(secret)))
                .forEach(value -> byDigest.put(digests.of(value), value));
        return (Entries) unmask(stored, byDigest);
    }

    private static Value unmask(Value value, Map<String, Value> byDigest) {
        Value content = value instanceof Value.Masked masked ? byDigest.get(masked.digest()) : null;
        return content != null && value instanceof Value.Masked masked && OutsideSecrets.isOutside(masked)
                ? new Value.Secret(content, masked.source())
                : OpaqueValues.mapElements(value, inner -> unmask(inner, byDigest));
    }

    /** Returns the resources once the plan is applied. Whatever the plan leaves alone stays as it is in {@code before}. */
    SortedMap<Address, Resource> after(SortedMap<Address, Resource> before) {
        SortedMap<Address, Resource> resources = new TreeMap<>(before);
        for (Change change : plan.changes()) {
            Address address = change.address();
            switch (change) {
                case Change.Delete _, Change.Forget _ -> resources.remove(address);
                case Change.Create _, Change.Update _, Change.Replace _ ->
                    configured(address).ifPresent(resource -> resources.put(address, resource));
                case Change.NoOp _ ->
                    configured(address)
                            .ifPresent(resource ->
                                    resources.computeIfPresent(address, (_, prior) -> resource.withSpec(prior.spec())));
            }
        }
        return resources;
    }

    /** Returns the value with the real resources' outputs in place of references to them. */
    Value resolve(Value value) {
        return DeferredValues.ofState(resolver, state).resolveKnown(value);
    }

    /** Returns a resource of the topology. A service gets the digest that the plan pinned its image to. */
    private Optional<Resource> configured(Address address) {
        Resource planned = plan.desired().get(address);
        return Optional.ofNullable(topology.resources().get(address))
                .map(resource -> planned == null || Kinds.isFromProvider(address.kind())
                        ? resource
                        : resource.withSpec(
                                (Entries) new ProviderStandIns(resolver).replace(resource.spec(), planned.spec())))
                .map(resource -> planned != null && resource.spec().get("image") instanceof Value.Text
                        ? resource.withSpec(
                                resource.spec().with("image", planned.spec().get("image")))
                        : resource);
    }

    /** After a failed update, the state holds the spec that failed, and not the one that the swarm rolled back to. */
    private static Entries asObserved(Entries stored, Entries observed) {
        return Parts.withoutKeys(observed, key -> !stored.entries().containsKey(key));
    }

    /**
     * The state holds the values of references, such as a real host's address. This puts back each reference that still
     * has the stored value, so that it refers to the copy.
     */
    private Resource withReferences(Resource stored) {
        Resource configured = topology.resources().get(stored.address());
        if (configured == null) {
            return stored;
        }
        Entries spec = (Entries) withReferences(stored.spec(), configured.spec());
        return new Resource(stored.address(), spec, stored.dependencies(), configured.location())
                .dependingOnOriginsOf(spec);
    }

    private Value withReferences(Value stored, Value configured) {
        if (configured instanceof Value.Later later) {
            boolean namesBuild = later.origins().stream()
                    .anyMatch(origin -> Address.parse(origin.resource()).kind().equals(ImageType.KIND));
            return !namesBuild && resolve(configured).equals(stored) ? configured : stored;
        } else if (stored instanceof Entries entries && configured instanceof Entries other) {
            return Parts.mapEntries(entries, (key, value) -> withReferences(value, other.get(key)));
        } else if (stored instanceof Value.Items(List<Value> items)
                && configured instanceof Value.Items(List<Value> others)) {
            return Parts.mapItems(
                    items,
                    (index, element) -> index < others.size() ? withReferences(element, others.get(index)) : element);
        }
        return stored;
    }
}
