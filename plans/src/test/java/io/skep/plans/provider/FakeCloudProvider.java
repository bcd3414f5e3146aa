package io.skep.plans.provider;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.provider.object.ProposedValues;
import io.skep.plans.provider.protocol.ProviderClient;
import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.ProviderSchema.TypeSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Shape;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A provider in memory, with one resource type and one data source, both named {@code fake_object}. Like a real cloud, it gives each
 * create a new ID, and so creates a second object if a create is repeated.
 *
 * <p>{@code name} and {@code target} force replacement, and {@code value} is updated in place. Types that start with {@code fake_volume} behave the same, but skep takes them for disks.
 * A {@code fake_record} also has an identity, without which it is neither read nor changed, and any object can be moved to that type.
 */
public final class FakeCloudProvider implements Providers, ProviderSchema, ProviderClient {
    public static final String TYPE = "fake_object";

    private static final String RECORD = "fake_record";
    private static final ValueSchema TEXT = ValueSchema.of(Shape.STRING);
    private static final ValueSchema BLOCK = ValueSchema.object(Map.of(
                    "id",
                    TEXT.with(Trait.COMPUTED),
                    "name",
                    TEXT.with(Trait.REQUIRED),
                    "target",
                    TEXT.with(Trait.OPTIONAL),
                    "value",
                    TEXT.with(Trait.OPTIONAL, Trait.COMPUTED)))
            .with(Trait.NESTED);

    /** Like an older SDK, an update of a {@code fake_account} fills the sensitive {@code token} that it planned as null. */
    private static final ValueSchema ACCOUNT = ValueSchema.object(Map.of(
                    "id", TEXT.with(Trait.COMPUTED),
                    "name", TEXT.with(Trait.REQUIRED),
                    "value", TEXT.with(Trait.OPTIONAL),
                    "target", TEXT.with(Trait.OPTIONAL),
                    "token", TEXT.with(Trait.OPTIONAL, Trait.SENSITIVE)))
            .with(Trait.NESTED);

    private final SortedMap<String, Entries> objects = new TreeMap<>();
    private final List<String> changes = new ArrayList<>();
    private final Fate fate;
    private String version = "1.0.0";
    private long schemaVersion = 1;
    private String failingName = "";
    private Value configuration = Value.NOTHING;
    private int lastId;
    private String rejectedName = "";
    private boolean stopped;
    private List<String> readWarnings = List.of();

    public FakeCloudProvider(Fate fate) {
        this.fate = fate;
    }

    /** Returns the objects that exist, by ID. Tests change them to cause drift. */
    public SortedMap<String, Entries> objects() {
        return objects;
    }

    /** Returns what was applied so far, such as {@code create www}. */
    public List<String> changes() {
        return changes;
    }

    /** Returns the configuration of the last connection. */
    public Value lastConfiguration() {
        return configuration;
    }

    /** Makes the change of an object with this name take effect, and then report an error. */
    public void failHalfway(String name) {
        failingName = name;
    }

    /** Makes the create of an object with this name fail without any effect. */
    public void reject(String name) {
        rejectedName = name;
    }

    public void warnOnRead(String warning) {
        readWarnings = List.of(warning);
    }

    /** Makes the provider count as asked to stop. */
    public void stop() {
        stopped = true;
    }

    @Override
    public boolean wasStopped() {
        return stopped;
    }

    public void install(String newVersion, long newSchemaVersion) {
        version = newVersion;
        schemaVersion = newSchemaVersion;
    }

    @Override
    public ProviderSchema schema(String source, String constraint) {
        return this;
    }

    @Override
    public ProviderClient connect(String source, Value config) {
        configuration = config;
        return this;
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public ValueSchema configuration() {
        return ValueSchema.object(Map.of(
                        "endpoint", TEXT.with(Trait.OPTIONAL), "token", TEXT.with(Trait.OPTIONAL, Trait.SENSITIVE)))
                .with(Trait.NESTED);
    }

    @Override
    public SortedSet<String> typeNames(boolean data) {
        return new TreeSet<>(Set.of(TYPE));
    }

    @Override
    public Optional<TypeSchema> type(String name, boolean data) {
        if (name.equals("fake_account")) {
            return Optional.of(new TypeSchema(name, schemaVersion, ACCOUNT));
        }
        return Optional.of(new TypeSchema(name, schemaVersion, BLOCK))
                .filter(_ -> name.equals(TYPE) || name.equals(RECORD) || name.startsWith("fake_volume"));
    }

    @Override
    public Reply configure(Value config) {
        return Reply.of(Value.NOTHING);
    }

    @Override
    public Reply validate(TypeSchema type, boolean data, Value config) {
        return Reply.of(Value.NOTHING);
    }

    @Override
    public synchronized Reply upgrade(TypeSchema type, long storedVersion, Value stored) {
        changes.add("upgrade from " + storedVersion);
        return Reply.of(stored);
    }

    @Override
    public Reply read(TypeSchema type, Value object, String privateData, Value identity)
            throws RemoteException, InterruptedException {
        requireIdentity(type, object, identity);
        return importObject(type, text(object, "id"));
    }

    @Override
    public synchronized Reply move(
            TypeSchema type,
            String source,
            String sourceType,
            long storedVersion,
            Value stored,
            String privateData,
            Value identity) {
        changes.add("move from " + sourceType);
        return type.name().equals(RECORD) ? identified(type, stored, List.of()) : Reply.failure("not supported");
    }

    @Override
    public Reply importByIdentity(TypeSchema type, Value attributes) throws RemoteException, InterruptedException {
        return importObject(type, text(attributes, "key"));
    }

    private static Value identityOf(TypeSchema type, Value object) {
        return type.name().equals(RECORD) ? ValueSchema.part(object, "id") : Value.NOTHING;
    }

    private static Reply identified(TypeSchema type, Value object, List<String> warnings) {
        return new Reply(object, "", identityOf(type, object), List.of(), false, List.of(), warnings);
    }

    private static void requireIdentity(TypeSchema type, Value object, Value identity) {
        if (!identity.equals(identityOf(type, object))) {
            throw new AssertionError("wrong identity " + identity + " for " + object);
        }
    }

    @Override
    public synchronized Reply readData(TypeSchema type, Value config) throws RemoteException, InterruptedException {
        fate.before("provider", "look");
        return objects.values().stream()
                .filter(object -> text(object, "name").equals(text(config, "name")))
                .findFirst()
                .map(object -> identified(type, object, readWarnings))
                .orElse(failure(Value.NOTHING, "not found"));
    }

    @Override
    public synchronized Reply importObject(TypeSchema type, String id) throws RemoteException, InterruptedException {
        fate.before("provider", "look");
        return identified(type, objects.containsKey(id) ? objects.get(id) : Value.NOTHING, readWarnings);
    }

    @Override
    public Reply plan(TypeSchema type, Value prior, Value proposed, Value config, String privateData, Value identity) {
        requireIdentity(type, prior, identity);
        Value planned = prior instanceof Nothing ? ProposedValues.assume(type.block(), proposed) : proposed;
        return new Reply(
                planned, "", identity, List.of(List.of("name"), List.of("target")), false, List.of(), List.of());
    }

    @Override
    public synchronized Reply apply(ApplyContext context, TypeSchema type, Value prior, Reply planned, Value config)
            throws RemoteException, InterruptedException {
        requireIdentity(type, prior, planned.identity());
        String name = text(prior instanceof Nothing ? planned.value() : prior, "name");
        String change =
                (prior instanceof Nothing ? "create " : planned.value() instanceof Nothing ? "destroy " : "update ")
                        + name;
        try {
            fate.before("provider", change);
        } catch (RemoteException e) {
            return failure(prior, String.valueOf(e.getMessage()));
        }
        if (prior instanceof Nothing && name.equals(rejectedName)) {
            return failure(prior, "the name is not allowed");
        }
        changes.add(change);
        String id = prior instanceof Nothing ? "id" + ++lastId : text(prior, "id");
        Value result = planned.value() instanceof Entries entries
                ? ((Entries) ProposedValues.withoutUnknown(type.block(), entries)).with("id", Values.text(id))
                : Value.NOTHING;
        objects.compute(id, (_, _) -> result instanceof Entries entries ? entries : null);
        try {
            fate.after("provider", change);
        } catch (RemoteException e) {
            throw RemoteException.outcomeUnknown("the provider crashed", e);
        }
        if (type.block().equals(ACCOUNT) && change.startsWith("update")) {
            Entries filled = ((Entries) result).with("token", Values.text("unplanned-secret"));
            objects.put(id, filled);
            return new Reply(filled, "", List.of(), true, List.of(), List.of());
        }
        return name.equals(failingName)
                ? failure(result, "it never became ready")
                : identified(type, result, List.of());
    }

    @Override
    public boolean isResponsive() {
        return true;
    }

    public static String text(Value object, String attribute) {
        return Values.textOf((Entries) object, attribute).orElse("");
    }

    private static Reply failure(Value object, String error) {
        return new Reply(object, "", List.of(), false, List.of(error), List.of());
    }
}
