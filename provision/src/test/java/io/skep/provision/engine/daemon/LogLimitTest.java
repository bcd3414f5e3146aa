package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.Specs;
import io.skep.provision.engine.spec.JsonValues;
import io.skep.provision.engine.step.ConfigureEngine;
import io.skep.provision.engine.step.InstallEngine;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LogLimitTest {

    private static final Address ENGINE = Address.of("engine", "alpha");
    private static final Entries PLAIN = Specs.of(Entries.NONE);

    private final PlayedEngine engine = new PlayedEngine();

    @Test
    void logs_of_a_new_engine_get_one_and_the_next_plan_is_empty() throws Exception {
        apply(engine, PLAIN);

        Entries limit = Values.textEntries(Map.of("max-size", "10m", "max-file", "3"));
        assertThat(settings()).isEqualTo(Entries.NONE.with("log-opts", limit));
        RefreshTarget target = new RefreshTarget(ENGINE, Optional.of(PLAIN), Optional.of(PLAIN), Entries.NONE);
        assertThat(new EngineType().look(world(engine), target))
                .isInstanceOfSatisfying(
                        Observed.Present.class, seen -> assertThat(seen.values()).isEqualTo(PLAIN));
        int changes = engine.host.changes().size();
        apply(engine, PLAIN);
        assertThat(engine.host.changes()).hasSize(changes);
    }

    @Test
    void another_driver_takes_its_place() throws Exception {
        apply(engine, PLAIN);

        apply(engine, PLAIN.with("log_driver", Values.text("syslog")));

        assertThat(settings()).isEqualTo(Entries.NONE.with("log-driver", Values.text("syslog")));
    }

    @Test
    void what_somebody_wrote_on_the_host_counts() throws Exception {
        engine.host.file(EngineFiles.DAEMON, "{\"log-driver\": \"journald\"}");

        apply(engine, PLAIN);

        assertThat(settings()).isEqualTo(Entries.NONE.with("log-driver", Values.text("journald")));
    }

    @Test
    void what_the_topology_says_counts_though_it_is_nothing() throws Exception {
        apply(engine, Specs.of(Entries.NONE.with("log_opts", Entries.NONE)));

        assertThat(settings()).isEqualTo(Entries.NONE.with("log-opts", Entries.NONE));
    }

    @Test
    void an_engine_that_was_there_is_not_changed() throws Exception {
        PlayedEngine adopted = PlayedEngine.runs("20.10.24+dfsg1");

        apply(adopted, PLAIN);

        assertThat(adopted.host.changes()).isEmpty();
    }

    private static void apply(PlayedEngine engine, Entries spec) throws Exception {
        FakeHostContext world = world(engine);
        new InstallEngine(ENGINE, spec).run(world);
        new ConfigureEngine(ENGINE, spec, Entries.NONE).run(world);
    }

    private static FakeHostContext world(PlayedEngine engine) {
        return new FakeHostContext(Path.of("/nowhere")).host("alpha", engine.host);
    }

    private Entries settings() {
        return JsonValues.entries(engine.host.file(EngineFiles.DAEMON).orElse(""));
    }
}
