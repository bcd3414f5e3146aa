package io.skep.drivers.support;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Sends one request to a cloud and waits for its answer; an {@link IOException} where there is none. */
public interface Wire {
    HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException;
}
