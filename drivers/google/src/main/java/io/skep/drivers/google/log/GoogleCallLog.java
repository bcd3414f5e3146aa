package io.skep.drivers.google.log;

import com.google.api.client.http.HttpResponseException;
import com.google.api.gax.httpjson.ApiMethodDescriptor;
import com.google.api.gax.httpjson.ForwardingHttpJsonClientCall.SimpleForwardingHttpJsonClientCall;
import com.google.api.gax.httpjson.ForwardingHttpJsonClientCallListener.SimpleForwardingHttpJsonClientCallListener;
import com.google.api.gax.httpjson.HttpJsonCallOptions;
import com.google.api.gax.httpjson.HttpJsonChannel;
import com.google.api.gax.httpjson.HttpJsonClientCall;
import com.google.api.gax.httpjson.HttpJsonClientInterceptor;
import com.google.api.gax.httpjson.HttpJsonMetadata;
import io.skep.plans.log.DebugLog;
import java.util.Optional;

/** Writes each call of Google's SDK clients to the {@link DebugLog}. */
public record GoogleCallLog(String host) implements HttpJsonClientInterceptor {

    public static GoogleCallLog forEndpoint(Optional<String> endpoint) {
        return new GoogleCallLog(
                endpoint.map(url -> url.replaceFirst("^(\\w+://)?([^/]*@)?", "").replaceFirst("(:\\d+)?(/.*)?$", ""))
                        .orElse("compute.googleapis.com"));
    }

    @Override
    public <Q, R> HttpJsonClientCall<Q, R> interceptCall(
            ApiMethodDescriptor<Q, R> method, HttpJsonCallOptions options, HttpJsonChannel next) {
        return new SimpleForwardingHttpJsonClientCall<>(next.newCall(method, options)) {
            private volatile Optional<DebugLog.Call> call = Optional.empty();

            @Override
            public void sendMessage(Q request) {
                call = Optional.of(DebugLog.start(
                        "http",
                        host,
                        method.getHttpMethod() + " /"
                                + method.getRequestFormatter().getPath(request)));
                super.sendMessage(request);
            }

            @Override
            public void start(Listener<R> listener, HttpJsonMetadata headers) {
                super.start(
                        new SimpleForwardingHttpJsonClientCallListener<>(listener) {
                            @Override
                            public void onClose(int status, HttpJsonMetadata trailers) {
                                call.ifPresent(pending -> end(pending, status, trailers));
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    private static void end(DebugLog.Call call, int status, HttpJsonMetadata trailers) {
        // The client makes up a status for a request that got no response.
        if (trailers.getException() == null || trailers.getException() instanceof HttpResponseException) {
            call.ended("status " + status);
        }
        call.close();
    }
}
