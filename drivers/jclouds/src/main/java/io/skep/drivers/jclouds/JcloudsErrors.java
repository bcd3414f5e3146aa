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

    private static final int LONGEST = 200;

    private JcloudsErrors() {}

    /**
     * Returns an exception that describes the failure without exposing secrets.
     *
     * @param act the action that failed, as shown to the user, such as {@code create machine web}
     */
    static RemoteException of(JcloudsProvider provider, String act, Exception thrown) {
        Throwable failed = thrown instanceof RunNodesException many
                ? Stream.<Throwable>concat(
                                many.getExecutionErrors().values().stream(), many.getNodeErrors().values().stream())
                        .findFirst()
                        .orElse(thrown)
                : thrown;

        String cannot = "Provider " + provider.id() + " could not " + act;
        if (Throwables2.getFirstThrowableOfType(failed, AuthorizationException.class) != null) {
            return new RemoteException(cannot + ": it rejected the credentials in the environment", false);
        }
        HttpResponseException answer = Throwables2.getFirstThrowableOfType(failed, HttpResponseException.class);
        if (answer != null && answer.getResponse() != null) {
            int status = answer.getResponse().getStatusCode();
            String said = answer.getContent() == null ? "" : ": " + shortened(answer.getContent());
            return new RemoteException(cannot + " (HTTP " + status + ")" + said, status == 429 || status >= 500);
        }
        IOException lost = Throwables2.getFirstThrowableOfType(failed, IOException.class);
        if (lost != null || answer != null) {
            return new RemoteException(cannot + ": it did not respond", true);
        }
        return new RemoteException(cannot + ": jclouds threw " + failed.getClass().getSimpleName(), false);
    }

    private static String shortened(String said) {
        String line = said.replaceAll("\\s+", " ").strip();
        return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "...";
    }
}
