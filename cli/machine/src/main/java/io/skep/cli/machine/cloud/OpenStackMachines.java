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

/** Docker Machine's {@code openstack} driver. */
final class OpenStackMachines implements MachineCloud {

    private static final CloudFlags FLAGS = new CloudFlags("openstack", """
            auth-url          | TEXT   | OS_AUTH_URL          |      | AuthUrl          |               | URL of Keystone
            username          | TEXT   | OS_USERNAME          |      | Username         |               | User name
            password          | TEXT   | OS_PASSWORD          |      | Password         |               | Password
            tenant-name       | TEXT   | OS_TENANT_NAME       |      | TenantName       |               | Name of the project
            tenant-id         | TEXT   | OS_TENANT_ID         |      | TenantId         |               | ID of the project
            domain-name       | TEXT   | OS_DOMAIN_NAME       |      | DomainName       |               | Name of the domain of the user and the project
            domain-id         | TEXT   | OS_DOMAIN_ID         |      | DomainID         |               | ID of the domain of the user and the project
            cacert            | PATH   | OS_CACERT            |      | CaCert           |               | File of CA certificates to trust
            region            | TEXT   | OS_REGION_NAME       |      | Region           |               | Region
            endpoint-type     | TEXT   | OS_ENDPOINT_TYPE     |      | EndpointType     |               | publicURL, internalURL or adminURL
            availability-zone | TEXT   | OS_AVAILABILITY_ZONE |      | AvailabilityZone | zone          | Availability zone
            flavor-name       | TEXT   | OS_FLAVOR_NAME       |      | FlavorName       | flavor        | Name of the flavor
            flavor-id         | TEXT   | OS_FLAVOR_ID         |      | FlavorId         | flavor        | ID of the flavor
            image-name        | TEXT   | OS_IMAGE_NAME        |      | ImageName        | image         | Name of the image
            image-id          | TEXT   | OS_IMAGE_ID          |      | ImageId          | image         | ID of the image
            net-name          | TEXT   | OS_NETWORK_NAME      |      | NetworkName      | network       | Name of the network
            net-id            | TEXT   | OS_NETWORK_ID        |      | NetworkId        | network       | ID of the network
            floatingip-pool   | TEXT   | OS_FLOATINGIP_POOL   |      | FloatingIpPool   | floating_pool | Network to allocate a floating IP from
            sec-groups        | TEXT   | OS_SECURITY_GROUPS   |      | SecurityGroups   |               | Comma-separated security groups, which must allow ports 22 and 2376
            user-data-file    | DATA   | OS_USER_DATA_FILE    |      | UserDataFile     | user_data     | File with a cloud-config or script for the first boot
            config-drive      | BOOL   | OS_CONFIG_DRIVE      |      | ConfigDrive      | config_drive  | Deliver user data on a config drive
            metadata          | PAIRS  | OS_METADATA          |      | Metadata         | metadata      | Server metadata, as key1,value1,key2,value2
            ssh-user          | TEXT   | OS_SSH_USER          | root | SSHUser          | user          | SSH user, created if the image lacks it
            ssh-port          | NUMBER | OS_SSH_PORT          | 22   |                  |               | the SSH port is always 22
            keypair-name      | TEXT   | OS_KEYPAIR_NAME      |      |                  |               | skep logs in with a key that it generates
            private-key-file  | TEXT   | OS_PRIVATE_KEY_FILE  |      |                  |               | skep logs in with a key that it generates
            insecure          | BOOL   | OS_INSECURE          |      |                  |               | skep always verifies certificates, against --openstack-cacert if it is set
            nova-network      | BOOL   | OS_NOVA_NETWORK      |      |                  |               | skep needs Neutron
            ip-version        | NUMBER | OS_IP_VERSION        | 4    |                  |               | skep uses the IPv4 address if there is one
            active-timeout    | NUMBER | OS_ACTIVE_TIMEOUT    | 200  |                  |               | skep always waits up to 15 minutes
            """);

    /** The variable for each field. */
    private static final Map<String, String> VARIABLES = Map.ofEntries(
            Map.entry("AuthUrl", "OS_AUTH_URL"),
            Map.entry("Cloud", "OS_CLOUD"),
            Map.entry("Region", "OS_REGION_NAME"),
            Map.entry("EndpointType", "OS_INTERFACE"),
            Map.entry("CaCert", "OS_CACERT"),
            Map.entry("Username", "OS_USERNAME"),
            Map.entry("Password", "OS_PASSWORD"),
            Map.entry("TenantName", "OS_PROJECT_NAME"),
            Map.entry("TenantId", "OS_PROJECT_ID"),
            Map.entry("UserDomainName", "OS_USER_DOMAIN_NAME"),
            Map.entry("UserDomainId", "OS_USER_DOMAIN_ID"),
            Map.entry("TenantDomainName", "OS_PROJECT_DOMAIN_NAME"),
            Map.entry("TenantDomainId", "OS_PROJECT_DOMAIN_ID"),
            Map.entry("ApplicationCredentialId", "OS_APPLICATION_CREDENTIAL_ID"),
            Map.entry("ApplicationCredentialSecret", "OS_APPLICATION_CREDENTIAL_SECRET"));

    @Override
    public String skepDriver() {
        return "openstack";
    }

    @Override
    public CloudFlags flags() {
        return FLAGS;
    }

    @Override
    public void complete(MachineConfig machine, Map<String, String> environment) {
        checkNameOrId(machine, "Flavor", "flavor", true);
        checkNameOrId(machine, "Image", "image", true);
        checkNameOrId(machine, "Network", "net", false);
        if (!machine.text(DRIVER, "EndpointType").matches("|(public|internal|admin)(URL)?")) {
            throw CloudFlags.invalid("--openstack-endpoint-type must be publicURL, internalURL or adminURL.");
        }
        machine.put(CloudFlags.split(machine.text(DRIVER, "SecurityGroups")), DRIVER, "SecurityGroups");
        // A current openrc.sh sets variables that Docker Machine has no flags for. They apply unless a flag says the
        // same.
        inherit(machine, environment, List.of("TenantName", "TenantId"), List.of("TenantName", "TenantId"));
        inherit(
                machine,
                environment,
                List.of("DomainName", "DomainID"),
                List.of("UserDomainName", "UserDomainId", "TenantDomainName", "TenantDomainId"));
        inherit(machine, environment, List.of("EndpointType"), List.of("EndpointType"));
        inherit(
                machine,
                environment,
                List.of("Password"),
                List.of("ApplicationCredentialId", "ApplicationCredentialSecret"));
        inherit(machine, environment, List.of("AuthUrl"), List.of("Cloud"));
        if (field(machine, "AuthUrl").or(() -> field(machine, "Cloud")).isEmpty()) {
            throw CloudFlags.invalid("Set --openstack-auth-url, OS_AUTH_URL or OS_CLOUD.");
        }
    }

    private static void checkNameOrId(MachineConfig machine, String field, String flag, boolean required) {
        boolean hasName = field(machine, field + "Name").isPresent();
        boolean hasId = field(machine, field + "Id").isPresent();
        if (hasName == hasId && (hasName || required)) {
            throw CloudFlags.invalid("Set either --openstack-" + flag + "-name or --openstack-" + flag + "-id.");
        }
    }

    /** Fills fields from their variables, unless one of the fields in {@code unlessSet} has a value. */
    private static void inherit(
            MachineConfig machine, Map<String, String> environment, List<String> unlessSet, List<String> fields) {
        if (unlessSet.stream().allMatch(name -> field(machine, name).isEmpty())) {
            fields.forEach(name -> machine.put(environment.getOrDefault(VARIABLES.get(name), ""), DRIVER, name));
        }
    }

    /** Like Docker Machine, opens no ports if the user names the groups. */
    @Override
    public Entries settings(MachineConfig machine, Entries direct, Path directory) {
        List<String> groups = machine.list(DRIVER, "SecurityGroups");
        if (!groups.isEmpty()) {
            return direct.with("security_groups", Values.texts(groups));
        }
        Entries open =
                direct.with("ssh_from", Values.texts(ANYWHERE)).with("open_ports", Values.texts(List.of("2376")));
        return CloudFlags.append(open, "open_ports", MachineCloud.swarmPorts(machine));
    }

    /** Ignores the process's own credentials, which may be for another cloud or project. */
    @Override
    public Map<String, String> environment(MachineConfig machine, Map<String, String> process) {
        Map<String, String> environment = new HashMap<>(process);
        // OS_CLIENT_CONFIG_FILE and OS_CLIENT_SECURE_FILE only locate clouds.yaml.
        environment.keySet().removeIf(name -> name.startsWith("OS_") && !name.startsWith("OS_CLIENT_"));
        for (String prefix : List.of("OS_USER_DOMAIN", "OS_PROJECT_DOMAIN")) {
            field(machine, "DomainName").ifPresent(name -> environment.put(prefix + "_NAME", name));
            field(machine, "DomainID").ifPresent(id -> environment.put(prefix + "_ID", id));
        }
        VARIABLES.forEach(
                (name, variable) -> field(machine, name).ifPresent(value -> environment.put(variable, value)));
        // Keystone has removed version 2, and serves version 3 at the same root.
        environment.computeIfPresent("OS_AUTH_URL", (_, url) -> url.replaceFirst("/v2\\.0/*$", ""));
        return environment;
    }

    @Override
    public Optional<String> id(MachineConfig machine) {
        return field(machine, "MachineId");
    }

    @Override
    public void recordId(MachineConfig machine, Found host) {
        machine.put(host.id(), DRIVER, "MachineId");
    }

    /** Keeps the address that Docker Machine chose, because a server can have several. */
    @Override
    public Optional<String> address(MachineConfig machine, ExternalHost host) {
        return field(machine, "IPAddress").or(host::publicAddress);
    }

    @Override
    public Optional<String> ownKeyPair(MachineConfig machine) {
        return field(machine, "KeyPairName").filter(_ -> !machine.bool(DRIVER, "ExistingKey"));
    }
}
