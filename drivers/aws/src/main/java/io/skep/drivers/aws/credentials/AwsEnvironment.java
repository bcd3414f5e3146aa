package io.skep.drivers.aws.credentials;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.profiles.ProfileFile;

/** Reads the AWS CLI's variables and the two files that they locate. */
final class AwsEnvironment {

    static final String DEFAULT_PROFILE = "default";

    private final Map<String, String> variables;

    AwsEnvironment(Map<String, String> variables) {
        this.variables = variables;
    }

    /** Returns a variable. An empty one counts as unset, as pipelines leave it for a secret that does not exist. */
    Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    String profileName() {
        return variable("AWS_PROFILE").orElse(DEFAULT_PROFILE);
    }

    Path configFile() {
        return file("AWS_CONFIG_FILE", "config");
    }

    Path credentialsFile() {
        return file("AWS_SHARED_CREDENTIALS_FILE", "credentials");
    }

    ProfileFile profiles() {
        ProfileFile.Aggregator profiles = ProfileFile.aggregator();
        read(credentialsFile(), ProfileFile.Type.CREDENTIALS).ifPresent(profiles::addFile);
        read(configFile(), ProfileFile.Type.CONFIGURATION).ifPresent(profiles::addFile);
        return profiles.build();
    }

    private static Optional<ProfileFile> read(Path file, ProfileFile.Type type) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(ProfileFile.builder().content(file).type(type).build());
        } catch (IllegalArgumentException | IllegalStateException | UncheckedIOException e) {
            throw SdkClientException.create("Cannot read the AWS profiles in " + file + ": " + e.getMessage(), e);
        }
    }

    private Path file(String variable, String name) {
        Path home = Path.of(variable("HOME").orElseGet(() -> System.getProperty("user.home")));
        return variable(variable)
                .map(path -> path.startsWith("~/") ? home.resolve(path.substring(2)) : Path.of(path))
                .orElseGet(() -> home.resolve(".aws").resolve(name));
    }
}
