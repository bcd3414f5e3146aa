package io.skep.provision.engine.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.PlayedEngine;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of images where an engine is made older. */
class ImageStoreTest {

    private static final Entries OLDER = Entries.NONE.with("version", Values.text("20.10"));

    @Test
    void an_engine_that_would_start_without_its_images_is_not_made_older() {
        PlayedEngine engine = PlayedEngine.runs("29.0.2").keepsInContainerd(5);

        assertThatThrownBy(() -> install(engine, OLDER))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(
                        "alpha: Docker Engine 29.0.2 keeps 0 containers and 5 images in containerd's image store",
                        "20.10.24+dfsg1-1+b3 would start without them",
                        "features = { containerd-snapshotter = true }");
        assertThat(engine.host.changes()).noneMatch(line -> line.contains("apt install"));
        assertThat(engine.running()).isEqualTo("29.0.2");
    }

    @Test
    void it_is_where_the_topology_or_the_host_says_which_store_it_has() throws Exception {
        PlayedEngine asked = PlayedEngine.runs("29.0.2").keepsInContainerd(5);
        PlayedEngine written = PlayedEngine.runs("29.0.2").keepsInContainerd(5);
        written.host.file(EngineFiles.DAEMON, "{\"features\": {\"containerd-snapshotter\": true}}");
        Entries features = Entries.NONE.with("containerd-snapshotter", Values.bool(true));

        install(asked, OLDER.with("options", Entries.NONE.with("features", features)));
        install(written, OLDER);

        assertThat(asked.running()).isEqualTo("20.10.24+dfsg1");
        assertThat(written.running()).isEqualTo("20.10.24+dfsg1");
    }

    @Test
    void it_is_where_nothing_is_lost() throws Exception {
        PlayedEngine empty = PlayedEngine.runs("29.0.2").keepsInContainerd(0);
        PlayedEngine upgraded = PlayedEngine.runs("29.0.2");

        install(empty, OLDER);
        install(upgraded, OLDER);

        assertThat(empty.running()).isEqualTo("20.10.24+dfsg1");
        assertThat(upgraded.running()).isEqualTo("20.10.24+dfsg1");
    }

    @ParameterizedTest
    @CsvSource({
        "5:28.5.2-1~debian.12~bookworm, true",
        "28, true",
        "~> 28.5, true",
        "29.0.2+dfsg1-1, false",
        "3:29.1.0-1.fc43, false",
        "any, false",
        "'', false",
    })
    void what_is_before_29_is_told_by_its_first_number(String version, boolean before) {
        assertThat(EngineVersion.before(29, version)).isEqualTo(before);
    }

    private static void install(PlayedEngine engine, Entries spec) throws Exception {
        FakeHostContext world = new FakeHostContext(Path.of("/nowhere")).host("alpha", engine.host);
        new InstallEngine(Address.of("engine", "alpha"), spec).run(world);
    }
}
