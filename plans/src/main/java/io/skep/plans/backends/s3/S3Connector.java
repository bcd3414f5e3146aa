package io.skep.plans.backends.s3;

import io.skep.plans.apply.Pace;
import io.skep.plans.backends.remote.RemoteBackend;
import java.util.Map;

/** Creates S3 backends. The {@code aws} driver's module implements this, so that only runs that use S3 load the AWS SDK. */
public interface S3Connector {

    /**
     * Creates a backend without sending a request.
     *
     * @param environment the variables that select the credentials and the default region
     */
    RemoteBackend createBackend(S3Settings settings, Map<String, String> environment, Pace clock);
}
