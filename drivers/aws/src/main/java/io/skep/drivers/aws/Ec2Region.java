package io.skep.drivers.aws;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.util.function.Function;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.ec2.Ec2Client;

/**
 * EC2 in one region. Thread-safe. The SDK has already retried throttled and lost requests when a call fails.
 *
 * @param stateChange how to wait for an instance to start, stop or terminate
 * @param consistency how to wait for a change to become visible in EC2's eventually consistent API
 */
record Ec2Region(Ec2Client client, String region, RetryPolicy stateChange, RetryPolicy consistency) {

    /** Ten minutes. */
    static final RetryPolicy STATE_CHANGE = RetryPolicy.ofAttempts(200, Duration.ofSeconds(3));

    /** One minute. */
    static final RetryPolicy CONSISTENCY = RetryPolicy.ofAttempts(20, Duration.ofSeconds(3));

    /**
     * Sends one request.
     *
     * @param action the name of the API action, which IAM policies prefix with {@code ec2:}
     * @throws Ec2ApiException if AWS returns an error
     */
    <T> T ask(String action, Function<Ec2Client, T> request) throws RemoteException, InterruptedException {
        try {
            return request.apply(client);
        } catch (AwsServiceException failed) {
            throw Ec2Errors.of(action, region, failed);
        } catch (AbortedException interrupted) {
            InterruptedException stop = new InterruptedException("interrupted during the AWS request " + action);
            stop.initCause(interrupted);
            throw stop;
        } catch (SdkClientException failed) {
            throw new RemoteException(
                    "EC2 in " + region + " did not respond to " + action + ": " + failed.getMessage(), true, failed);
        }
    }

    /**
     * Sends a request about a resource that was just created. Retries on "not found", because new resources take a few
     * seconds to become visible.
     */
    <T> T askAboutNew(String action, Function<Ec2Client, T> request) throws RemoteException, InterruptedException {
        Backoff backoff = consistency.start();
        while (true) {
            try {
                return ask(action, request);
            } catch (Ec2ApiException refused) {
                if (!refused.notFound() || !backoff.awaitNext()) {
                    throw refused;
                }
            }
        }
    }
}
