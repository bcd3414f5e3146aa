package io.skep.drivers.google;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Found;
import io.skep.drivers.SshKey;
import io.skep.drivers.contract.Sites;
import io.skep.drivers.lab.LabDriver;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.testing.HostJournals;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the startup script on a real Debian host, with a shell script in place of Google's guest agent. */
@Tag("slow")
@Tag("clouds")
class RealStartTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final String FAKE_GUEST_AGENT = """
            until systemctl is-active --quiet ssh.service; do sleep 1; done
            printf '#!/bin/sh\\necho "$@" >> /root/told\\n' > /usr/local/bin/curl
            chmod +x /usr/local/bin/curl
            hostname web-1.shop.internal
            systemd-run --quiet sh -c 'sleep 2; useradd --create-home skep; mkdir ~skep/.ssh; echo key > ~skep/.ssh/authorized_keys'
            """;

    private static final String USER_DATA = "#!/bin/sh\necho 'ü €' >> /root/ran\nexit 3\n";

    @TempDir
    private Path directory;

    private final LabDriver lab = new LabDriver();
    private final String topology = "start" + Long.toString(System.nanoTime(), 36);

    private Sites sites() {
        HostJournals.watch("label=io.skep.topology=" + topology);
        return new Sites(directory, topology, "lineage-1");
    }

    @AfterEach
    void destroy_host() throws Exception {
        lab.destroy(sites().site(Map.of()), sites().tag("alpha"));
    }

    private static String run(List<String> command, String input) throws Exception {
        CommandResult output = LocalProcess.quiet(command, TIMEOUT)
                .withInput(input.getBytes(StandardCharsets.UTF_8))
                .run();
        assertThat(output.exitCode()).as(output.stderr()).isZero();
        return output.stdout();
    }

    @Test
    void the_host_presents_the_generated_key_before_it_reports_completion() throws Exception {
        Found host = lab.create(sites().site(Map.of()), sites().tag("alpha"));
        List<String> shell = List.of("docker", "exec", "--interactive", host.id(), "sh");
        SshKey key = SshKey.generate("alpha");

        run(shell, FAKE_GUEST_AGENT);
        run(shell, StartupScript.render("skep", key, USER_DATA));

        assertThat(run(shell, "cat /root/told")).contains(key.publicLine(), "guest-attributes/skep/host-key");
        assertThat(run(shell, "uname -n; cat /etc/hostname"))
                .as("the name without its domain")
                .isEqualTo("web-1\nweb-1\n");
        String address = host.endpoint().orElseThrow().address();
        assertThat(run(List.of("ssh-keyscan", "-t", "ed25519", address), ""))
                .contains(key.publicLine().split(" ", -1)[1]);
        assertThat(run(shell, StartupScript.render("skep", key, USER_DATA)))
                .as("a second boot")
                .isEmpty();
        assertThat(run(shell, "cat /root/ran")).as("user_data runs once").isEqualTo("ü €\n");
        assertThat(run(shell, "cat /root/told")).containsPattern("--data 3 \\S+/skep/user-data-exit-code");
    }
}
