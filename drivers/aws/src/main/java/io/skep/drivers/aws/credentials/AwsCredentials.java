package io.skep.drivers.aws.credentials;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;

/**
 * Chooses one source of AWS credentials, in the order of the SDK's default chain. Unlike that chain, it never moves on
 * when a configured source fails, because the next source may be another identity in another account.
 */
public final class AwsCredentials {

    private static final String NOT_FOUND = "No AWS credentials were found. Like the AWS CLI, skep uses the variables"
            + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, the profile in ~/.aws that AWS_PROFILE names, a web"
            + " identity, or the role of this machine. Run `aws configure` or `aws sso login`.";

    private static final Set<String> CREDENTIAL_PROPERTIES = Set.of(
            "aws_access_key_id",
            "aws_secret_access_key",
            "credential_process",
            "login_session",
            "role_arn",
            "sso_account_id",
            "sso_session",
            "sso_start_url");

    private final AwsEnvironment environment;

    private AwsCredentials(AwsEnvironment environment) {
        this.environment = environment;
    }

    /**
     * Returns a provider that reads nothing until it is first asked, and renews temporary credentials. It fails with an
     * {@link SdkClientException} whose message is written for the user.
     *
     * @param profile a profile that takes precedence over every variable, like the AWS CLI's {@code --profile}
     * @param environment the variables that choose the source. The SDK reads the process's own for the endpoints of
     *     STS, SSO and the container and instance roles, and for the SSO token cache.
     */
    public static AwsCredentialsProvider resolve(Optional<String> profile, Map<String, String> environment) {
        AwsCredentials credentials = new AwsCredentials(new AwsEnvironment(environment));
        return new SingleSourceProvider(() -> profile.map(credentials::profile).orElseGet(credentials::choose));
    }

    /**
     * Returns the region in {@code AWS_REGION}, {@code AWS_DEFAULT_REGION} or the profile. Makes no request.
     *
     * @throws SdkClientException if a file in {@code ~/.aws} cannot be parsed
     */
    public static Optional<String> defaultRegion(Optional<String> profile, Map<String, String> environment) {
        AwsEnvironment aws = new AwsEnvironment(environment);
        return aws.variable("AWS_REGION")
                .or(() -> aws.variable("AWS_DEFAULT_REGION"))
                .or(() -> aws.profiles()
                        .profile(profile.orElseGet(aws::profileName))
                        .flatMap(found -> found.property("region")));
    }

    /**
     * Fails if a profile does not exist. Makes no request.
     *
     * @throws SdkClientException with a message for the user
     */
    public static void requireProfile(String name, Map<String, String> environment) {
        new AwsCredentials(new AwsEnvironment(environment)).findProfile(name);
    }

    /** Returns whether a provider failed because no source is configured, and not because a configured one is broken. */
    public static boolean isUnconfigured(SdkClientException failure) {
        return String.valueOf(failure.getMessage()).startsWith(NOT_FOUND);
    }

    private CredentialOrigin choose() {
        if (System.getProperty("aws.accessKeyId") != null) {
            return new CredentialOrigin(
                    "The AWS credentials in the Java system properties cannot be used",
                    "Set aws.accessKeyId and aws.secretAccessKey.",
                    SystemPropertyCredentialsProvider::create);
        }
        if (hasAny("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")) {
            return new CredentialOrigin(
                    "The AWS credentials in the environment cannot be used",
                    "Set both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or neither.",
                    this::keys);
        }
        if (hasAny("AWS_WEB_IDENTITY_TOKEN_FILE")) {
            return new CredentialOrigin(
                    "The AWS web identity cannot be used",
                    "Check AWS_WEB_IDENTITY_TOKEN_FILE, AWS_ROLE_ARN and the role's trust policy.",
                    this::webIdentity);
        }
        String name = environment.profileName();
        if (!name.equals(AwsEnvironment.DEFAULT_PROFILE)
                || environment
                        .profiles()
                        .profile(name)
                        .filter(AwsCredentials::hasCredentials)
                        .isPresent()) {
            return profile(name);
        }
        if (hasAny("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "AWS_CONTAINER_CREDENTIALS_FULL_URI")) {
            return new CredentialOrigin(
                    "The AWS role of this container cannot be used",
                    "Check the role of the task or pod.",
                    () -> ContainerCredentialsProvider.builder().build());
        }
        if (environment
                .variable("AWS_EC2_METADATA_DISABLED")
                .filter(Boolean::parseBoolean)
                .isPresent()) {
            throw SdkClientException.create(NOT_FOUND);
        }
        return new CredentialOrigin(
                NOT_FOUND + " The role of this machine cannot be used", "", InstanceProfileCredentialsProvider::create);
    }

    private Profile findProfile(String name) {
        return environment
                .profiles()
                .profile(name)
                .orElseThrow(() -> SdkClientException.create("The AWS profile \"" + name + "\" is not in "
                        + environment.configFile() + " or " + environment.credentialsFile()
                        + ". Run `aws configure list-profiles` to see the profiles."));
    }

    private CredentialOrigin profile(String name) {
        Profile profile = findProfile(name);
        if (!hasCredentials(profile)) {
            throw SdkClientException.create("The AWS profile \"" + name + "\" has no credentials. Run `aws configure"
                    + " --profile " + name + "`, or name no profile to use the role of this machine.");
        }
        return new CredentialOrigin(
                "The AWS profile \"" + name + "\" cannot be used",
                "Run `" + repairCommand(profile) + " --profile " + name + "`.",
                () -> ProfileCredentialsProvider.builder()
                        .profileFile(environment.profiles())
                        .profileName(name)
                        .build());
    }

    private static String repairCommand(Profile profile) {
        if (profile.property("sso_account_id").isPresent()) {
            return "aws sso login";
        }
        return profile.property("login_session").isPresent() ? "aws login" : "aws sts get-caller-identity";
    }

    private static boolean hasCredentials(Profile profile) {
        return profile.properties().keySet().stream().anyMatch(CREDENTIAL_PROPERTIES::contains);
    }

    private AwsCredentialsProvider keys() {
        String id = required("AWS_ACCESS_KEY_ID");
        String secret = required("AWS_SECRET_ACCESS_KEY");
        Optional<String> token = environment.variable("AWS_SESSION_TOKEN");
        return StaticCredentialsProvider.create(
                token.isPresent()
                        ? AwsSessionCredentials.create(id, secret, token.get())
                        : AwsBasicCredentials.create(id, secret));
    }

    private AwsCredentialsProvider webIdentity() {
        return WebIdentityTokenFileCredentialsProvider.builder()
                .webIdentityTokenFile(Path.of(required("AWS_WEB_IDENTITY_TOKEN_FILE")))
                .roleArn(required("AWS_ROLE_ARN"))
                .roleSessionName(environment.variable("AWS_ROLE_SESSION_NAME").orElse("skep"))
                .build();
    }

    private String required(String name) {
        return environment.variable(name).orElseThrow(() -> SdkClientException.create(name + " is not set"));
    }

    private boolean hasAny(String... names) {
        return Stream.of(names).anyMatch(name -> environment.variable(name).isPresent());
    }

    /** Chooses a source of credentials on first use, and keeps to it. Thread-safe. */
    private static final class SingleSourceProvider implements AwsCredentialsProvider {

        private final Supplier<CredentialOrigin> choice;
        private @Nullable CredentialOrigin origin;
        private @Nullable AwsCredentialsProvider provider;

        SingleSourceProvider(Supplier<CredentialOrigin> choice) {
            this.choice = choice;
        }

        @Override
        public synchronized software.amazon.awssdk.auth.credentials.AwsCredentials resolveCredentials() {
            if (origin == null) {
                origin = choice.get();
            }
            // The SDK's own STS and SSO clients look for an HTTP client with the thread's class loader, and skep's
            // cannot
            // see this module's libraries.
            Thread thread = Thread.currentThread();
            ClassLoader previous = thread.getContextClassLoader();
            thread.setContextClassLoader(SingleSourceProvider.class.getClassLoader());
            try {
                if (provider == null) {
                    provider = origin.provider().get();
                }
                return provider.resolveCredentials();
            } catch (AbortedException e) {
                throw e;
            } catch (RuntimeException e) {
                throw origin.explain(e);
            } finally {
                thread.setContextClassLoader(previous);
            }
        }
    }

    /** Reads the AWS CLI's variables and the two files that they locate. */
    private static final class AwsEnvironment {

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
                return Optional.of(
                        ProfileFile.builder().content(file).type(type).build());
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

    /**
     * One source of credentials, and what to tell the user if it fails.
     *
     * @param failure the words before the reason
     * @param advice the sentence after the reason
     */
    private record CredentialOrigin(String failure, String advice, Supplier<AwsCredentialsProvider> provider) {

        /** Returns the failure to report. It has no cause, because a cause may quote a secret. */
        SdkClientException explain(RuntimeException error) {
            return SdkClientException.create((failure + ": " + reason(error) + ". " + advice).strip());
        }

        private static String reason(Throwable error) {
            String reason = error.getClass().getSimpleName();
            for (Throwable cause = error; cause != null; cause = cause.getCause()) {
                if (cause.getClass().getName().contains(".jackson.")) {
                    // The parser's message quotes its input, which is a token or a key.
                    return "its credentials are not valid JSON";
                }
                String message = cause.getMessage();
                if (message != null && !message.isBlank()) {
                    reason = cause instanceof IOException ? cause.getClass().getSimpleName() + ": " + message : message;
                }
            }
            return reason.strip()
                    .replaceAll("\\s+", " ")
                    .replaceFirst(
                            "^Command returned non-zero exit value \\((\\d+)\\)",
                            "its credential_process exited with $1")
                    .replaceFirst(" with error message:$", "")
                    .replaceFirst("\\.$", "");
        }
    }
}
