package io.skep.swarm.fake;

import io.skep.plans.remote.RemoteStream;
import io.skep.swarm.engineapi.ApiVersion;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.HttpHead;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Simulates one HTTP exchange in memory. The caller writes a request and then reads the response.
 *
 * <p>Not thread-safe.
 */
final class FakeStream implements RemoteStream {

    private static final byte[] LINE_END = "\r\n".getBytes(StandardCharsets.UTF_8);
    private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(StandardCharsets.UTF_8);

    private final ByteArrayOutputStream requestBytes = new ByteArrayOutputStream();
    private final FakeRoutes routes;
    private final FakeImages images;
    private final String responseHeadSuffix;
    private @Nullable InputStream response;

    FakeStream(FakeRoutes routes, FakeImages images, ApiVersion version) {
        this.images = images;
        this.routes = routes;
        this.responseHeadSuffix = " Fake\r\nTransfer-Encoding: chunked\r\nApi-Version: " + version + "\r\n\r\n";
    }

    @Override
    public OutputStream out() {
        return requestBytes;
    }

    @Override
    public InputStream in() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return responseStream().read();
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                return responseStream().read(target, offset, length);
            }
        };
    }

    @Override
    public boolean isNonBlocking() {
        return true;
    }

    @Override
    public void close() {
        requestBytes.reset();
    }

    private InputStream responseStream() throws IOException {
        InputStream stream = response;
        if (stream == null) {
            InputStream request = new ByteArrayInputStream(requestBytes.toByteArray());
            HttpHead head = HttpHead.read(request);
            String[] requestLine = head.startLine().split(" ", 3);
            byte[] body = head.body(request, true).readAllBytes();
            stream = new ByteArrayInputStream(encode(
                    requestLine[1].contains("/images/load")
                            ? images.load(body)
                            : routes.handle(
                                    requestLine[0],
                                    requestLine[1],
                                    EngineJson.parse(body),
                                    head.header("x-registry-auth"))));
            response = stream;
        }
        return stream;
    }

    // Uses chunked encoding, as engines do for any response longer than a few lines.
    private byte[] encode(FakeResponse response) {
        byte[] body = response.body().getBytes(response.charset());
        ByteArrayOutputStream encoded = new ByteArrayOutputStream(body.length + 128);
        encoded.writeBytes(("HTTP/1.1 " + response.status() + responseHeadSuffix).getBytes(StandardCharsets.UTF_8));
        if (body.length > 0) {
            encoded.writeBytes((Integer.toHexString(body.length) + "\r\n").getBytes(StandardCharsets.UTF_8));
            encoded.writeBytes(body);
            encoded.writeBytes(LINE_END);
        }
        if (!response.truncated()) {
            encoded.writeBytes(LAST_CHUNK);
        }
        return encoded.toByteArray();
    }
}
