package io.skep.plans.provider.terraform;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Lifecycle.SkipDestroy;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.ProviderSpec;
import io.skep.plans.provider.install.ProviderSource;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.object.StoredSecret;
import io.skep.plans.provider.protocol.ProviderSchema.TypeSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.provider.terraform.TerraformState.Instance;
import io.skep.plans.provider.terraform.TerraformState.ProviderName;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies the objects of a Terraform state into skep's state, in three steps:
 *
 * <ol>
 *   <li>{@link #draft} adds the objects as Terraform wrote them.
 *   <li>The caller plans against that draft, which makes the providers upgrade and read each object.
 *   <li>{@link #settle} puts the providers' results into the draft, and returns the state to store.
 * </ol>
 *
 * <p>Neither method stores anything.
 */
public record TakenObjects(TerraformState source, Providers providers) {

    /** The suffix of {@link ProviderObject#writer} for an object that is still as Terraform wrote it. */
    private static final String WRITER = " under Terraform";

    private static final int MAX_LISTED = 5;

    /**
     * Returns skep's state with the objects added. Those of an earlier takeover of the same state give way to them.
     *
     * @throws UserError if skep has another object at one of the addresses
     */
    public State draft(State state, Topology topology, Optional<TakeoverRecord> earlier) {
        TreeMap<Address, ResourceState> resources = new TreeMap<>(state.resources());
        earlier.ifPresent(record -> resources
                .values()
                .removeIf(stored -> record.lists(stored.address())
                        && ProviderObject.in(stored.outputs()).isPresent()
                        && ProviderObject.creationOf(stored.outputs()).isEmpty()));
        Set<Address> addresses =
                source.instances().stream().map(Instance::address).collect(Collectors.toSet());
        List<ResourceState> others = resources.values().stream()
                .filter(stored ->
                        Kinds.isProviderResource(stored.address().kind()) && !addresses.contains(stored.address()))
                .toList();
        List<Address> conflicts = new ArrayList<>();
        for (Instance instance : source.instances()) {
            ResourceState provider = providerOf(instance, topology);
            ResourceState present = resources.get(instance.address());
            if (present == null) {
                // An object without a block is destroyed, so skip it if skep has it at another address.
                if (topology.resources().containsKey(instance.address())
                        || others.stream().noneMatch(other -> mayBeSame(other, instance, provider))) {
                    resources.putIfAbsent(provider.address(), provider);
                    resources.put(instance.address(), toResource(instance, provider));
                } else {
                    requireNoDoubtfulTwin(instance, provider, others);
                }
            } else if (!mayBeSame(present, instance, provider)) {
                conflicts.add(instance.address());
            }
        }
        if (!conflicts.isEmpty()) {
            throw new UserError(
                    "skep's state and Terraform's have different objects at " + Wording.list(conflicts, MAX_LISTED)
                            + ". One of the two tools has replaced them since the other had them.",
                    NextStep.manual(
                            "If Terraform has, after you went back to it, start afresh: move skep's state and the files that adopt"
                                    + " wrote out of the way. If skep has, the Terraform state is stale."),
                    NextStep.manual(
                            "If they are unrelated, give one of each pair another address, with `skep state mv` or `tofu state mv`."));
        }
        return state.withResources(resources).withHeader(state.lineage(), state.serial(), topology.name());
    }

    /**
     * Compares two objects by their IDs and their generated secrets. The ID alone is not enough, because that of every
     * {@code random_password} is "none". Other attributes may have drifted.
     */
    private boolean mayBeSame(ResourceState stored, Instance instance, ResourceState provider) {
        return stored.address().is(instance.address().kind())
                && ProviderObject.in(stored.outputs())
                        .filter(object -> Stream.concat(Stream.of("id"), secretsOf(instance, provider))
                                .allMatch(name -> ValueSchema.part(object.value(), name)
                                        .equals(instance.attributes().get(name))))
                        .isPresent();
    }

    private Stream<String> secretsOf(Instance instance, ResourceState provider) {
        return ProviderSpec.of(provider.spec())
                .schema(providers)
                .type(instance.address().kind(), false)
                .stream()
                .flatMap(type -> type.block().attributes().entrySet().stream())
                .filter(attribute -> attribute.getValue().is(Trait.SENSITIVE)
                        && attribute.getValue().isReadOnly()
                        && instance.attributes().get(attribute.getKey()) instanceof Value.Text)
                .map(Map.Entry::getKey);
    }

    private static boolean isEqual(ResourceState stored, Instance instance) {
        return ObjectView.withoutEmpty(
                        ProviderObject.in(stored.outputs()).orElseThrow().value())
                .equals(ObjectView.withoutEmpty(instance.attributes()));
    }

    /** Refuses a state of skep that holds what neither the files nor the Terraform state have, and so is another topology's. */
    public void requireNoUnrelatedResources(State state, Topology topology) {
        Set<Address> unrelated = new TreeSet<>(state.resources().keySet());
        unrelated.removeIf(address ->
                Kinds.isPassive(address.kind()) || topology.resources().containsKey(address));
        source.instances().forEach(instance -> unrelated.remove(instance.address()));
        if (!unrelated.isEmpty()) {
            throw new UserError(
                    "The place for skep's state already holds one, with " + Wording.list(unrelated, MAX_LISTED)
                            + ". These files would destroy them.",
                    NextStep.manual(
                            "If this directory was taken over before, get the files that adopt wrote then. Otherwise write"
                                    + " skep.hcl yourself, with a name and a state block of its own."));
        }
    }

    /** Returns the configuration that the object's block names, or else the one that the state names. */
    private ResourceState providerOf(Instance instance, Topology topology) {
        ProviderName name = instance.provider();
        ProviderSource wanted = ProviderSource.parse(name.source());
        Optional<Resource> declared = Optional.ofNullable(
                        topology.resources().get(instance.address().withoutDeposedSuffix()))
                .map(resource -> topology.resources().get(ProviderSpec.providerOf(resource.spec())));
        Optional<Resource> found = declared.or(() -> topology.resources().values().stream()
                .filter(resource -> resource.address().is(Kinds.PROVIDER)
                        && resource.address().module().equals(name.module())
                        && ProviderSpec.aliasOf(resource.address()).equals(name.alias())
                        && ProviderSpec.of(resource.spec()).source().equals(wanted.toString()))
                .findFirst());
        if (found.isEmpty() && !(name.module() + name.alias()).isEmpty()) {
            throw new UserError(
                    instance.address() + " belongs to a configuration of the provider " + wanted
                            + " that the files no longer have.",
                    NextStep.manual("Add its provider block again, or let Terraform finish removing the resource."));
        }
        return found.map(resource -> ResourceState.settled(
                        resource.address(), resource.spec(), Entries.NONE, resource.dependencies()))
                .orElseGet(() -> ResourceState.settled(
                        Address.of(Kinds.PROVIDER, wanted.type()),
                        new ProviderSpec(
                                        wanted.toString(),
                                        providers.schema(wanted.toString(), "").version(),
                                        Entries.NONE)
                                .toEntries(),
                        Entries.NONE,
                        new TreeSet<>()));
    }

    private ResourceState toResource(Instance instance, ResourceState provider) {
        ProviderSpec providerSpec = ProviderSpec.of(provider.spec());
        // Only the provider can read an object of an older schema.
        ValueSchema schema = providerSpec
                .schema(providers)
                .type(instance.address().kind(), false)
                .filter(type -> type.version() == instance.schemaVersion())
                .map(TypeSchema::block)
                .orElse(ValueSchema.object(Map.of()));
        Entries spec = SkipDestroy.set(
                ProviderSpec.naming(provider.address(), givenSecrets(instance, schema)), instance.skipDestroy());
        SortedSet<Address> dependencies = new TreeSet<>(List.of(provider.address()));
        ProviderObject object = new ProviderObject(
                provider.address(),
                providerSpec.source() + WRITER,
                instance.schemaVersion(),
                instance.attributes(),
                instance.privateData(),
                instance.identity(),
                instance.tainted(),
                Optional.empty());
        return ResourceState.settled(
                instance.address(),
                spec,
                object.toOutputs(new ObjectView(schema, List.of(spec)), Entries.NONE),
                dependencies);
    }

    /** Returns the attributes that Terraform hides because the block gave them a secret, and not for the schema's sake. */
    private static Entries givenSecrets(Instance instance, ValueSchema schema) {
        Entries secrets = Entries.NONE;
        for (Value path : instance.sensitive()) {
            List<String> keys = TerraformState.keysOf(path);
            Optional<ValueSchema> part = Optional.of(schema);
            boolean bySchema = false;
            for (String key : keys) {
                part = part.flatMap(parent -> parent.part(key));
                bySchema |= part.filter(inner -> inner.is(Trait.SENSITIVE)).isPresent();
            }
            if (!bySchema
                    && !keys.isEmpty()
                    && !(instance.attributes().get(keys.getFirst()) instanceof Value.Nothing)) {
                secrets = secrets.with(
                        keys.getFirst(), StoredSecret.of(instance.attributes().get(keys.getFirst())));
            }
        }
        return secrets;
    }

    /** Returns the addresses at which a draft has the objects. */
    public static List<Address> addressesIn(State draft) {
        return draft.resources().values().stream()
                .filter(stored -> Kinds.isProviderResource(stored.address().kind())
                        && ProviderObject.in(stored.outputs())
                                .filter(object -> object.writer().endsWith(WRITER))
                                .isPresent())
                .map(ResourceState::address)
                .toList();
    }

    /**
     * Returns the state to store, as an apply without changes would leave these objects. One that is gone stays, because the provider may
     * only be looking in the wrong place.
     *
     * @param draft the draft after the topology's moves
     */
    public State settle(State draft, PlanResult planned, SortedMap<Address, Observed> observed) {
        TreeMap<Address, ResourceState> resources = new TreeMap<>(draft.resources());
        SortedMap<Address, Resource> declared = planned.topology().resources();
        declared.forEach((address, resource) -> {
            if (Kinds.isPassive(address.kind()) && observed.get(address) instanceof Observed.Present present) {
                resources.put(address, settled(resource, planned, present.outputs()));
            }
        });
        List<Address> taken = addressesIn(draft);
        for (Address address : taken) {
            ResourceState drafted = draft.resource(address).orElseThrow();
            Entries outputs = observed.get(address) instanceof Observed.Present present
                    ? Entries.NONE.updatedWith(present.outputs())
                    : drafted.outputs();
            Resource resource = declared.get(address);
            resources.put(
                    address,
                    resource == null
                            ? ResourceState.settled(address, drafted.spec(), outputs, dependencies(drafted, taken))
                            : withSecretsHidden(settled(withMarkOf(drafted, resource), planned, outputs), draft));
        }
        TreeMap<String, Value> outputs = new TreeMap<>(draft.outputs());
        planned.topology().outputs().forEach((name, value) -> {
            Value known = planned.values().apply(value);
            if (source.outputs().entries().containsKey(name) && !OpaqueValues.containsUnknown(known)) {
                outputs.put(name, known);
            }
        });
        return new State(
                draft.lineage(),
                draft.serial(),
                draft.topology(),
                resources,
                outputs,
                draft.releases(),
                draft.protections());
    }

    /** A block that no longer sets {@code destroy = false} takes effect with the next apply, as it would have in OpenTofu. */
    private static Resource withMarkOf(ResourceState drafted, Resource resource) {
        return SkipDestroy.isIn(drafted.address(), drafted.spec())
                ? resource.withSpec(SkipDestroy.set(resource.spec(), true))
                : resource;
    }

    private static ResourceState settled(Resource resource, PlanResult planned, Entries outputs) {
        return ResourceState.settled(
                resource.address(),
                (Entries) planned.values().apply(resource.spec()),
                outputs,
                resource.dependencies());
    }

    /** The draft hid only what Terraform had marked. The block may give the object further secrets. */
    private ResourceState withSecretsHidden(ResourceState stored, State draft) {
        ProviderObject object = ProviderObject.in(stored.outputs()).orElseThrow();
        return draft.resource(object.provider())
                .flatMap(provider -> ProviderSpec.of(provider.spec())
                        .schema(providers)
                        .type(stored.address().kind(), false))
                .filter(type -> type.version() == object.schemaVersion()
                        && object.movedFrom().isEmpty())
                .map(type -> stored.mergeOutputs(
                        object.toOutputs(new ObjectView(type.block(), List.of(stored.spec())), stored.outputs())))
                .orElse(stored);
    }

    /** Without a block, only Terraform's dependencies tell in which order to destroy an object. */
    private SortedSet<Address> dependencies(ResourceState drafted, List<Address> taken) {
        Set<String> blocks = source.instances().stream()
                .filter(instance -> instance.address().equals(drafted.address()))
                .flatMap(instance -> instance.dependencies().stream())
                .collect(Collectors.toSet());
        TreeSet<Address> dependencies = new TreeSet<>(drafted.dependencies());
        taken.stream()
                .filter(other -> !other.equals(drafted.address()) && blocks.contains(TerraformState.blockOf(other)))
                .forEach(dependencies::add);
        return dependencies;
    }

    /** Refuses to skip an object if skep has one that resembles it, but is not equal. */
    private void requireNoDoubtfulTwin(Instance instance, ResourceState provider, List<ResourceState> others) {
        for (ResourceState other : others) {
            if (mayBeSame(other, instance, provider) && !isEqual(other, instance)) {
                throw new UserError(
                        "Terraform's " + instance.address() + " has no block, and may be the object that skep has at "
                                + other.address() + ".",
                        NextStep.manual(
                                "If it is, run `tofu state rm` for it. If not, let Terraform move or destroy it first."));
            }
        }
    }
}
