package io.skep.cli.idle;

import io.skep.drivers.simulated.SimulatedDriver;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Wraps a step of a fleet. It is planned, journaled and displayed like the wrapped step and returns outputs of the same
 * size, but contacts no host.
 */
record IdleStep(Step step) implements Step {
    private static final Map<String, Entries> OUTPUTS_BY_KIND = Map.of(
            "host",
            hostOutputs(),
            "engine",
            Values.textEntries(Map.of(
                            "api_version", "1.41",
                            "architecture", "amd64",
                            "docker_socket", "/var/run/docker.sock",
                            "kernel", "6.1.0",
                            "os", "debian 12",
                            "version", "29.0.2+dfsg1"))
                    .with("ip_vs", Values.bool(true)),
            "swarm",
            Values.textEntries(
                    Map.of("ca_digest", "0".repeat(50), "cluster_id", "cluster1", "manager", "host.manager[0]")),
            "node",
            Values.textEntries(Map.of(
                    "address", "10.0.13.100",
                    "hostname", "worker-3329",
                    "node_id", "nodecluster1x6667",
                    "role", "worker")));

    @Override
    public Address address() {
        return step.address();
    }

    @Override
    public Address target() {
        return step.target();
    }

    @Override
    public String title() {
        return step.title();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return step.effects(context);
    }

    @Override
    public Entries run(ApplyContext context) {
        return OUTPUTS_BY_KIND.getOrDefault(address().kind(), Entries.NONE);
    }

    private static Entries hostOutputs() {
        TreeMap<String, Value> outputs = new TreeMap<>();
        Endpoint.OUTPUTS.forEach(name -> outputs.put(name, new Value.Nothing()));
        CloudId.outputs().forEach(name -> outputs.put(name, Values.text(name + "-3333")));
        outputs.put("address", Values.text("10.0.13.100"));
        outputs.put("private_address", Values.text("10.0.13.100"));
        outputs.put("host_key", Values.text(SimulatedDriver.HOST_KEY_PREFIX + 3333));
        outputs.put("id", Values.text("simulated-3333"));
        outputs.put("key", Values.text(".skep/keys/simulated_ed25519"));
        outputs.put("name", Values.text("worker-3329"));
        outputs.put("port", Values.number(22));
        outputs.put("user", Values.text("root"));
        return new Entries(outputs);
    }
}
