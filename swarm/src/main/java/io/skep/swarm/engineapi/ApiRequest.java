package io.skep.swarm.engineapi;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * An HTTP/1.1 request to the Engine API. {@link ApiExchange} sends it.
 *
 * @param body the request body, or an empty string; never printed, because it may contain a token
 * @param auth the registry credentials; never printed
 * @param archive a tar archive to stream instead of the body
 * @param input the standard input of a command, which follows the request once the engine has accepted it
 */
record ApiRequest(
        String method,
        String target,
        String body,
        RegistryAuth auth,
        Optional<RequestBody> archive,
        Optional<InputStream> input) {

    ApiRequest(String method, String target, String body, RegistryAuth auth, Optional<RequestBody> archive) {
        this(method, target, body, auth, archive, Optional.empty());
    }

    ApiRequest(String method, String target, String body, RegistryAuth auth) {
        this(method, target, body, auth, Optional.empty());
    }

    /** Creates a request without registry credentials. */
    ApiRequest(String method, String target, String body) {
        this(method, target, body, RegistryAuth.NONE);
    }

    byte[] toBytes(boolean keepAlive) {

        StringBuilder head = new StringBuilder()
                .append(method)
                .append(' ')
                .append(target)
                .append(" HTTP/1.1\r\nHost: docker\r\nUser-Agent: skep\r\nAccept: application/json\r\n")
                .append(keepAlive ? "" : "Connection: close\r\n");
        auth.header()
                .ifPresent(header ->
                        head.append("X-Registry-Auth: ").append(header).append("\r\n"));
        if (!body.isEmpty()) {
            head.append("Content-Type: application/json\r\n");
        }
        if (archive.isPresent()) {
            head.append("Content-Type: application/x-tar\r\nTransfer-Encoding: chunked\r\n");
        } else if (!body.isEmpty() || method.equals("POST")) {
            head.append("Content-Length: ")
                    .append(body.getBytes(StandardCharsets.UTF_8).length)
                    .append("\r\n");
        }
        return head.append("\r\n").append(body).toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return method + " " + target;
    }
}
