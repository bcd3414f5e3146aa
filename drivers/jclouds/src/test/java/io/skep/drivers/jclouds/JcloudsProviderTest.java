package io.skep.drivers.jclouds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.RemoteException;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every provider that is listed is there, and takes what skep has to tell a machine. */
class JcloudsProviderTest {

    private static final String SECRET = "secret-word";

    /** Nobody answers there. */
    private static final String NOWHERE = "http://127.0.0.1:1/";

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
        environment.put("CLOUDSTACK_ENDPOINT", NOWHERE);
        environment.put("OS_AUTH_URL", NOWHERE);
        return environment;
    }

    @ParameterizedTest
    @EnumSource
    void a_listed_provider_opens_and_takes_user_data(JcloudsProvider provider) {
        assertThat(provider.usable(environment())).isTrue();
        ComputeServiceNodes nodes = (ComputeServiceNodes) ComputeServiceNodes.open(provider, Optional.empty(), environment());
        TemplateOptions options = nodes.service().templateOptions();
        nodes.start().tell(options, "#cloud-config");
        assertThat(options).isNotEqualTo(nodes.service().templateOptions());
    }

    // Azure's login is at a fixed place in the world.
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "AZURE")
    void a_cloud_that_does_not_answer_is_no_empty_cloud_and_no_secret_gets_out(JcloudsProvider provider) {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        PrintStream usual = System.err;
        Handler handler = new StreamHandler(written, new SimpleFormatter());
        Logger.getLogger("").addHandler(handler);
        System.setErr(new PrintStream(written, true, StandardCharsets.UTF_8));
        try {
            NodeService nodes = ComputeServiceNodes.open(provider, Optional.of(NOWHERE), environment());
            assertThatThrownBy(nodes::list)
                    .isInstanceOf(RemoteException.class)
                    .hasMessageContaining(provider.id())
                    .hasMessageNotContaining(SECRET)
                    .hasNoCause();
        } finally {
            System.setErr(usual);
            Logger.getLogger("").removeHandler(handler);
            handler.flush();
        }
        assertThat(written.toString(StandardCharsets.UTF_8)).doesNotContain(SECRET, "jclouds");
    }
}
