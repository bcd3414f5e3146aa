package io.skep.drivers.aws;

import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.aws.credentials.AwsCredentials;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.Ec2ClientBuilder;

/** Creates EC2 clients on first use and caches one for each region and endpoint. */
final class Ec2Clients {

    /** The SDK's default waits after a transient error. The SDK sleeps by itself, and takes no sleeper. */
    static final BackoffStrategy SDK_BACKOFF =
            BackoffStrategy.exponentialDelay(Duration.ofMillis(50), Duration.ofSeconds(20));

    private static final int MAX_ATTEMPTS = 8;

    private record ClientKey(String region, Optional<String> endpoint) {}

    private final SdkHttpClient http;
    private final AwsCredentialsProvider credentials;
    private final RetryPolicy stateChangePolicy;
    private final RetryPolicy consistencyPolicy;
    private final BackoffStrategy transientBackoff;
    private final RetryPolicy.Sleeper sleeper;
    private final Map<String, String> environment;
    private final Map<ClientKey, Ec2Client> clients = new ConcurrentHashMap<>();

    Ec2Clients(
            SdkHttpClient http,
            AwsCredentialsProvider credentials,
            RetryPolicy stateChangePolicy,
            RetryPolicy consistencyPolicy,
            BackoffStrategy transientBackoff,
            RetryPolicy.Sleeper sleeper,
            Map<String, String> environment) {
        this.sleeper = sleeper;
        this.environment = environment;
        this.http = http;
        this.credentials = credentials;
        this.stateChangePolicy = stateChangePolicy;
        this.consistencyPolicy = consistencyPolicy;
        this.transientBackoff = transientBackoff;
    }

    /**
     * Returns the client for a region.
     *
     * @param endpoint a URL that overrides the region's default endpoint and {@code AWS_ENDPOINT_URL}
     * @throws DriverUnavailableException if there are no usable credentials
     */
    Ec2Region forRegion(String region, Optional<String> endpoint, Consumer<String> progress)
            throws DriverUnavailableException {
        try {
            credentials.resolveCredentials();
        } catch (SdkClientException e) {
            throw new DriverUnavailableException(String.valueOf(e.getMessage()));
        }
        Ec2Client client = clients.computeIfAbsent(new ClientKey(region, endpoint), this::createClient);
        return new Ec2Region(client, region, stateChangePolicy, consistencyPolicy, sleeper, progress);
    }

    /** Returns the regions that are enabled for the account. */
    List<String> listRegions(Consumer<String> progress) throws RemoteException, InterruptedException {
        return forRegion(defaultRegion(), Optional.empty(), progress)
                .call("DescribeRegions", ec2 -> ec2.describeRegions().regions())
                .stream()
                .map(region -> region.regionName())
                .sorted()
                .toList();
    }

    /**
     * Returns the credentials for a run that is about to create hosts.
     *
     * @throws DriverUnavailableException if none are configured
     * @throws UserError if the configured ones cannot be used
     */
    software.amazon.awssdk.auth.credentials.AwsCredentials requireCredentials() throws DriverUnavailableException {
        try {
            return credentials.resolveCredentials();
        } catch (SdkClientException e) {
            if (AwsCredentials.isUnconfigured(e)) {
                throw new DriverUnavailableException(String.valueOf(e.getMessage()));
            }
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the configured region, or us-east-1, which every account has. Never asks the instance metadata service. */
    private String defaultRegion() throws DriverUnavailableException {
        try {
            return AwsCredentials.defaultRegion(Optional.empty(), environment).orElse(Region.US_EAST_1.id());
        } catch (SdkClientException e) {
            throw new DriverUnavailableException(String.valueOf(e.getMessage()));
        }
    }

    private Optional<String> configuredEndpoint() {
        if (Boolean.parseBoolean(environment.get("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"))) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                        environment.getOrDefault("AWS_ENDPOINT_URL_EC2", environment.get("AWS_ENDPOINT_URL")))
                .filter(url -> !url.isBlank());
    }

    private Ec2Client createClient(ClientKey key) {
        Ec2ClientBuilder builder = Ec2Client.builder()
                .httpClient(http)
                .credentialsProvider(credentials)
                .region(Region.of(key.region()))
                .overrideConfiguration(settings -> settings.retryStrategy(DefaultRetryStrategy.standardStrategyBuilder()
                        .useClientDefaults(false)
                        .retryOnException(Ec2Clients::isTransient)
                        .maxAttempts(MAX_ATTEMPTS)
                        .backoffStrategy(transientBackoff)
                        .build()));
        key.endpoint().or(this::configuredEndpoint).map(URI::create).ifPresent(builder::endpointOverride);
        return builder.build();
    }

    /** Leaves throttling to {@link Ec2Region}, which tells the user about the wait. */
    private static boolean isTransient(Throwable error) {
        if (error instanceof SdkServiceException response) {
            return !response.isThrottlingException()
                    && (HttpTransport.isTransient(response.statusCode()) || response.isClockSkewException());
        }
        return error instanceof IOException || (error.getCause() != null && isTransient(error.getCause()));
    }
}
