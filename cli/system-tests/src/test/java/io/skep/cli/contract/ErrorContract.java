package io.skep.cli.contract;

import static io.skep.cli.contract.ContractSwarm.HOST_PORT;
import static io.skep.cli.contract.ContractSwarm.NOWHERE;
import static io.skep.cli.contract.ContractSwarm.ON_WORKER;
import static io.skep.cli.contract.ContractSwarm.answer;
import static io.skep.cli.contract.ContractSwarm.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The status codes and messages with which a swarm refuses requests for its objects. */
interface ErrorContract {
    String INVALID = "400 rpc error: code = InvalidArgument desc = ";
    String PRECONDITION = "400 rpc error: code = FailedPrecondition desc = ";
    String EXISTS = "409 rpc error: code = AlreadyExists desc = ";

    ContractSwarm swarm();

    static String ingressPort(String mode) {
        return "/EndpointSpec={'Mode':'" + mode
                + "','Ports':[{'Protocol':'tcp','TargetPort':80,'PublishedPort':8080,'PublishMode':'ingress'}]}";
    }

    private String refusalOf(String... settings) throws Exception {
        return answer(() -> swarm().create("refused", settings));
    }

    @Test
    default void errors_name_an_object_that_does_not_exist() throws Exception {
        for (String kind : List.of("service", "network", "secret", "config", "node", "task")) {
            assertThat(answer(() -> swarm().get("/" + kind + "s/nope"))).isEqualTo("404 " + kind + " nope not found");
        }
        assertThat(answer(() -> swarm().tasks("nope"))).isEqualTo("404 service nope not found");
        assertThat(answer(() -> swarm().tasks(Map.of("node", List.of("nope"))))).isEqualTo("404 node nope not found");
    }

    @Test
    default void errors_of_services() throws Exception {
        String id = swarm().create("web", replicas(0), ingressPort("vip"));
        assertThat(answer(() -> swarm().create("WEB")))
                .isEqualTo(EXISTS + "name conflicts with an existing object: service WEB already exists");
        assertThat(answer(() -> swarm().create("no.dots")))
                .isEqualTo(INVALID + "name must be valid as a DNS name component");
        assertThat(answer(() -> swarm().create("n".repeat(64))))
                .isEqualTo(INVALID + "name must be 63 characters or fewer");
        for (String port : List.of(ingressPort("vip"), HOST_PORT)) {
            assertThat(refusalOf(port))
                    .isEqualTo(
                            INVALID + "port '8080' is already in use by service 'web' (" + id + ") as an ingress port");
        }
        assertThat(refusalOf(ingressPort("dnsrr")))
                .isEqualTo(INVALID + "EndpointSpec: port published with ingress mode can't be used with dnsrr mode");
        assertThat(refusalOf(JobContract.job(1, 1), "/UpdateConfig={'Parallelism':1}"))
                .isEqualTo(INVALID + "Jobs may not have an update config");
        assertThat(refusalOf("Resources/Limits/MemoryBytes=1024"))
                .isEqualTo(INVALID + "invalid memory value 1024: Must be at least 4MiB");
        assertThat(refusalOf("ContainerSpec/Mounts=[{'Type':'tmpfs','Target':'/x'},{'Type':'tmpfs','Target':'/x'}]"))
                .isEqualTo(INVALID + "ContainerSpec: duplicate mount point: /x");
        assertThat(refusalOf("ContainerSpec/Mounts=[{'Type':'floppy','Target':'/x'}]"))
                .isEqualTo("400 invalid MountType: \"floppy\"");
        assertThat(refusalOf("Networks=[{'Target':'nope'}]")).isEqualTo("500 network nope not found");
    }

    @Test
    default void errors_of_secrets_and_configs() throws Exception {
        for (String type : List.of("Secret", "Config")) {
            String kind = type.toLowerCase(java.util.Locale.ROOT);
            String reference = "ContainerSpec/" + type + "s=[{'" + type + "ID':'%s','" + type
                    + "Name':'key','File':{'Name':'key','UID':'0','GID':'0','Mode':256}}]";
            assertThat(refusalOf(reference.formatted("nope"))).isEqualTo(INVALID + kind + " not found: key");
            String id = swarm().createObject(kind + "s", "{'Name':'key','Data':'b25l'}");
            String path = "/" + kind + "s/" + id;
            assertThat(swarm().get(path).at("/Spec/Data").asString("")).isEqualTo(kind.equals("secret") ? "" : "b25l");
            assertThat(answer(() -> swarm().createObject(kind + "s", "{'Name':'key','Data':'b25l'}")))
                    .isEqualTo(EXISTS + kind + " key already exists");
            assertThat(answer(() -> swarm().createObject(kind + "s", "{'Name':'empty','Data':''}")))
                    .startsWith(INVALID + kind + " data must be larger than 0 and less than ");
            assertThat(answer(() -> swarm().update(path, "/Data='dHdv'")))
                    .isEqualTo(INVALID + "only updates to Labels are allowed");
            assertThat(answer(() -> swarm().update(path, "/Labels={'team':'blue'}")))
                    .isEqualTo("accepted");

            swarm().create(kind + "1", replicas(0), reference.formatted(id));
            assertThat(answer(() -> swarm().delete(path)))
                    .isEqualTo(INVALID + kind + " 'key' is in use by the following service: " + kind + "1");
            swarm().create(kind + "2", replicas(0), reference.formatted(id));
            assertThat(answer(() -> swarm().delete(path)))
                    .startsWith(INVALID + kind + " 'key' is in use by the following services: ")
                    .contains(kind + "1", kind + "2");
        }
    }

    @Test
    default void errors_of_networks() throws Exception {
        String request = "{'Name':'%s','Driver':'overlay','IPAM':{'Config':[{'Subnet':'10.77.0.0/24'}]}}";
        String id = swarm().createObject("networks", request.formatted("front"));
        swarm().eventually(() -> assertThat(
                        swarm().get("/networks/front").path("Driver").asString())
                .isEqualTo("overlay"));
        assertThat(answer(() -> swarm().createObject("networks", request.formatted("front"))))
                .isEqualTo("409 network with name front already exists");
        swarm().createObject("networks", request.formatted("overlapping"));
        // Docker Engine 29 lists such a network, but cannot inspect it.
        swarm().steadily(() -> assertThat(swarm().get("/networks").values())
                .filteredOn(network -> network.path("Name").asString().equals("overlapping"))
                .extracting(network -> network.path("Driver").asString())
                .containsExactly(""));
        swarm().delete("/networks/overlapping");

        String service = swarm().create("web", NOWHERE, ingressPort("vip"), "Networks=[{'Target':'front'}]");
        assertThat(swarm().service("web")
                        .at("/Spec/TaskTemplate/Networks/0/Target")
                        .asString())
                .isEqualTo(id);
        assertThat(answer(() -> swarm().delete("/networks/" + id)))
                .isEqualTo(PRECONDITION + "network " + id + " is in use by service " + service);
        String ingress = swarm().get("/networks/ingress").path("Id").asString();
        assertThat(answer(() -> swarm().createObject("networks", "{'Name':'mesh','Driver':'overlay','Ingress':true}")))
                .isEqualTo(EXISTS + "ingress network (" + ingress + ") is already present");
        assertThat(answer(() -> swarm().delete("/networks/" + ingress)))
                .isEqualTo(PRECONDITION + "ingress network cannot be removed because service " + service
                        + " depends on it");
    }

    @Test
    default void errors_keep_a_network_that_only_an_outdated_task_uses() throws Exception {
        String id = swarm().createObject("networks", "{'Name':'back','Driver':'overlay'}");
        swarm().createOn("web", "d", ON_WORKER, "Networks=[{'Target':'back'}]", "/EndpointSpec={'Mode':'dnsrr'}");
        String task = swarm().running("web").getFirst().id();
        swarm().updateService("web", "Networks=[]", NOWHERE, "/UpdateConfig={'Parallelism':1,'Order':'start-first'}");
        assertThat(answer(() -> swarm().delete("/networks/" + id)))
                .isEqualTo(PRECONDITION + "network " + id + " is in use by task " + task);
    }

    @Test
    default void errors_of_nodes_and_of_the_swarm() throws Exception {
        String worker = swarm().nodeId("d");
        String manager = swarm().nodeId("c");
        String outOfSequence = "500 rpc error: code = Unknown desc = update out of sequence";
        assertThat(answer(() -> swarm().delete("/nodes/" + worker)))
                .isEqualTo(PRECONDITION + "node " + worker + " is not down and can't be removed");
        assertThat(answer(() -> swarm().delete("/nodes/" + manager + "?force=true")))
                .isEqualTo(
                        PRECONDITION + "node " + manager + " is a cluster manager and is a member of the raft cluster."
                                + " It must be demoted to worker before removal");
        assertThat(answer(() -> swarm().post(
                                "a",
                                "/nodes/" + worker + "/update?version=9999999",
                                swarm().node("d").path("Spec"))))
                .isEqualTo(outOfSequence);
        assertThat(answer(() -> swarm().post(
                                "a",
                                "/swarm/update?version=9999999",
                                swarm().get("/swarm").path("Spec"))))
                .isEqualTo(outOfSequence);
        assertThat(answer(() -> swarm().update("/swarm", "/CAConfig/NodeCertExpiry=1000000000")))
                .isEqualTo(INVALID + "minimum certificate expiry time is: 1h0m0s");
    }
}
