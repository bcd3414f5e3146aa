package io.skep.cli.machine.cloud;

import static io.skep.cli.machine.cloud.MachineCloud.field;

import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.Found;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Docker Machine's {@code google} driver. */
final class GoogleMachines implements MachineCloud {

    private static final CloudFlags FLAGS = new CloudFlags("google", """
            project              | TEXT | GOOGLE_PROJECT              |                                | Project           | project          | Project ID
            zone                 | TEXT | GOOGLE_ZONE                 | us-central1-a                  | Zone              | zone             | Zone
            machine-type         | TEXT | GOOGLE_MACHINE_TYPE         | n1-standard-1                  | MachineType       | machine_type     | Machine type
            machine-image        | TEXT | GOOGLE_MACHINE_IMAGE        | debian-cloud/global/images/family/debian-13 | MachineImage      | image            | Path or URL of the image
            disk-size            | GIB  | GOOGLE_DISK_SIZE            | 10                             | DiskSize          | disk             | Size of the boot disk in GB
            disk-type            | TEXT | GOOGLE_DISK_TYPE            | pd-standard                    | DiskType          | disk_type        | Type of the boot disk
            network              | TEXT | GOOGLE_NETWORK              | default                        | Network           | network          | Network
            subnetwork           | TEXT | GOOGLE_SUBNETWORK           |                                | Subnetwork        | subnetwork       | Subnetwork
            address              | TEXT | GOOGLE_ADDRESS              |                                | Address           | external_address | Reserved external address, or its name
            use-internal-ip      | BOOL | GOOGLE_USE_INTERNAL_IP      |                                | UseInternalIP     | reach_privately  | Connect to the internal address
            use-internal-ip-only | BOOL | GOOGLE_USE_INTERNAL_IP_ONLY |                                | UseInternalIPOnly | private_only     | Assign no external address
            open-port            | LIST |                             |                                | OpenPorts         | open_ports       | Port to open to the internet, such as 8080/tcp
            tags                 | CSV  | GOOGLE_TAGS                 |                                | Tags              | tags             | Comma-separated network tags
            preemptible          | BOOL | GOOGLE_PREEMPTIBLE          |                                | Preemptible       | spot             | Create a Spot VM
            service-account      | TEXT | GOOGLE_SERVICE_ACCOUNT      | default                        | ServiceAccount    | service_account  | Email address of the service account
            scopes               | CSV  | GOOGLE_SCOPES               | https://www.googleapis.com/auth/devstorage.read_only,https://www.googleapis.com/auth/logging.write,https://www.googleapis.com/auth/monitoring.write | Scopes            | scopes           | Comma-separated access scopes
            username             | TEXT | GOOGLE_USERNAME             | docker-user                    | SSHUser           | user             | SSH user
            use-existing         | BOOL | GOOGLE_USE_EXISTING         |                                |                   |                  | use --driver generic for an existing instance
            """);

    @Override
    public String skepDriver() {
        return "google";
    }

    @Override
    public CloudFlags flags() {
        return FLAGS;
    }

    @Override
    public void complete(MachineConfig machine, Map<String, String> environment) {
        if (field(machine, "Project").isEmpty()) {
            throw CloudFlags.invalid("no Google Cloud Project name specified (--google-project)");
        }
        machine.put(
                machine.text(DRIVER, "MachineImage").replaceFirst("^https://.*?/projects/", ""),
                DRIVER,
                "MachineImage");
        machine.put(usesInternalAddress(machine), DRIVER, "UseInternalIP");
    }

    /** Keeps the network's own rules in force, which machines need to reach each other. */
    @Override
    public Entries settings(MachineConfig machine, Entries direct, Path directory) {
        Entries open = direct.with("ssh_from", Values.texts(ANYWHERE))
                .with("engine_from", Values.texts(ANYWHERE))
                .with("default_deny", Values.bool(false));
        return CloudFlags.append(
                CloudFlags.append(open, "open_ports", MachineCloud.swarmPorts(machine)),
                "tags",
                List.of("docker-machine"));
    }

    /** Both tools use Application Default Credentials. */
    @Override
    public Map<String, String> environment(MachineConfig machine, Map<String, String> process) {
        return process;
    }

    @Override
    public Optional<String> id(MachineConfig machine) {
        return field(machine, machine.hasLineage() ? "InstanceName" : "MachineName");
    }

    @Override
    public void recordId(MachineConfig machine, Found host) {
        machine.put(host.id(), DRIVER, "InstanceName");
    }

    @Override
    public Optional<String> address(MachineConfig machine, ExternalHost host) {
        return usesInternalAddress(machine) ? host.privateAddress() : host.publicAddress();
    }

    private static boolean usesInternalAddress(MachineConfig machine) {
        return machine.bool(DRIVER, "UseInternalIP") || machine.bool(DRIVER, "UseInternalIPOnly");
    }

    @Override
    public boolean isAdopted(MachineConfig machine) {
        return machine.bool(DRIVER, "UseExisting");
    }
}
