package io.skep.swarm.image.transfer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.PullFailure;
import io.skep.swarm.image.context.BuildContext;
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
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * One run of {@code docker build}, with BuildKit wherever the builder has it. A script on the
 * shell's standard input exports the secrets as environment variables, so they are in no argument
 * list and no file.
 *
 * @param flags the flags besides the tag and the Dockerfile; they contain no secrets
 * @param secretArgs the sensitive build arguments
 * @param secrets the build secrets by their IDs
 * @param buildKitFeature a feature of this build that needs BuildKit; empty if the legacy builder
 *     will do
 * @param bases the images that the build may pull, by their names in the Dockerfile
 */
public record DockerBuild(
        ImageName image,
        BuildContext files,
        List<String> flags,
        Map<String, String> secretArgs,
        Map<String, String> secrets,
        Optional<String> buildKitFeature,
        Map<String, ImageName> bases) {
    private static final int ERROR_LINES = 30;
    private static final String ARCHIVE = "context.tar";

    /** The legacy builder begins each step with such a line, and BuildKit repeats the one that has failed. */
    private static final Pattern STEP = Pattern.compile("Step \\d+/\\d+ : | > ");

    private static final Pattern PULLED = Pattern.compile(
            "(?i)(?:(?:metadata for|config for|FROM) (?:--\\S+ )*(?:docker-image://)?|COPY --from=)(\\S+?):?(?: |$)");

    /**
     * Succeeds if {@code docker build} can use BuildKit, which shows in its {@code --secret} flag.
     * Up to 20.10 the {@code docker} command has a BuildKit client of its own. Later versions need
     * the buildx plugin.
     */
    private static final Command HAS_BUILDKIT =
            Command.readOnly("sh", "-c", "DOCKER_BUILDKIT=1 docker build --help 2>&1 | grep -q -e --secret");

    /** How a build ended. {@code failure} is empty if it succeeded. */
    public record Outcome(boolean usedBuildKit, List<String> output, Optional<UserError> failure) {}

    /**
     * Builds the image, and reports the output as progress.
     *
     * @throws UserError if the builder cannot build the Dockerfile as written
     */
    public Outcome run(ApplyContext context, EngineLocation builder)
            throws IOException, RemoteException, InterruptedException {
        boolean buildKit = builder.connect(context).query(HAS_BUILDKIT).isSuccess();
        if (!buildKit && buildKitFeature.isPresent()) {
            throw new UserError(
                    lackOfBuildKit(builder, files, buildKitFeature.get()), NextStep.manual(howToGetBuildKit(builder)));
        }
        try (WorkDirectory directory = WorkDirectory.create(context, builder, "build", image)) {
            Path archive = directory.local().resolve(ARCHIVE);
            OutputStream out = new BufferedOutputStream(Files.newOutputStream(archive), 1 << 16);
            files.pack(directory.isLocal() ? out : new FastGzip(out));
            if (!directory.isLocal()) {
                directory.connection().upload(archive, directory.path() + "/" + ARCHIVE);
            }
            // If .dockerignore excludes a directory but includes a file in it, the archive has no
            // entry for that directory. tar then creates the directory, and the umask decides its
            // mode.
            directory.run(
                    "umask 022; tar -xp" + (directory.isLocal() ? "" : "z") + "f \"$1\"; rm \"$1\"; mv \"$2\" \"$3\"",
                    ARCHIVE,
                    BuildContext.PACKED_DIRECTORY,
                    contextDirectory());
            List<String> output = Collections.synchronizedList(new ArrayList<>());
            Consumer<String> onLine = line -> {
                if (!line.isBlank()) {
                    output.add(line);
                    context.relay(line);
                }
            };
            List<String> logins = builder.host().isPresent()
                    ? BuildLogins.script(context, directory.connection(), bases.values())
                    : List.of();
            Command command = Command.mutating("sh", "-e")
                    .withInput(script(directory, buildKit, logins).getBytes(StandardCharsets.UTF_8))
                    .withTimeout(WorkDirectory.TIMEOUT);
            int status = directory.connection().run(command, onLine, onLine);
            return new Outcome(
                    buildKit, output, status == 0 ? Optional.empty() : Optional.of(failure(builder, status, output)));
        }
    }

    /** Returns whether the {@code docker} command of this machine can build with BuildKit. */
    public static boolean hasLocalBuildKit() throws RemoteException, InterruptedException {
        return new LocalDocker().query(HAS_BUILDKIT).isSuccess();
    }

    /** Says that a builder without BuildKit cannot build a Dockerfile that uses one of its features. */
    public static String lackOfBuildKit(EngineLocation builder, BuildContext files, String feature) {
        return builder.label() + " has no BuildKit, and Docker's legacy builder cannot build " + files.dockerfile()
                + " with " + feature;
    }

    /** Returns the advice for {@link #lackOfBuildKit}. */
    public static String howToGetBuildKit(EngineLocation builder) {
        return "Install Docker's buildx plugin for " + builder.label()
                + ", or set build_host to a host whose packages include it, such as one with Debian 13.";
    }

    /**
     * Returns a directory name that is unique to this build. BuildKit caches each context by its
     * directory's name, and assumes that a file with the same size and time is unchanged. With a
     * shared name, it could build old content.
     */
    private String contextDirectory() {
        return BuildContext.PACKED_DIRECTORY + "-" + image.tag();
    }

    private UserError failure(EngineLocation builder, int status, List<String> output) {
        String end = String.join("\n", output.subList(Math.max(0, output.size() - ERROR_LINES), output.size()));
        List<String> invalidNames = end.contains("invalid UTF-8") ? files.invalidNames() : List.of();
        return new UserError(
                "`docker build` on " + builder.label() + " exited with status " + status + ". Its output ended with:\n"
                        + end,
                NextStep.manual(
                        invalidNames.isEmpty()
                                ? failedPull(output)
                                        .map(pull -> pull.cureForBuild(builder.equals(EngineLocation.LOCAL)))
                                        .orElse("Fix the build.")
                                : "BuildKit accepts only file names in UTF-8. Rename these, or list them in .dockerignore: "
                                        + String.join(", ", invalidNames) + "."));
    }

    /** Returns the failed pull of a base image, if the build has ended with one. */
    private Optional<PullFailure> failedPull(List<String> output) {
        for (int index = output.size() - 1; index >= 0; index--) {
            if (STEP.matcher(output.get(index)).lookingAt()) {
                String answer = String.join("\n", output.subList(index + 1, output.size()));
                return PULLED.matcher(output.get(index))
                        .results()
                        .map(match -> bases.getOrDefault(match.group(1), new ImageName(match.group(1))))
                        .filter(base -> bases.values().stream().anyMatch(base::hasRepositoryOf))
                        .map(base -> PullFailure.of(base, answer))
                        .filter(pull -> pull.cause() != PullFailure.Cause.OTHER)
                        .findFirst();
            }
        }
        return Optional.empty();
    }

    private String script(WorkDirectory directory, boolean buildKit, List<String> logins) {
        List<String> lines = new ArrayList<>();
        lines.add(Command.quoteAll(List.of("cd", directory.path())));
        if (!directory.isLocal()) {
            lines.add(
                    "unset DOCKER_CONTEXT DOCKER_TLS DOCKER_TLS_VERIFY; export DOCKER_HOST=unix:///var/run/docker.sock");
        }
        lines.addAll(logins);
        // Another buildx builder would not put the image into the engine.
        lines.add(
                "unset BUILDX_BUILDER; export BUILDKIT_PROGRESS=plain BUILDX_NO_DEFAULT_ATTESTATIONS=1 DOCKER_BUILDKIT="
                        + (buildKit ? 1 : 0));
        List<String> words = new ArrayList<>(List.of("exec", "docker", "build", "--force-rm", "--tag", image.text()));
        words.addAll(List.of("--file", BuildContext.PACKED_DOCKERFILE));
        words.addAll(flags);
        secretArgs.forEach((name, value) -> {
            lines.add(Command.quoteAll(List.of("export", name + "=" + value)));
            words.addAll(List.of("--build-arg", name));
        });
        secrets.forEach((id, value) -> {
            String variable = "SKEP_BUILD_SECRET_" + lines.size();
            lines.add(Command.quoteAll(List.of("export", variable + "=" + value)));
            words.add("--secret=id=" + id + ",env=" + variable);
        });
        words.add(contextDirectory());
        lines.add(Command.quoteAll(words) + " </dev/null 2>&1\n");
        return String.join("\n", lines);
    }

    @Override
    public String toString() {
        return "docker build of " + image.text();
    }
}
