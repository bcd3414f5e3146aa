package io.skep.provision.engine.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.archive.ImageArchive;
import io.skep.provision.engine.SmallArchive;
import io.skep.provision.engine.daemon.FakeEngineHost;
import io.skep.provision.engine.daemon.PresentImages;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreloadImagesTest {

    @TempDir
    Path directory;

    private final FakeEngineHost engine = FakeEngineHost.runningVersion("20.10.24");
    private String id = "";

    @BeforeEach
    void createArchiveAndStubDockerLoad() throws Exception {
        id = SmallArchive.write(directory.resolve("web.tar"), "web:1", "hello");
        engine.host.stub(PresentImages.COMMAND, 0, "sha256:0 other:1\n");
        engine.host.stub("docker load", () -> {
            engine.host.stub(PresentImages.COMMAND, 0, "sha256:0 other:1\n" + id + " web:1\n");
            return new CommandResult(0, "Loaded image: web:1\n", "");
        });
    }

    @Test
    void an_archive_is_copied_loaded_and_removed() throws Exception {
        FakeHostContext context = preload("web.tar");

        assertThat(String.join("\n", engine.host.changes()))
                .matches(
                        "write (/var/lib/skep/archives/\\p{XDigit}{12}\\.tar) 0600\n"
                                + "detached act-1-\\p{XDigit}{12}: sh -c 'docker load -q -i \\1; status=\\$\\?; rm -f \\1; exit \\$status'");
        assertThat(context.progressLines()).containsExactly("copying web.tar, 1 MB", "loading web.tar");
    }

    @Test
    void one_image_under_two_tags_is_loaded_from_both_archives() throws Exception {
        SmallArchive.write(directory.resolve("newest.tar"), "web:latest", "hello");
        Iterator<String> tags = List.of("web:1", "web:latest").iterator();
        StringBuilder present = new StringBuilder();
        engine.host.stub("docker load", () -> {
            present.append(id).append(' ').append(tags.next()).append('\n');
            engine.host.stub(PresentImages.COMMAND, 0, present.toString());
            return new CommandResult(0, "", "");
        });

        preload("web.tar", "newest.tar");

        assertThat(engine.host.changes().stream().filter(line -> line.startsWith("detached ")))
                .hasSize(2);
    }

    @Test
    void skips_an_archive_whose_images_are_present() throws Exception {
        engine.host.stub(PresentImages.COMMAND, 0, id + " web:1\n");

        FakeHostContext context = preload("web.tar");

        assertThat(engine.host.changes()).isEmpty();
        assertThat(context.progressLines()).isEmpty();
    }

    @Test
    void reports_a_load_error_with_host_and_file() {
        engine.host.stub("docker load", 1, "write /layer.tar: no space left on device\n");

        assertThatThrownBy(() -> preload("web.tar"))
                .isInstanceOfSatisfying(
                        RemoteException.class,
                        failed -> assertThat(failed.retryable()).isFalse())
                .hasMessage("alpha: cannot load " + directory.resolve("web.tar")
                        + ": write /layer.tar: no space left on device");
    }

    @Test
    void names_a_missing_file() {
        assertThatThrownBy(() -> preload("gone.tar"))
                .isInstanceOf(UserError.class)
                .hasMessage("alpha: cannot preload " + directory.resolve("gone.tar") + ": the file does not exist");
    }

    @Test
    void image_is_present_only_if_all_its_tags_have_the_right_id() {
        ImageArchive archive = new ImageArchive(List.of(new ImageArchive.Image(List.of("a:1", "a:2"), "sha256:1")));

        assertThat(PresentImages.parse("sha256:1 a:1\nsha256:1 a:2\n", false).containsAll(archive))
                .isTrue();
        assertThat(PresentImages.parse("sha256:1 a:1\n", false).containsAll(archive))
                .isFalse();
        assertThat(PresentImages.parse("sha256:1 a:1\nsha256:2 a:2\n", false).containsAll(archive))
                .isFalse();
        assertThat(PresentImages.parse("sha256:1 <none>:<none>\n", false).containsAll(archive))
                .isFalse();
    }

    @Test
    void compares_only_tags_in_the_containerd_store() {
        ImageArchive archive = new ImageArchive(List.of(new ImageArchive.Image(List.of("a:1"), "sha256:1")));

        assertThat(PresentImages.parse("sha256:9 a:1\n", true).containsAll(archive))
                .isTrue();
        assertThat(PresentImages.parse("sha256:9 b:1\n", true).containsAll(archive))
                .isFalse();
    }

    private FakeHostContext preload(String... archives) throws Exception {
        FakeHostContext context = new FakeHostContext(directory).withHost("alpha", engine.host);
        Entries spec = Entries.of(Map.of("preload", Values.texts(List.of(archives))));
        new PreloadImages(Address.of("engine", "alpha"), spec).run(context);
        return context;
    }
}
