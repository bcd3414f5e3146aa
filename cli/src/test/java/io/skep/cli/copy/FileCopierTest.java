package io.skep.cli.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.cli.terminal.Terminal;
import io.skep.plans.failure.UserError;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies between folders that stand for this machine and for two hosts. */
class FileCopierTest {

    @TempDir
    private Path root;

    private final StringWriter said = new StringWriter();

    @BeforeEach
    void machines() throws IOException {
        for (String each : List.of("here", "alpha", "beta")) {
            Files.createDirectories(root.resolve(each));
        }
    }

    private void copy(boolean recursive, String... typed) {
        List<CopyLocation> places = Stream.of(typed).map(CopyLocation::of).toList();
        CopyProgress report = new CopyProgress(new PrintWriter(said), Terminal.NONE, new FakePace()::now);
        new FileCopier(host -> new LocalFileTree(root.resolve(host.orElse("here"))), recursive, report)
                .copy(places.subList(0, places.size() - 1), places.getLast());
    }

    private Path write(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.resolveSibling("."));
        return Files.writeString(file, text);
    }

    @Test
    void a_file_goes_to_a_host_from_it_and_from_one_to_another() throws IOException {
        Path file = write("here/a", "text");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-x---"));

        copy(false, "a", "alpha:b");
        copy(false, "alpha:b", "beta:c");
        copy(false, "beta:c", "./back");

        assertThat(root.resolve("here/back")).hasContent("text");
        assertThat(Files.getPosixFilePermissions(root.resolve("beta/c")))
                .isEqualTo(PosixFilePermissions.fromString("rwxr-x---"));
        assertThat(said.toString()).isEqualTo("a -> alpha:b  4 B\nalpha:b -> beta:c  4 B\nbeta:c -> ./back  4 B\n");
    }

    @Test
    void a_folder_that_is_there_takes_files_in_under_their_names() throws IOException {
        write("here/a", "one");
        write("here/b", "two");
        Files.createDirectories(root.resolve("alpha/in"));

        copy(false, "a", "b", "alpha:in");
        copy(false, "a", "alpha:");

        assertThat(root.resolve("alpha/in/a")).hasContent("one");
        assertThat(root.resolve("alpha/in/b")).hasContent("two");
        assertThat(root.resolve("alpha/a")).hasContent("one");
    }

    @Test
    void folders_go_with_what_is_in_them_only_when_it_is_asked_for() throws IOException {
        write("here/site/a", "one");
        write("here/site/deep/er/b", "two");

        assertThatThrownBy(() -> copy(false, "site", "alpha:site"))
                .isInstanceOf(UserError.class)
                .hasMessage("site is a folder. To copy it with what is in it, type: skep scp -r");
        copy(true, "site", "alpha:new");
        copy(true, "site/", "alpha:new");
        copy(true, "alpha:new", "beta:");

        assertThat(root.resolve("alpha/new/deep/er/b")).hasContent("two");
        assertThat(root.resolve("alpha/new/site/a")).hasContent("one");
        assertThat(root.resolve("beta/new/site/deep/er/b")).hasContent("two");
    }

    @Test
    void what_cannot_be_copied_is_told() throws IOException {
        write("here/a", "one");
        write("here/b", "two");
        write("here/site/a", "one");

        assertThatThrownBy(() -> copy(false, "none", "alpha:x")).hasMessage("There is no file or folder none.");
        assertThatThrownBy(() -> copy(false, "a", "b", "alpha:x")).hasMessageContaining("alpha:x is no folder");
        assertThatThrownBy(() -> copy(true, "site", "b")).hasMessage("b is a file, and site is a folder.");
        assertThatThrownBy(() -> copy(false, "a", "a")).hasMessage("a is to be copied to itself.");
        assertThatThrownBy(() -> copy(false, "a", "alpha:no/such/folder"))
                .hasMessageStartingWith("Cannot copy a to alpha:no/such/folder: ");
    }

    @Test
    void a_colon_behind_a_slash_is_part_of_a_path() {
        assertThat(CopyLocation.of("./a:b").host()).isEmpty();
        assertThat(CopyLocation.of("alpha:/a:b").host()).contains("alpha");
        assertThat(CopyLocation.of("alpha:").path()).isEqualTo(".");
        assertThat(CopyLocation.of(":a").host()).isEmpty();
    }
}
