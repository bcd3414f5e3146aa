package io.skep.drivers.google;

import io.skep.drivers.contract.LabGuests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** Runs the startup script on each guest, with shell scripts in place of Google's guest agent and metadata server. */
final class FakeGuestAgent implements LabGuests.Agent {

    /** Takes the full name that DHCP offers, as Ubuntu does. Like the real agent, generates host keys first and creates the user last. */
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

    private final FakeCompute compute;

    /** The startup scripts, each of one machine, that have reported their end. */
    private final Set<String> finishedScripts = new HashSet<>();

    FakeGuestAgent(FakeCompute compute) {
        this.compute = compute;
    }

    @Override
    public void prepare(String name, byte[] script, Path root) throws IOException {
        Path agent = Files.createDirectories(root.resolve("opt/agent"));
        Files.writeString(agent.resolve("agent.sh"), AGENT);
        Files.writeString(agent.resolve("curl"), CURL);
        Files.writeString(agent.resolve("name"), dhcpHostname(name));
        Files.writeString(agent.resolve("ssh-keys"), compute.metadata(name).get("ssh-keys") + "\n");
        Files.write(agent.resolve("startup-script"), script);
        Files.createFile(agent.resolve("attributes"));
        LabGuests.enableUnit(root, "multi-user.target", "agent.service", UNIT);
        Files.createFile(Files.createDirectories(root.resolve("etc/cloud")).resolve("cloud-init.disabled"));
    }

    private String dhcpHostname(String name) {
        synchronized (compute) {
            return compute.instances.byPath.values().stream()
                    .filter(instance ->
                            FakeInstances.requireString(instance, "name").equals(name) && instance.has("hostname"))
                    .map(instance -> FakeInstances.requireString(instance, "hostname"))
                    .findFirst()
                    .orElse(name + ".europe-west1-b.c.acme.internal");
        }
    }

    @Override
    public void relay(LabGuests guests) {
        guests.firstBoots().forEach((name, script) -> {
            if (!finishedScripts.contains(script) && passOnAttributes(guests, name)) {
                finishedScripts.add(script);
            }
        });
    }

    /** Returns whether the script has made its last report. */
    private boolean passOnAttributes(LabGuests guests, String name) {
        String attributes = guests.exec(name, "cat /opt/agent/attributes");
        attributes
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(attribute -> compute.setGuestAttribute(name, attribute[0], attribute[1]));
        return attributes.contains("host-key ");
    }
}
