package io.skep.swarm.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.network.SubnetUsage;
import io.skep.swarm.network.SwarmNetwork;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests the counts and values that the status derives from Engine API documents. */
class StatusCalculationsTest {

    private static final String PEM = """
            -----BEGIN CERTIFICATE-----
            MIIBejCCASGgAwIBAgIUExt38wbNHSxKgRhQ/ExhozCmpQgwCgYIKoZIzj0EAwIw
            EzERMA8GA1UEAwwIc3dhcm0tY2EwHhcNMjYxMTIxMjMwODMwWhcNMzYxMTE4MjMw
            ODMwWjATMREwDwYDVQQDDAhzd2FybS1jYTBZMBMGByqGSM49AgEGCCqGSM49AwEH
            A0IABNOKxvh84Kj0MUMjAES9jzFFrYEeEOiWIuocVzprH1GsVNBYZTAElaKcsDL6
            w24yqlotCkRm9E74hxGfgWzb16mjUzBRMB0GA1UdDgQWBBRX9aZxuk1+pzsVMAEW
            t8ydvOHDYDAfBgNVHSMEGDAWgBRX9aZxuk1+pzsVMAEWt8ydvOHDYDAPBgNVHRMB
            Af8EBTADAQH/MAoGCCqGSM49BAMCA0cAMEQCIG3VIXcNBSXyWq/phY8zQt0CHslw
            ZJwvfX97QAWegIzVAiAXH67+dCUIMEQsWt/yIuszmY5iI3YFNGQw1nFbngfqcQ==
            -----END CERTIFICATE-----
            """;

    @Test
    void reads_the_expiry_of_a_certificate_and_ignores_invalid_input() {
        assertThat(CertificateExpiry.parse(PEM)).contains(Instant.parse("2036-11-18T23:08:30Z"));
        assertThat(CertificateExpiry.parse("")).isEmpty();
        assertThat(CertificateExpiry.parse("no certificate")).isEmpty();
    }

    @Test
    void counts_tasks_for_every_mode() {
        List<ObjectNode> tasks = objects(
                "{'DesiredState':'running','Status':{'State':'running'}}",
                "{'DesiredState':'running','Status':{'State':'preparing'}}",
                "{'DesiredState':'shutdown','Status':{'State':'running'}}",
                "{'DesiredState':'complete','Status':{'State':'complete'}}");

        assertThat(counts("{'Replicated':{'Replicas':5}}", tasks)).isEqualTo("replicated 1/5");
        assertThat(counts("{'Global':{}}", tasks)).isEqualTo("global 1/2");
        assertThat(counts("{'ReplicatedJob':{'TotalCompletions':3}}", tasks)).isEqualTo("replicated-job 1/3");
        assertThat(counts("{'GlobalJob':{}}", tasks)).isEqualTo("global-job 1/1");
    }

    @Test
    void counts_task_service_and_node_addresses_once() {
        List<ObjectNode> networks = objects(
                "{'Id':'n1','Name':'back','Scope':'swarm','IPAM':{'Config':[{'Subnet':'10.0.1.0/28'}]}}",
                "{'Id':'n2','Name':'bridge','Scope':'local','IPAM':{'Config':[{'Subnet':'172.17.0.0/16'}]}}");
        List<ObjectNode> services = objects(
                "{'Endpoint':{'VirtualIPs':[{'NetworkID':'n1','Addr':'10.0.1.2/28'},{'NetworkID':'nx','Addr':'1'}]}}");
        List<ObjectNode> tasks = objects(
                task("running", "a", "10.0.1.3/28"),
                task("running", "a", "10.0.1.4/28"),
                task("shutdown", "b", "10.0.1.5/28"));

        assertThat(usage(networks, services, tasks)).containsExactly(new SubnetUsage("back", "10.0.1.0/28", 4, 13));
    }

    @Test
    void the_quorum_margin_is_the_number_of_managers_that_can_fail() {
        assertThat(swarm(3, 3).quorumMargin()).isEqualTo(1);
        assertThat(swarm(3, 2).quorumMargin()).isZero();
        assertThat(swarm(3, 1).quorumMargin()).isEqualTo(-1);
        assertThat(swarm(5, 5).quorumMargin()).isEqualTo(2);
        assertThat(swarm(4, 4).quorumMargin()).isEqualTo(1);
        assertThat(swarm(1, 1).quorumMargin()).isZero();
    }

    @Test
    void counts_each_address_only_in_its_own_subnet() {
        List<ObjectNode> networks = objects(
                "{'Id':'n1','Name':'back','Scope':'swarm','IPAM':{'Config':[{'Subnet':'10.0.1.0/28'},{'Subnet':'10.0.2.0/28'}]}}");
        List<ObjectNode> services = objects("{'Endpoint':{'VirtualIPs':[{'NetworkID':'n1','Addr':'10.0.1.2/28'}]}}");
        List<ObjectNode> tasks = objects(task("running", "a", "10.0.1.3/28"), task("running", "a", "10.0.2.3/28"));

        assertThat(usage(networks, services, tasks))
                .containsExactly(
                        new SubnetUsage("back", "10.0.1.0/28", 3, 13), new SubnetUsage("back", "10.0.2.0/28", 1, 13));
    }

    private static SwarmStatus swarm(int managers, int reachable) {
        List<NodeStatus> nodes = Stream.iterate(0, index -> index + 1)
                .limit(managers)
                .map(index -> new NodeStatus(
                        "n" + index,
                        "n" + index,
                        Optional.empty(),
                        true,
                        index == 0,
                        index < reachable,
                        "ready",
                        "active",
                        "",
                        "",
                        "",
                        Optional.empty()))
                .toList();
        return new SwarmStatus("id", "n0", nodes, List.of(), List.of(), Optional.empty(), List.of());
    }

    private static String task(String desired, String node, String address) {
        return "{'DesiredState':'" + desired + "','NodeID':'" + node
                + "','NetworksAttachments':[{'Network':{'ID':'n1'},'Addresses':['" + address + "']}]}";
    }

    private static String counts(String mode, List<ObjectNode> tasks) {
        SwarmService service =
                new SwarmService(objects("{'Spec':{'Mode':" + mode + "}}").getFirst());
        ServiceStatus status = ServiceStatus.of(
                service, tasks.stream().map(SwarmTask::new).toList(), List.of(), true, Optional.empty(), Instant.EPOCH);
        return status.mode() + " " + status.running() + "/" + status.desired();
    }

    private static List<SubnetUsage> usage(
            List<ObjectNode> networks, List<ObjectNode> services, List<ObjectNode> tasks) {
        return SubnetUsage.count(
                networks.stream().map(SwarmNetwork::new).toList(),
                services.stream().map(SwarmService::new).toList(),
                tasks.stream().map(SwarmTask::new).toList());
    }

    private static List<ObjectNode> objects(String... texts) {
        return Stream.of(texts)
                .map(text -> (ObjectNode) EngineJson.parse(text.replace('\'', '"')))
                .toList();
    }
}
