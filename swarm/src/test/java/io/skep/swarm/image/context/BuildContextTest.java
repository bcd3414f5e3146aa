package io.skep.swarm.image.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.testing.Await;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;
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
    void the_archive_has_none_of_skeps_files() throws IOException {
        String header =
                "{\n  \"format_version\" : 9,\n  \"checksum\" : \"sha256:" + "0".repeat(64) + "\",\n  \"%s\" : {}}";
        Files.writeString(directory.resolve("Dockerfile"), "FROM scratch");
        Files.writeString(directory.resolve("other.json"), header.formatted("items"));
        String before = digest();

        Files.writeString(directory.resolve("a.auto.skepvars"), "canary");
        Files.writeString(directory.resolve("skep.skepvars~"), "canary");
        Files.writeString(directory.resolve("next"), header.formatted("plan") + "canary");
        Files.writeString(directory.resolve("old"), "{\"sealed\":1,\"kind\":\"state\",\"lineage\":\"canary\"}");
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        BuildContext.read(directory, "Dockerfile").pack(packed);

        assertThat(digest()).isEqualTo(before);
        assertThat(packed.toString(StandardCharsets.ISO_8859_1))
                .contains("other.json")
                .doesNotContain("canary");
    }

    @Test
    void packs_exceptions_inside_excluded_directories_and_never_the_state() throws IOException {
        write("Dockerfile", "FROM scratch");
        write(".dockerignore", "Dockerfile\nvendor\n!**/keep");
        write("vendor/a/keep", "1");
        write("vendor/a/drop", "1");
        write(".skep/keep", "1");
        Files.createSymbolicLink(directory.resolve("link"), Path.of("vendor"));

        assertThat(packed())
                .map(entry -> entry.getName() + (entry.isSymbolicLink() ? " -> " + entry.getLinkName() : ""))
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

        assertThat(BuildContext.read(directory, "docker/web").paths()).containsExactly(Path.of("a"));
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

    @Test
    void a_context_with_the_usual_modes_keeps_the_digest_of_earlier_releases() throws IOException {
        chmod(write("Dockerfile", "FROM scratch"), "rw-r--r--");
        chmod(write("bin/run", "1"), "rwxr-xr-x");
        chmod(directory.resolve("bin"), "rwxr-xr-x");
        String listing = sha256("FROM scratch") + "\0Dockerfile\0file " + sha256("FROM scratch")
                + "\0bin\0\0bin/run\0program " + sha256("1") + "\0caf\u00e9\0file " + sha256("2");
        chmod(Files.writeString(FileNames.resolve(directory, "caf\u00e9"), "2"), "rw-r--r--");

        assertThat(digest()).isEqualTo(sha256(listing));
    }

    @Test
    void two_contexts_have_the_same_digest_exactly_if_the_builder_gets_the_same_modes() throws IOException {
        write("Dockerfile", "FROM scratch");
        Path file = write("d/a", "1");
        Map<List<Integer>, String> digests = new HashMap<>();
        for (int directoryMode : List.of(0755, 0775, 02775, 0700, 0777, 01777)) {
            for (int fileMode : List.of(0644, 0664, 0600, 0640, 0444, 0666, 0755, 0775, 0700, 0744, 04755)) {
                Files.setAttribute(directory, "unix:mode", directoryMode);
                Files.setAttribute(file.getParent(), "unix:mode", directoryMode);
                Files.setAttribute(file, "unix:mode", fileMode);
                List<Integer> modes =
                        packed().stream().map(TarArchiveEntry::getMode).toList();
                String digest = digest();
                assertThat(digests.computeIfAbsent(modes, _ -> digest)).isEqualTo(digest);
            }
        }

        // Only the modes of the umask 002 and of an inherited group count as others.
        assertThat(digests.values()).hasSize(4 * 9).doesNotHaveDuplicates();
    }

    @Test
    void names_reach_the_builder_byte_for_byte() throws IOException {
        write("Dockerfile", "FROM scratch");
        write(".dockerignore", ".*\nDockerfile\n?\u00e9");
        Path latin = Path.of(URI.create("file:///caf%E9" + "x".repeat(120))).getFileName();
        Files.createDirectory(directory.resolve(latin));
        Files.createSymbolicLink(directory.resolve(latin).resolve("a+b%20"), latin);
        Files.createFile(FileNames.resolve(directory, "caf\u00e9"));
        Files.createFile(FileNames.resolve(directory, "\u00e9\u00e9"));
        String bytes = "caf\u00e9" + "x".repeat(120);

        assertThat(packed())
                .map(entry -> entry.getName() + entry.getLinkName())
                .containsExactly(
                        "Dockerfile",
                        "context/",
                        "context/caf\u00c3\u00a9",
                        "context/" + bytes + "/",
                        "context/" + bytes + "/a+b%20" + bytes);
        assertThat(BuildContext.read(directory, "Dockerfile").invalidNames())
                .containsExactly(bytes.replace('\u00e9', '\ufffd'));
        String before = digest();
        Files.move(
                directory.resolve(latin),
                directory.resolve(
                        Path.of(URI.create("file:///caf%E8" + "x".repeat(120))).getFileName()));
        assertThat(digest()).isNotEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            FROM a;RUN <<EOF;true;EOF                                | a heredoc (line 2)
            FROM a;run cat <<-'E O' >/f;x;\tE O                      | a heredoc (line 2)
            FROM a;;RUN true \\;# comment;  && cat << "END";x;END    | a heredoc (line 3)
            ~# escape=`;FROM a;RUN `;<<\\EOF;x;EOF~                  | a heredoc (line 3)
            FROM a;ONBUILD COPY <<EOF /f;x;EOF                       | a heredoc (line 2)
            FROM a;RUN --mount=type=secret,id=t true                 | RUN --mount (line 2)
            FROM a;COPY --chown=1 --exclude=*.md . /                 | COPY --exclude (line 2)
            FROM a;ADD --checksum=sha256:0 http://a/b /              | ADD --checksum (line 2)
            FROM a;ADD http://a/b.git#main /b                        | ADD of a Git repository (line 2)
            FROM a;ARG TARGETARCH                                    | the automatic argument TARGETARCH (line 2)
            ~# syntax=example/frontend;FROM a~                       | the frontend example/frontend (line 1)
            ~# syntax=docker/dockerfile:1;FROM a;# RUN <<EOF;# EOF~  |
            FROM a;RUN echo $((1 << 2)) "<<EOF" --mount              |
            FROM a;RUN echo 'cat <<EOF' \\;EOF                       |
            FROM a;ARG TARGETOS;ARG TARGETARCH=amd64                 |
            FROM a;COPY --from=b --chown=1 --link . /                |
            """)
    void finds_what_the_legacy_builder_does_not_build_as_written(String lines, @Nullable String feature) {
        assertThat(BuildKitFeatures.findFirst(lines.replace(";", "\r\n"), Set.of("TARGETOS")))
                .isEqualTo(Optional.ofNullable(feature));
    }

    @Test
    void remembers_a_digest_until_a_file_changes_even_with_the_same_size_and_time(@TempDir Path memos)
            throws Exception {
        write("Dockerfile", "FROM scratch");
        Path file = write("a", "1");
        FileTime written = Files.getLastModifiedTime(file);
        BuildContext settled = settledContext();
        String first = settled.digest(memos);
        assertThat(first).isEqualTo(digest());

        Files.setLastModifiedTime(write("a", "2"), written);

        assertThat(settled.digest(memos)).as("the old stamp reads no file").isEqualTo(first);
        assertThat(BuildContext.read(directory, "Dockerfile").digest(memos)).isEqualTo(digest());
        assertThat(settledContext().digest(memos)).isEqualTo(digest()).isNotEqualTo(first);
    }

    private BuildContext settledContext() throws IOException, InterruptedException {
        Await.that("the context has a stamp")
                .until(() -> BuildContext.read(directory, "Dockerfile").stamp(), stamp -> !stamp.isEmpty());
        return BuildContext.read(directory, "Dockerfile");
    }

    private List<TarArchiveEntry> packed() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        BuildContext.read(directory, "Dockerfile").pack(packed);
        List<TarArchiveEntry> entries = new ArrayList<>();
        TarArchiveInputStream tar =
                new TarArchiveInputStream(new ByteArrayInputStream(packed.toByteArray()), "ISO-8859-1");
        for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            entries.add(entry);
        }
        return entries;
    }

    private static void chmod(Path file, String permissions) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    private static String sha256(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }

    private String digest() throws IOException {
        return BuildContext.read(directory, "Dockerfile").digest();
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        return Files.writeString(directory.resolve(path), text);
    }
}
