package io.skep.swarm.image;

import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.core.model.secret.CredentialStore;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.UserFiles;
import io.skep.swarm.engineapi.EngineJson;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Reads the credentials that {@code docker login} stores on this machine. They are either in {@code config.json} or
 * held by a helper program that the file names for one server ({@code credHelpers}) or for all servers ({@code
 * credsStore}). The file is read on each lookup and never cached. Source: the {@code docker login} manual.
 *
 * @param directory the directory that contains {@code config.json}, or empty if there is none
 * @param searchPath the directories to search for credential helpers
 */
public record DockerConfig(Optional<Path> directory, List<Path> searchPath) implements CredentialStore {
    public DockerConfig {
        searchPath = List.copyOf(searchPath);
    }

    /**
     * Locates the config from environment variables: {@code DOCKER_CONFIG} if it is set, otherwise {@code .docker} in
     * the home directory.
     */
    public static DockerConfig of(Map<String, String> environment) {
        Optional<Path> home = variable(environment, "HOME").map(text -> Path.of(text, ".docker"));
        List<Path> searchPath = variable(environment, "PATH").stream()
                .flatMap(text -> Stream.of(text.split(File.pathSeparator, -1)))
                .filter(text -> !text.isEmpty())
                .map(Path::of)
                .toList();
        return new DockerConfig(
                variable(environment, "DOCKER_CONFIG").map(Path::of).or(() -> home), searchPath);
    }

    private static Optional<String> variable(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).filter(text -> !text.isEmpty());
    }

    @Override
    public Optional<RegistryCredentials> find(String server) throws RemoteException, InterruptedException {
        JsonNode config = read();
        String helper = config.path("credHelpers")
                .path(server)
                .asString(config.path("credsStore").asString(""));
        return helper.isEmpty()
                ? findInAuths(config, server)
                : new CredentialProgram(helper, searchPath).getCredentials(server);
    }

    private JsonNode read() throws RemoteException {
        if (directory.isEmpty()) {
            return MissingNode.getInstance();
        }
        Path file = directory.get().resolve("config.json");
        try {
            return EngineJson.parse(UserFiles.readBytes(file));
        } catch (NoSuchFileException e) {
            return MissingNode.getInstance();
        } catch (IOException e) {
            throw new RemoteException("Cannot read the Docker config file " + file, false, e);
        } catch (IllegalArgumentException _) {
            throw new RemoteException("The Docker config file " + file + " is not valid JSON", false);
        }
    }

    /**
     * Returns the credentials stored for exactly this server, or else the first ones stored for the same host. Empty
     * entries are skipped.
     */
    private Optional<RegistryCredentials> findInAuths(JsonNode config, String server) throws RemoteException {
        JsonNode entries = config.path("auths");
        Optional<RegistryCredentials> found = parseEntry(server, entries.path(server));
        for (Map.Entry<String, JsonNode> entry : entries.properties()) {
            if (found.isEmpty() && host(entry.getKey()).equals(host(server))) {
                found = parseEntry(entry.getKey(), entry.getValue());
            }
        }
        return found;
    }

    private Optional<RegistryCredentials> parseEntry(String server, JsonNode entry) throws RemoteException {
        String token = entry.path("identitytoken").asString("");
        if (!token.isEmpty()) {
            return Optional.of(RegistryCredentials.ofToken(token));
        }
        String auth = entry.path("auth").asString("");
        if (auth.isEmpty()) {
            String user = entry.path("username").asString("");
            return user.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            RegistryCredentials.of(user, entry.path("password").asString("")));
        }
        String userAndPassword = decodeAuth(server, auth);
        int colon = userAndPassword.indexOf(':');
        if (colon < 0) {
            throw malformedEntry(server);
        }
        return Optional.of(
                RegistryCredentials.of(userAndPassword.substring(0, colon), userAndPassword.substring(colon + 1)));
    }

    private static String decodeAuth(String server, String auth) throws RemoteException {
        try {
            String text = new String(Base64.getDecoder().decode(auth), StandardCharsets.UTF_8);
            return text.replaceAll("\0+$", "");
        } catch (IllegalArgumentException _) {
            throw malformedEntry(server);
        }
    }

    /** Creates the error for a malformed entry. It omits the cause, which may quote a password. */
    private static RemoteException malformedEntry(String server) {
        return new RemoteException(
                "Docker's stored credentials for " + server + " are malformed. Run `docker login` again", false);
    }

    /**
     * Returns the host part of a server name. Older entries are stored under full URLs such as {@code
     * https://registry.shop/v1/}.
     */
    private static String host(String server) {
        return server.replaceFirst("^https?://", "").replaceFirst("/.*$", "");
    }

    /**
     * Runs a {@code docker-credential-NAME} program. Its {@code get} command reads a server name and prints the
     * credentials. Source: the docker-credential-helpers protocol.
     *
     * @param name the helper's name in Docker's config, such as {@code pass}
     * @param searchPath the directories to search for the program
     */
    private record CredentialProgram(String name, List<Path> searchPath) {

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
                    user.equals(TOKEN_USER)
                            ? RegistryCredentials.ofToken(secret)
                            : RegistryCredentials.of(user, secret));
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
                        "Cannot run " + program + ", the credential helper that Docker's config specifies for "
                                + server,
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
}
