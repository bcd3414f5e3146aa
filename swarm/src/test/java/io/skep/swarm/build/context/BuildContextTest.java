package io.skep.swarm.build.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BuildContextTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            *.md                  | README.md       | true
            *.md                  | docs/a.md       | false
            **/*.md               | docs/deep/a.md  | true
            **/*.md               | a.md            | true
            **.log                | var/a.log       | true
            */temp*               | a/temporary/x   | true
            */temp*               | a/b/temp        | false
            temp?                 | tempa           | true
            temp?                 | temp            | false
            /target/              | target/a/b      | true
            ./a/../target         | target          | true
            target                | src/target      | false
            target                | targets         | false
            a/**                  | a/b/c           | true
            a/**/z                | a/z             | true
            [a-c].txt             | b.txt           | true
            [^a-c].txt            | b.txt           | false
            a\\*                  | ab              | false
            a\\*                  | a*              | true
            a+(b).$               | a+(b).$         | true
            '#a'                  | '#a'            | false
            ' #a'                 | '#a'            | true
            *.md;!README.md       | README.md       | false
            !README.md;*.md       | README.md       | true
            *;! /src;src/*.tmp    | src/a.go        | false
            *;! /src;src/*.tmp    | src/a.tmp       | true
            .                     | a               | false
            """)
    void matches_as_docker_does(String patterns, String path, boolean excluded) throws IOException {
        assertThat(DockerIgnore.parse(".dockerignore", patterns.replace(";", "\r\n"))
                        .excludes(path))
                .isEqualTo(excluded);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[a", "!", "a\\"})
    void rejects_a_malformed_pattern(String pattern) {
        assertThatThrownBy(() -> DockerIgnore.parse(".dockerignore", pattern))
                .hasMessage(".dockerignore has the malformed pattern \"" + pattern + "\"");
    }

    @Test
    void packs_exceptions_inside_excluded_directories_and_never_the_state() throws IOException {
        write("Dockerfile", "FROM scratch");
        write(".dockerignore", "Dockerfile\nvendor\n!**/keep");
        write("vendor/a/keep", "1");
        write("vendor/a/drop", "1");
        write(".skep/keep", "1");
        Files.createSymbolicLink(directory.resolve("link"), Path.of("vendor"));

        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        BuildContext.read(directory, "Dockerfile").pack(packed);

        List<String> names = new ArrayList<>();
        TarArchiveInputStream tar = new TarArchiveInputStream(new ByteArrayInputStream(packed.toByteArray()));
        for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            names.add(entry.getName() + (entry.isSymbolicLink() ? " -> " + entry.getLinkName() : ""));
        }
        assertThat(names)
                .containsExactly(
                        "Dockerfile",
                        "context/",
                        "context/.dockerignore",
                        "context/link -> vendor",
                        "context/vendor/a/keep");
    }

    @Test
    void the_ignore_file_of_a_dockerfile_takes_precedence() throws IOException {
        write("docker/web", "FROM scratch");
        write("docker/web.dockerignore", "docker\n.*\nb");
        write(".dockerignore", "a");
        write("a", "");
        write("b", "");

        assertThat(BuildContext.read(directory, "docker/web").paths()).containsExactly("a");
    }

    @Test
    void the_digest_follows_content_names_and_the_executable_bit_but_not_times() throws IOException {
        write(".dockerignore", "Dockerfile");
        write("Dockerfile", "FROM scratch");
        Path file = write("a", "1");
        List<String> digests = new ArrayList<>(List.of(digest()));
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        assertThat(digest()).isEqualTo(digests.getFirst());

        write("a", "2");
        digests.add(digest());
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        digests.add(digest());
        Files.move(file, directory.resolve("b"));
        digests.add(digest());
        write("Dockerfile", "FROM other");
        digests.add(digest());

        assertThat(digests).doesNotHaveDuplicates();
    }

    private String digest() throws IOException {
        return BuildContext.read(directory, "Dockerfile").digest();
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        return Files.writeString(directory.resolve(path), text);
    }
}
