package io.skep.plans.provider;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Lifecycle.SkipDestroy;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.install.ProviderSource;
import io.skep.plans.provider.object.ConfigValues;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.object.ProposedValues;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.protocol.ProviderClient;
import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.ProviderSchema.TypeSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A running, configured provider, together with the one resource type or data source that the
 * caller works on. Refresh, planning and steps each open a session to call the provider.
 *
 * @param provider the address of the provider configuration
 * @param writer the provider's source and version, separated by a space. Every stored object
 *     records its writer, so that {@link #upgrade} can detect a change of version.
 */
record ProviderSession(Address provider, String writer, TypeSchema type, ProviderClient client) {
    /** Returns a provider configuration as the refresh found it in the topology, or else in the state. */
    static Entries refreshed(ReadContext context, Address provider) throws RemoteException {
        return switch (context.observed(provider)) {
            case Observed.Present present -> present.values();
            case Observed.Unreachable unreachable ->
                throw new RemoteException(unreachable.reason(), /* retryable= */ false);
            case Observed.Absent _, Observed.Foreign _ ->
                throw new RemoteException(
                                provider + " is neither in the topology nor in the state", /* retryable= */ false)
                        .advising(NextStep.manual("Add the provider block again."));
        };
    }

    /** Returns the schema of the resource type or data source at an address. */
    static TypeSchema type(Providers providers, Entries providerSpec, Address address) {
        ProviderSpec spec = ProviderSpec.of(providerSpec);
        boolean data = address.is(Kinds.DATA);
        // In data.local_file.motd, the kind is "data" and the name is "local_file.motd".
        String name = data ? address.name().substring(0, address.name().indexOf('.')) : address.kind();
        ProviderSchema schema = spec.schema(providers);
        return schema.type(name, data)
                .orElseThrow(() -> new UserError("Version " + schema.version() + " of the provider " + spec.source()
                        + " has no type " + name + ". Use a version that has it."));
    }

    /**
     * Opens a session, and starts the provider if it is not running yet. Fails if the provider's
     * configuration has unknown values.
     */
    static ProviderSession open(ReadContext context, Address provider, Entries providerSpec, Address address)
            throws RemoteException, InterruptedException {
        Providers providers = context.service(Providers.class);
        ProviderSpec spec = ProviderSpec.of(providerSpec);
        if (!spec.isKnown()) {
            throw new RemoteException(
                            "the configuration of " + provider + " depends on "
                                    + OpaqueValues.describeUnknown(spec.settings()) + ", which is not known yet",
                            /* retryable= */ false)
                    .advising(NextStep.manual(
                            "Apply what it depends on first, with -target. For a manager's host, target its node."));
        }
        ProviderSchema schema = spec.schema(providers);
        try {
            return new ProviderSession(
                    provider,
                    spec.source() + " " + schema.version(),
                    type(providers, providerSpec, address),
                    providers.connect(
                            spec.source(),
                            ConfigValues.convert(schema.configuration(), spec.settings(), /* path= */ ""),
                            address));
        } catch (UserError e) {
            throw new UserError(provider + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns a resource's configuration for the provider: its spec without the keys that skep
     * adds.
     */
    static Value config(TypeSchema type, Entries spec) {
        return ConfigValues.convert(
                type.block(),
                SkipDestroy.set(spec.with(ProviderSpec.PROVIDER, Value.NOTHING), /* marked= */ false),
                /* path= */ "");
    }

    ObjectView view(Entries... specs) {
        return new ObjectView(type.block(), List.of(specs));
    }

    /** Returns the object in a provider's reply, ready to be stored: without unknown values. */
    ProviderObject object(Reply reply, boolean tainted) {
        return new ProviderObject(
                provider,
                writer,
                type.version(),
                ProposedValues.withoutUnknown(type.block(), reply.value()),
                reply.privateData(),
                OpaqueValues.containsUnknown(reply.identity()) ? Value.NOTHING : reply.identity(),
                tainted,
                Optional.empty());
    }

    /**
     * Converts a stored object to the schema of this session's type and provider version. The
     * provider is called only if the object was moved from another type or written by another
     * version.
     */
    ProviderObject upgrade(ProviderObject stored) throws RemoteException, InterruptedException {
        if (stored.movedFrom().filter(other -> !other.equals(type.name())).isPresent()) {
            return convert(stored, stored.movedFrom().get());
        }
        if (stored.schemaVersion() > type.version()) {
            throw new RemoteException(
                            "it was stored by " + stored.writer() + ", whose schema is newer than that of " + writer,
                            /* retryable= */ false)
                    .advising(
                            NextStep.manual("Require the newer version of the provider."),
                            NextStep.skep("init", "-upgrade"));
        }
        Value value = stored.writer().equals(writer)
                ? stored.value()
                : client.upgrade(type, stored.schemaVersion(), stored.value())
                        .orThrow()
                        .value();
        if (value instanceof Nothing) {
            throw new RemoteException(
                    writer + " returned nothing when it upgraded the object that " + stored.writer() + " stored",
                    /* retryable= */ false);
        }
        return new ProviderObject(
                provider,
                writer,
                type.version(),
                value,
                stored.privateData(),
                stored.identity(),
                stored.tainted(),
                Optional.empty());
    }

    /** Asks the provider to convert an object that was moved here from another resource type. */
    private ProviderObject convert(ProviderObject stored, String sourceType)
            throws RemoteException, InterruptedException {
        ProviderSource source = ProviderSource.parse(stored.writer().split(" ", 2)[0]);
        // Some providers recognize themselves only under the name of Terraform's registry.
        String host = source.host().equals(ProviderSource.DEFAULT_HOST) ? "registry.terraform.io" : source.host();
        Reply reply = client.move(
                type,
                String.join("/", host, source.namespace(), source.type()),
                sourceType,
                stored.schemaVersion(),
                stored.value(),
                stored.privateData(),
                stored.identity());
        if (!reply.errors().isEmpty() || reply.value() instanceof Nothing) {
            throw new RemoteException(
                            writer + " cannot convert it from " + sourceType + ": "
                                    + (reply.errors().isEmpty()
                                            ? "it returned nothing"
                                            : String.join("; ", reply.errors())),
                            /* retryable= */ false)
                    .advising(
                            NextStep.manual(
                                    "Undo the move. To keep the object, remove it from the state and import it as the new type."));
        }
        return object(reply, stored.tainted());
    }

    Reply planCreate(Value config, String privateData) throws RemoteException, InterruptedException {
        return plan(Value.NOTHING, config, List.of(), privateData, Value.NOTHING);
    }

    /**
     * Plans a create if {@code prior} is {@link Value#NOTHING}, and otherwise an update.
     *
     * @param ignored the paths in {@code ignore_changes}, which keep their prior values
     */
    Reply plan(Value prior, Value declared, List<List<String>> ignored, String privateData, Value identity)
            throws RemoteException, InterruptedException {
        Value config = ConfigValues.ignoring(type.block(), declared, prior, ignored);
        Reply planned = client.plan(
                        type, prior, ProposedValues.propose(type.block(), prior, config), config, privateData, identity)
                .orThrow();
        if (!(planned.value() instanceof Entries)) {
            throw new RemoteException(
                    writer + " planned no object, which is a bug in the provider", /* retryable= */ false);
        }
        // For an attribute in ignore_changes, the provider was sent the prior value. The legacy SDK may still plan a
        // default or its own spelling there, so the prior value is put back.
        return planned.legacy()
                ? planned.withValue(ConfigValues.restoring(type.block(), planned.value(), prior, ignored))
                : planned;
    }

    Reply planDestroy(ProviderObject prior) throws RemoteException, InterruptedException {
        return client.plan(type, prior.value(), Value.NOTHING, Value.NOTHING, prior.privateData(), prior.identity())
                .orThrow();
    }

    /** Reads a data source. */
    Entries readData(Entries spec, Value config, Entries earlier, Consumer<String> warnings)
            throws RemoteException, InterruptedException {
        client.validate(type, /* data= */ true, config).orThrow().warnings().forEach(warnings);
        Reply reply = client.readData(type, config).orThrow();
        reply.warnings().forEach(warnings);
        if (!(reply.value() instanceof Entries)) {
            throw new RemoteException(
                    writer + " returned no data, which is a bug in the provider", /* retryable= */ false);
        }
        return object(reply, /* tainted= */ false).toOutputs(view(spec), earlier);
    }
}
