package io.skep.drivers.aws.s3;

import io.skep.plans.http.HttpTransport;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/** Sends the SDK's requests through skep's transport, so that all backends use the same proxy, trust and timeouts. */
final class SdkTransport implements SdkHttpClient {

    /** The JDK's client sets these itself, and refuses a request that has them. */
    private static final Set<String> RESTRICTED_HEADERS = Set.of("connection", "content-length", "expect", "host");

    private final HttpTransport transport;

    SdkTransport(HttpTransport transport) {
        this.transport = transport;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return send(request.httpRequest(), body(request));
            }

            @Override
            public void abort() {
                // The SDK aborts only on its own timeouts, and none is set.
            }
        };
    }

    private HttpExecuteResponse send(SdkHttpRequest request, byte[] body) throws IOException {
        Map<String, String> headers = new TreeMap<>();
        request.forEachHeader((name, values) -> {
            if (!RESTRICTED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
                headers.put(name, String.join(",", values));
            }
        });
        HttpResponse<byte[]> response = transport.send(request.method().name(), request.getUri(), headers, body);
        return HttpExecuteResponse.builder()
                .response(SdkHttpResponse.builder()
                        .statusCode(response.statusCode())
                        .headers(response.headers().map())
                        .build())
                .responseBody(AbortableInputStream.create(new ByteArrayInputStream(response.body())))
                .build();
    }

    private static byte[] body(HttpExecuteRequest request) throws IOException {
        if (request.contentStreamProvider().isEmpty()) {
            return new byte[0];
        }
        try (InputStream content = request.contentStreamProvider().get().newStream()) {
            return content.readAllBytes();
        }
    }

    @Override
    public void close() {
        // The transport is shared, and lives as long as the process.
    }
}
