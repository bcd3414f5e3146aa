package io.skep.drivers.aws;

import io.skep.drivers.Driver;
import io.skep.plans.apply.Ownership;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;

/**
 * A test account on the EC2 emulator.
 *
 * @param way the HTTP client for drivers, which can inject faults
 * @param plain a client without faults, for inspecting what the drivers did
 */
record Account(StrictEc2 way, Ec2Client plain) {

    static final String REGION = "eu-central-1";
    static final String DEBIAN = "ami-0a0000000000000d2";

    /** The minimal settings of a host. */
    static final Map<String, Value> SETTINGS =
            Map.of("region", Values.text(REGION), "ssh_from", Values.texts(List.of("198.51.100.7/32")));

    private static final StaticCredentialsProvider CREDENTIALS =
            StaticCredentialsProvider.create(AwsBasicCredentials.create("test", "test"));
    private static final RetryPolicy STATE_CHANGE = RetryPolicy.ofAttempts(100, Duration.ofMillis(5));
    private static final RetryPolicy CONSISTENCY = RetryPolicy.ofAttempts(4, Duration.ofMillis(5));

    static Account ofThisTest() {
        try {
            MotoServer moto = MotoServer.shared();
            Ec2Client plain = Ec2Client.builder()
                    .httpClient(UrlConnectionHttpClient.create())
                    .endpointOverride(moto.address())
                    .region(Region.of(REGION))
                    .credentialsProvider(CREDENTIALS)
                    .build();
            return new Account(new StrictEc2(moto.address()), plain);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException stopped) {
            throw new IllegalStateException(stopped);
        }
    }

    Driver driver() {
        return driver(way);
    }

    Driver driver(StrictEc2 through) {
        return new AwsDriver(() -> new Ec2Hosts(new Ec2Clients(through, CREDENTIALS, STATE_CHANGE, CONSISTENCY)));
    }

    static Map<String, Value> settings(Map<String, ? extends Value> more) {
        TreeMap<String, Value> all = new TreeMap<>(SETTINGS);
        all.putAll(more);
        return all;
    }

    /** Returns the live instances of a topology. */
    List<Instance> instances(String topology) {
        return plain.describeInstances(request -> request.filters(of(topology))).reservations().stream()
                .flatMap(each -> each.instances().stream())
                .filter(Ec2Instances::lives)
                .toList();
    }

    /** Counts a topology's resources of all kinds. */
    int objects(String topology) {
        Filter ours = of(topology);
        return instances(topology).size()
                + plain.describeSecurityGroups(request -> request.filters(ours))
                        .securityGroups()
                        .size()
                + plain.describeVolumes(request -> request.filters(ours))
                        .volumes()
                        .size()
                + plain.describeNetworkInterfaces(request -> request.filters(ours))
                        .networkInterfaces()
                        .size();
    }

    private static Filter of(String topology) {
        return Ec2Tags.filter(Ownership.TOPOLOGY_LABEL, topology);
    }
}
