package io.skep.provision.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.WarningTag;
import io.skep.plans.remote.Command;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.BackupRepository;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schema.Attribute;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.setting.SettingReadings.Question;
import io.skep.provision.setting.SettingReadings.Reading;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingFacts;
import io.skep.provision.setting.core.SettingIntent;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.setting.kind.SettingKinds;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads, applies and removes settings on a lab host through their type and steps, and remembers them as the state would. */
public final class SettingsOnHost implements AutoCloseable {

    private static final Address HOST = Address.parse("host.real");

    private final LabHost host;
    private final Path key;
    private final FakeHostContext context;
    private final Map<String, Map<Address, Entries>> states = new HashMap<>();
    private Map<Address, Entries> stored = Map.of();
    private SshConnections connections = TestConnections.open(Optional.empty());

    public SettingsOnHost(LabHost host, Path directory) throws Exception {
        this.host = host;
        key = host.newAuthorizedKey("login", "-t", "ed25519");
        context = new FakeHostContext(directory);
        switchTo("first");
        reconnect();
    }

    /** Goes on as the topology of that name, which has a state of its own. */
    void switchTo(String topology) {
        context.withOwnership(new Ownership(topology, "lineage-of-" + topology));
        stored = states.computeIfAbsent(topology, _ -> new HashMap<>());
    }

    /** Puts a setting in the state without applying it. */
    void remember(Resource setting) {
        stored.put(setting.address(), setting.spec());
    }

    /** Runs a script of the test resources. */
    void run(String script) {
        host.copy(Path.of(System.getProperty("skep.home"), "provision/src/test/resources", script), "/srv/" + script);
        exec("sh /srv/" + script);
    }

    /** Returns what the plan of a setting's removal says about it. */
    public String onRemoval(Resource setting) throws InterruptedException {
        RefreshTarget target =
                new RefreshTarget(setting.address(), Optional.empty(), Optional.of(setting.spec()), Entries.NONE);
        return Values.textOf(((Observed.Present) type(setting).read(context, target)).values(), "on_removal")
                .orElse("");
    }

    /** Returns the IDs of the warnings, and the summaries of the errors, in the plan of a new setting. */
    List<String> warnings(Resource setting) throws Exception {
        return decide(setting).warnings().stream().map(SettingsOnHost::id).toList();
    }

    /** Returns the IDs of the warnings that every plan has about a setting. */
    List<String> standingWarnings(Resource setting) throws Exception {
        Question question = question(setting);
        SettingObservation seen = new SettingObservation(
                question.kind(), question.target(), question.specs(), facts(question), question.intent());
        question.kind().read(setting.address(), setting.spec()).observe(seen);
        return seen.warnings().stream().map(SettingsOnHost::id).toList();
    }

    private static String id(Diagnostic warning) {
        return warning.tag().map(WarningTag::id).orElse(warning.summary());
    }

    /** Returns the command that applies a setting to the host as it is now. */
    Command command(Resource setting) throws Exception {
        return decide(setting)
                .command(SettingKinds.of(setting.address()).orElseThrow(), List.of(), Duration.ofHours(1))
                .orElseThrow();
    }

    /** Returns the step of a new setting in a plan that has read the host. */
    ChangeSetting step(Resource setting) throws Exception {
        Question question = question(setting);
        SettingFacts facts = facts(question);
        SettingReadings readings = new SettingReadings(
                Map.of(),
                Map.of(setting.address(), facts),
                Map.of(setting.address(), new Reading(facts, question.intent(), false, List.of())));
        return (ChangeSetting) new SettingSteps(question.kind(), new FakePlanContext().withSurvey(readings))
                .configuration(setting.address(), setting.spec())
                .getFirst();
    }

    /** Runs a command without confirming its trial, as a run does that is killed right after it. */
    String send(Command command) throws Exception {
        return context.connect(HOST).run(command).stdout();
    }

    private SettingChange decide(Resource setting) throws Exception {
        Question question = question(setting);
        return SettingChange.decide(
                question.kind(),
                setting.address(),
                setting.spec(),
                false,
                facts(question),
                withSensitive(question.intent(), SettingObservation.isSensitive(setting.spec())));
    }

    private static SettingIntent withSensitive(SettingIntent intent, boolean sensitive) {
        return new SettingIntent(
                intent.phase(),
                intent.ignored(),
                intent.dropped(),
                intent.arriving(),
                intent.differs(),
                sensitive,
                intent.login(),
                intent.owner());
    }

    private Question question(Resource setting) {
        return Question.of(
                context,
                new RefreshTarget(setting.address(), Optional.of(setting.spec()), Optional.empty(), Entries.NONE));
    }

    private SettingFacts facts(Question question) throws Exception {
        return SettingReadings.of(context).read(context, question.query().orElseThrow(), HOST);
    }

    /** Logs in as a new run would, which knows of no rejected login. */
    void reconnect() throws Exception {
        connections.close();
        connections = TestConnections.open(Optional.empty());
        context.withHost(
                        "real",
                        connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30), _ -> {}))
                .withLogin("real", "admin");
    }

    /** Returns the resource of a block, such as {@code file "a"}, whose fields are given as names and values in turn. */
    public static Resource setting(String kind, String label, Object... fields) {
        Entries spec = Entries.NONE.with("host", Values.text("host.real"));
        Address address = Address.of(kind, label);
        SettingBlock block = new SettingBlock(SettingKinds.of(address).orElseThrow());
        for (Attribute attribute : block.schema().attributes()) {
            spec = spec.with(attribute.name(), attribute.defaultValue());
        }
        for (int index = 0; index < fields.length; index += 2) {
            spec = spec.with((String) fields[index], value(fields[index + 1]));
        }
        return new Resource(address, SettingKinds.of(address).orElseThrow().normalize(spec), new TreeSet<>(), "");
    }

    private static Value value(Object plain) {
        return switch (plain) {
            case Value given -> given;
            case Boolean flag -> Values.bool(flag);
            case Integer number -> Values.number(number);
            case List<?> items ->
                new Value.Items(items.stream().map(SettingsOnHost::value).toList());
            case Map<?, ?> map ->
                Entries.of(map.entrySet().stream()
                        .collect(Collectors.toMap(entry -> (String) entry.getKey(), entry -> value(entry.getValue()))));
            default -> Values.text((String) plain);
        };
    }

    public String exec(String line) {
        return host.exec(line);
    }

    /** Applies a setting, and checks that nothing differs afterward. */
    public void apply(Resource setting) throws Exception {
        applyUnchecked(setting);
        assertThat(differences(setting))
                .as("differences of %s after apply", setting.address())
                .isEmpty();
    }

    /** For a setting with ignored fields, which go on differing. */
    void applyUnchecked(Resource setting) throws Exception {
        Observed before = read(setting);
        run(type(setting)
                .createSteps(
                        new Change.Create(setting.address(), setting.spec(), false),
                        new FakePlanContext().withObserved(setting.address(), before)));
        stored.put(setting.address(), setting.spec());
    }

    public void remove(Resource setting) throws Exception {
        run(type(setting)
                .deleteSteps(new Change.Delete(setting.address(), setting.spec(), "gone"), new FakePlanContext()));
        stored.remove(setting.address());
    }

    /** Makes a change by hand, expects the refresh to show it in the field, and repairs it. */
    public void driftAndRepair(Resource setting, String edit, String field) throws Exception {
        exec(edit);
        assertThat(differences(setting)).as("after %s", edit).anyMatch(difference -> difference.startsWith(field));
        apply(setting);
    }

    public void expectRefusal(Resource setting, String message) {
        assertThatThrownBy(() -> apply(setting)).isInstanceOf(UserError.class).hasMessageContaining(message);
    }

    /** Returns each difference as a path and the observed value, or only {@code absent}. */
    List<String> differences(Resource setting) throws InterruptedException {
        return switch (read(setting)) {
            case Observed.Present(Entries values, var _) ->
                new Differ(new SecretDigest(""))
                                .differences(
                                        type(setting).schema(),
                                        setting.spec(),
                                        stored.getOrDefault(setting.address(), Entries.NONE),
                                        values)
                                .stream()
                                .map(difference -> difference.path() + " " + ValuePrinter.print(difference.before()))
                                .toList();
            case Observed.Absent _ -> List.of("absent");
            case Observed other -> throw new AssertionError(other.toString());
        };
    }

    /** Returns what the host reports about a setting under a name, as the plan's checks get it. */
    List<String> reported(Resource setting, String name) throws Exception {
        return facts(question(setting)).all(name);
    }

    Optional<Integer> repositoryFormat(String repository, String password) throws Exception {
        BackupSpec backup = BackupSpec.of(Values.textEntries(Map.of("repository", repository, "password", password)));
        return BackupRepository.on(context, backup, HOST).format(context);
    }

    private Observed read(Resource setting) throws InterruptedException {
        return type(setting)
                .read(
                        context,
                        new RefreshTarget(
                                setting.address(),
                                Optional.of(setting.spec()),
                                Optional.ofNullable(stored.get(setting.address())),
                                Entries.NONE));
    }

    private void run(List<Step> steps) throws Exception {
        for (Step step : steps) {
            context.nextStep();
            step.run(context);
        }
    }

    private static SettingType type(Resource setting) {
        return new SettingType(SettingKinds.of(setting.address()).orElseThrow());
    }

    @Override
    public void close() {
        connections.close();
        host.close();
    }
}
