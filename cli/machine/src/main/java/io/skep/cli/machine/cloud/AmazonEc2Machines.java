package io.skep.cli.machine.cloud;

import static io.skep.cli.machine.cloud.MachineCloud.field;

import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.Found;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Docker Machine's {@code amazonec2} driver. */
final class AmazonEc2Machines implements MachineCloud {

    private static final CloudFlags FLAGS = new CloudFlags("amazonec2", """
            access-key                 | TEXT   | AWS_ACCESS_KEY_ID           |           | AccessKey             |                  | Access key ID
            secret-key                 | TEXT   | AWS_SECRET_ACCESS_KEY       |           | SecretKey             |                  | Secret access key
            session-token              | TEXT   | AWS_SESSION_TOKEN           |           | SessionToken          |                  | Session token
            region                     | TEXT   | AWS_DEFAULT_REGION          | us-east-1 | Region                | region           | Region
            zone                       | TEXT   | AWS_ZONE                    | a         | Zone                  |                  | Letter of the availability zone, or its name with an endpoint; a subnet overrides it
            vpc-id                     | TEXT   | AWS_VPC_ID                  |           | VpcId                 |                  | VPC, unless a subnet is given
            subnet-id                  | TEXT   | AWS_SUBNET_ID               |           | SubnetId              | subnet           | Subnet
            ami                        | TEXT   | AWS_AMI                     |           | AMI                   | image            | AMI ID; the newest Debian 13 by default
            instance-type              | TEXT   | AWS_INSTANCE_TYPE           | t2.micro  | InstanceType          | instance_type    | Instance type
            root-size                  | GIB    | AWS_ROOT_SIZE               | 16        | RootSize              | disk_size        | Size of the root disk in GB
            volume-type                | TEXT   | AWS_VOLUME_TYPE             | gp2       | VolumeType            | disk_type        | EBS volume type
            iam-instance-profile       | TEXT   | AWS_INSTANCE_PROFILE        |           | IamInstanceProfile    | instance_profile | IAM instance profile
            security-group             | LIST   | AWS_SECURITY_GROUP          |           | SecurityGroupNames    |                  | Existing security group to attach
            security-group-readonly    | BOOL   | AWS_SECURITY_GROUP_READONLY |           | SecurityGroupReadOnly |                  | Attach only the existing groups, and open no ports
            open-port                  | LIST   |                             |           | OpenPorts             | open_ports       | Port to open to the internet, such as 8080/tcp
            tags                       | PAIRS  | AWS_TAGS                    |           | Tags                  | tags             | Tags, as key1,value1,key2,value2
            request-spot-instance      | BOOL   |                             |           | RequestSpotInstance   | spot             | Request a spot instance
            spot-price                 | TEXT   |                             | 0.50      | SpotPrice             |                  | Maximum spot price in dollars per hour
            private-address-only       | BOOL   |                             |           | PrivateIPOnly         |                  | Assign no public address
            use-private-address        | BOOL   |                             |           | UsePrivateIP          |                  | Connect to the private address
            monitoring                 | BOOL   |                             |           | Monitoring            | monitoring       | Enable detailed CloudWatch monitoring
            ssh-user                   | TEXT   | AWS_SSH_USER                | ubuntu    | SSHUser               | user             | SSH user, created if the image lacks it
            ssh-keypath                | PATH   | AWS_SSH_KEYPATH             |           | SSHPrivateKeyPath     |                  | Private key to log in with, beside its .pub file
            userdata                   | DATA   | AWS_USERDATA                |           | UserDataFile          | user_data        | File with a cloud-config or script for the first boot
            endpoint                   | TEXT   | AWS_ENDPOINT                |           | Endpoint              |                  | Host name or URL of the EC2 API
            insecure-transport         | BOOL   | AWS_INSECURE_TRANSPORT      |           | DisableSSL            |                  | Use HTTP for an endpoint that is only a host name
            keypair-name               | TEXT   | AWS_KEYPAIR_NAME            |           |                       |                  | skep uses no EC2 key pair, and installs the key of --amazonec2-ssh-keypath itself
            ssh-port                   | NUMBER | AWS_SSH_PORT                | 22        |                       |                  | the SSH port is always 22
            device-name                | TEXT   | AWS_DEVICE_NAME             | /dev/sda1 |                       |                  | the root disk has the device name that the image defines
            block-duration-minutes     | NUMBER |                             | 0         |                       |                  | AWS has discontinued spot instances with a defined duration
            use-ebs-optimized-instance | BOOL   |                             |           |                       |                  | the instance type decides, and current types are EBS-optimized
            retries                    | NUMBER |                             | 5         |                       |                  | skep repeats throttled and lost requests by its own policy
            """);

    /** The variable for each field. */
    private static final Map<String, String> CREDENTIALS = Map.of(
            "AccessKey",
            "AWS_ACCESS_KEY_ID",
            "SecretKey",
            "AWS_SECRET_ACCESS_KEY",
            "SessionToken",
            "AWS_SESSION_TOKEN");

    @Override
    public String skepDriver() {
        return "aws";
    }

    @Override
    public CloudFlags flags() {
        return FLAGS;
    }

    @Override
    public void complete(MachineConfig machine, Map<String, String> environment) {
        if (field(machine, "AccessKey").isPresent()
                != field(machine, "SecretKey").isPresent()) {
            throw CloudFlags.invalid("--amazonec2-access-key and --amazonec2-secret-key must be set together.");
        }
        if (machine.bool(DRIVER, "DisableSSL") && field(machine, "Endpoint").isEmpty()) {
            throw CloudFlags.invalid("--amazonec2-insecure-transport requires --amazonec2-endpoint.");
        }
        if (machine.bool(DRIVER, "SecurityGroupReadOnly")
                && !machine.list(DRIVER, "OpenPorts").isEmpty()) {
            throw CloudFlags.invalid("--amazonec2-open-port has no effect with --amazonec2-security-group-readonly.");
        }
        suppliedKey(machine).ifPresent(key -> {
            if (!Files.isReadable(key) || !Files.isReadable(Path.of(key + ".pub"))) {
                throw CloudFlags.invalid("--amazonec2-ssh-keypath: cannot read both " + key + " and " + key + ".pub.");
            }
        });
        boolean inherited = CREDENTIALS.entrySet().stream()
                .allMatch(entry ->
                        machine.text(DRIVER, entry.getKey()).equals(environment.getOrDefault(entry.getValue(), "")));
        if (inherited && field(machine, "SessionToken").isPresent()) {
            // Stored temporary credentials would expire, and then hide the renewed ones in the environment.
            CREDENTIALS.keySet().forEach(name -> machine.put("", DRIVER, name));
        }
    }

    @Override
    public Entries settings(MachineConfig machine, Entries direct, Path directory) {
        Entries settings = withSecurityGroups(machine, withPlacement(machine, direct));
        if (machine.bool(DRIVER, "RequestSpotInstance")
                && field(machine, "SpotPrice").isPresent()) {
            settings = settings.with("spot_price", Values.text(machine.text(DRIVER, "SpotPrice")));
        }
        if (suppliedKey(machine).isPresent()) {
            settings =
                    settings.with("key", Values.text(directory.resolve(KEY_FILE).toString()));
        }
        String endpoint = machine.text(DRIVER, "Endpoint");
        String scheme = endpoint.contains("://") ? "" : machine.bool(DRIVER, "DisableSSL") ? "http://" : "https://";
        return endpoint.isEmpty() ? settings : settings.with("endpoint", Values.text(scheme + endpoint));
    }

    private static Entries withPlacement(MachineConfig machine, Entries direct) {
        Entries settings = direct.with("public_address", Values.bool(!machine.bool(DRIVER, "PrivateIPOnly")))
                .with("reached_by", Values.text(usesPrivateAddress(machine) ? "private" : "public"));
        if (field(machine, "SubnetId").isPresent()) {
            return settings;
        }
        String region = machine.text(DRIVER, "Region");
        // A private cloud names its zones freely. A single letter, such as the default, still follows the region.
        boolean ownEndpoint = field(machine, "Endpoint").isPresent();
        Optional<String> zone = field(machine, "Zone")
                .map(name -> (ownEndpoint && name.length() > 1) || name.startsWith(region) ? name : region + name);
        Entries zoned = CloudFlags.append(settings, "zones", zone.stream().toList());
        return field(machine, "VpcId")
                .map(vpc -> zoned.with("vpc", Values.text(vpc)))
                .orElse(zoned);
    }

    /** Docker Machine adds its rules to the named groups. skep puts them into a group of the machine's own. */
    private static Entries withSecurityGroups(MachineConfig machine, Entries settings) {
        List<String> groups = machine.list(DRIVER, "SecurityGroupNames");
        if (machine.bool(DRIVER, "SecurityGroupReadOnly")) {
            return settings.with(
                    "security_groups", Values.texts(groups.isEmpty() ? List.of("docker-machine") : groups));
        }
        Entries open = settings.with("ssh_from", Values.texts(ANYWHERE)).with("engine_from", Values.texts(ANYWHERE));
        return CloudFlags.append(
                CloudFlags.append(open, "open_ports", MachineCloud.swarmPorts(machine)),
                "extra_security_groups",
                groups);
    }

    @Override
    public Map<String, String> environment(MachineConfig machine, Map<String, String> process) {
        Map<String, String> environment = new HashMap<>(process);
        if (field(machine, "AccessKey").isPresent()
                && field(machine, "SecretKey").isPresent()) {
            CREDENTIALS.forEach((name, variable) -> environment.put(variable, machine.text(DRIVER, name)));
        }
        return environment;
    }

    @Override
    public Optional<String> id(MachineConfig machine) {
        return field(machine, "InstanceId");
    }

    @Override
    public void recordId(MachineConfig machine, Found host) {
        machine.put(host.id(), DRIVER, "InstanceId");
        // The driver reports a private address only if it differs from the endpoint's.
        machine.put(host.privateAddress().orElse(host.endpoint().orElseThrow().address()), DRIVER, "PrivateIPAddress");
    }

    @Override
    public Optional<String> address(MachineConfig machine, ExternalHost host) {
        return usesPrivateAddress(machine) ? host.privateAddress() : host.publicAddress();
    }

    private static boolean usesPrivateAddress(MachineConfig machine) {
        return machine.bool(DRIVER, "PrivateIPOnly") || machine.bool(DRIVER, "UsePrivateIP");
    }

    @Override
    public Optional<String> ownKeyPair(MachineConfig machine) {
        return field(machine, "KeyName").filter(_ -> !machine.bool(DRIVER, "ExistingKey"));
    }

    @Override
    public Optional<Path> suppliedKey(MachineConfig machine) {
        return field(machine, "SSHPrivateKeyPath").map(Path::of);
    }

    @Override
    public boolean restartsOverSsh() {
        return true;
    }
}
