package io.skep.drivers.google;

import com.google.api.client.http.HttpResponseException;
import com.google.api.gax.rpc.ApiException;
import com.google.cloud.compute.v1.Errors;
import com.google.cloud.compute.v1.Operation;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.skep.plans.remote.RemoteException;
import java.util.Set;

/** What Google refuses, in words for people: what failed, why as Google says it, and what to type where that is known. */
final class GoogleErrors {

    static final int NOT_FOUND = 404;
    static final int CONFLICT = 409;

    private static final Set<Integer> PASSING = Set.of(408, 429, 500, 502, 503, 504);

    private static final Set<String> PASSING_REASONS =
            Set.of("rateLimitExceeded", "userRateLimitExceeded", "RATE_LIMIT_EXCEEDED", "resourceNotReady");

    static final Set<String> QUOTA = Set.of("quotaExceeded", "QUOTA_EXCEEDED");

    private static final Set<String> EXHAUSTED =
            Set.of("ZONE_RESOURCE_POOL_EXHAUSTED", "ZONE_RESOURCE_POOL_EXHAUSTED_WITH_DETAILS");

    /** Google's answer: HTTP status, its word for the reason, its sentence. */
    private record Refusal(int status, String reason, String sentence) {}

    private GoogleErrors() {}

    /** The HTTP status of an answer; 0 where there was none. */
    static int status(ApiException failed) {
        return failed.getCause() instanceof HttpResponseException answer ? answer.getStatusCode() : 0;
    }

    /** Whether the same request may succeed in a moment: no answer came, or one that says that Google is busy. */
    static boolean passing(ApiException failed) {
        int status = status(failed);
        return status == 0
                || PASSING.contains(status)
                || PASSING_REASONS.contains(refusal(failed).reason());
    }

    static RemoteException of(String what, String project, ApiException failed) {
        if (status(failed) == 0) {
            String why = String.valueOf(failed.getMessage());
            return new RemoteException(what + " failed: Compute Engine does not answer (" + why + ")", true, failed);
        }
        Refusal refusal = refusal(failed);
        // Without its cause: that one quotes the request, which may hold a host key.
        return refused(what, project, refusal, passing(failed));
    }

    static RemoteException of(String what, String project, Operation failed) {
        Errors first = failed.getError().getErrorsList().stream().findFirst().orElse(Errors.getDefaultInstance());
        Refusal refusal = new Refusal(failed.getHttpErrorStatusCode(), first.getCode(), first.getMessage());
        return refused(what, project, refusal, false);
    }

    private static RemoteException refused(String what, String project, Refusal refusal, boolean passing) {
        String message = what + " failed: " + refusal.sentence() + advice(project, refusal);
        return QUOTA.contains(refusal.reason()) || EXHAUSTED.contains(refusal.reason())
                ? new GoogleCapacityException(refusal.reason(), refusal.sentence(), message)
                : new RemoteException(message, passing);
    }

    private static String advice(String project, Refusal refusal) {
        return switch (refusal.reason()) {
            case "accessNotConfigured", "SERVICE_DISABLED" ->
                " Type: gcloud services enable compute.googleapis.com --project " + project;
            case "quotaExceeded", "QUOTA_EXCEEDED" ->
                " Ask for more on the page \"Quotas\" of project " + project + ", or take another region.";
            case "ZONE_RESOURCE_POOL_EXHAUSTED", "ZONE_RESOURCE_POOL_EXHAUSTED_WITH_DETAILS" ->
                " Take another zone or machine_type, or try again later.";
            case "rateLimitExceeded", "RATE_LIMIT_EXCEEDED" -> " Try again in a minute.";
            default ->
                switch (refusal.status()) {
                    case 401 -> " Type: gcloud auth application-default login";
                    case 403 ->
                        " The credentials need the role Compute Admin (roles/compute.admin) in project " + project
                                + ", and Service Account User where a service_account is set.";
                    default -> "";
                };
        };
    }

    private static Refusal refusal(ApiException failed) {
        if (!(failed.getCause() instanceof HttpResponseException answer)) {
            return new Refusal(0, "", "");
        }
        String otherwise = "HTTP status " + answer.getStatusCode() + ".";
        String content = answer.getContent();
        try {
            if (content != null
                    && JsonParser.parseString(content) instanceof JsonObject body
                    && body.get("error") instanceof JsonObject error) {
                String reason = error.get("errors") instanceof JsonArray all
                                && !all.isEmpty()
                                && all.get(0) instanceof JsonObject first
                        ? text(first, "reason", "")
                        : text(error, "status", "");
                return new Refusal(answer.getStatusCode(), reason, text(error, "message", otherwise));
            }
        } catch (JsonParseException notGoogles) {
            return new Refusal(answer.getStatusCode(), "", otherwise);
        }
        return new Refusal(answer.getStatusCode(), "", otherwise);
    }

    private static String text(JsonObject object, String key, String otherwise) {
        return object.has(key) && object.get(key).isJsonPrimitive()
                ? object.get(key).getAsString()
                : otherwise;
    }
}
