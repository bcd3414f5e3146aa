package io.skep.provision.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.archive.ImageArchive;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.provision.engine.daemon.FakeEngineHost;
import io.skep.provision.engine.images.PresentImages;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the containerd image store, which the simulated fleet does not have. */
class PendingLoadsTest {
    private static final Address ENGINE = Address.of("engine", "alpha");

    private final FakeEngineHost engine =
            FakeEngineHost.runningVersion("28.5.2").withContainerdImages(1);

    @TempDir
    private Path directory;

    @Test
    void only_the_state_tells_a_pull_from_a_changed_archive() throws Exception {
        Path archive = directory.resolve("web.tar");
        SmallArchive.write(archive, "web:1", "a");
        engine.host.stub(PresentImages.COMMAND, 0, "sha256:9 web:1\n");
        engine.host.stub("docker image inspect web:1", 0, "[{\"Id\":\"sha256:9\"}]");

        engine.host.stub(PresentImages.DIGESTS, 0, "sha256:9 web@<none>\n");
        assertThat(causesAfterLoading(ImageArchive.read(archive).contentId()))
                .containsExactly(PendingLoads.Cause.PULLED);

        engine.host.stub(PresentImages.DIGESTS, 0, "sha256:9 web@sha256:9\n");
        assertThat(causesAfterLoading("earlier")).containsExactly(PendingLoads.Cause.DIFFERS);
    }

    private List<PendingLoads.Cause> causesAfterLoading(String contentId) throws InterruptedException {
        FakeHostContext context = new FakeHostContext(directory).withHost("alpha", engine.host);
        Entries outputs = Entries.NONE.with(EngineOutputs.LOADED_ARCHIVES, Values.texts(List.of(contentId)));
        context.setObserved(ENGINE, new Observed.Present(Entries.NONE, outputs));
        Value archives = Values.texts(List.of("web.tar"));
        Change update = new Change.Update(
                ENGINE,
                Entries.NONE,
                Entries.NONE.with("preload", archives),
                List.of(new Difference("preload", Value.NOTHING, archives, false)));
        return PendingLoads.read(context, List.of(update), 1).loads().stream()
                .map(PendingLoads.Load::cause)
                .toList();
    }
}
