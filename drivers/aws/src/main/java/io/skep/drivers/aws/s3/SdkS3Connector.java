package io.skep.drivers.aws.s3;

import io.skep.drivers.aws.credentials.AwsCredentials;
import io.skep.plans.apply.Pace;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.s3.S3Connector;
import io.skep.plans.backends.s3.S3Settings;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.auth.scheme.S3AuthSchemeProvider;

/** Creates S3 backends on the AWS SDK, with the same credentials as the {@code aws} driver. Thread-safe. */
public final class SdkS3Connector implements S3Connector {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    private final HttpTransport transport;
    /** A run opens several backends. They share credentials, so that a role is assumed or a program is run only once. */
    private final Map<Identity, BucketCredentials> credentials = new ConcurrentHashMap<>();

    private record Identity(Optional<String> profile, Map<String, String> environment) {}

    public SdkS3Connector() {
        this(JdkHttpTransport.forBackend(REQUEST_TIMEOUT));
    }

    SdkS3Connector(HttpTransport transport) {
        this.transport = transport;
    }

    @Override
    public RemoteBackend createBackend(S3Settings settings, Map<String, String> environment, Pace clock) {
        Region region = region(settings, environment);
        BucketCredentials identity = credentials.computeIfAbsent(
                new Identity(settings.profile(), environment),
                key -> new BucketCredentials(() -> AwsCredentials.resolve(key.profile(), key.environment())));
        return new S3Backend(
                settings, new S3Requests(createClient(settings, region, identity), identity, settings, clock));
    }

    private static Region region(S3Settings settings, Map<String, String> environment) {
        String name;
        try {
            name = settings.region()
                    .or(() -> AwsCredentials.defaultRegion(settings.profile(), environment))
                    .orElseThrow(() -> {
                        // A misspelled profile has no region either.
                        settings.profile().ifPresent(profile -> AwsCredentials.requireProfile(profile, environment));
                        return new UserError("No region is set for the state bucket. Add one to the s3 block,"
                                + " such as region = \"eu-west-1\", or set AWS_REGION.");
                    });
        } catch (SdkClientException e) {
            throw new UserError(String.valueOf(e.getMessage()));
        }
        if (settings.endpoint().isEmpty() && !name.matches("[A-Za-z0-9]+(-[A-Za-z0-9]+)*")) {
            throw new UserError("\"" + name + "\" is not an AWS region. Set the region of the state bucket in the s3"
                    + " block, such as region = \"eu-west-1\".");
        }
        return Region.of(name);
    }

    private S3Client createClient(S3Settings settings, Region region, BucketCredentials identity) {
        return S3Client.builder()
                .httpClient(new SdkTransport(transport))
                .credentialsProvider(identity::latest)
                .region(region)
                // Only the block says where the state is. AWS_ENDPOINT_URL and the like must not lead to another one.
                .endpointOverride(settings.endpoint().orElseGet(() -> awsEndpoint(region)))
                .fipsEnabled(false)
                .dualstackEnabled(false)
                // The mode "auto", which a variable can select, asks the instance metadata service.
                .defaultsMode(DefaultsMode.STANDARD)
                // S3's certificates do not cover a host name that starts with a dotted bucket name.
                .forcePathStyle(
                        settings.endpoint().isPresent() || settings.bucket().contains("."))
                // Many compatible servers reject checksum trailers and chunks. The signature covers the content
                // instead.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
                .authSchemeProvider(signingPayloads())
                .overrideConfiguration(configuration -> configuration
                        .defaultProfileFile(ProfileFile.aggregator().build())
                        // After a lost response, a hidden retry of a conditional write would be refused because of the
                        // first attempt, which would look like another run's write. RemoteBackendAdapter retries.
                        .retryStrategy(DefaultRetryStrategy.doNotRetry()))
                .build();
    }

    private static URI awsEndpoint(Region region) {
        return URI.create(
                "https://s3." + region.id() + "." + PartitionMetadata.of(region).dnsSuffix());
    }

    private static S3AuthSchemeProvider signingPayloads() {
        return parameters -> S3AuthSchemeProvider.defaultProvider().resolveAuthScheme(parameters).stream()
                .map(option -> option.toBuilder()
                        .putSignerProperty(AwsV4FamilyHttpSigner.PAYLOAD_SIGNING_ENABLED, true)
                        .build())
                .toList();
    }
}
