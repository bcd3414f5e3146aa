package io.skep.drivers.aws.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.exception.SdkClientException;

class AwsCredentialsTest {

    private static final List<String> ENDPOINT_PROPERTIES = List.of("aws.endpointUrlSts", "aws.endpointUrlSso");

    // A role profile needs a region, or the SDK ignores the endpoint property.
    private static final String CONFIG = """
            [default]
            aws_access_key_id = default-key
            aws_secret_access_key = default-secret
            [profile role]
            region = eu-central-1
            role_arn = arn:aws:iam::123456789012:role/skep
            source_profile = default
            [profile sso]
            sso_start_url = https://skep.invalid/start
            sso_region = eu-central-1
            sso_account_id = 123456789012
            sso_role_name = skep
            [profile program]
            credential_process = false
            [profile empty]
            region = eu-west-1
            """;

    private static final byte[] ASSUMED_ROLE = """
            <AssumeRoleResponse><AssumeRoleResult><Credentials>
            <AccessKeyId>role-key</AccessKeyId><SecretAccessKey>role-secret</SecretAccessKey>
            <SessionToken>token</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
            </Credentials><AssumedRoleUser><Arn>arn:aws:sts::123456789012:assumed-role/skep/test</Arn></AssumedRoleUser>
            </AssumeRoleResult></AssumeRoleResponse>
            """.getBytes(StandardCharsets.UTF_8);

    private final Map<String, String> environment = new HashMap<>();
    private final HttpServer sts;

    AwsCredentialsTest() throws IOException {
        sts = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    }

    @BeforeEach
    void configure(@TempDir Path home) throws IOException {
        Files.writeString(Files.createDirectory(home.resolve(".aws")).resolve("config"), CONFIG);
        environment.putAll(Map.of("HOME", home.toString(), "AWS_EC2_METADATA_DISABLED", "true"));
        sts.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, ASSUMED_ROLE.length);
                exchange.getResponseBody().write(ASSUMED_ROLE);
            }
        });
        sts.start();
        ENDPOINT_PROPERTIES.forEach(name ->
                System.setProperty(name, "http://127.0.0.1:" + sts.getAddress().getPort()));
    }

    @AfterEach
    void stop() {
        ENDPOINT_PROPERTIES.forEach(System::clearProperty);
        sts.stop(0);
    }

    private String accessKey(Optional<String> profile) {
        return AwsCredentials.resolve(profile, environment).resolveCredentials().accessKeyId();
    }

    @Test
    void variables_override_the_default_profile_but_not_an_explicit_one() {
        assertThat(accessKey(Optional.empty())).isEqualTo("default-key");
        environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "variable-key", "AWS_SECRET_ACCESS_KEY", "secret"));
        assertThat(accessKey(Optional.empty())).isEqualTo("variable-key");
        assertThat(accessKey(Optional.of("default"))).isEqualTo("default-key");
    }

    @Test
    void a_profile_assumes_its_role() {
        environment.put("AWS_PROFILE", "role");
        assertThat(accessKey(Optional.empty())).isEqualTo("role-key");
    }

    @ParameterizedTest
    @CsvSource({
        "AWS_PROFILE, sso, aws sso login --profile sso",
        "AWS_PROFILE, program, \"program\" cannot be used: its credential_process exited with 1. Run",
        "AWS_PROFILE, empty, has no credentials",
        "AWS_PROFILE, absent, aws configure list-profiles",
        "AWS_ACCESS_KEY_ID, key, AWS_SECRET_ACCESS_KEY is not set",
    })
    void a_broken_source_never_falls_back_to_another_identity(String variable, String value, String expected) {
        environment.put(variable, value);

        assertThatThrownBy(() -> accessKey(Optional.empty()))
                .hasMessageContaining(expected)
                .hasMessageNotContaining("class path")
                .isInstanceOfSatisfying(
                        SdkClientException.class,
                        failure -> assertThat(AwsCredentials.isUnconfigured(failure))
                                .isFalse());
    }

    @Test
    void the_region_comes_from_a_variable_or_the_profile() {
        assertThat(AwsCredentials.defaultRegion(Optional.empty(), environment)).isEmpty();
        environment.put("AWS_PROFILE", "empty");
        assertThat(AwsCredentials.defaultRegion(Optional.empty(), environment)).contains("eu-west-1");
        environment.put("AWS_REGION", "us-west-2");
        assertThat(AwsCredentials.defaultRegion(Optional.empty(), environment)).contains("us-west-2");
    }
}
