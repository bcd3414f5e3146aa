package io.skep.drivers.aws;

import io.skep.drivers.support.Waiting.ApiCall;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.pagination.sync.SdkIterable;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.InstanceTypeInfo;
import software.amazon.awssdk.services.ec2.model.Subnet;

/**
 * Sends requests to EC2 in one region and translates their errors. Throttled and lost requests are retried, so a
 * failure here means that those retries are exhausted. Thread-safe.
 *
 * @param name the region's name, such as {@code eu-central-1}
 * @param stateChangePolicy how to wait for an instance to start, stop or terminate
 * @param consistencyPolicy how to wait for a change to become visible in EC2's eventually consistent API
 */
record Ec2Region(
        Ec2Client client,
        String name,
        RetryPolicy stateChangePolicy,
        RetryPolicy consistencyPolicy,
        RetryPolicy.Sleeper sleeper,
        Consumer<String> progress) {

    private static final RetryPolicy THROTTLED =
            RetryPolicy.ofAttempts(8, Duration.ofSeconds(1)).exponential();

    /** Waits up to ten minutes for an instance to change state. */
    static final RetryPolicy STATE_CHANGE = RetryPolicy.ofAttempts(200, Duration.ofSeconds(3));

    /** Waits up to one minute for a change to become visible. */
    static final RetryPolicy CONSISTENCY = RetryPolicy.ofAttempts(20, Duration.ofSeconds(3));

    /**
     * Sends one request.
     *
     * @param action the name of the API action, which IAM policies prefix with {@code ec2:}
     * @throws Ec2ApiException if AWS returns an error
     */
    <T> T call(String action, Function<Ec2Client, T> request) throws RemoteException, InterruptedException {
        Backoff backoff = THROTTLED.start(InstantSource.system(), this::awaitRateLimit);
        return retry(backoff, Ec2ApiException::isThrottled, () -> send(action, request));
    }

    /** Sends a request that has {@code DryRun} set, and throws {@link Ec2ApiException} if EC2 would refuse it. */
    void dryRun(String action, Function<Ec2Client, ?> request) throws RemoteException, InterruptedException {
        // EC2 reports a successful dry run as an error with this code.
        Ec2ApiException.tolerate(error -> error.code().equals("DryRunOperation"), () -> call(action, request));
    }

    /**
     * Sleeps for the delay plus a random jitter. EC2 sends no {@code Retry-After} header, so skep chooses the delay.
     * The jitter keeps hosts that are created together from retrying together.
     */
    private void awaitRateLimit(Duration delay) throws InterruptedException {
        Duration wait = delay.plusMillis(ThreadLocalRandom.current().nextLong(delay.toMillis()));
        progress.accept("Waiting " + Math.ceilDiv(wait.toMillis(), 1000) + "s for the rate limit of EC2 in " + name);
        sleeper.sleep(wait);
    }

    private <T> T send(String action, Function<Ec2Client, T> request) throws RemoteException, InterruptedException {
        try {
            return request.apply(client);
        } catch (AwsServiceException e) {
            throw Ec2Errors.translate(action, name, e);
        } catch (AbortedException e) {
            InterruptedException interrupted = new InterruptedException("interrupted during the AWS request " + action);
            interrupted.initCause(e);
            throw interrupted;
        } catch (SdkClientException e) {
            throw new RemoteException(
                    "EC2 in " + name + " did not respond to " + action + ": " + e.getMessage(),
                    /* retryable= */ true,
                    e);
        }
    }

    /**
     * Sends a request about a resource that was just created. Retries on "not found", because new resources take a few
     * seconds to become visible.
     */
    <T> T callRetryingNotFound(String action, Function<Ec2Client, T> request)
            throws RemoteException, InterruptedException {
        return callRetrying(error -> error.isNotFound() || error.isProfileMissing(), action, request);
    }

    /** Sends a request, and repeats it while EC2 refuses it because it does not see an earlier change yet. */
    <T> T callRetrying(Predicate<Ec2ApiException> isLagging, String action, Function<Ec2Client, T> request)
            throws RemoteException, InterruptedException {
        return retry(consistencyPolicy.start(), isLagging, () -> call(action, request));
    }

    private static <T> T retry(Backoff backoff, Predicate<Ec2ApiException> isTemporary, ApiCall<T> call)
            throws RemoteException, InterruptedException {
        while (true) {
            try {
                return call.call();
            } catch (Ec2ApiException e) {
                if (!isTemporary.test(e) || !backoff.awaitNext()) {
                    throw e;
                }
            }
        }
    }

    /** Reads all pages of a listing. */
    <T> List<T> list(String action, Function<Ec2Client, SdkIterable<T>> paginator)
            throws RemoteException, InterruptedException {
        return call(action, ec2 -> paginator.apply(ec2).stream().toList());
    }

    List<Subnet> allSubnets() throws RemoteException, InterruptedException {
        return list("DescribeSubnets", ec2 -> ec2.describeSubnetsPaginator().subnets());
    }

    /** Returns the instance types whose name matches a pattern, in which {@code *} is a wildcard. */
    List<InstanceTypeInfo> instanceTypes(String pattern) throws RemoteException, InterruptedException {
        Filter named = filter("instance-type", pattern);
        return list(
                "DescribeInstanceTypes",
                ec2 -> ec2.describeInstanceTypesPaginator(request -> request.filters(named))
                        .instanceTypes());
    }

    static Filter filter(String name, String value) {
        return Filter.builder().name(name).values(value).build();
    }
}
