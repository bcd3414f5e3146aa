package io.skep.drivers.jclouds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.contract.SimulatedTime;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.jclouds.compute.options.TemplateOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Verifies that every listed provider is available and accepts the user data that skep passes to a machine. */
class JcloudsProviderTest {

    private static final String SECRET = "secret-word";

    /** An endpoint on which nothing listens. */
    private static final String UNREACHABLE_ENDPOINT = "http://127.0.0.1:1/";

    private final SimulatedTime time = new SimulatedTime();
    private final JcloudsPacing pacing = new JcloudsPacing(time, time);

    private static Map<String, String> environment() {
        Map<String, String> environment = new TreeMap<>();
        for (String variable : new String[] {
            "AZURE_CLIENT_ID",
            "AZURE_TENANT_ID",
            "AZURE_SUBSCRIPTION_ID",
            "CLOUDSTACK_KEY",
            "OS_USERNAME",
            "OS_PROJECT_NAME"
        }) {
            environment.put(variable, "word");
        }
        for (String variable : new String[] {"AZURE_CLIENT_SECRET", "CLOUDSTACK_SECRET", "OS_PASSWORD", "OS_API_KEY"}) {
            environment.put(variable, SECRET);
        }
        environment.put("CLOUDSTACK_ENDPOINT", UNREACHABLE_ENDPOINT);
        environment.put("OS_AUTH_URL", UNREACHABLE_ENDPOINT);
        return environment;
    }

    @ParameterizedTest
    @EnumSource
    void every_provider_opens_and_accepts_user_data(JcloudsProvider provider) {
        assertThat(provider.hasCredentials(environment())).isTrue();
        ComputeServiceNodes nodes = ComputeServiceNodes.open(provider, Optional.empty(), environment(), pacing);
        TemplateOptions options = nodes.service().templateOptions();
        nodes.userDataOption().setUserData(options, "#cloud-config");
        assertThat(options).isNotEqualTo(nodes.service().templateOptions());
    }

    @ParameterizedTest
    @CsvSource({"openstack-nova,a/b,255,49000", "azurecompute-arm,a/b,256,65000", "cloudstack,'',255,1500"})
    void refuses_metadata_and_user_data_beyond_the_limits(String provider, String key, int maxValue, int userData) {
        Entries settings = new Entries(new TreeMap<>(Map.of(
                "provider", Values.text(provider),
                "metadata",
                        Values.textEntries(
                                Map.of(key, "x", "fits", "x".repeat(maxValue), "long", "x".repeat(maxValue + 1))),
                "user_data", Values.text("#!/bin/sh\n" + "#".repeat(userData)))));

        assertThat(JcloudsSettings.validate(settings))
                .satisfiesExactly(
                        problem -> assertThat(problem).contains("is not a valid key"),
                        problem -> assertThat(problem).contains("\"long\" is longer"),
                        problem -> assertThat(problem).contains("user_data is too large"));
    }

    @Test
    void short_user_data_fits_the_smallest_limit() {
        assertThat(JcloudsSettings.validate(
                        Values.textEntries(Map.of("provider", "cloudstack", "user_data", "#!/bin/sh\ntrue"))))
                .isEmpty();
    }

    @Test
    void a_failed_job_is_a_shortage_without_the_text_of_jclouds() {
        Exception thrown = new IllegalStateException("job 1 failed: errorCode=INSUFFICIENT_CAPACITY_ERROR " + SECRET);

        assertThat(JcloudsErrors.shortage(JcloudsSettings.of(Entries.NONE), thrown)
                        .orElseThrow())
                .isInstanceOfSatisfying(
                        CapacityException.class,
                        e -> assertThat(e.shortage().toString()).doesNotContain(SECRET));
    }

    // Azure is excluded because its login endpoint is a fixed public URL.
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "AZURE")
    void an_unreachable_cloud_fails_the_listing_without_leaking_secrets(JcloudsProvider provider) {
        ByteArrayOutputStream captured = new ByteArrayOutputStream();
        PrintStream originalErr = System.err;
        Handler handler = new StreamHandler(captured, new SimpleFormatter());
        Logger.getLogger("").addHandler(handler);
        System.setErr(new PrintStream(captured, true, StandardCharsets.UTF_8));
        try {
            NodeService nodes =
                    ComputeServiceNodes.open(provider, Optional.of(UNREACHABLE_ENDPOINT), environment(), pacing);
            assertThatThrownBy(nodes::list)
                    .isInstanceOf(RemoteException.class)
                    .hasMessageContaining(provider.id())
                    .hasMessageNotContaining(SECRET)
                    .hasNoCause();
        } finally {
            System.setErr(originalErr);
            Logger.getLogger("").removeHandler(handler);
            handler.flush();
        }
        assertThat(captured.toString(StandardCharsets.UTF_8)).doesNotContain(SECRET, "jclouds");
    }
}
