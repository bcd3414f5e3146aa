package io.skep.plans.backends.s3;

import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.JdkHttpTransport;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** The {@code s3} backend block, for example {@code s3 { bucket = "hives" }}. */
public final class S3BackendType implements BackendType {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    @Override
    public String name() {
        return "s3";
    }

    @Override
    public Set<String> attributes() {
        return Set.of("bucket", "key", "region", "endpoint");
    }

    @Override
    public Set<String> requiredAttributes() {
        return Set.of("bucket");
    }

    @Override
    public RemoteBackend createBackend(BackendContext context) {
        String region = Optional.ofNullable(context.attributes().get("region"))
                .or(() -> Optional.ofNullable(context.environment().get("AWS_REGION")))
                .or(() -> Optional.ofNullable(context.environment().get("AWS_DEFAULT_REGION")))
                .orElseThrow(
                        () -> new UserError("No region is set for the state bucket. Add one to the s3 block, such as"
                                + " region = \"eu-west-1\", or set AWS_REGION."));
        S3Settings settings = new S3Settings(
                context.attribute("bucket"),
                context.key().replaceAll("^/+|/+$", ""),
                region,
                context.address("endpoint"));
        return new S3Backend(
                settings,
                S3Credentials.find(context.environment(), context.home()),
                JdkHttpTransport.forBackend(REQUEST_TIMEOUT),
                context.clock());
    }
}
