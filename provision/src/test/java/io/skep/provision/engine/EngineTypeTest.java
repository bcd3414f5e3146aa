package io.skep.provision.engine;

import static io.skep.provision.engine.EngineChanges.configuring;
import static io.skep.provision.engine.EngineChanges.installing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.InducedBy;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.JsonValues;
import io.skep.provision.engine.step.ChangeEngine;
import io.skep.provision.engine.step.EnginePart;
import io.skep.provision.engine.step.PreloadImages;
import io.skep.provision.engine.step.UnconfigureEngine;
import io.skep.provision.engine.step.UpdateDockerGroup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineTypeTest {

    private static final Address ENGINE = Address.ofKey("engine", "worker", "delta");
    private static final Address HOST = Address.ofKey("host", "worker", "delta");
    private static final Entries SPEC = Entries.of(Map.of(
            "version", Values.text("20.10"),
            "labels", Values.textEntries(Map.of("size", "small")),
            "preload", Values.texts(List.of("web.tar")),
            "running", Values.bool(true)));

    private final EngineType type = new EngineType();

    @Test
    void create_installs_configures_and_loads_images() {
        List<Step> steps = type.createSteps(new Change.Create(ENGINE, SPEC, false), new FakePlanContext());

        assertThat(changes(steps))
                .extracting(
                        ChangeEngine::spec,
                        ChangeEngine::settings,
                        ChangeEngine::removedSettings,
                        ChangeEngine::previousVersion)
                .containsExactly(tuple(SPEC, Entries.NONE, Entries.NONE, ""), tuple(SPEC, SPEC, Entries.NONE, ""));
        assertThat(steps).endsWith(new PreloadImages(ENGINE, SPEC));
        assertThat(steps)
                .extracting(Step::title)
                .containsExactly(
                        "Install Docker Engine 20.10 on delta",
                        "Configure Docker Engine on delta",
                        "Load image archives on delta");
        assertThat(steps)
                .allMatch(step -> step.target().equals(HOST) && step.address().equals(ENGINE));
        assertThat(type.stepClasses().values())
                .containsAll(steps.stream().map(Step::getClass).toList());
    }

    @Test
    void reloads_images_when_the_plan_rebuilds_their_archive() {
        Address archive = Address.of("archive", "web");
        Entries archiveSpec = Entries.NONE.with("file", Values.text("web.tar"));
        Entries otherArchiveSpec = Entries.NONE.with("file", Values.text("other.tar"));
        Change.Update rebuilt = new Change.Update(archive, archiveSpec, archiveSpec, List.of());

        List<Difference> differences = type.inducedDifferences(SPEC, rebuilt);

        assertThat(differences)
                .containsExactly(new Difference(
                        "preload",
                        Values.text("web.tar"),
                        Values.text("web.tar (rebuilt)"),
                        false,
                        Optional.of(new InducedBy("web.tar", InducedBy.Event.REBUILT))));
        assertThat(type.updateSteps(new Change.Update(ENGINE, SPEC, SPEC, differences), new FakePlanContext()))
                .containsExactly(new PreloadImages(ENGINE, SPEC));
        assertThat(type.inducedDifferences(SPEC, new Change.Create(archive, archiveSpec, false)))
                .hasSize(1);
        assertThat(type.inducedDifferences(SPEC, new Change.NoOp(archive))).isEmpty();
        assertThat(type.inducedDifferences(
                        SPEC, new Change.Update(archive, otherArchiveSpec, otherArchiveSpec, List.of())))
                .isEmpty();
        assertThat(type.inducedDifferences(SPEC, new Change.Update(HOST, archiveSpec, archiveSpec, List.of())))
                .isEmpty();
    }

    @Test
    void resumed_create_removes_settings_that_are_no_longer_configured() {
        Entries observed = SPEC.with("log_driver", Values.text("local"));
        FakePlanContext context =
                new FakePlanContext().withObserved(ENGINE, new Observed.Present(observed, Entries.NONE));

        assertThat(changes(type.createSteps(new Change.Create(ENGINE, SPEC, true), context)))
                .filteredOn(change -> change.changes(EnginePart.SETTINGS))
                .extracting(ChangeEngine::settings, ChangeEngine::removedSettings)
                .containsExactly(tuple(SPEC, Entries.NONE.with("log_driver", Values.text("local"))));
    }

    @ParameterizedTest
    @CsvSource({
        "version,                 [BINARIES]",
        "labels[\"size\"],        [SETTINGS]",
        "proxy.http,              [SETTINGS]",
        "running,                 [SETTINGS]",
        "preload,                 PreloadImages",
        "'version labels preload', [BINARIES] [SETTINGS] PreloadImages",
        "'',                      [BINARIES] [SETTINGS] PreloadImages",
    })
    void update_plans_only_the_steps_that_its_differences_require(String paths, String expectedSteps) {
        List<Difference> differences = paths.isEmpty()
                ? List.of()
                : List.of(paths.split(" ")).stream()
                        .map(path -> new Difference(path, Value.NOTHING, Value.NOTHING, false))
                        .toList();

        List<Step> steps = type.updateSteps(new Change.Update(ENGINE, SPEC, SPEC, differences), new FakePlanContext());

        assertThat(steps.stream()
                        .map(step -> step instanceof ChangeEngine change
                                ? change.parts().toString()
                                : step.getClass().getSimpleName()))
                .containsExactly(expectedSteps.split(" "));
    }

    @Test
    void plans_the_rollback_version_even_after_an_interrupted_upgrade() {
        Entries desired = SPEC.with("on_failure", Values.text("rollback"));
        Entries older = desired.with("version", Values.text("19.03"));
        Entries stopped = desired.with("running", Values.bool(false));
        Difference version = new Difference("version", Values.text("19.03"), Values.text("20.10"), false);
        Difference running = new Difference("running", Values.bool(false), Values.bool(true), false);
        FakePlanContext fresh = new FakePlanContext()
                .withObserved(
                        ENGINE, new Observed.Present(older, Entries.NONE.with("version", Values.text("19.03.1"))));
        FakePlanContext resumed = new FakePlanContext()
                .withInterrupted(ENGINE)
                .withObserved(
                        ENGINE,
                        new Observed.Present(stopped, Entries.NONE.with("former_version", Values.text("19.03.1"))));

        assertThat(type.updateSteps(new Change.Update(ENGINE, older, desired, List.of(version)), fresh))
                .containsExactly(installing(ENGINE, desired, "", "19.03.1"));
        assertThat(changes(type.updateSteps(new Change.Update(ENGINE, stopped, desired, List.of(running)), resumed)))
                .extracting(ChangeEngine::parts, ChangeEngine::previousVersion)
                .containsExactly(
                        tuple(List.of(EnginePart.BINARIES), "19.03.1"), tuple(List.of(EnginePart.SETTINGS), "19.03.1"));
    }

    @ParameterizedTest
    @CsvSource({
        "archive, archive.sha256,",
        "archive, archive.sha256, 28",
        "bundle,  bundle.sha256,",
        "docker,  source,",
    })
    void other_software_can_be_rolled_back_without_a_new_version(String source, String path, @Nullable String version) {
        Entries desired = Entries.NONE
                .with("source", Values.text(source))
                .with("version", version == null ? Value.NOTHING : Values.text(version))
                .with("running", Values.bool(true))
                .with("on_failure", Values.text("rollback"));
        Difference software = new Difference(path, Values.text("a"), Values.text("b"), false);
        Difference label = new Difference("labels", Values.text("a"), Values.text("b"), false);
        FakePlanContext context = new FakePlanContext()
                .withObserved(
                        ENGINE, new Observed.Present(desired, Entries.NONE.with("version", Values.text("28.5.2"))));

        assertThat(type.updateSteps(new Change.Update(ENGINE, desired, desired, List.of(software)), context))
                .containsExactly(installing(ENGINE, desired, "", "28.5.2"));
        assertThat(type.updateSteps(new Change.Update(ENGINE, desired, desired, List.of(label)), context))
                .containsExactly(configuring(ENGINE, desired, Entries.NONE));
    }

    @Test
    void updates_users_in_a_separate_step_that_knows_the_previous_users() {
        Value twoUsers = Values.texts(List.of("ann", "bob"));
        Value oneUser = Values.texts(List.of("ann"));
        Difference userRemoved = new Difference("users", twoUsers, oneUser, false);
        Change.Update update = new Change.Update(
                ENGINE, SPEC.with("users", twoUsers), SPEC.with("users", oneUser), List.of(userRemoved));

        assertThat(type.updateSteps(update, new FakePlanContext()))
                .containsExactly(new UpdateDockerGroup(
                        ENGINE, Entries.NONE.with("users", oneUser), Entries.NONE.with("users", twoUsers)));
        assertThat(type.createSteps(
                        new Change.Create(ENGINE, SPEC.with("users", oneUser), false), new FakePlanContext()))
                .last()
                .isEqualTo(new UpdateDockerGroup(ENGINE, Entries.NONE.with("users", oneUser), Entries.NONE));
    }

    @Test
    void rejects_live_restore_on_a_swarm_member() {
        Entries liveRestoreEnabled =
                Entries.of(Map.of("options", Entries.of(Map.of("live-restore", Values.bool(true)))));
        Diagnostics problems = new Diagnostics();

        EngineType.validateSwarmMember(Specs.resource(Entries.NONE, new TreeSet<>()), Specs.RANGE, problems);
        assertThat(problems.list()).isEmpty();

        EngineType.validateSwarmMember(Specs.resource(liveRestoreEnabled, new TreeSet<>()), Specs.RANGE, problems);
        assertThat(problems.hasErrors()).isTrue();
        assertThat(problems.list())
                .extracting(Diagnostic::detail)
                .containsExactly("host.real is a swarm node, so its engine cannot use live-restore.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            29      | 'firewall-backend':'nftables'                                     | true
            29      | 'firewall-backend':'iptables'                                     | false
            29      | 'firewall-backend':'nftables','iptables':false                    | false
            29      | 'firewall-backend':'nftables','features':{'swarm-nftables':false} | true
            29      | 'firewall-backend':'nftables','features':{'swarm-nftables':true}  | false
            29.5.2  | 'firewall-backend':'nftables','features':{'swarm-nftables':true}  | true
            ~> 29.5 | 'firewall-backend':'nftables','features':{'swarm-nftables':true}  | false
            29.10   | 'firewall-backend':'nftables','features':{'swarm-nftables':true}  | false
            """)
    void rejects_the_nftables_backend_where_a_swarm_does(String version, String options, boolean rejected) {
        Entries body = JsonValues.parseEntries(
                ("{'version':'" + version + "','options':{" + options + "}}").replace('\'', '"'));
        Diagnostics problems = new Diagnostics();

        EngineType.validateSwarmMember(Specs.resource(body, new TreeSet<>()), Specs.RANGE, problems);

        assertThat(problems.hasErrors()).isEqualTo(rejected);
    }

    @Test
    void keeps_images_that_are_no_longer_configured() {
        Entries withoutPreload = SPEC.with("preload", Value.NOTHING);
        Difference preloadRemoved = new Difference("preload", SPEC.get("preload"), Value.NOTHING, false);

        assertThat(type.updateSteps(
                        new Change.Update(ENGINE, SPEC, withoutPreload, List.of(preloadRemoved)),
                        new FakePlanContext()))
                .isEmpty();
    }

    @Test
    void delete_removes_the_settings_from_a_host_that_remains() {
        FakePlanContext context = contextWithHost().withChange(new Change.Delete(HOST, hostSpec("generic"), "gone"));

        assertThat(type.deleteSteps(new Change.Delete(ENGINE, SPEC, "gone"), context))
                .containsExactly(new UnconfigureEngine(ENGINE, SPEC));
        assertThat(type.deleteSteps(new Change.Delete(ENGINE, SPEC, "gone"), contextWithHost()))
                .containsExactly(new UnconfigureEngine(ENGINE, SPEC));
    }

    @Test
    void delete_has_no_steps_if_the_host_is_destroyed_absent_or_unreachable() {
        Change.Delete delete = new Change.Delete(ENGINE, SPEC, "gone");

        assertThat(type.deleteSteps(
                        delete, contextWithHost().withChange(new Change.Delete(HOST, hostSpec("lab"), "gone"))))
                .isEmpty();
        assertThat(type.deleteSteps(
                        delete,
                        contextWithHost()
                                .withChange(new Change.Replace(
                                        HOST,
                                        hostSpec("lab"),
                                        hostSpec("lab"),
                                        List.of(),
                                        false,
                                        Change.Cause.DIFFERENCES))))
                .isEmpty();
        assertThat(type.deleteSteps(delete, new FakePlanContext())).isEmpty();
        assertThat(type.deleteSteps(
                        delete, new FakePlanContext().withObserved(HOST, new Observed.Unreachable("no route"))))
                .isEmpty();
        assertThat(type.deleteSteps(
                        delete, contextWithHost().withObserved(ENGINE, new Observed.Unreachable("no route"))))
                .isEmpty();
    }

    @Test
    void the_schema_has_observed_attributes_and_no_profile() {
        assertThat(type.kind()).isEqualTo("engine");
        assertThat(type.schema().attribute("running")).isPresent();
        assertThat(type.schema().attribute("profile")).isEmpty();
    }

    private static FakePlanContext contextWithHost() {
        return new FakePlanContext().withObserved(HOST, new Observed.Present(hostSpec("generic"), Entries.NONE));
    }

    private static Entries hostSpec(String name) {
        return Entries.of(Map.of("driver", Values.text(name)));
    }

    private static Stream<ChangeEngine> changes(List<Step> steps) {
        return steps.stream().filter(ChangeEngine.class::isInstance).map(ChangeEngine.class::cast);
    }
}
