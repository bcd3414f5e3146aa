package io.skep.cli.acceptance.openstack;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The cloud of {@code bin/openstack.sh}. The first test starts it, and it is removed after the last. A test fails if it
 * leaves anything in the project. With {@code -Dskep.openstack=running}, the tests use a cloud that runs already.
 */
final class RealOpenStack implements BeforeEachCallback, AfterEachCallback {

    /** The address from which this machine reaches the cloud's floating IPs. */
    static final String OWN_RANGE = "10.254.54.1/32";

    private static final String CONTAINER = "skep-test-openstack";
    private static final Path HOME = Path.of(System.getProperty("skep.home"));

    /** Emulated guests share the processors with the cloud. */
    private static final Map<String, String> PATIENCE = Map.of("SKEP_TIMEOUT_FACTOR", "3");

    private static final List<String> KINDS = List.of("server", "port", "floating ip", "security group", "volume");

    private List<String> contentsBefore = List.of();

    @Override
    public void beforeEach(ExtensionContext context) throws InterruptedException {
        if (!"running".equals(System.getProperty("skep.openstack"))) {
            ExtensionContext.Store store = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
            if (store.get(CONTAINER) == null) {
                store.put(CONTAINER, (AutoCloseable) () -> run(HOME + "/bin/openstack.sh", "stop"));
                run(HOME + "/bin/openstack.sh", "start");
            }
        }
        contentsBefore = contents();
    }

    /** Also deletes the servers of a test that has failed, because they would slow down the others. */
    @Override
    public void afterEach(ExtensionContext context) throws InterruptedException {
        if (context.getExecutionException().isPresent()) {
            for (String server : asMember("server list -f value -c ID")) {
                asAdministrator("server delete --wait " + server);
            }
        } else {
            // Cinder deletes a boot volume after Nova has reported its server as gone.
            Await.that("the test has left nothing in the project")
                    .untilAsserted(() -> assertThat(contents()).containsExactlyInAnyOrderElementsOf(contentsBefore));
        }
    }

    /** Lists what the project has, as the {@code openstack} client shows it to a member. */
    private List<String> contents() throws InterruptedException {
        List<String> contents = new ArrayList<>(asMember("keypair list -f value"));
        for (String kind : KINDS) {
            asMember(kind + " list -f value -c ID").forEach(id -> contents.add(kind + " " + id));
        }
        return contents;
    }

    /** Runs the {@code openstack} client as a member of the project, and returns the lines that it prints. */
    List<String> asMember(String arguments) throws InterruptedException {
        return exec(". /root/member-openrc && openstack " + arguments);
    }

    List<String> asAdministrator(String arguments) throws InterruptedException {
        return exec(". /root/admin-openrc && openstack " + arguments);
    }

    /** Returns one field of one resource, such as the {@code status} of {@code server show web}. */
    String field(String show, String name) throws InterruptedException {
        return asMember(show + " -f value -c " + name).getFirst();
    }

    /** Runs a shell command on the cloud's own host. */
    List<String> exec(String command) throws InterruptedException {
        return run("docker", "exec", CONTAINER, "bash", "-c", command);
    }

    /** Returns the environment of a member who has sourced the project's openrc file. */
    Map<String, String> openrc() throws InterruptedException {
        Map<String, String> environment = new TreeMap<>(PATIENCE);
        for (String variable : exec(". /root/member-openrc && env | grep ^OS_")) {
            String[] parts = variable.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        return environment;
    }

    /** Writes a clouds.yaml as the dashboard offers it, with the password added, and returns the environment that selects it. */
    Map<String, String> cloudsYaml(Path directory) throws IOException, InterruptedException {
        Map<String, String> openrc = openrc();
        Files.writeString(directory.resolve("clouds.yaml"), """
                clouds:
                  openstack:
                    auth:
                      auth_url: %s
                      username: "developer"
                      password: "%s"
                      project_id: %s
                      project_name: "shop"
                      user_domain_name: "Default"
                    region_name: "RegionOne"
                    interface: "public"
                    identity_api_version: 3
                """.formatted(
                        openrc.get("OS_AUTH_URL"), openrc.get("OS_PASSWORD"), field("token issue", "project_id")));
        return withPatience(Map.of("OS_CLOUD", "openstack"));
    }

    /** Creates an application credential, and returns the environment that has nothing else. */
    Map<String, String> applicationCredential(String name) throws InterruptedException {
        String secret = "secret-of-" + name;
        return withPatience(Map.of(
                "OS_AUTH_URL",
                Objects.requireNonNull(openrc().get("OS_AUTH_URL")),
                "OS_REGION_NAME",
                "RegionOne",
                "OS_AUTH_TYPE",
                "v3applicationcredential",
                "OS_APPLICATION_CREDENTIAL_ID",
                field("application credential create --secret " + secret + " " + name, "id"),
                "OS_APPLICATION_CREDENTIAL_SECRET",
                secret));
    }

    private static Map<String, String> withPatience(Map<String, String> variables) {
        Map<String, String> environment = new TreeMap<>(PATIENCE);
        environment.putAll(variables);
        return environment;
    }

    private static List<String> run(String... command) throws InterruptedException {
        Result result = new LocalCommand(HOME, command).run();
        assertThat(result.exitCode())
                .as("%s printed:%n%s", List.of(command), result.text())
                .isZero();
        return result.text().lines().filter(line -> !line.isBlank()).toList();
    }
}
