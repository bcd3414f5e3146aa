package io.skep.drivers.aws.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.s3.S3Settings;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class S3CredentialsTest {
    @TempDir
    Path home;

    private final Map<String, String> environment = new TreeMap<>();
    private final SdkS3Connector connector = new SdkS3Connector();
    private StrictBucket bucket;

    @BeforeEach
    void start() throws IOException {
        bucket = new StrictBucket();
        Files.createDirectory(home.resolve(".aws"));
        environment.put("HOME", home.toString());
        environment.put("AWS_EC2_METADATA_DISABLED", "true");
    }

    @AfterEach
    void stop() {
        bucket.close();
    }

    private RemoteBackend client() {
        return connector.createBackend(bucket.settings(), Map.copyOf(environment), new EagerPace());
    }

    private RemoteBackend clientWithoutRegion(Optional<String> profile) {
        S3Settings settings = new S3Settings("hives", "", Optional.empty(), Optional.of(bucket.address()), profile);
        return connector.createBackend(settings, Map.copyOf(environment), new EagerPace());
    }

    private void writeProfile(String name, String session) throws IOException {
        Files.writeString(home.resolve(".aws/credentials"), """
                # mine
                [%s]
                aws_access_key_id = id
                aws_secret_access_key=first=secret
                aws_session_token = %s
                """.formatted(name, session));
    }

    /** Configures a program that prints a session, and adds a line to the file {@code runs}. */
    private void useProgram(String session, String expiration) throws IOException {
        Files.writeString(home.resolve("session.json"), """
                {"Version": 1, "AccessKeyId": "id", "SecretAccessKey": "secret", "SessionToken": "%s", "Expiration": "%s"}
                """.formatted(session, expiration));
        Files.writeString(home.resolve("program.sh"), "cd '" + home + "' && echo run >>runs && cat session.json\n");
        Files.writeString(
                home.resolve(".aws/config"), "[default]\ncredential_process = sh " + home.resolve("program.sh") + "\n");
    }

    @Test
    void prefers_the_environment_to_the_file() throws IOException {
        writeProfile("default", "another-session");
        environment.putAll(StrictBucket.CREDENTIALS);

        assertThat(client().list("")).isEmpty();
    }

    @Test
    void reads_a_profile_from_the_file() throws IOException {
        writeProfile("default", "session");
        assertThat(client().list("")).isEmpty();

        writeProfile("other", "session");
        Path moved = Files.move(home.resolve(".aws/credentials"), home.resolve("moved"));
        environment.put("AWS_SHARED_CREDENTIALS_FILE", moved.toString());
        environment.put("AWS_PROFILE", "other");
        assertThat(client().list("")).isEmpty();
    }

    @Test
    void the_profile_of_the_block_overrides_the_environment_and_supplies_the_region() throws IOException {
        writeProfile("states", "session");
        Files.writeString(home.resolve(".aws/config"), "[profile states]\nregion = eu-west-1\n");
        environment.putAll(TestBuckets.keys("another-account", "secret"));

        assertThat(clientWithoutRegion(Optional.of("states")).list("")).isEmpty();
    }

    @Test
    void names_a_missing_profile_instead_of_its_missing_region() {
        assertThatThrownBy(() -> clientWithoutRegion(Optional.of("misspelled")))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("The AWS profile \"misspelled\" is not in");
    }

    @Test
    void takes_the_region_from_the_environment_or_asks_for_one() throws IOException {
        environment.putAll(StrictBucket.CREDENTIALS);
        assertThatThrownBy(() -> clientWithoutRegion(Optional.empty()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("No region is set");

        environment.put("AWS_DEFAULT_REGION", "eu-west-1");
        assertThat(clientWithoutRegion(Optional.empty()).list("")).isEmpty();
        environment.putAll(Map.of("AWS_DEFAULT_REGION", "us-east-1", "AWS_REGION", "eu-west-1"));
        assertThat(clientWithoutRegion(Optional.empty()).list("")).isEmpty();
    }

    @Test
    void explains_how_to_provide_missing_credentials() throws IOException {
        assertThatThrownBy(() -> client().list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("state bucket", "AWS_ACCESS_KEY_ID");
        writeProfile("default", "session");
        environment.put("AWS_PROFILE", "nobody");
        assertThatThrownBy(() -> client().list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("nobody", ".aws/credentials");
        assertThat(bucket.requests()).isEmpty();
    }

    @Test
    void exchanges_a_web_identity_for_a_session() throws IOException {
        HttpServer sts = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        sts.createContext("/", exchange -> {
            try (exchange) {
                String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(request.contains("WebIdentityToken=of-this-job") ? 200 : 403, 0);
                exchange.getResponseBody().write("""
                        <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                        <AccessKeyId>id</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
                        <SessionToken>session</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
                        </Credentials><AssumedRoleUser><Arn>arn:aws:sts::123456789012:assumed-role/ci/skep</Arn>
                        </AssumedRoleUser></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                        """.getBytes(StandardCharsets.UTF_8));
            }
        });
        sts.start();
        environment.put(
                "AWS_WEB_IDENTITY_TOKEN_FILE",
                Files.writeString(home.resolve("token"), "of-this-job").toString());
        environment.put("AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/ci");
        // The SDK's own STS client reads the process's settings.
        System.setProperty("aws.region", "eu-west-1");
        System.setProperty(
                "aws.endpointUrlSts", "http://127.0.0.1:" + sts.getAddress().getPort());
        try {
            assertThat(client().create("state-0.json", new byte[0])).isTrue();
        } finally {
            System.clearProperty("aws.region");
            System.clearProperty("aws.endpointUrlSts");
            sts.stop(0);
        }
    }

    @Test
    void the_backends_of_one_run_share_their_credentials() throws IOException {
        useProgram("session", "2999-01-01T00:00:00Z");

        client().list("");
        client().list("");

        assertThat(home.resolve("runs")).hasContent("run");
    }

    @Test
    void renews_expiring_credentials_and_can_retry_a_failed_renewal() throws IOException {
        useProgram("session", "2001-01-01T00:00:00Z");
        RemoteBackend backend = client();
        backend.list("");
        bucket.acceptOnlySession("renewed");

        Files.delete(home.resolve("session.json"));
        assertThatThrownBy(() -> backend.list(""))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot be renewed");
        useProgram("renewed", "2999-01-01T00:00:00Z");

        assertThat(backend.list("")).isEmpty();
    }

    @Test
    void reads_the_file_again_when_its_session_has_expired() throws IOException {
        writeProfile("default", "session");
        RemoteBackend backend = client();
        backend.create("state-0.json", new byte[0]);
        bucket.acceptOnlySession("renewed");
        writeProfile("default", "renewed");

        assertThat(backend.create("state-1.json", new byte[0])).isTrue();
    }

    @Test
    void reports_an_expired_session_without_printing_it() throws IOException {
        writeProfile("default", "CANARY");

        assertThatThrownBy(() -> client().list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("credentials have expired")
                .hasMessageNotContaining("CANARY")
                .hasNoCause();
    }
}
