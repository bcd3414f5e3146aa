package io.skep.drivers.aws;

import io.skep.drivers.DriverUnavailableException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.Ec2ClientBuilder;

/** Creates EC2 clients on first use and caches one for each region and endpoint. */
final class Ec2Clients {

    private static final int MAX_ATTEMPTS = 8;

    private record ClientKey(String region, Optional<String> endpoint) {}

    private final SdkHttpClient http;
    private final AwsCredentialsProvider credentials;
    private final RetryPolicy stateChangePolicy;
    private final RetryPolicy consistencyPolicy;
    private final Map<ClientKey, Ec2Region> clients = new ConcurrentHashMap<>();

    Ec2Clients(
            SdkHttpClient http,
            AwsCredentialsProvider credentials,
            RetryPolicy stateChangePolicy,
            RetryPolicy consistencyPolicy) {
        this.http = http;
        this.credentials = credentials;
        this.stateChangePolicy = stateChangePolicy;
        this.consistencyPolicy = consistencyPolicy;
    }

    /**
     * Returns the client for a region.
     *
     * @param endpoint a URL that overrides the region's default endpoint and {@code AWS_ENDPOINT_URL}
     * @throws DriverUnavailableException if no credentials are found
     */
    Ec2Region forRegion(String region, Optional<String> endpoint) throws DriverUnavailableException {
        try {
            credentials.resolveCredentials();
        } catch (SdkClientException e) {
            throw new DriverUnavailableException(
                    "No AWS credentials were found. Like the AWS CLI, skep uses the variables AWS_ACCESS_KEY_ID"
                            + " and AWS_SECRET_ACCESS_KEY, the profile in ~/.aws that AWS_PROFILE names, a web identity,"
                            + " or the role of this machine. Run `aws configure` or `aws sso login`.");
        }
        return clients.computeIfAbsent(new ClientKey(region, endpoint), this::createClient);
    }

    /** Returns the regions that are enabled for the account. */
    List<String> listRegions() throws RemoteException, InterruptedException {
        return forRegion(defaultRegion(), Optional.empty())
                .call("DescribeRegions", ec2 -> ec2.describeRegions().regions())
                .stream()
                .map(region -> region.regionName())
                .sorted()
                .toList();
    }

    /**
     * Returns the region that the AWS CLI would use. If none is configured, returns us-east-1, which every account has.
     */
    private static String defaultRegion() {
        try {
            return DefaultAwsRegionProviderChain.builder().build().getRegion().id();
        } catch (SdkClientException e) {
            return Region.US_EAST_1.id();
        }
    }

    private Ec2Region createClient(ClientKey key) {
        Ec2ClientBuilder builder = Ec2Client.builder()
                .httpClient(http)
                .credentialsProvider(credentials)
                .region(Region.of(key.region()))
                .overrideConfiguration(
                        settings -> settings.retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(MAX_ATTEMPTS)
                                .build()));
        key.endpoint().map(URI::create).ifPresent(builder::endpointOverride);
        return new Ec2Region(builder.build(), key.region(), stateChangePolicy, consistencyPolicy);
    }
}
