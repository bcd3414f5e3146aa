package io.skep.provision.timer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.skep.plans.failure.NextStep;
import io.skep.plans.resource.Address;
import io.skep.provision.fake.FakeHost;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RunDrillTest {
    @Test
    void a_drill_without_a_snapshot_advises_a_backup_first() {
        FakeHost host = new FakeHost().stub("drill", 1, "the volume has no good snapshot yet from after its creation");
        RunDrill drill = new RunDrill(Address.parse("backup.db"), Address.parse("host.alpha"), "db", "1");

        Throwable failure =
                catchThrowable(() -> drill.run(new FakeHostContext(Path.of("/nowhere")).withHost("alpha", host)));

        assertThat(NextStep.of(failure))
                .containsExactly(NextStep.skep("volume", "backup", "db"), NextStep.skep("volume", "drill", "db"));
    }
}
