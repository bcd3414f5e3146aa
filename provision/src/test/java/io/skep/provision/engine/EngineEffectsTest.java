package io.skep.provision.engine;

import static io.skep.provision.engine.EngineChanges.configuring;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.Hosts;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.readings.RememberingHosts;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineDowntime;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineService;
import io.skep.provision.engine.daemon.FakeEngineHost;
import io.skep.provision.engine.daemon.OriginalSettings;
import io.skep.provision.engine.daemon.check.EngineContents;
import io.skep.provision.engine.spec.JsonValues;
import io.skep.provision.engine.step.UnconfigureEngine;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.fake.FixedConnectionHosts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that an engine's steps declare what they do, and do no more. */
class EngineEffectsTest {

    private static final Address ENGINE = Address.of("engine", "alpha");
    private static final Entries RUNNING = Entries.NONE.with("running", Values.bool(true));
    private static final Entries LABELS = RUNNING.with("labels", Values.textEntries(Map.of("site", "north")));
    private static final Entries LOGS = RUNNING.with("log_opts", Values.textEntries(Map.of("max-size", "5m")));
    private static final Entries IMAGE_STORE = RUNNING.with(
            "options", Entries.NONE.with("features", Entries.NONE.with("containerd-snapshotter", Values.bool(true))));
    private static final String OWNERS_FILE = "{\"log-opts\": {\"max-size\": \"1g\"}, \"labels\": [\"site=south\"]}";

    private final FakeEngineHost engine = FakeEngineHost.runningVersion("26.1.5");
    private final FakeHostContext context = new FakeHostContext(Path.of("/nowhere")).withHost("alpha", engine.host);

    @Test
    void an_undeclared_restart_is_refused_and_the_next_plan_declares_it() throws Exception {
        engine.withContainers(1);

        assertThatThrownBy(() -> configuring(ENGINE, LOGS, Entries.NONE).run(context.withoutEffects()))
                .hasMessageContaining("a restart that the plan did not show");

        assertThat(engine.host.changes()).containsExactly("write " + EngineDowntime.RESTART_MARKER + " 0644");
        Entries observed = read(RUNNING);
        List<Difference> differences = new EngineType().reviseDifferences(List.of(), observed);
        assertThat(effects(observed, RUNNING, differences)).containsOnly(new Effect.RestartsEngine(ENGINE.host()));
    }

    @Test
    void an_idle_engine_restarts_without_a_declaration() throws Exception {
        configuring(ENGINE, LOGS, Entries.NONE).run(context.withoutEffects());

        assertThat(engine.host.changes()).contains(EngineService.RESTART.line());
    }

    @Test
    void an_undeclared_restart_is_refused_if_the_engine_has_gained_a_container_since_the_refresh() throws Exception {
        Hosts run = new RememberingHosts(new FixedConnectionHosts(engine.host), context::now);
        context.withHost("alpha", run.connect(ENGINE.host(), Entries.NONE));
        // The step shares this refresh's reading, in which the engine is idle.
        read(RUNNING);
        engine.withContainers(1);

        assertThatThrownBy(() -> configuring(ENGINE, LOGS, Entries.NONE).run(context.withoutEffects()))
                .hasMessageContaining(
                        "alpha: Docker Engine needs a restart that the plan did not show, so it was not restarted");

        assertThat(engine.host.changes()).containsExactly("write " + EngineDowntime.RESTART_MARKER + " 0644");
    }

    @Test
    void letting_go_only_reloads_if_that_is_enough() throws Exception {
        engine.withContainers(1).host.file(EngineFiles.DAEMON_JSON, "{\"labels\": [\"site=north\"]}");
        Step step = new UnconfigureEngine(ENGINE, LABELS);

        step.run(context.withoutEffects());

        assertThat(step.effects(new FakePlanContext())).isEmpty();
        assertThat(engine.host.changes())
                .contains(EngineService.RELOAD.line())
                .doesNotContain(EngineService.RESTART.line());
        assertThat(new UnconfigureEngine(ENGINE, LOGS).effects(new FakePlanContext()))
                .containsExactly(new Effect.RestartsEngine(ENGINE.host()));
    }

    @Test
    void letting_go_gives_back_the_overridden_values_even_if_every_step_is_repeated() throws Exception {
        engine.host.file(EngineFiles.DAEMON_JSON, OWNERS_FILE);
        Entries spec = LOGS.overlaidWith(LABELS);
        Step configure =
                configuring(ENGINE, OriginalSettings.withTakeovers(spec, Set.of(), read(spec), false), Entries.NONE);
        Step unconfigure = new UnconfigureEngine(ENGINE, spec);

        for (Step step : List.of(configure, configure, unconfigure, unconfigure)) {
            step.run(context);
        }

        assertThat(JsonValues.parseObject(daemonJson())).isEqualTo(JsonValues.parseObject(OWNERS_FILE));
        assertThat(engine.host.changes())
                .containsSubsequence(
                        "write " + OriginalSettings.RECORD + " 0600", "write " + EngineFiles.DAEMON_JSON + " 0644");
    }

    @Test
    void a_removed_setting_gets_its_value_from_a_record_of_format_1() throws Exception {
        engine.host.file(EngineFiles.DAEMON_JSON, "{\"log-opts\": {\"max-size\": \"5m\"}}");
        engine.host.file(
                OriginalSettings.RECORD,
                "{\"format\": 1, \"values\": {\"log-opts\": {\"max-size\": \"1g\"}}, \"log_opts_driver\": \"json-file\"}");

        configuring(ENGINE, RUNNING, LOGS).run(context);

        assertThat(daemonJson()).contains("1g");
    }

    @Test
    void a_new_data_root_is_refused_for_an_engine_with_volumes() {
        engine.host.stub(EngineContents.COMMAND, 0, "=volume ledger\n");
        Step step = configuring(ENGINE, RUNNING.with("data_root", Values.text("/srv/docker")), Entries.NONE);

        assertThatThrownBy(() -> step.run(context))
                .hasMessageContainingAll("ledger", "cp -a /var/lib/docker/volumes /srv/docker/");
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void another_image_store_is_refused_for_an_engine_with_standalone_containers() {
        engine.withContainers(1).host.stub(EngineContents.COMMAND, 0, "=container ledger\n");

        assertThatThrownBy(() -> configuring(ENGINE, IMAGE_STORE, Entries.NONE).run(context))
                .hasMessageContaining("would hide these containers: ledger");
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void another_image_store_declares_that_it_hides_data() {
        assertThat(effects(RUNNING, IMAGE_STORE, OverwrittenSettings.differences(IMAGE_STORE, RUNNING)))
                .contains(new Effect.HidesData(ENGINE.host()));
        assertThat(effects(RUNNING, LOGS, OverwrittenSettings.differences(LOGS, RUNNING)))
                .containsExactly(new Effect.RestartsEngine(ENGINE.host()));
    }

    private Entries read(Entries spec) throws InterruptedException {
        RefreshTarget target = new RefreshTarget(ENGINE, Optional.of(spec), Optional.of(spec), Entries.NONE);
        return ((Observed.Present) new EngineType().read(context, target)).values();
    }

    private static List<Effect> effects(Entries before, Entries after, List<Difference> differences) {
        Change.Update update = new Change.Update(ENGINE, before, after, differences);
        FakePlanContext plan = new FakePlanContext()
                .withObserved(ENGINE, new Observed.Present(before, Entries.NONE))
                .withChange(update);
        return new EngineType()
                .updateSteps(update, plan).stream()
                        .flatMap(step -> step.effects(plan).stream())
                        .toList();
    }

    private String daemonJson() {
        return engine.host.file(EngineFiles.DAEMON_JSON).orElseThrow();
    }
}
