package io.skep.cli.differential;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.plans.apply.Pace;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.encryption.Passphrase;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.StateCodec;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.object.StoredSecret;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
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

/** skep, with the real providers. Provider configurations, which only it lists, are left out. */
final class InProcessSkep implements Tool {
    private static final String PASSPHRASE = "the differential test's passphrase";

    private final Path directory;
    private final Map<String, String> environment = new TreeMap<>();
    private final StateEncryption encryption;
    private final ResourceTypes types = Components.real().types();

    InProcessSkep(Path directory, Map<String, String> variables) {
        this(directory, variables, true);
    }

    /** Deriving the key of an encrypted state costs half a second. */
    InProcessSkep(Path directory, Map<String, String> variables, boolean encrypted) {
        this.directory = directory;
        encryption = encrypted
                ? new StateEncryption(Optional.of(new Passphrase(PASSPHRASE)), List.of(), false)
                : StateEncryption.NONE;
        environment.putAll(Map.of("SKEP_PLUGIN_DIR", MIRROR.toString(), "HOME", directory.toString()));
        if (encrypted) {
            environment.put("SKEP_STATE_PASSPHRASE", PASSPHRASE);
        }
        variables.forEach((name, value) -> environment.put("SKEP_VAR_" + name, value));
    }

    @Override
    public void write(String text) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), text);
    }

    @Override
    public Result run(List<String> arguments) {
        StringWriter output = new StringWriter();
        int exit = new CommandRunner(directory, environment, Pace.real(), Components::real)
                .run(output, output, arguments.toArray(String[]::new));
        return new Result(exit, output.toString());
    }

    @Override
    public Saved savedPlan() {
        Plan plan = PlanFile.read(directory.resolve(PLAN_FILE), types, encryption);
        Saved saved = new Saved(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeSet<>());
        for (Change change : plan.drift()) {
            saved.drift()
                    .put(
                            change.address().toString(),
                            change instanceof Change.Update update
                                    ? attributes(update.differences().stream())
                                    : Set.of("deleted"));
        }
        plan.changes()
                .forEach(change ->
                        planned(change).ifPresent(planned -> saved.changes().put(name(change.address()), planned)));
        plan.outputs()
                .forEach((name, value) -> saved.changes().put("output." + name, Planned.of("output", revealed(value))));
        plan.metadata().moves().forEach((to, from) -> saved.moves().put(to.toString(), from.toString()));
        plan.metadata().imports().keySet().forEach(address -> saved.imports().add(address.toString()));
        return saved;
    }

    private static String name(Address address) {
        return address.isDeposed() ? address.toString().replaceFirst("~\\d+", "") + DEPOSED : address.toString();
    }

    private static Optional<Planned> planned(Change change) {
        return switch (change) {
            case Change.NoOp _ -> Optional.empty();
            case Change.Create create ->
                planned(create.address().is(Kinds.DATA) ? "read" : "create", create.after(), List.of());
            case Change.Update update -> planned("update", update.after(), List.of());
            case Change.Replace replace ->
                planned(
                        replace.createBeforeDestroy() ? "create, delete" : "delete, create",
                        replace.after(),
                        replace.differences());
            case Change.Delete _ -> Optional.of(Planned.of("delete", Value.NOTHING));
            case Change.Forget _ -> Optional.of(Planned.of("forget", Value.NOTHING));
        };
    }

    private static Optional<Planned> planned(String actions, Entries after, List<Difference> differences) {
        return Optional.of(new Planned(
                actions,
                revealed(after),
                attributes(differences.stream().filter(Difference::forcesReplacement)),
                after.entries().keySet().stream()
                        .filter(name -> OpaqueValues.containsSecret(after.get(name)))
                        .collect(Collectors.toCollection(TreeSet::new))));
    }

    private static SortedSet<String> attributes(Stream<Difference> differences) {
        return differences
                .map(difference -> difference.path().split("[.\\[]", 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Value revealed(Value value) {
        return switch (value) {
            case Later _ -> UNKNOWN;
            case Masked _ -> revealed(StoredSecret.content(value));
            case Unique(var members) -> Values.texts(List.copyOf(members));
            default -> OpaqueValues.mapElements(value, InProcessSkep::revealed);
        };
    }

    @Override
    public SortedMap<String, Value> state() {
        State state = new LocalStateStore(
                        directory.resolve(".skep"),
                        new StateCodec(types, encryption),
                        Pace.real(),
                        LocalStateStore.LEASE)
                .load()
                .orElseThrow();
        SortedMap<String, Value> values = new TreeMap<>();
        state.resources().forEach((address, resource) -> {
            if (!address.is(Kinds.PROVIDER)) {
                values.put(
                        name(address),
                        ProviderObject.in(resource.outputs())
                                .map(ProviderObject::value)
                                .orElse(Value.NOTHING));
            }
        });
        // OpenTofu stores no output that is null.
        Entries.NONE
                .updatedWith(new Entries(state.outputs()))
                .entries()
                .forEach((name, value) -> values.put("output." + name, revealed(value)));
        return values;
    }
}
