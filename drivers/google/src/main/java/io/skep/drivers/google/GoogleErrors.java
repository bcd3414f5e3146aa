package io.skep.drivers.google;

import com.google.api.client.http.HttpResponseException;
import com.google.api.gax.rpc.ApiException;
import com.google.auth.Retryable;
import com.google.cloud.compute.v1.Errors;
import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.Operation;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.skep.drivers.support.ShortageException;
import io.skep.plans.remote.RemoteException;
import java.util.Set;

/**
 * Converts Compute Engine errors into messages for the user. Each message says what failed, gives Google's explanation
 * and, if the fix is known, says what to do next.
 */
final class GoogleErrors {

    static final int NOT_FOUND = 404;
    static final int CONFLICT = 409;

    private static final Set<Integer> TRANSIENT_STATUSES = Set.of(408, 429, 500, 502, 503, 504);

    private static final Set<String> RATE_LIMIT_REASONS = Set.of(
            "rateLimitExceeded", "userRateLimitExceeded", "RATE_LIMIT_EXCEEDED", "RESOURCE_OPERATION_RATE_EXCEEDED");

    static final Set<String> QUOTA_REASONS = Set.of("quotaExceeded", "QUOTA_EXCEEDED");

    private static final Set<String> ZONE_EXHAUSTED_REASONS =
            Set.of("ZONE_RESOURCE_POOL_EXHAUSTED", "ZONE_RESOURCE_POOL_EXHAUSTED_WITH_DETAILS");

    /** An error response from Google: the HTTP status, the reason code and the message. */
    private record ErrorResponse(int status, String reason, String message) {}

    private GoogleErrors() {}

    /** Returns the HTTP status of the response, or 0 if there was no response. */
    static int status(ApiException failure) {
        return failure.getCause() instanceof HttpResponseException response ? response.getStatusCode() : 0;
    }

    /** Returns whether a retry may succeed, because there was no response or Google reported a temporary condition. */
    static boolean isTransient(ApiException failure) {
        int status = status(failure);
        return (status == 0 && !isLoginRejected(failure))
                || TRANSIENT_STATUSES.contains(status)
                || isRateLimit(failure)
                || parseError(failure).reason().equals("resourceNotReady");
    }

    /** Returns whether a request was rejected for its rate. Compute Engine usually reports that with status 403. */
    static boolean isRateLimit(ApiException failure) {
        return status(failure) == 429
                || RATE_LIMIT_REASONS.contains(parseError(failure).reason());
    }

    /** Returns whether Google refused to issue an access token, in which case the request was never sent. */
    private static boolean isLoginRejected(ApiException failure) {
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof Retryable tokenFailure) {
                return !tokenFailure.isRetryable();
            }
        }
        return false;
    }

    static RemoteException translate(String description, String project, ApiException failure) {
        if (isLoginRejected(failure)) {
            // Omit the cause: it quotes the exchange with the token server.
            return new RemoteException(
                    description + " failed: Google rejected the credentials, which may have expired or been revoked."
                            + " Run `gcloud auth application-default login`, or set GOOGLE_APPLICATION_CREDENTIALS to a valid key.",
                    /* retryable= */ false);
        }
        if (status(failure) == 0) {
            String reason = String.valueOf(failure.getMessage());
            return new RemoteException(
                    description + " failed: Compute Engine did not respond (" + reason + ")",
                    /* retryable= */ true,
                    failure);
        }
        ErrorResponse errorResponse = parseError(failure);
        // Omit the cause: it quotes the request, which may contain a private host key.
        return toException(description, project, errorResponse, isTransient(failure));
    }

    static RemoteException translate(String description, String project, Operation failure) {
        Errors firstError =
                failure.getError().getErrorsList().stream().findFirst().orElse(Errors.getDefaultInstance());
        ErrorResponse errorResponse =
                new ErrorResponse(failure.getHttpErrorStatusCode(), firstError.getCode(), firstError.getMessage());
        return toException(description, project, errorResponse, RATE_LIMIT_REASONS.contains(errorResponse.reason()));
    }

    private static RemoteException toException(
            String description, String project, ErrorResponse errorResponse, boolean retryable) {
        String message = description + " failed: " + errorResponse.message() + advice(project, errorResponse);
        return QUOTA_REASONS.contains(errorResponse.reason()) || ZONE_EXHAUSTED_REASONS.contains(errorResponse.reason())
                ? new ShortageException(errorResponse.reason(), errorResponse.message(), message)
                : new RemoteException(message, retryable);
    }

    private static String advice(String project, ErrorResponse errorResponse) {
        if (errorResponse.message().contains("constraints/")) {
            return " An organization policy forbids this. Ask its administrator to exempt project " + project
                    + (errorResponse.message().contains("vmExternalIpAccess") ? ", or set private_only = true." : ".");
        }
        return switch (errorResponse.reason()) {
            case "accessNotConfigured", "SERVICE_DISABLED" ->
                " Run `gcloud services enable compute.googleapis.com --project " + project + "`.";
            case "quotaExceeded", "QUOTA_EXCEEDED" ->
                " Request an increase on the \"Quotas\" page of project " + project + ", or use another region.";
            case "ZONE_RESOURCE_POOL_EXHAUSTED", "ZONE_RESOURCE_POOL_EXHAUSTED_WITH_DETAILS" ->
                " Choose another zone or machine_type, or try again later.";
            case "rateLimitExceeded",
                    "userRateLimitExceeded",
                    "RATE_LIMIT_EXCEEDED",
                    "RESOURCE_OPERATION_RATE_EXCEEDED" -> " Try again in a minute.";
            default ->
                switch (errorResponse.status()) {
                    case 401 -> " Run `gcloud auth application-default login`.";
                    case 403 ->
                        " The credentials need the Compute Admin role (roles/compute.admin) in project " + project
                                + ". If service_account is set, they also need the Service Account User role.";
                    default -> "";
                };
        };
    }

    private static ErrorResponse parseError(ApiException failure) {
        if (!(failure.getCause() instanceof HttpResponseException response)) {
            return new ErrorResponse(0, "", "");
        }
        String fallback = "HTTP status " + response.getStatusCode() + ".";
        String content = response.getContent();
        try {
            if (content != null
                    && JsonParser.parseString(content) instanceof JsonObject body
                    && body.get("error") instanceof JsonObject error) {
                String reason = error.get("errors") instanceof JsonArray errors
                                && !errors.isEmpty()
                                && errors.get(0) instanceof JsonObject firstError
                        ? stringField(firstError, "reason", "")
                        : stringField(error, "status", "");
                return new ErrorResponse(response.getStatusCode(), reason, stringField(error, "message", fallback));
            }
        } catch (JsonParseException e) {
            return new ErrorResponse(response.getStatusCode(), "", fallback);
        }
        return new ErrorResponse(response.getStatusCode(), "", fallback);
    }

    private static String stringField(JsonObject object, String key, String fallback) {
        return object.has(key) && object.get(key).isJsonPrimitive()
                ? object.get(key).getAsString()
                : fallback;
    }

    /**
     * Completes a shortage error with the machine type, the location and advice. The location is
     * the zone's region for an exhausted quota, and the zone itself for a lack of capacity.
     */
    static RemoteException shortage(ShortageException error, String project, String zone, Instance instance) {
        String machineType = ComputeApi.lastSegment(instance.getMachineType());
        return QUOTA_REASONS.contains(error.code())
                ? error.of(
                        machineType,
                        zone.replaceFirst("-[a-z]+$", ""),
                        "Request an increase on the \"Quotas\" page of project " + project
                                + ", use zones in another region, or destroy resources that you no longer need.")
                : error.of(
                        machineType,
                        zone,
                        "Choose other zones or another machine_type, or run `skep apply` again later.");
    }
}
