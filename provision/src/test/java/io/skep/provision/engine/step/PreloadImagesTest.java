package io.skep.provision.engine.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.plans.image.ImageArchive;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.bundle.LocalFile;
import io.skep.provision.engine.SmallArchive;
import io.skep.provision.engine.daemon.FakeEngineHost;
import io.skep.provision.engine.images.PresentImages;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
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
    void an_image_that_the_containerd_store_cannot_unpack_gives_its_tag_back() throws Exception {
        engine.withContainerdImages(1);
        engine.host.stub(PresentImages.COMMAND, 0, "sha256:old web:1\n");
        engine.host.stub("docker image inspect", 0, "[{}]");
        engine.host.stub("docker load", 1, "");
        assertThatThrownBy(() -> preload("web.tar")).hasMessageContaining("cannot load");
        String command = engine.host.changes().getLast().replaceFirst("^detached \\S+ ", "");
        Path docker = Files.writeString(directory.resolve("docker"), """
                #!/bin/sh
                [ "$1" = load ] || echo "$*" >> calls
                printf 'Loaded image: web:1\\nError unpacking image web:1: no space left on device\\n'
                """);
        Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));

        Process load = new ProcessBuilder(
                        "sh", "-c", "PATH=$PWD:$PATH; " + command.replace("/var/lib/skep/archives", "."))
                .directory(directory.toFile())
                .start();

        assertThat(load.getInputStream()).hasContent("Error unpacking image web:1: no space left on device");
        assertThat(load.waitFor()).isOne();
        assertThat(directory.resolve("calls")).hasContent("image rm --force web:1\ntag sha256:old web:1");
    }

    @Test
    void names_a_missing_file() {
        assertThatThrownBy(() -> preload("gone.tar"))
                .isInstanceOf(UserError.class)
                .hasMessage("alpha: cannot preload " + directory.resolve("gone.tar") + ": the file does not exist");
    }

    @Test
    void image_is_present_only_if_its_tag_has_the_right_id() throws Exception {
        try (LocalFile file = LocalFile.open(directory, "web.tar")) {
            assertThat(PresentImages.parse(id + " web:1\n", false).containsAll(engine.host, file, Set.of()))
                    .isTrue();
            for (String listing : List.of(id + " web:2\n", id + " web:2\nsha256:2 web:1\n", id + " <none>:<none>\n")) {
                assertThat(PresentImages.parse(listing, false).containsAll(engine.host, file, Set.of()))
                        .as(listing)
                        .isFalse();
            }
        }
    }

    @Test
    void compares_layers_and_settings_in_the_containerd_store() throws Exception {
        String layer = ImageArchive.readContents(directory.resolve("web.tar"))
                .values()
                .iterator()
                .next()
                .layers()
                .getFirst();
        String same = """
                [{"Id":"sha256:9","Architecture":"amd64","RootFS":{"Layers":["%s"]},
                  "Config":{"Cmd":["/content"],"Entrypoint":null,"User":"","Labels":{},"Hostname":"other"}}]
                """.formatted(layer);

        assertThat(isInContainerdStore("web:1", same)).isTrue();
        assertThat(isInContainerdStore("web:2", same)).isFalse();
        assertThat(isInContainerdStore("web:1", same.replace(layer, "sha256:8")))
                .isFalse();
        assertThat(isInContainerdStore("web:1", same.replace("/content", "/other")))
                .isFalse();
        assertThat(isInContainerdStore("web:1", same.replace("\"User\":\"\"", "\"User\":\"nobody\"")))
                .isFalse();
    }

    private boolean isInContainerdStore(String tag, String inspection) throws Exception {
        engine.host.stub("docker image inspect web:1", 0, inspection);
        try (LocalFile file = LocalFile.open(directory, "web.tar")) {
            return PresentImages.parse("sha256:9 " + tag + "\n", true).containsAll(engine.host, file, Set.of());
        }
    }

    private FakeHostContext preload(String... archives) throws Exception {
        FakeHostContext context = new FakeHostContext(directory).withHost("alpha", engine.host);
        Entries spec = Entries.of(Map.of("preload", Values.texts(List.of(archives))));
        new PreloadImages(Address.of("engine", "alpha"), spec).run(context);
        return context;
    }
}
