package io.skep.swarm.engineapi;

import java.nio.charset.StandardCharsets;

/**
 * An HTTP/1.1 request to the Engine API. Each request uses a new connection, which is cheap because it is only a
 * channel on the open connection to the host.
 *
 * @param body the request body, or an empty string; never printed, because it may contain a token
 * @param auth the registry credentials; never printed
 */
record ApiRequest(String method, String target, String body, RegistryAuth auth) {

    /** Creates a request without registry credentials. */
    ApiRequest(String method, String target, String body) {
        this(method, target, body, RegistryAuth.NONE);
    }

    byte[] bytes() {
        byte[] text = body.getBytes(StandardCharsets.UTF_8);
        StringBuilder head = new StringBuilder()
                .append(method)
                .append(' ')
                .append(target)
                .append(
                        " HTTP/1.1\r\nHost: docker\r\nUser-Agent: skep\r\nAccept: application/json\r\nConnection: close\r\n");
        auth.header()
                .ifPresent(header ->
                        head.append("X-Registry-Auth: ").append(header).append("\r\n"));
        if (!body.isEmpty()) {
            head.append("Content-Type: application/json\r\n");
        }
        if (!body.isEmpty() || method.equals("POST")) {
            head.append("Content-Length: ").append(text.length).append("\r\n");
        }
        byte[] start = head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8);
        byte[] all = new byte[start.length + text.length];
        System.arraycopy(start, 0, all, 0, start.length);
        System.arraycopy(text, 0, all, start.length, text.length);
        return all;
    }

    @Override
    public String toString() {
        return method + " " + target;
    }
}
