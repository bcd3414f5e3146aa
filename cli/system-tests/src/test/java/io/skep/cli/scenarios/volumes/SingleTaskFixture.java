package io.skep.cli.scenarios.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.plans.core.survey.PlanRules;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A manager and two workers, for services with local data that no block declares. */
abstract class SingleTaskFixture extends FleetFixture {

    static final int REFUSED = 8;
    static final String DATA = SimulatedVolumes.dataFile("pg");

    static final String MOUNT = "mount { source = \"pg\"  target = \"/data\" }";
    static final String BIND = "mount { type = \"bind\"  source = \"/srv\"  target = \"/data\" }";
    static final String ON_WORKERS = "constraints = [\"node.role==worker\"]";
    static final String DATABASE = service("db", ON_WORKERS + "\n" + MOUNT);
    static final String HOSTS = host("m", "manager") + host("a", "worker") + host("b", "worker");

    static String host(String name, String role) {
        return """
                host "%1$s" {
                  driver "simulated" { image = "debian-12" } # %1$s
                  engine {} # %1$s
                  swarm { role = "%2$s" }
                }
                """.formatted(name, role);
    }

    static String service(String name, String body) {
        return "service \"" + name + "\" {\nimage = \"" + name + ":1\"\n" + body + "\n}\n";
    }

    /** Applies the services, and returns the host on which the database has written its data. */
    String create(String services) throws IOException {
        writeTopology(HOSTS + services);
        apply();
        String holder = hostOf("db");
        world.write(holder, DATA, "rows");
        assertHasData(holder);
        return holder;
    }

    /** Applies the services as release 0.7.0 did. */
    void createUntied(String services) throws IOException {
        writeTopology(HOSTS + services);
        Components all = Components.withFleet(world);
        PlanRules rules = new PlanRules(
                all.rules().ordering(), all.rules().surveys(), all.rules().forecasts(), List.of());
        SimulatedSkep.RunResult result = skep.with(
                        new Components(all.resourceTypes(), all.blocks(), rules, all.connectionFactory()))
                .run("apply", "-auto-approve");
        assertThat(result.exit()).as(result.err()).isZero();
    }

    String apply(String... options) {
        return unwrappedOutput(
                0,
                Stream.concat(Stream.of("apply", "-auto-approve"), Stream.of(options))
                        .toArray(String[]::new));
    }

    void changeEngineOf(String host) throws IOException {
        edit("engine {} # " + host, "engine { options = { default-shm-size = \"128M\" } }");
    }

    void assertHasData(String host) {
        assertThat(hostOf("db")).isEqualTo(host);
        assertThat(world.file(host, DATA)).contains("rows");
        assertNoChanges();
    }

    static String otherThan(String worker) {
        return worker.equals("a") ? "b" : "a";
    }

    List<SwarmTask> tasks() {
        swarm().reconcile();
        return swarm().objects("tasks").stream()
                .map(SwarmTask::new)
                .filter(SwarmTask::runsAsDesired)
                .toList();
    }

    List<String> taskIds() {
        return tasks().stream().map(SwarmTask::id).sorted().toList();
    }

    Optional<SwarmService> find(String name) {
        return swarm().objects("services").stream()
                .map(SwarmService::new)
                .filter(service -> service.name().equals(name))
                .findFirst();
    }

    List<String> constraintsOf(String service) {
        return find(service).orElseThrow().template().constraints();
    }

    List<String> hostsOf(String service) {
        String id = find(service).map(SwarmService::id).orElse("");
        return tasks().stream()
                .filter(task -> task.serviceId().equals(id))
                .flatMap(task -> world.names().stream()
                        .filter(name -> world.engine(name).member().nodeId().equals(task.nodeId())))
                .toList();
    }

    String hostOf(String service) {
        assertThat(hostsOf(service)).hasSize(1);
        return hostsOf(service).getFirst();
    }
}
