package io.skep.plans.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class GitWorkTreeTest {
    private static final Map<String, String> ENVIRONMENT =
            Map.of("PATH", System.getenv("PATH"), "GIT_CONFIG_NOSYSTEM", "1");

    @TempDir
    Path top;

    private String head = "";

    @BeforeEach
    void commitATopology() throws Exception {
        write("repo/deploy/main.hcl", "");
        write("repo/app/a file", "one");
        write("repo/.gitignore", "scratch/\n");
        git("init");
        git("add", "--all");
        git("commit", "--message=First");
        head = git("rev-parse", "HEAD");
    }

    @Test
    void a_subdirectory_a_worktree_and_a_detached_shallow_clone_have_the_commit() throws Exception {
        git("worktree", "add", "--detach", "../tree");
        git("clone", "--depth=1", "file://" + top.resolve("repo"), "../clone");
        git("-C", "../clone", "checkout", "--detach");

        for (String directory : new String[] {"repo/deploy", "tree/deploy", "clone"}) {
            assertThat(commitOf(directory)).as(directory).contains(new GitCommit(head, false));
        }
    }

    @Test
    void an_edit_outside_the_directory_is_an_uncommitted_change() throws Exception {
        write("repo/app/a file", "two");

        assertThat(commitOf("repo/deploy").map(GitCommit::brief)).contains(head.substring(0, 7) + "-dirty");
    }

    @Test
    void an_untracked_file_is_an_uncommitted_change() throws Exception {
        write("repo/deploy/more.hcl", "");

        assertThat(commitOf("repo/deploy")).contains(new GitCommit(head, true));
    }

    @Test
    void skeps_own_files_and_ignored_files_are_no_change() throws Exception {
        write("repo/deploy/.skep/state.json", "{}");
        write("repo/scratch/notes", "");
        write(
                "repo/deploy/saved plans/next",
                "{\"format_version\": 10, \"checksum\": \"sha256:" + "0".repeat(64) + "\", \"plan\": {}}");

        assertThat(commitOf("repo/deploy")).contains(new GitCommit(head, false));
    }

    @Test
    void a_checkout_of_another_user_has_the_commit() throws Exception {
        assertThat(commitWith("GIT_TEST_ASSUME_DIFFERENT_OWNER", "1")).contains(new GitCommit(head, false));
    }

    @Test
    void the_variables_of_a_git_hook_are_ignored() throws Exception {
        assertThat(commitWith("GIT_INDEX_FILE", top.resolve("other").toString()))
                .contains(new GitCommit(head, false));
    }

    @Test
    void there_is_no_commit_without_a_repository_a_first_commit_or_git() throws Exception {
        write("plain/main.hcl", "");
        write("repo/scratch/trial/main.hcl", "");
        git("init", "../new");

        assertThat(commitOf("plain")).isEmpty();
        assertThat(commitOf("new")).isEmpty();
        assertThat(commitOf("repo/scratch/trial")).isEmpty();
        assertThat(commitWith("PATH", top.toString())).isEmpty();
    }

    private Optional<GitCommit> commitOf(String directory) throws InterruptedException {
        return GitWorkTree.commitOf(top.resolve(directory), ENVIRONMENT);
    }

    private Optional<GitCommit> commitWith(String variable, String value) throws InterruptedException {
        Map<String, String> environment = new HashMap<>(ENVIRONMENT);
        environment.put(variable, value);
        return GitWorkTree.commitOf(top.resolve("repo/deploy"), environment);
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(top.resolve(name).getParent());
        Files.writeString(top.resolve(name), text);
    }

    private String git(String... arguments) throws IOException, InterruptedException {
        Stream<String> git = Stream.of(
                "git", "-C", top.resolve("repo").toString(), "-c", "user.name=Ann", "-c", "user.email=ann@example.com");
        CommandResult result = LocalProcess.quiet(
                        Stream.concat(git, Stream.of(arguments)).toList(), Duration.ofMinutes(1))
                .runWith(ENVIRONMENT);
        assertThat(result.exitCode()).as(result.stderr()).isZero();
        return result.stdout().strip();
    }
}
