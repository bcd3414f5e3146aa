package io.skep.swarm.image;

import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Runs a {@code docker-credential-NAME} program. Its {@code get} command reads a server name and prints the
 * credentials. Source: the docker-credential-helpers protocol.
 *
 * @param name the helper's name in Docker's config, such as {@code pass}
 * @param searchPath the directories to search for the program
 */
record CredentialProgram(String name, List<Path> searchPath) {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The text that a helper prints, along with a nonzero exit code, if it has no credentials for the server. */
    private static final String NOT_FOUND_MESSAGE = "credentials not found in native keychain";

    /** The user name that marks the secret as an identity token. */
    private static final String TOKEN_USER = "<token>";

    Optional<RegistryCredentials> getCredentials(String server) throws RemoteException, InterruptedException {
        String program = "docker-credential-" + name;
        CommandResult output = run(program, server);
        if (output.exitCode() != 0 && output.stdout().strip().equals(NOT_FOUND_MESSAGE)) {
            return Optional.empty();
        } else if (output.exitCode() != 0) {
            // The output may contain credentials, so the message omits it.
            throw new RemoteException(
                    program + " failed for " + server + " with exit code " + output.exitCode()
                            + ". To see the error, run: echo " + server + " | " + program + " get",
                    false);
        }
        JsonNode response = parseOutput(program, output.stdout());
        String user = response.path("Username").asString("");
        String secret = response.path("Secret").asString("");
        return Optional.of(
                user.equals(TOKEN_USER) ? RegistryCredentials.ofToken(secret) : RegistryCredentials.of(user, secret));
    }

    private CommandResult run(String program, String server) throws RemoteException, InterruptedException {
        String executable = searchPath.stream()
                .map(directory -> directory.resolve(program))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElse(program);
        try {
            return LocalProcess.quiet(List.of(executable, "get"), TIMEOUT)
                    .withInput((server + "\n").getBytes(StandardCharsets.UTF_8))
                    .run();
        } catch (IOException e) {
            throw new RemoteException(
                    "Cannot run " + program + ", the credential helper that Docker's config specifies for " + server,
                    false,
                    e);
        }
    }

    private static JsonNode parseOutput(String program, String text) throws RemoteException {
        try {
            return EngineJson.parse(text);
        } catch (IllegalArgumentException _) {
            throw new RemoteException(program + " did not print valid credentials", false);
        }
    }
}
