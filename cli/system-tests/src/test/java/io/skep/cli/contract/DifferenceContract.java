package io.skep.cli.contract;

import static io.skep.cli.contract.ContractSwarm.NEVER_RESTART;
import static io.skep.cli.contract.ContractSwarm.NOWHERE;
import static io.skep.cli.contract.ContractSwarm.ON_WORKER;
import static io.skep.cli.contract.ContractSwarm.answer;
import static io.skep.cli.contract.ContractSwarm.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.contract.ContractSwarm.Action;
import io.skep.cli.contract.ContractSwarm.Task;
import io.skep.cli.simulation.SimulatorDifference;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Asserts both sides of each listed difference. A new entry does not compile without its case. */
interface DifferenceContract {
    ContractSwarm swarm();

    @ParameterizedTest
    @EnumSource
    default void difference_is_as_listed(SimulatorDifference difference) throws Exception {
        Action check = switch (difference) {
            case NO_CONTAINERS -> this::noContainerRuns;
            case NO_TIME -> this::nothingTakesTime;
            case NO_ADDRESSES -> this::nothingHasAnAddress;
            case NO_PLUGINS -> this::everyNodeHasEveryPlugin;
            case FIXED_TIES -> this::tiesAreBrokenAlike;
            case FEWER_CHECKS -> this::fewerSpecsAreRefused;
            case SHORT_JOB_HISTORY -> this::aJobHasAShortHistory;
        };
        check.run();
    }

    private <T> T either(T simulated, T real) {
        return swarm().hosts.areSimulated() ? simulated : real;
    }

    private void noContainerRuns() throws Exception {
        swarm().create("image", "ContainerSpec/Image='localhost:1/unheard-of:1'", NEVER_RESTART);
        swarm().create("command", "ContainerSpec/Args=['false']", NEVER_RESTART);
        swarm().create("mount", "ContainerSpec/Mounts=[{'Type':'bind','Source':'/nope','Target':'/x'}]", NEVER_RESTART);
        swarm().create(
                        "health",
                        "ContainerSpec/Healthcheck={'Test':['CMD','false'],'Interval':200000000,'Retries':1}",
                        NEVER_RESTART);
        for (String service : List.of("image", "mount")) {
            swarm().awaitTasks(service, either("running/running", "rejected/shutdown"));
        }
        for (String service : List.of("command", "health")) {
            swarm().awaitTasks(service, either("running/running", "failed/shutdown"));
        }
    }

    private void nothingTakesTime() throws Exception {
        swarm().createOn("web", "d", ON_WORKER, "/UpdateConfig={'Parallelism':1,'Monitor':3600000000000}");
        swarm().updateService("web", "ForceUpdate=1");
        swarm().awaitSteadyTasks("web", "shutdown/shutdown", "running/running");
        swarm().awaitUpdate("web", either("completed", "updating"));
        assertThat(swarm().get("/tasks").path(0).has("CreatedAt")).isEqualTo(either(false, true));
    }

    private void nothingHasAnAddress() throws Exception {
        swarm().createObject(
                        "networks", "{'Name':'tiny','Driver':'overlay','IPAM':{'Config':[{'Subnet':'10.78.0.0/29'}]}}");
        swarm().create("web", replicas(8), NOWHERE, "Networks=[{'Target':'tiny'}]");
        swarm().eventually(() -> assertThat(swarm().tasks("web"))
                .extracting(Task::status)
                .hasSameElementsAs(either(List.of("pending/running"), List.of("pending/running", "new/running"))));
        swarm().create("open", replicas(0), "/EndpointSpec={'Ports':[{'TargetPort':80}]}");
        swarm().eventually(() -> assertThat(
                        swarm().service("open").at("/Endpoint/Ports/0").has("PublishedPort"))
                .isEqualTo(either(false, true)));
    }

    private void everyNodeHasEveryPlugin() throws Exception {
        swarm().create(
                        "gpu",
                        "Resources/Reservations/GenericResources=[{'DiscreteResourceSpec':{'Kind':'gpu','Value':1}}]");
        swarm().create("logs", "LogDriver={'Name':'nope'}");
        String status = either("running/running", "pending/running");
        swarm().awaitTask("gpu", status, either("", "no suitable node (insufficient resources on 4 nodes)"));
        swarm().awaitTask("logs", status, either("", "no suitable node (missing plugin on 4 nodes)"));
    }

    /** A real swarm takes the same node twelve times in fewer than one of 20,000 runs. */
    private void tiesAreBrokenAlike() throws Exception {
        Set<String> hosts = new HashSet<>();
        for (int number = 0; number < 12 && hosts.size() < 2; number++) {
            swarm().create("web" + number, TaskProgram.MISSING.setting(), NEVER_RESTART);
            swarm().awaitTasks("web" + number, "rejected/shutdown");
            hosts.add(swarm().tasks("web" + number).getFirst().host());
        }
        assertThat(hosts).hasSize(either(1, 2));
    }

    private void fewerSpecsAreRefused() throws Exception {
        assertThat(answer(() -> swarm().create("web", replicas(0), "ContainerSpec/Image='UPPER CASE'")))
                .startsWith(either("accepted", ErrorContract.INVALID));
    }

    private void aJobHasAShortHistory() throws Exception {
        swarm().create("job", JobContract.job(1, 1), TaskProgram.FAIL.setting());
        Set<String> seen = new HashSet<>();
        swarm().eventually(() -> {
            swarm().tasks("job").forEach(task -> seen.add(task.id()));
            assertThat(seen).hasSizeGreaterThan(6);
        });
        assertThat(swarm().tasks("job").size() > 6).isEqualTo(either(false, true));
    }
}
