package io.skep.drivers.openstack;

import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards requests and simulates a killed process after a given number of successful mutations. */
final class DyingTransport implements HttpTransport {

    private final HttpTransport delegate = JdkHttpTransport.forCloud(Optional.empty());
    private final AtomicInteger remaining;

    DyingTransport(int mutations) {
        this.remaining = new AtomicInteger(mutations);
    }

    @Override
    public HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = delegate.send(request);
        boolean changed = !request.method().equals("GET")
                && !request.uri().getPath().startsWith("/v3/")
                && response.statusCode() < 300;
        if (changed && remaining.decrementAndGet() == 0) {
            throw new Killed(request.method() + " " + request.uri());
        }
        return response;
    }
}
