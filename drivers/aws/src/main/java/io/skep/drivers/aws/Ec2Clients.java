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

/** The clients of EC2, one for each region and endpoint, made when they are first needed. */
final class Ec2Clients {

    private static final int TRIES = 8;

    private record Where(String region, Optional<String> endpoint) {}

    private final SdkHttpClient http;
    private final AwsCredentialsProvider credentials;
    private final RetryPolicy stateChange;
    private final RetryPolicy consistency;
    private final Map<Where, Ec2Region> clouds = new ConcurrentHashMap<>();

    Ec2Clients(SdkHttpClient http, AwsCredentialsProvider credentials, RetryPolicy stateChange, RetryPolicy consistency) {
        this.http = http;
        this.credentials = credentials;
        this.stateChange = stateChange;
        this.consistency = consistency;
    }

    /**
     * EC2 in a region.
     *
     * @param endpoint its URL, where it is not the region's own or that of {@code AWS_ENDPOINT_URL}
     * @throws DriverUnavailableException where there are no credentials
     */
    Ec2Region in(String region, Optional<String> endpoint) throws DriverUnavailableException {
        try {
            credentials.resolveCredentials();
        } catch (SdkClientException none) {
            throw new DriverUnavailableException(
                    "There are no AWS credentials. skep takes what Amazon's own tools take: the variables AWS_ACCESS_KEY_ID"
                            + " and AWS_SECRET_ACCESS_KEY, the profile that AWS_PROFILE names in ~/.aws, a web identity, or the role of"
                            + " the machine it runs on. Type: aws configure   (or: aws sso login)");
        }
        return clouds.computeIfAbsent(new Where(region, endpoint), this::cloud);
    }

    /** The regions that the account may use. */
    List<String> regions() throws RemoteException, InterruptedException {
        return in(usualRegion(), Optional.empty())
                .ask("DescribeRegions", ec2 -> ec2.describeRegions().regions())
                .stream()
                .map(region -> region.regionName())
                .sorted()
                .toList();
    }

    /** The region that Amazon's own tools would take; one that every account has, where nothing names any. */
    private static String usualRegion() {
        try {
            return DefaultAwsRegionProviderChain.builder().build().getRegion().id();
        } catch (SdkClientException unnamed) {
            return Region.US_EAST_1.id();
        }
    }

    private Ec2Region cloud(Where where) {
        Ec2ClientBuilder builder = Ec2Client.builder()
                .httpClient(http)
                .credentialsProvider(credentials)
                .region(Region.of(where.region()))
                .overrideConfiguration(
                        settings -> settings.retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(TRIES)
                                .build()));
        where.endpoint().map(URI::create).ifPresent(builder::endpointOverride);
        return new Ec2Region(builder.build(), where.region(), stateChange, consistency);
    }
}
