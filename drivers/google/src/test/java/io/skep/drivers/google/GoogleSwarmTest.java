package io.skep.drivers.google;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.contract.CloudSwarmContract;
import io.skep.drivers.contract.LabGuests;
import io.skep.drivers.contract.MockCloud;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;

/** Runs the startup script on each guest, with shell scripts in place of Google's guest agent and metadata server. */
@Tag("slow")
@Tag("clouds")
class GoogleSwarmTest extends CloudSwarmContract {

    /** Like the real agent, generates host keys first and creates the user last. */
    private static final String AGENT = """
            set -eu
            hostname "$(cat /opt/agent/name)"
            ssh-keygen -A
            systemctl reset-failed ssh.service
            systemctl restart ssh.service
            while IFS=: read -r user key; do
              useradd --create-home "$user"
              echo "$user ALL=(ALL) NOPASSWD:ALL" > "/etc/sudoers.d/$user"
              install -d -o "$user" "/home/$user/.ssh"
              echo "$key" > "/home/$user/.ssh/authorized_keys"
            done < /opt/agent/ssh-keys
            chmod +x /opt/agent/curl /opt/agent/startup-script
            PATH=/opt/agent:$PATH /opt/agent/startup-script
            """;

    /** Records the request {@code ... --data VALUE .../guest-attributes/skep/KEY} as a line {@code KEY VALUE}. */
    private static final String CURL = """
            #!/bin/sh
            shift $(($# - 2))
            echo "${2#*/instance/guest-attributes/skep/} $1" >> /opt/agent/attributes
            """;

    private static final String UNIT = """
            [Unit]
            After=ssh.service
            [Service]
            ExecStart=/bin/sh /opt/agent/agent.sh
            """;

    private final FakeCompute compute = new FakeCompute();

    GoogleSwarmTest() {
        super("google", """
                zone     = "europe-west1-b"
                ssh_from = ["198.51.100.7/32"]
                """);
    }

    @Override
    protected MockCloud openCloud() {
        return compute;
    }

    @Override
    protected LabGuests.FirstBoot firstBoot() {
        return this::installAgent;
    }

    private void installAgent(String name, byte[] script, Path root) throws IOException {
        Path agent = Files.createDirectories(root.resolve("opt/agent"));
        Files.writeString(agent.resolve("agent.sh"), AGENT);
        Files.writeString(agent.resolve("curl"), CURL);
        Files.writeString(agent.resolve("name"), name);
        Files.writeString(agent.resolve("ssh-keys"), compute.metadata(name).get("ssh-keys") + "\n");
        Files.write(agent.resolve("startup-script"), script);
        Files.createFile(agent.resolve("attributes"));
        Path wants = Files.createDirectories(root.resolve("etc/systemd/system/multi-user.target.wants"));
        Files.writeString(wants.resolveSibling("agent.service"), UNIT);
        Files.createSymbolicLink(wants.resolve("agent.service"), Path.of("../agent.service"));
        Files.createFile(Files.createDirectories(root.resolve("etc/cloud")).resolve("cloud-init.disabled"));
    }

    @Override
    protected void whileBooting(LabGuests guests, Runnable apply) throws Exception {
        FutureTask<Boolean> applied = new FutureTask<>(apply, true);
        Thread.startVirtualThread(applied);
        while (!applied.isDone()) {
            for (String name : guests.firstBoots().keySet()) {
                guests.exec(name, "cat /opt/agent/attributes")
                        .lines()
                        .map(line -> line.split(" ", 2))
                        .forEach(attribute -> compute.setGuestAttribute(name, attribute[0], attribute[1]));
            }
            Thread.sleep(1000);
        }
        applied.get();
    }

    /** The first key stays in use, because skep deletes the script that holds it before it installs an engine. */
    @Override
    protected void assertHostKeyIsSecret(LabGuests guests, String name, String firstBoot) {
        assertThat(firstBoot).contains("PRIVATE KEY");
        assertThat(compute.metadata(name).values()).noneMatch(value -> value.contains("PRIVATE KEY"));
    }
}
