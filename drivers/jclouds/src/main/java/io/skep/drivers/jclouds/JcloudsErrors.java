package io.skep.drivers.jclouds;

import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.util.stream.Stream;
import org.jclouds.compute.RunNodesException;
import org.jclouds.http.HttpResponseException;
import org.jclouds.rest.AuthorizationException;
import org.jclouds.util.Throwables2;

/**
 * Says what an exception of jclouds means. Its own message is never shown or kept: it has the whole request in it, and with that the key
 * of the cloud or the private key of a host.
 */
final class JcloudsErrors {

    private static final int LONGEST = 200;

    private JcloudsErrors() {}

    /** @param act for people: {@code make a machine} */
    static RemoteException of(JcloudsProvider provider, String act, Exception thrown) {
        Throwable failed = thrown instanceof RunNodesException many
                ? Stream.<Throwable>concat(
                                many.getExecutionErrors().values().stream(), many.getNodeErrors().values().stream())
                        .findFirst()
                        .orElse(thrown)
                : thrown;

        String cannot = "The provider " + provider.id() + " could not " + act;
        if (Throwables2.getFirstThrowableOfType(failed, AuthorizationException.class) != null) {
            return new RemoteException(cannot + ": it does not accept the credentials of the environment", false);
        }
        HttpResponseException answer = Throwables2.getFirstThrowableOfType(failed, HttpResponseException.class);
        if (answer != null && answer.getResponse() != null) {
            int status = answer.getResponse().getStatusCode();
            String said = answer.getContent() == null ? "" : ": " + shortened(answer.getContent());
            return new RemoteException(cannot + " (HTTP " + status + ")" + said, status == 429 || status >= 500);
        }
        IOException lost = Throwables2.getFirstThrowableOfType(failed, IOException.class);
        if (lost != null || answer != null) {
            return new RemoteException(cannot + ": no answer from it", true);
        }
        return new RemoteException(cannot + ": " + failed.getClass().getSimpleName() + " in jclouds", false);
    }

    private static String shortened(String said) {
        String line = said.replaceAll("\\s+", " ").strip();
        return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "...";
    }
}
