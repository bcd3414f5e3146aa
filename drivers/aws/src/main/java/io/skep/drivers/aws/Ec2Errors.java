package io.skep.drivers.aws;

import io.skep.plans.remote.CapacityShortage;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/**
 * Translates EC2 errors into messages that give the cause and the next step. The codes come from "Error codes for the
 * Amazon EC2 API" in the AWS API reference.
 */
final class Ec2Errors {

    private static final int LONGEST = 200;

    private static final Map<String, String> BESIDES = Map.of(
            "RunInstances", ". Tagging also requires ec2:CreateTags, and instance_profile requires iam:PassRole",
            "CreateSecurityGroup", ". Tagging also requires ec2:CreateTags");

    private Ec2Errors() {}

    /**
     * Translates the failure of a request.
     *
     * @param action the name of the API action, such as {@code RunInstances}
     */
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

    /** Returns the shortage if EC2 refused to launch an instance for lack of capacity or quota. */
    static Optional<CapacityShortage> shortage(Ec2ApiException refused, String type, String region, String zone) {
        return switch (refused.code()) {
            case "InsufficientInstanceCapacity", "InsufficientHostCapacity" ->
                Optional.of(new CapacityShortage(
                        type,
                        zone,
                        refused.code(),
                        refused.said(),
                        "Choose other zones or another instance_type, or run `skep apply` again later."));
            case "InstanceLimitExceeded", "VcpuLimitExceeded", "MaxSpotInstanceCountExceeded" ->
                Optional.of(
                        new CapacityShortage(
                                type,
                                region,
                                refused.code(),
                                refused.said(),
                                "Request an increase under Service Quotas in the AWS console, use another region," + " or destroy resources that you no longer need."));
            default -> Optional.empty();
        };
    }

    private static String meaning(String action, String region, String code, String said) {
        return switch (code) {
            case "UnauthorizedOperation", "AccessDenied", "AccessDeniedException" ->
                "The AWS credentials do not allow ec2:" + action + " in " + region + ". Add the action to their IAM policy" + BESIDES.getOrDefault(action, "") + ". See docs/drivers/aws.md for the full policy";
            case "AuthFailure", "InvalidClientTokenId", "SignatureDoesNotMatch", "UnrecognizedClientException" ->
                "AWS rejected the credentials (" + code + "). Run `aws sts get-caller-identity` to check them";
            case "ExpiredToken", "ExpiredTokenException", "RequestExpired" ->
                "The AWS credentials have expired, or this machine's clock is wrong." + " Log in again (`aws sso login`), then run the command again";
            case "OptInRequired" -> "The AWS account has not opted in to " + region + " or to this image: " + said;
            case "InsufficientInstanceCapacity", "InsufficientHostCapacity", "SpotMaxPriceTooLow", "Unsupported" ->
                "AWS cannot provide this instance in this zone right now (" + code + "): " + said + " Choose another instance_type or other zones, or try again later";
            case "InstanceLimitExceeded",
                    "VcpuLimitExceeded",
                    "MaxSpotInstanceCountExceeded",
                    "VolumeLimitExceeded",
                    "MaxIOPSLimitExceeded",
                    "SecurityGroupLimitExceeded",
                    "RulesPerSecurityGroupLimitExceeded" ->
                "The AWS account has reached a quota in " + region + " (" + code + "): " + said + " Request an increase under Service Quotas, or destroy resources that you no longer need";
            case "RequestLimitExceeded", "Throttling", "ThrottlingException" ->
                "AWS is still throttling this account after several attempts (" + code + " on " + action + "). Run the command again with a lower -parallelism";
            case "OperationNotPermitted" ->
                "AWS does not permit " + action + ": " + said + " If the instance has termination protection, disable it first";
            default -> "AWS rejected " + action + " in " + region + " (" + code + "): " + said;
        };
    }

    private static String shortened(String said) {
        String line = said.lines().findFirst().orElse("");
        return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "...";
    }
}
