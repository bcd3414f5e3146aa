package io.skep.plans.backends.s3;

import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.backends.remote.RemoteBackend;
import java.util.Optional;
import java.util.Set;

/** The {@code s3} backend block, for example {@code s3 { bucket = "hives" }}. */
public final class S3BackendType implements BackendType {

    @Override
    public String name() {
        return "s3";
    }

    @Override
    public Set<String> attributes() {
        return Set.of("bucket", "key", "region", "endpoint", "profile");
    }

    @Override
    public Set<String> requiredAttributes() {
        return Set.of("bucket");
    }

    @Override
    public RemoteBackend createBackend(BackendContext context) {
        S3Settings settings = new S3Settings(
                context.attribute("bucket"),
                context.key().replaceAll("^/+|/+$", ""),
                nonBlank(context, "region"),
                context.address("endpoint"),
                nonBlank(context, "profile"));
        return context.services()
                .load("aws", S3Connector.class)
                .createBackend(settings, context.environment(), context.clock());
    }

    private static Optional<String> nonBlank(BackendContext context, String attribute) {
        return Optional.of(context.attribute(attribute, "")).filter(value -> !value.isBlank());
    }
}
