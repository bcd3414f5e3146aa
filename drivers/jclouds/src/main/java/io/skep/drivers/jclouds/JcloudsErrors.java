package io.skep.drivers.jclouds;

import com.google.common.base.Throwables;
import io.skep.drivers.support.ApiException;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jclouds.compute.RunNodesException;
import org.jclouds.http.HttpResponseException;
import org.jclouds.rest.AuthorizationException;
import org.jclouds.util.Throwables2;

/**
 * Converts jclouds exceptions into messages for the user. The original message is never shown or kept, because it
 * contains the whole request, including the cloud credentials or a host's private key.
 */
final class JcloudsErrors {

    /** How Nova, Azure and CloudStack name an exhausted quota. */
    private static final List<String> QUOTA_ERRORS = List.of(
            "Quota exceeded",
            "QuotaExceeded",
            "exceeding approved",
            "Maximum number of resources",
            "ACCOUNT_RESOURCE_LIMIT_ERROR");

    /** How Nova, Azure and CloudStack name a lack of capacity. */
    private static final List<String> CAPACITY_ERRORS =
            List.of("No valid host was found", "AllocationFailed", "SkuNotAvailable", "INSUFFICIENT_CAPACITY_ERROR");

    private JcloudsErrors() {}

    /**
     * Returns an exception that describes the failure without exposing secrets.
     *
     * @param action the action that failed, as shown to the user, such as {@code create machine web}
     */
    static RemoteException translate(JcloudsProvider provider, String action, Exception thrown) {
        Throwable cause = unwrap(thrown);
        String prefix = "Provider " + provider.id() + " could not " + action;
        HttpResponseException httpFailure = Throwables2.getFirstThrowableOfType(cause, HttpResponseException.class);
        // A 403 means that the credentials are valid but may not do this, and its body tells why.
        boolean forbidden = httpFailure != null
                && httpFailure.getResponse() != null
                && httpFailure.getResponse().getStatusCode() == 403;
        if (isDenied(thrown) && !forbidden) {
            return new RemoteException(prefix + ": it rejected the credentials in the environment", false);
        }
        if (httpFailure != null && httpFailure.getResponse() != null) {
            int status = httpFailure.getResponse().getStatusCode();
            String detail = httpFailure.getContent() == null ? "" : ": " + abbreviate(httpFailure.getContent());
            return new RemoteException(prefix + " (HTTP " + status + ")" + detail, HttpTransport.isTransient(status));
        }
        IOException ioFailure = Throwables2.getFirstThrowableOfType(cause, IOException.class);
        if (ioFailure != null || httpFailure != null) {
            return new RemoteException(prefix + ": it did not respond", true);
        }
        return new RemoteException(
                prefix + ": jclouds threw " + cause.getClass().getSimpleName(), false);
    }

    static boolean isDenied(Exception thrown) {
        return Throwables2.getFirstThrowableOfType(unwrap(thrown), AuthorizationException.class) != null;
    }

    /** Returns a {@link CapacityException} if a failed request reports a lack of quota or capacity. */
    static Optional<RemoteException> shortage(JcloudsSettings settings, Exception thrown) {
        Throwable cause = unwrap(thrown);
        HttpResponseException httpFailure = Throwables2.getFirstThrowableOfType(cause, HttpResponseException.class);
        if (httpFailure != null && httpFailure.getContent() != null) {
            return shortage(settings, httpFailure.getContent());
        }
        // A failed CloudStack job has only jclouds' message, of which nothing but the error's name may be shown.
        String message = String.valueOf(Throwables.getRootCause(cause).getMessage());
        return shortageCode(message).flatMap(code -> shortage(settings, code));
    }

    /** Returns a {@link CapacityException} if the cloud's own message reports a lack of quota or capacity. */
    static Optional<RemoteException> shortage(JcloudsSettings settings, String message) {
        return shortageCode(message)
                .map(code -> new CapacityException(new CapacityShortage(
                        settings.describeSize(),
                        settings.region().orElse("the default region"),
                        code,
                        abbreviate(message),
                        QUOTA_ERRORS.contains(code)
                                ? "Request a larger quota, or destroy resources that you no longer need."
                                : "Choose another region or hardware, or run `skep apply` again later.")));
    }

    private static Optional<String> shortageCode(String message) {
        return Stream.concat(QUOTA_ERRORS.stream(), CAPACITY_ERRORS.stream())
                .filter(message::contains)
                .findFirst();
    }

    private static Throwable unwrap(Exception thrown) {
        return thrown instanceof RunNodesException runNodesFailure
                ? Stream.<Throwable>concat(
                                runNodesFailure.getExecutionErrors().values().stream(),
                                runNodesFailure.getNodeErrors().values().stream())
                        .findFirst()
                        .orElse(thrown)
                : thrown;
    }

    static String abbreviate(String body) {
        return ApiException.abbreviate(body.replaceAll("\\s+", " ").strip());
    }
}
