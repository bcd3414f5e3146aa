package io.skep.drivers.aws;

import io.skep.plans.remote.CapacityShortage;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/**
 * Says what an error of EC2 means and what to do about it. The codes are those of "Error codes for the Amazon EC2 API" in Amazon's API
 * reference.
 */
final class Ec2Errors {

    private static final int LONGEST = 200;

    private static final Map<String, String> BESIDES = Map.of(
            "RunInstances", "; tags need ec2:CreateTags as well, and instance_profile iam:PassRole",
            "CreateSecurityGroup", "; tags need ec2:CreateTags as well");

    private Ec2Errors() {}

    /** What a request came to, named as people know it: {@code RunInstances}. */
    static Ec2ApiException of(String action, String region, AwsServiceException failed) {
        String code =
                failed.awsErrorDetails() == null || failed.awsErrorDetails().errorCode() == null
                        ? "HTTP " + failed.statusCode()
                        : failed.awsErrorDetails().errorCode();
        String said =
                failed.awsErrorDetails() == null || failed.awsErrorDetails().errorMessage() == null
                        ? ""
                        : failed.awsErrorDetails().errorMessage();
        boolean retryable = failed.isThrottlingException() || failed.statusCode() >= 500;
        return new Ec2ApiException(code, shortened(said), meaning(action, region, code, shortened(said)), retryable);
    }

    /** What there is no more of, where that is why an instance was refused. */
    static Optional<CapacityShortage> shortage(Ec2ApiException refused, String type, String region, String zone) {
        return switch (refused.code()) {
            case "InsufficientInstanceCapacity", "InsufficientHostCapacity" ->
                Optional.of(new CapacityShortage(
                        type,
                        zone,
                        refused.code(),
                        refused.said(),
                        "Write other zones or another instance_type, or apply again later."));
            case "InstanceLimitExceeded", "VcpuLimitExceeded", "MaxSpotInstanceCountExceeded" ->
                Optional.of(
                        new CapacityShortage(
                                type,
                                region,
                                refused.code(),
                                refused.said(),
                                "Ask for more under Service Quotas in the AWS console, take another region, or destroy what is not needed."));
            default -> Optional.empty();
        };
    }

    private static String meaning(String action, String region, String code, String said) {
        return switch (code) {
            case "UnauthorizedOperation", "AccessDenied", "AccessDeniedException" ->
                "The AWS credentials do not allow ec2:" + action + " in " + region
                        + ": add it to their IAM policy" + BESIDES.getOrDefault(action, "")
                        + ". docs/drivers/aws.md has the whole policy";
            case "AuthFailure", "InvalidClientTokenId", "SignatureDoesNotMatch", "UnrecognizedClientException" ->
                "AWS does not accept the credentials (" + code + "); type: aws sts get-caller-identity";
            case "ExpiredToken", "ExpiredTokenException", "RequestExpired" ->
                "The AWS credentials have expired, or this machine's clock is wrong; log in again (aws sso login) and type the same once"
                        + " more";
            case "OptInRequired" -> "The AWS account may not use " + region + " or this image yet: " + said;
            case "InsufficientInstanceCapacity", "InsufficientHostCapacity", "SpotMaxPriceTooLow", "Unsupported" ->
                "AWS has no such instance to give there now (" + code + "): " + said
                        + " Write another instance_type or other zones, or try again later";
            case "InstanceLimitExceeded",
                    "VcpuLimitExceeded",
                    "MaxSpotInstanceCountExceeded",
                    "VolumeLimitExceeded",
                    "MaxIOPSLimitExceeded",
                    "SecurityGroupLimitExceeded",
                    "RulesPerSecurityGroupLimitExceeded" ->
                "A quota of the AWS account in " + region + " is used up (" + code + "): " + said
                        + " Ask for more under Service Quotas, or destroy what is not needed";
            case "RequestLimitExceeded", "Throttling", "ThrottlingException" ->
                "AWS takes no more requests from this account for now (" + code + " at " + action
                        + "), after several tries; apply with a smaller -parallelism";
            case "OperationNotPermitted" ->
                "AWS does not permit " + action + ": " + said
                        + " Where the instance is protected against termination, take the protection away first";
            default -> "AWS refused " + action + " in " + region + " (" + code + "): " + said;
        };
    }

    private static String shortened(String said) {
        String line = said.lines().findFirst().orElse("");
        return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "...";
    }
}
