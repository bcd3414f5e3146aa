package io.skep.drivers.aws;

import io.skep.drivers.Driver;
import io.skep.plans.apply.Ownership;
import io.skep.plans.backends.remote.MotoServer;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.Ec2ClientBuilder;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;

/**
 * A test account on the EC2 emulator.
 *
 * @param transport the HTTP client for drivers, which can inject faults
 * @param client a client without faults, for inspecting what the drivers did
 */
record Ec2TestAccount(StrictEc2 transport, Ec2Client client) {

    static final String REGION = "eu-central-1";
    static final String DEBIAN_AMI = "ami-0a0000000000000d2";

    /** The minimal settings of a host. */
    static final Map<String, Value> SETTINGS =
            Map.of("region", Values.text(REGION), "ssh_from", Values.texts(List.of("198.51.100.7/32")));

    private static final StaticCredentialsProvider CREDENTIALS =
            StaticCredentialsProvider.create(AwsBasicCredentials.create("test", "test"));
    private static final RetryPolicy STATE_CHANGE = RetryPolicy.ofAttempts(100, Duration.ofMillis(5));
    private static final RetryPolicy CONSISTENCY = RetryPolicy.ofAttempts(4, Duration.ofMillis(5));

    private static final AtomicLong ACCOUNTS = new AtomicLong(100_000_000_000L);

    /** Returns a new account. The emulator keeps terminated instances, and each one slows every request in its account. */
    static Ec2TestAccount create() {
        return of(Long.toString(ACCOUNTS.incrementAndGet()));
    }

    static Ec2TestAccount of(String account) {
        try {
            MotoServer moto = MotoServer.shared();
            return new Ec2TestAccount(
                    new StrictEc2(moto.address(), account),
                    clientBuilder(moto.address(), REGION)
                            .overrideConfiguration(requests -> requests.putHeader(MotoServer.ACCOUNT_HEADER, account))
                            .build());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    static Ec2Client client(URI endpoint, String region) {
        return clientBuilder(endpoint, region).build();
    }

    private static Ec2ClientBuilder clientBuilder(URI endpoint, String region) {
        return Ec2Client.builder()
                .httpClient(UrlConnectionHttpClient.create())
                .endpointOverride(endpoint)
                .region(Region.of(region))
                .credentialsProvider(CREDENTIALS);
    }

    Driver driver() {
        return driver(transport);
    }

    Driver driver(StrictEc2 ec2) {
        return new AwsDriver(() -> new Ec2Hosts(new Ec2Clients(
                ec2,
                CREDENTIALS,
                STATE_CHANGE,
                CONSISTENCY,
                BackoffStrategy.retryImmediately(),
                ec2.cloudFaults().time,
                Map.of())));
    }

    static Map<String, Value> settings(Map<String, ? extends Value> overrides) {
        TreeMap<String, Value> merged = new TreeMap<>(SETTINGS);
        merged.putAll(overrides);
        return merged;
    }

    /** Returns the live instances of a topology. */
    List<Instance> instances(String topology) {
        return client.describeInstances(request -> request.filters(topologyFilter(topology))).reservations().stream()
                .flatMap(reservation -> reservation.instances().stream())
                .filter(Ec2Instances::isLive)
                .toList();
    }

    /** Counts a topology's resources of all kinds. */
    int countResources(String topology) {
        Filter filter = topologyFilter(topology);
        return instances(topology).size()
                + client.describeSecurityGroups(request -> request.filters(filter))
                        .securityGroups()
                        .size()
                + client.describeVolumes(request -> request.filters(filter))
                        .volumes()
                        .size()
                + client.describeNetworkInterfaces(request -> request.filters(filter))
                        .networkInterfaces()
                        .size();
    }

    private static Filter topologyFilter(String topology) {
        return Ec2Tags.filter(Ownership.TOPOLOGY_LABEL, topology);
    }
}
