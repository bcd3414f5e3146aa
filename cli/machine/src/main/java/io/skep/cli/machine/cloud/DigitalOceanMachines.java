package io.skep.cli.machine.cloud;

import static io.skep.cli.machine.cloud.MachineCloud.field;

import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.Found;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Docker Machine's {@code digitalocean} driver. */
final class DigitalOceanMachines implements MachineCloud {

    private static final CloudFlags FLAGS = new CloudFlags("digitalocean", """
            access-token        | TEXT   | DIGITALOCEAN_ACCESS_TOKEN      |               | AccessToken       |            | API token
            region              | TEXT   | DIGITALOCEAN_REGION            | nyc3          | Region            | region     | Region
            size                | TEXT   | DIGITALOCEAN_SIZE              | s-1vcpu-1gb   | Size              | size       | Size of the Droplet
            image               | TEXT   | DIGITALOCEAN_IMAGE             | debian-13-x64 | Image             | image      | Slug or ID of the image
            ipv6                | BOOL   | DIGITALOCEAN_IPV6              |               | IPv6              | ipv6       | Enable IPv6
            private-networking  | BOOL   | DIGITALOCEAN_PRIVATE_NETWORKING |               | PrivateNetworking |            | Enable private networking, which is always on
            backups             | BOOL   | DIGITALOCEAN_BACKUPS           |               | Backups           | backups    | Enable backups
            monitoring          | BOOL   | DIGITALOCEAN_MONITORING        |               | Monitoring        | monitoring | Install the monitoring agent
            tags                | CSV    | DIGITALOCEAN_TAGS              |               | Tags              | tags       | Comma-separated tags
            userdata            | DATA   | DIGITALOCEAN_USERDATA          |               | UserDataFile      | user_data  | File with a cloud-config or script for the first boot
            ssh-user            | TEXT   | DIGITALOCEAN_SSH_USER          | root          | SSHUser           | user       | SSH user, created if the image lacks it
            ssh-key-fingerprint | CSV    | DIGITALOCEAN_SSH_KEY_FINGERPRINT |               | SSHKeyFingerprint | ssh_keys   | A key of the account that may also log in as root
            ssh-key-path        | TEXT   | DIGITALOCEAN_SSH_KEY_PATH      |               |                   |            | skep logs in with a key that it generates, and --digitalocean-ssh-key-fingerprint alone authorizes yours
            ssh-port            | NUMBER | DIGITALOCEAN_SSH_PORT          | 22            |                   |            | the SSH port is always 22
            """);

    private static final String TOKEN_VARIABLE = "DIGITALOCEAN_TOKEN";

    @Override
    public String skepDriver() {
        return "digitalocean";
    }

    @Override
    public CloudFlags flags() {
        return FLAGS;
    }

    @Override
    public void complete(MachineConfig machine, Map<String, String> environment) {
        String token = field(machine, "AccessToken").orElse(environment.getOrDefault(TOKEN_VARIABLE, ""));
        if (token.isBlank()) {
            throw CloudFlags.invalid("digitalocean driver requires the --digitalocean-access-token option");
        }
        machine.put(token, DRIVER, "AccessToken");
    }

    /** Opens every port, because Docker Machine puts no firewall in front of a Droplet. */
    @Override
    public Entries settings(MachineConfig machine, Entries direct, Path directory) {
        return direct.with("ssh_from", Values.texts(ANYWHERE)).with("open_ports", Values.texts(List.of("0", "0/udp")));
    }

    @Override
    public Map<String, String> environment(MachineConfig machine, Map<String, String> process) {
        Map<String, String> environment = new HashMap<>(process);
        field(machine, "AccessToken").ifPresent(token -> environment.put(TOKEN_VARIABLE, token));
        return environment;
    }

    @Override
    public Optional<String> id(MachineConfig machine) {
        return field(machine, "DropletID").filter(id -> !id.equals("0"));
    }

    @Override
    public void recordId(MachineConfig machine, Found host) {
        machine.put(Long.valueOf(host.id()), DRIVER, "DropletID");
    }

    @Override
    public Optional<String> address(MachineConfig machine, ExternalHost host) {
        return host.publicAddress();
    }

    @Override
    public Optional<String> ownKeyPair(MachineConfig machine) {
        return field(machine, "SSHKeyID")
                .filter(id ->
                        !id.equals("0") && field(machine, "SSHKeyFingerprint").isEmpty());
    }
}
