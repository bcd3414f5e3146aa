package io.skep.swarm.volume;

import static io.skep.plans.testing.ExpectedWarnings.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.mount.ImageVolumes;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.volume.undeclared.AnonymousVolumes;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the warnings about states of a volume that simulated hosts do not reach, or only by chance. */
class VolumeRisksTest {
    private static final Address SERVICE = Address.parse("service.db");
    private static final Address VOLUME = Address.parse("volume.db");

    @Test
    void a_mount_above_a_volume_of_the_image_refuses_nothing_once_the_service_has_it() {
        ImageVolumes found =
                new ImageVolumes(Map.of(SERVICE, List.of("/data/db")), new TaskFiles.Search(List.of(), List.of()));
        Entries mount = Values.textEntries(Map.of("type", "volume", "source", "db", "target", "/data"));
        Entries service = Entries.NONE.with("mount", new Value.Items(List.of(mount)));
        FakePlanContext context = new FakePlanContext()
                .withDesired(SERVICE, service)
                .withObserved(SERVICE, new Observed.Present(service, Entries.NONE))
                .withSurvey(found);

        Diagnostic warning =
                assertRaised(VolumeWarnings.IMAGE_VOLUME_NOT_MOUNTED, new AnonymousVolumes().check(context));

        assertThat(warning.tag().orElseThrow().resources()).containsExactly("service.db");
        assertThat(warning.refuses()).isFalse();
    }

    @Test
    void a_copy_from_before_the_last_move_needs_consent() {
        Entries spec = Entries.NONE.with("host", Values.text("host.a")).with("name", Values.text("db"));
        Entries observed = spec.with(LocalVolumeSpec.STATUS, LocalVolumeSpec.Status.OUTDATED.toValue());
        FakePlanContext context = new FakePlanContext()
                .withDesired(VOLUME, spec)
                .withObserved(VOLUME, new Observed.Present(observed, Entries.NONE));

        Diagnostic hazard = assertRaised(VolumeWarnings.COPY_OUTDATED, new VolumeChecks().check(context));

        assertThat(hazard.detail()).contains("uses the copy on a");
        assertThat(hazard.refuses()).isTrue();
    }
}
