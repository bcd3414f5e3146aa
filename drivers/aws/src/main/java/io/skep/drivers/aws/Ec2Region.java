package io.skep.drivers.aws;

import io.skep.plans.remote.RemoteException;
import java.util.function.Function;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** EC2 in one region, for several threads. Throttled and lost requests were tried again before anything fails here. */
record Ec2Region(Ec2Client client, String region, Patience patience) {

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
        for (int tries = 1; ; tries++) {
            try {
                return ask(action, request);
            } catch (Ec2ApiException refused) {
                if (!refused.notFound() || tries >= patience.triesForNew()) {
                    throw refused;
                }
                patience.pause();
            }
        }
    }
}
