package io.skep.swarm.build.transfer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.build.context.BuildContext;
import io.skep.swarm.image.ImageName;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * One run of {@code docker build}. The command, unlike the Engine API, uses BuildKit wherever it is installed.
 *
 * @param flags the flags besides the tag and the Dockerfile; they contain no secrets
 * @param secretArgs the sensitive build arguments, which reach the command through its environment
 */
public record DockerBuild(ImageName image, BuildContext files, List<String> flags, Map<String, String> secretArgs) {
    private static final int ERROR_LINES = 30;
    private static final String ARCHIVE = "context.tar";

    /** Builds the image, and reports the output as progress. A failure quotes the end of the output. */
    public void run(ApplyContext context, EngineLocation builder)
            throws IOException, RemoteException, InterruptedException {
        try (WorkDirectory directory = WorkDirectory.create(context, builder, "build", image)) {
            Path archive = directory.local().resolve(ARCHIVE);
            OutputStream out = new BufferedOutputStream(Files.newOutputStream(archive), 1 << 16);
            files.pack(directory.isLocal() ? out : new FastGzip(out));
            if (!directory.isLocal()) {
                directory.connection().upload(archive, directory.path() + "/" + ARCHIVE);
            }
            directory.run("tar -xp" + (directory.isLocal() ? "" : "z") + "f \"$1\"; rm \"$1\"", ARCHIVE);
            List<String> output = Collections.synchronizedList(new ArrayList<>());
            Consumer<String> onLine = line -> {
                if (!line.isBlank()) {
                    output.add(line);
                    context.progress(line);
                }
            };
            Command command = Command.mutating("sh", "-e")
                    .withInput(script(directory).getBytes(StandardCharsets.UTF_8))
                    .withTimeout(WorkDirectory.TIMEOUT);
            int status = directory.connection().run(command, onLine, onLine);
            if (status != 0) {
                List<String> end = output.subList(Math.max(0, output.size() - ERROR_LINES), output.size());
                throw new UserError(
                        "`docker build` on " + builder.label() + " exited with status " + status
                                + ". Its output ended with:\n"
                                + String.join("\n", end),
                        NextStep.manual("Fix the build."));
            }
        }
    }

    private String script(WorkDirectory directory) {
        List<String> lines = new ArrayList<>();
        lines.add(Command.quoteAll(List.of("cd", directory.path())));
        if (!directory.isLocal()) {
            lines.add(
                    "unset DOCKER_CONTEXT DOCKER_TLS DOCKER_TLS_VERIFY; export DOCKER_HOST=unix:///var/run/docker.sock");
        }
        List<String> words = new ArrayList<>(List.of("exec", "docker", "build", "--force-rm", "--tag", image.text()));
        words.addAll(List.of("--file", BuildContext.PACKED_DOCKERFILE));
        words.addAll(flags);
        secretArgs.forEach((name, value) -> {
            lines.add(Command.quoteAll(List.of("export", name + "=" + value)));
            words.addAll(List.of("--build-arg", name));
        });
        words.add(BuildContext.PACKED_DIRECTORY);
        lines.add(Command.quoteAll(words) + " </dev/null 2>&1\n");
        return String.join("\n", lines);
    }

    @Override
    public String toString() {
        return "docker build of " + image.text();
    }
}
