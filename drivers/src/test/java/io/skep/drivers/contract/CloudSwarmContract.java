package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a mock cloud that has no {@link CloudExampleContract} from an empty account to a converged swarm and back, through the installed skep. The cloud's
 * machines are {@link LabGuests}, which boot with the driver's user data. Requires the system properties {@code
 * skep.home} and {@code skep.installation}.
 */
public abstract class CloudSwarmContract {

    @TempDir
    private Path directory;

    private final String driver;
    private final String settings;

    /** The settings are the body of the {@code driver} block, without {@code user_data}. */
    protected CloudSwarmContract(String driver, String settings) {
        this.driver = driver;
        this.settings = settings;
    }

    /** Starts the mock, which the contract closes. */
    protected abstract MockCloud openCloud() throws IOException;

    @Test
    void reaches_a_converged_swarm_and_an_empty_account_again() throws Exception {
        Files.writeString(directory.resolve("manager.user-data"), FirstBootChecks.SCRIPT);
        Files.writeString(directory.resolve("worker.user-data"), FirstBootChecks.CLOUD_CONFIG);
        Files.writeString(directory.resolve("main.hcl"), topology());
        try (LabGuests guests = new LabGuests(
                        Files.createDirectory(directory.resolve("guests")), CloudVendor.PLAIN, LabGuests.CLOUD_INIT);
                MockCloud cloud = openCloud()) {
            cloud.runMachinesOn(guests);
            Map<String, String> environment = cloud.environment();

            skep(environment, "apply", "-auto-approve");

            assertThat(cloud.objects()).isPositive();
            assertThat(guests.firstBoots()).hasSize(2);
            assertConverged(guests);
            for (String host : List.of("manager", "worker")) {
                FirstBootChecks firstBoot = new FirstBootChecks(guests, guests.named(host));
                firstBoot.assertRan(Files.readString(directory.resolve(host + ".user-data")));
                firstBoot.assertHostKeyIsReplaced(directory);
            }
            assertThat(skep(environment, "plan")).contains("No changes.");
            assertThat(skep(environment, "ssh", "worker", "--", "echo", "logged in"))
                    .contains("logged in");

            skep(environment, "destroy", "-auto-approve");

            assertThat(cloud.objects()).isZero();
            assertThat(guests.firstBoots()).isEmpty();
        }
    }

    private String topology() {
        return """
                skep { name = "shop" }

                archive "web" {
                  file  = "web.tar"
                  build = ["sh", "%s/examples/images/make-image.sh", "web.tar", "web:1", "busybox-static"]
                }

                host "node" {
                  for_each = toset(["manager", "worker"])
                  driver "%s" {
                    %s
                    user_data = file("${each.key}.user-data")
                  }
                  engine { preload = [archive.web.file] }
                  swarm { role = each.key }
                }

                swarm {}

                service "web" {
                  image             = "web:1"
                  mode              = "global"
                  args              = ["sleep", "100000"]
                  stop_grace_period = "1s"
                }
                """.formatted(System.getProperty("skep.home"), driver, settings);
    }

    private static void assertConverged(LabGuests guests) {
        String manager = guests.named("manager");
        assertThat(guests.exec(manager, "docker node ls --format '{{.Status}} {{.ManagerStatus}}'")
                        .lines()
                        .map(String::strip))
                .containsExactlyInAnyOrder("Ready Leader", "Ready");
        assertThat(guests.exec(manager, "docker info --format '{{.Swarm.NodeAddr}}'")
                        .strip())
                .isEqualTo(guests.address(manager, "private"));
        assertThat(guests.exec(manager, "docker service ls --format '{{.Name}} {{.Replicas}}'"))
                .isEqualTo("web 2/2\n");
    }

    private String skep(Map<String, String> environment, String... args) {
        List<String> command = new ArrayList<>(List.of("env"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(System.getProperty("skep.installation") + "/bin/skep", "-chdir=" + directory));
        command.addAll(List.of(args));
        return LabGuests.run(command);
    }
}
