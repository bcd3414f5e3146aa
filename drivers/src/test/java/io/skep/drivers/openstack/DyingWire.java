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
final class DyingWire implements HttpTransport {

    private final HttpTransport real = JdkHttpTransport.forCloud(Optional.empty());
    private final AtomicInteger left;

    DyingWire(int acts) {
        this.left = new AtomicInteger(acts);
    }

    @Override
    public HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<byte[]> answer = real.send(request);
        boolean changed = !request.method().equals("GET")
                && !request.uri().getPath().startsWith("/v3/")
                && answer.statusCode() < 300;
        if (changed && left.decrementAndGet() == 0) {
            throw new Killed(request.method() + " " + request.uri());
        }
        return answer;
    }
}
