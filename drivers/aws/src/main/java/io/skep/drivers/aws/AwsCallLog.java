package io.skep.drivers.aws;

import io.skep.plans.log.DebugLog;
import java.util.Optional;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;

/**
 * Writes each attempt of an SDK call to the {@link DebugLog}. The SDK finds this class through the resource {@code
 * execution.interceptors}, so it also sees the clients that fetch credentials.
 */
public final class AwsCallLog implements ExecutionInterceptor {

    private static final ExecutionAttribute<Optional<DebugLog.Call>> CALL = new ExecutionAttribute<>("skep.call");

    public AwsCallLog() {}

    @Override
    public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
        // An attempt that got no response is only noticed when the next one starts.
        takeCall(attributes).ifPresent(DebugLog.Call::close);
        String service = attributes.getAttribute(SdkExecutionAttribute.SERVICE_NAME);
        // The state backend sends its requests through skep's transport, which logs them.
        if (!"S3".equals(service)) {
            String operation = service + " " + attributes.getAttribute(SdkExecutionAttribute.OPERATION_NAME);
            attributes.putAttribute(
                    CALL,
                    Optional.of(DebugLog.start("http", context.httpRequest().host(), operation)));
        }
    }

    @Override
    public void afterTransmission(Context.AfterTransmission context, ExecutionAttributes attributes) {
        takeCall(attributes).ifPresent(call -> {
            call.ended("status " + context.httpResponse().statusCode());
            call.close();
        });
    }

    @Override
    public void onExecutionFailure(Context.FailedExecution context, ExecutionAttributes attributes) {
        takeCall(attributes).ifPresent(DebugLog.Call::close);
    }

    private static Optional<DebugLog.Call> takeCall(ExecutionAttributes attributes) {
        Optional<DebugLog.Call> call = attributes.getOptionalAttribute(CALL).flatMap(pending -> pending);
        attributes.putAttribute(CALL, Optional.empty());
        return call;
    }
}
