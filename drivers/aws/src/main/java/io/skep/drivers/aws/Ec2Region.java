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
     * @param action its name in the API and, behind {@code ec2:}, in IAM policies
     * @throws Ec2ApiException where Amazon answered with an error
     */
    <T> T ask(String action, Function<Ec2Client, T> request) throws RemoteException, InterruptedException {
        try {
            return request.apply(client);
        } catch (AwsServiceException failed) {
            throw Ec2Errors.of(action, region, failed);
        } catch (AbortedException interrupted) {
            InterruptedException stop = new InterruptedException("while AWS was asked for " + action);
            stop.initCause(interrupted);
            throw stop;
        } catch (SdkClientException failed) {
            throw new RemoteException(
                    "EC2 in " + region + " does not answer " + action + ": " + failed.getMessage(), true, failed);
        }
    }

    /** The same about something made a moment ago: Amazon shows new things a few seconds late. */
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
