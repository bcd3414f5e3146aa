package io.skep.cli.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.cli.terminal.Terminal;
import io.skep.plans.failure.UserError;
import io.skep.plans.fake.FakePace;
import io.skep.provision.copy.CopyLocation;
import io.skep.provision.copy.FileCopier;
import io.skep.provision.copy.LocalFileTree;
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

/** Tests copying between directories that represent the local machine and two hosts. */
class FileCopierTest {

    @TempDir
    private Path root;

    private final StringWriter output = new StringWriter();

    @BeforeEach
    void createMachines() throws IOException {
        for (String each : List.of("here", "alpha", "beta")) {
            Files.createDirectories(root.resolve(each));
        }
    }

    private void copy(boolean recursive, String... args) {
        List<CopyLocation> locations = Stream.of(args).map(CopyLocation::parse).toList();
        CopyProgress progress = new CopyProgress(new PrintWriter(output), Terminal.NONE, new FakePace()::now);
        new FileCopier(host -> new LocalFileTree(root.resolve(host.orElse("here"))), recursive, progress)
                .copy(locations.subList(0, locations.size() - 1), locations.getLast());
    }

    private Path write(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.resolveSibling("."));
        return Files.writeString(file, text);
    }

    @Test
    void copies_a_file_to_from_and_between_hosts() throws IOException {
        Path file = write("here/a", "text");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-x---"));

        copy(false, "a", "alpha:b");
        copy(false, "alpha:b", "beta:c");
        copy(false, "beta:c", "./back");

        assertThat(root.resolve("here/back")).hasContent("text");
        assertThat(Files.getPosixFilePermissions(root.resolve("beta/c")))
                .isEqualTo(PosixFilePermissions.fromString("rwxr-x---"));
        assertThat(output.toString()).isEqualTo("a -> alpha:b  4 B\nalpha:b -> beta:c  4 B\nbeta:c -> ./back  4 B\n");
    }

    @Test
    void copies_files_into_an_existing_directory() throws IOException {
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
    void copies_directories_only_when_recursive() throws IOException {
        write("here/site/a", "one");
        write("here/site/deep/er/b", "two");

        assertThatThrownBy(() -> copy(false, "site", "alpha:site"))
                .isInstanceOf(UserError.class)
                .hasMessage("site is a directory. Run `skep scp -r` to copy it recursively.");
        copy(true, "site", "alpha:new");
        copy(true, "site/", "alpha:new");
        copy(true, "alpha:new", "beta:");

        assertThat(root.resolve("alpha/new/deep/er/b")).hasContent("two");
        assertThat(root.resolve("alpha/new/site/a")).hasContent("one");
        assertThat(root.resolve("beta/new/site/deep/er/b")).hasContent("two");
    }

    @Test
    void reports_why_a_copy_fails() throws IOException {
        write("here/a", "one");
        write("here/b", "two");
        write("here/site/a", "one");

        assertThatThrownBy(() -> copy(false, "none", "alpha:x")).hasMessage("No such file or directory: none");
        assertThatThrownBy(() -> copy(false, "a", "b", "alpha:x")).hasMessageContaining("alpha:x is not a directory");
        assertThatThrownBy(() -> copy(true, "site", "b")).hasMessage("Cannot overwrite file b with directory site.");
        assertThatThrownBy(() -> copy(false, "a", "a")).hasMessage("Cannot copy a to itself.");
        assertThatThrownBy(() -> copy(false, "a", "alpha:no/such/folder"))
                .hasMessageStartingWith("Cannot copy a to alpha:no/such/folder: ");
    }

    @Test
    void treats_a_colon_after_a_slash_as_part_of_the_path() {
        assertThat(CopyLocation.parse("./a:b").host()).isEmpty();
        assertThat(CopyLocation.parse("alpha:/a:b").host()).contains("alpha");
        assertThat(CopyLocation.parse("alpha:").path()).isEqualTo(".");
        assertThat(CopyLocation.parse(":a").host()).isEmpty();
    }
}
