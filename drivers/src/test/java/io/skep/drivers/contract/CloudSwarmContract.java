package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a mock cloud from an empty account to a converged swarm and back, through the installed skep. The cloud's
 * machines are {@link LabGuests}, which boot with the driver's user data. Requires the system properties {@code
 * skep.home} and {@code skep.installation}.
 */
public abstract class CloudSwarmContract {

    private static final String USER_DATA = "#!/bin/sh\n# Grüße, 5 €, 蜂 🐝\ncat \"$0\" > /root/user-data\n";

    /** Writes the same file as the script, and sets keys that skep's own cloud-config sets too. */
    private static final String CLOUD_CONFIG = """
            #cloud-config
            users: [{name: ada}]
            bootcmd: [touch /root/booted]
            write_files:
              - path: /root/user-data
                content: |
            """ + USER_DATA.indent(6);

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

    /** Returns how a guest gets its user data. */
    protected LabGuests.FirstBoot firstBoot() {
        return LabGuests.CLOUD_INIT;
    }

    /** Runs the first apply. A subclass may serve the guests meanwhile. */
    protected void whileBooting(LabGuests guests, Runnable apply) throws Exception {
        apply.run();
    }

    /** Asserts that a container cannot impersonate its host with a key from the cloud's metadata service. */
    protected void assertHostKeyIsSecret(LabGuests guests, String name, String firstBoot) {
        String firstKey = firstBoot.replaceFirst("(?s).*ed25519_public: \"(ssh-ed25519 [^ \"]+).*", "$1");
        assertThat(firstKey).startsWith("ssh-ed25519 ");
        assertThat(guests.presentedKeys(name)).isNotEmpty().doesNotContain(firstKey);
        assertThat(guests.exec(name, "for key in /etc/ssh/*_key; do ssh-keygen -y -f $key; done"))
                .doesNotContain(firstKey);
        assertThat(directory.resolve(".skep/known_hosts")).content().doesNotContain(firstKey);

        // cloud-init installs the first key again whenever it takes the host for a new instance.
        guests.exec(name, "cloud-init clean && cloud-init init --local && cloud-init init && systemctl restart ssh");
        assertThat(guests.exec(name, "cat /etc/ssh/ssh_host_ed25519_key.pub")).contains(firstKey);
        assertThat(guests.presentedKeys(name)).isNotEmpty().doesNotContain(firstKey);
    }

    @Test
    void reaches_a_converged_swarm_and_an_empty_account_again() throws Exception {
        boolean cloudInit = firstBoot().equals(LabGuests.CLOUD_INIT);
        Files.writeString(directory.resolve("manager.user-data"), USER_DATA);
        Files.writeString(directory.resolve("worker.user-data"), cloudInit ? CLOUD_CONFIG : USER_DATA);
        Files.writeString(directory.resolve("main.hcl"), topology());
        try (LabGuests guests = new LabGuests(Files.createDirectory(directory.resolve("guests")), firstBoot());
                MockCloud cloud = openCloud()) {
            cloud.runMachinesOn(guests);
            Map<String, String> environment = cloud.environment();

            whileBooting(guests, () -> skep(environment, "apply", "-auto-approve"));

            assertThat(cloud.objects()).isPositive();
            assertThat(guests.firstBoots()).hasSize(2);
            assertConverged(guests);
            guests.firstBoots().forEach((name, firstBoot) -> {
                if (cloudInit && name.contains("worker")) {
                    assertThat(guests.exec(name, "ls /home /root")).contains("ada", "booted");
                }
                assertThat(Base64.getMimeDecoder().decode(guests.exec(name, "base64 /root/user-data")))
                        .isEqualTo(USER_DATA.getBytes(StandardCharsets.UTF_8));
                assertHostKeyIsSecret(guests, name, firstBoot);
            });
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
        String manager = guests.firstBoots().keySet().stream()
                .filter(name -> name.contains("manager"))
                .findFirst()
                .orElseThrow();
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
