package io.skep.plans.http;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Map;

/** Sends HTTP requests and returns the response, whatever its status. After an {@link IOException}, the server may still have acted. */
public interface HttpTransport {

    HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException;

    /** Builds and sends a request. An interrupt is reported as an {@link IOException}, and the thread stays interrupted. */
    default HttpResponse<byte[]> send(String method, URI uri, Map<String, String> headers, byte[] body)
            throws IOException {
        boolean hasBody = body.length > 0 || method.equals("PUT") || method.equals("POST");
        HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                .method(method, hasBody ? BodyPublishers.ofByteArray(body) : BodyPublishers.noBody());
        headers.forEach(request::header);
        try {
            return send(request.build());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }

    /** Returns whether a request that got this status may succeed when it is retried. 501 and 505 name what a server can never do. */
    static boolean isTransient(int status) {
        return (status >= 500 && status != 501 && status != 505) || status == 408 || status == 425 || status == 429;
    }
}
