package io.skep.swarm.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.RemoteException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PullFailureTest {
    private static final ImageName IMAGE = new ImageName("r.test:5000/app:1");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            Get "https://r.test:5000/v2/": http: server gave HTTP response to HTTPS client | insecure_registries = ["r.test:5000"]
            Get "https://r.test:5000/v2/": tls: failed to verify certificate: x509: certificate signed by unknown authority | /etc/docker/certs.d/r.test:5000/ca.crt
            tls: failed to verify certificate: x509: certificate has expired or is not yet valid | that is valid now
            Get "https://r.test:5000/v2/": remote error: tls: certificate required | client.cert
            Head "http://r.test:5000/v2/app/manifests/1": no basic auth credentials | docker login r.test:5000
            unauthorized: authentication required | docker login r.test:5000
            pull access denied for app, repository does not exist or may require 'docker login': denied: requested access to the resource is denied | docker login r.test:5000
            failed to resolve reference "r.test:5000/app:1": unexpected status from HEAD request to http://r.test:5000/v2/app/manifests/1: 401 Unauthorized | docker login r.test:5000
            toomanyrequests: You have reached your pull rate limit. | rate limit
            Get "http://r.test:5000/v2/": dial tcp 10.0.0.1:5000: connect: connection refused | is up
            received unexpected HTTP status: 503 Service Unavailable | is up
            manifest for r.test:5000/app:1 not found: manifest unknown: manifest unknown | push the image
            failed to resolve reference "r.test:5000/app:1": r.test:5000/app:1: not found | push the image
            no matching manifest for linux/arm64 in the manifest list entries: no match for platform in manifest: not found | node.platform.arch
            failed to register layer: write /bin/app: no space left on device | disk space
            filesystem layer verification failed | is up and has the image
            """)
    void dockers_message_leads_to_its_cure(String answer, String cure) {
        assertThat(PullFailure.of(IMAGE, answer).cure()).contains(cure);
    }

    @Test
    void a_lost_connection_to_the_engine_is_not_blamed_on_the_registry() {
        PullFailure failure = PullFailure.of(IMAGE, new RemoteException("a: connection refused", true));

        assertThat(failure.cause()).isEqualTo(PullFailure.Cause.OTHER);
    }

    @Test
    void docker_hub_is_named_as_docker_login_takes_it() {
        assertThat(PullFailure.of(new ImageName("ann/app:1"), "denied: no").cure())
                .contains("`docker login docker.io`");
    }
}
