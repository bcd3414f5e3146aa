package io.skep.cli.scenarios.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** A real Git repository, which the user's own Git configuration does not affect. */
public record GitRepository(Path directory) {

    public static GitRepository create(Path directory, String hash) throws IOException, InterruptedException {
        GitRepository repository = new GitRepository(Files.createDirectories(directory));
        repository.git("init", "--initial-branch=main", "--object-format=" + hash);
        return repository;
    }

    String source() {
        return "git::file://" + directory;
    }

    /** Commits a file and returns the commit's ID. */
    public String commit(String name, String text) throws IOException, InterruptedException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
        git("add", "--all");
        git("commit", "--message=Change " + name);
        return git("rev-parse", "HEAD");
    }

    public String git(String... arguments) throws IOException, InterruptedException {
        Stream<String> git =
                Stream.of("git", "-C", directory.toString(), "-c", "user.name=Ann", "-c", "user.email=ann@example.com");
        CommandResult result = LocalProcess.quiet(
                        Stream.concat(git, Stream.of(arguments)).toList(), Duration.ofMinutes(1))
                .runWith(Map.of(
                        "PATH", System.getenv("PATH"), "GIT_CONFIG_NOSYSTEM", "1", "GIT_ALLOW_PROTOCOL", "file"));
        assertThat(result.exitCode()).as(result.stderr()).isZero();
        return result.stdout().strip();
    }
}
