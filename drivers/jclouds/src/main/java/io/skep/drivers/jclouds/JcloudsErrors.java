package io.skep.drivers.jclouds;

import io.skep.plans.remote.RemoteException;
import java.io.IOException;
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

    private static final int MAX_BODY_LENGTH = 200;

    private JcloudsErrors() {}

    /**
     * Returns an exception that describes the failure without exposing secrets.
     *
     * @param action the action that failed, as shown to the user, such as {@code create machine web}
     */
    static RemoteException translate(JcloudsProvider provider, String action, Exception thrown) {
        Throwable cause = thrown instanceof RunNodesException runNodesFailure
                ? Stream.<Throwable>concat(
                                runNodesFailure.getExecutionErrors().values().stream(),
                                runNodesFailure.getNodeErrors().values().stream())
                        .findFirst()
                        .orElse(thrown)
                : thrown;

        String prefix = "Provider " + provider.id() + " could not " + action;
        if (Throwables2.getFirstThrowableOfType(cause, AuthorizationException.class) != null) {
            return new RemoteException(prefix + ": it rejected the credentials in the environment", false);
        }
        HttpResponseException httpFailure = Throwables2.getFirstThrowableOfType(cause, HttpResponseException.class);
        if (httpFailure != null && httpFailure.getResponse() != null) {
            int status = httpFailure.getResponse().getStatusCode();
            String detail = httpFailure.getContent() == null ? "" : ": " + abbreviate(httpFailure.getContent());
            return new RemoteException(prefix + " (HTTP " + status + ")" + detail, status == 429 || status >= 500);
        }
        IOException ioFailure = Throwables2.getFirstThrowableOfType(cause, IOException.class);
        if (ioFailure != null || httpFailure != null) {
            return new RemoteException(prefix + ": it did not respond", true);
        }
        return new RemoteException(
                prefix + ": jclouds threw " + cause.getClass().getSimpleName(), false);
    }

    private static String abbreviate(String body) {
        String line = body.replaceAll("\\s+", " ").strip();
        return line.length() <= MAX_BODY_LENGTH ? line : line.substring(0, MAX_BODY_LENGTH) + "...";
    }
}
