package io.skep.drivers.aws;

import io.skep.drivers.support.Waiting.ApiCall;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Signals an error response from EC2. The error code identifies the cause. */
final class Ec2ApiException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final String apiMessage;
    private final String deniedResource;

    Ec2ApiException(String code, String apiMessage, String deniedResource, String message, boolean retryable) {
        super(message, retryable);
        this.code = code;
        this.apiMessage = apiMessage;
        this.deniedResource = deniedResource;
    }

    /** Returns the result of a call, or empty if EC2 refuses it with an expected error. */
    static <T> Optional<T> tolerate(Predicate<Ec2ApiException> isExpected, ApiCall<T> call)
            throws RemoteException, InterruptedException {
        try {
            return Optional.of(call.call());
        } catch (Ec2ApiException e) {
            if (isExpected.test(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns the error message from AWS, or an empty string if there was none. */
    String apiMessage() {
        return apiMessage;
    }

    /** Returns the EC2 error code, such as {@code InvalidGroup.Duplicate}. */
    String code() {
        return code;
    }

    /** Returns the type of the resource that the IAM policy denies, such as {@code subnet}, or an empty string. */
    String deniedResource() {
        return deniedResource;
    }

    /** Returns the message with a final period. */
    String sentence() {
        String message = String.valueOf(getMessage());
        return message.endsWith(".") ? message : message + ".";
    }

    boolean isThrottled() {
        return Set.of("RequestLimitExceeded", "Throttling", "ThrottlingException")
                .contains(code);
    }

    /** Returns whether the credentials are valid, but their policy does not allow the request. */
    boolean isForbidden() {
        return Set.of("UnauthorizedOperation", "AccessDenied", "AccessDeniedException")
                .contains(code);
    }

    /**
     * Returns whether the instance profile or its role is missing, which includes being too new for
     * EC2 to see. EC2 has no error code for this case, so the message is matched.
     */
    boolean isProfileMissing() {
        return code.equals("InvalidParameterValue")
                && (apiMessage.contains("Invalid IAM Instance Profile")
                        || apiMessage.contains("has no associated IAM Roles"));
    }

    /** Returns whether the resource does not exist or is not visible yet. */
    boolean isNotFound() {
        return code.endsWith(".NotFound");
    }
}
