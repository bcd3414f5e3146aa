package io.skep.cli.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A swarm of the managers a, b and c and the worker d, driven only through the Engine API.
 *
 * <p>A setting has the form {@code PATH=JSON}, with single quotes for double ones. The path is relative to a service's
 * {@code TaskTemplate}, unless it starts with a slash.
 */
public final class ContractSwarm {
    static final String ON_WORKER = "Placement/Constraints=['node.role==worker']";
    static final String NOWHERE = "Placement/Constraints=['node.hostname==nowhere']";
    static final String GLOBAL = "/Mode={'Global':{}}";
    static final String NEVER_RESTART = "RestartPolicy={'Condition':'none'}";
    static final String HOST_PORT = "/EndpointSpec={'Mode':'vip','Ports':[{'Protocol':'tcp','TargetPort':80,"
            + "'PublishedPort':8080,'PublishMode':'host'}]}";

    private static final int PATIENT_POLLS = 180;
    private static final int STEADY_POLLS = 8;

    final ContractHosts hosts;
    private final Map<String, EngineApi> engines = new HashMap<>();
    private final Map<String, String> hostByNodeId = new HashMap<>();

    interface Action {
        void run() throws Exception;
    }

    /** A task. The status is {@code STATE/DESIRED-STATE}, and the host is empty while there is none. */
    record Task(String id, int slot, String host, String status, String error, String image, int iteration) {}

    ContractSwarm(ContractHosts hosts) throws Exception {
        this.hosts = hosts;
        ContractHosts.NAMES.forEach(host -> engines.put(host, new EngineApi(host, hosts.connection(host))));
        post("a", "/swarm/init", addresses("a"));
        hosts.describeImages();
        join("b", token("Manager"));
        join("c", token("Manager"));
        join("d", token("Worker"));
        awaitHealthy();
    }

    static JsonNode json(String text) {
        return EngineJson.parse(text.replace('\'', '"'));
    }

    static String replicas(int count) {
        return "/Mode={'Replicated':{'Replicas':" + count + "}}";
    }

    EngineApi engine(String host) {
        return java.util.Objects.requireNonNull(engines.get(host));
    }

    JsonNode get(String path) throws Exception {
        return engine("a").get(new ApiPath(path));
    }

    JsonNode post(String host, String path, JsonNode body) throws Exception {
        return engine(host).post(new ApiPath(path), body);
    }

    void delete(String path) throws Exception {
        engine("a").delete(new ApiPath(path));
    }

    /** Returns the status code and the message with which an engine refuses a request, or "accepted". */
    static String answer(Action request) throws Exception {
        try {
            request.run();
            return "accepted";
        } catch (EngineError error) {
            return error.status() + " " + error.engineMessage();
        }
    }

    ObjectNode addresses(String host) throws InterruptedException {
        return EngineJson.object().put("ListenAddr", "0.0.0.0:2377").put("AdvertiseAddr", hosts.address(host));
    }

    String token(String role) throws Exception {
        return get("/swarm").path("JoinTokens").path(role).asString();
    }

    void join(String host, String token) throws Exception {
        ObjectNode request = addresses(host).put("JoinToken", token);
        request.putArray("RemoteAddrs").add(hosts.address("a") + ":2377");
        post(host, "/swarm/join", request);
    }

    /** Returns what an engine says about its own membership. */
    JsonNode info(String host) throws Exception {
        return engine(host).info().json().path("Swarm");
    }

    String nodeId(String host) {
        return hostByNodeId.entrySet().stream()
                .filter(entry -> entry.getValue().equals(host))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    JsonNode node(String host) throws Exception {
        return get("/nodes/" + nodeId(host));
    }

    void updateNode(String host, String... settings) throws Exception {
        update("/nodes/" + nodeId(host), settings);
    }

    /** Creates a network, a secret or a config, and returns its ID. */
    String createObject(String kind, String body) throws Exception {
        JsonNode created = post("a", "/" + kind + "/create", json(body));
        return created.path("ID").asString(created.path("Id").asString(""));
    }

    /** Creates a service, by default with one task that keeps running, and returns its ID. */
    String create(String name, String... settings) throws Exception {
        ObjectNode spec = apply(
                EngineJson.object().put("Name", name),
                TaskProgram.SLEEP.setting(),
                replicas(1),
                "RestartPolicy={'Condition':'any','Delay':500000000}");
        return post("a", "/services/create", apply(spec, settings)).path("ID").asString();
    }

    /** Creates a service, and waits until it runs on exactly these hosts. */
    String createOn(String name, String onHosts, String... settings) throws Exception {
        String id = create(name, settings);
        awaitRunningOn(name, onHosts);
        return id;
    }

    JsonNode service(String name) throws Exception {
        return get("/services/" + name);
    }

    void updateService(String name, String... settings) throws Exception {
        update("/services/" + name, settings);
    }

    void update(String path, String... settings) throws Exception {
        engine("a").updateSpec(new ApiPath(path), new ApiPath(path + "/update"), spec -> apply(spec, settings));
    }

    private static ObjectNode apply(ObjectNode spec, String... settings) {
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            String path = parts[0].startsWith("/") ? parts[0] : "/TaskTemplate/" + parts[0];
            int last = path.lastIndexOf('/');
            (last == 0 ? spec : spec.withObject(path.substring(0, last))).set(path.substring(last + 1), json(parts[1]));
        }
        return spec;
    }

    /** Returns a service's tasks, including its history. */
    List<Task> tasks(String service) throws Exception {
        return tasks(Map.of("service", List.of(service)));
    }

    List<Task> tasks(Map<String, List<String>> filters) throws Exception {
        return engine("a").list(ApiPath.to("/tasks").withFilters(filters)).stream()
                .map(task -> new Task(
                        task.path("ID").asString(),
                        task.path("Slot").asInt(0),
                        hostByNodeId.getOrDefault(task.path("NodeID").asString(""), ""),
                        task.at("/Status/State").asString() + "/"
                                + task.path("DesiredState").asString(),
                        task.at("/Status/Err").asString(""),
                        task.at("/Spec/ContainerSpec/Image").asString(),
                        task.at("/JobIteration/Index").asInt(0)))
                .toList();
    }

    List<Task> running(String service) throws Exception {
        return tasks(service).stream()
                .filter(task -> task.status().equals("running/running"))
                .toList();
    }

    /** Waits until the service has one running task for each of these letters, such as "abdd". */
    void awaitRunningOn(String service, String onHosts) throws Exception {
        eventually(() -> assertThat(String.join(
                        "", running(service).stream().map(Task::host).sorted().toList()))
                .as("the hosts of %s", tasks(service))
                .isEqualTo(onHosts));
    }

    /** Waits until the service's tasks have exactly these statuses. */
    void awaitTasks(String service, String... statuses) throws Exception {
        eventually(() -> assertThat(tasks(service)).extracting(Task::status).containsExactlyInAnyOrder(statuses));
    }

    /** Waits until the service's tasks have exactly these statuses, and checks that they keep them. */
    void awaitSteadyTasks(String service, String... statuses) throws Exception {
        awaitTasks(service, statuses);
        steadily(() -> assertThat(tasks(service)).extracting(Task::status).containsExactlyInAnyOrder(statuses));
    }

    void awaitTask(String service, String status, String error) throws Exception {
        eventually(() -> assertThat(tasks(service))
                .anyMatch(task -> task.status().equals(status) && task.error().equals(error), status + " " + error));
    }

    /** Docker Engine 29.7 reports why the pull failed, and earlier ones that there is no image. */
    void awaitTaskWithoutImage(String service, String status) throws Exception {
        String image = TaskProgram.MISSING.image();
        eventually(() -> assertThat(tasks(service))
                .filteredOn(task -> task.status().equals(status))
                .extracting(Task::error)
                .anyMatch(error -> error.equals("No such image: " + image)
                        || error.startsWith("failed to resolve reference \"" + image + "\"")));
    }

    /** Waits for the state of a service's update, and returns its message. */
    String awaitUpdate(String service, String state) throws Exception {
        eventually(() -> assertThat(service(service).at("/UpdateStatus/State").asString(""))
                .as("the update of %s", tasks(service))
                .isEqualTo(state));
        return service(service).at("/UpdateStatus/Message").asString();
    }

    void awaitNode(String host, String state) throws Exception {
        eventually(() -> assertThat(node(host).at("/Status/State").asString()).isEqualTo(state));
    }

    /** Repeats the assertions until they hold. */
    void eventually(Action assertions) throws Exception {
        for (int poll = 1; ; poll++) {
            try {
                assertions.run();
                return;
            } catch (AssertionError | RemoteException e) {
                if (poll == PATIENT_POLLS) {
                    throw e;
                }
            }
            hosts.pause();
        }
    }

    /** Checks that the assertions hold for several polls. */
    void steadily(Action assertions) throws Exception {
        for (int poll = 0; poll < STEADY_POLLS; poll++) {
            hosts.pause();
            assertions.run();
        }
    }

    /** Waits until the four hosts are the swarm's nodes, and all are ready. */
    void awaitHealthy() throws Exception {
        eventually(() -> {
            List<String> states = new ArrayList<>();
            hostByNodeId.clear();
            for (JsonNode node : get("/nodes")) {
                String host = node.at("/Description/Hostname").asString("");
                hostByNodeId.put(node.path("ID").asString(), host);
                states.add(host + " " + node.at("/Status/State").asString() + " "
                        + node.at("/ManagerStatus/Reachability").asString("worker"));
            }
            assertThat(states)
                    .containsExactlyInAnyOrder(
                            "a ready reachable", "b ready reachable", "c ready reachable", "d ready worker");
        });
    }

    /** Removes what a test has created, and undoes its changes to the nodes. */
    void reset() throws Exception {
        awaitHealthy();
        eventually(() -> {
            for (String kind : List.of("/services", "/secrets", "/configs")) {
                for (JsonNode object : get(kind)) {
                    delete(kind + "/" + object.path("ID").asString());
                }
            }
            assertThat(tasks(Map.of())).isEmpty();
            for (String host : ContractHosts.NAMES) {
                updateNode(host, "/Availability='active'", "/Labels={}");
            }
        });
    }
}
