package io.skep.cli.view;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.state.State;
import io.skep.plans.expiry.Expiry;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.tls.ClientType;
import io.skep.swarm.status.CertificateExpiry;
import io.skep.swarm.status.NodeStatus;
import io.skep.swarm.status.ServiceStatus;
import io.skep.swarm.status.SubnetUsage;
import io.skep.swarm.status.SwarmStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Builds the output of {@code skep status -prometheus}. Every sample names its topology and workspace, because the
 * textfile collector rejects a series that appears in two files. What could not be read has no sample.
 */
public final class StatusMetrics {

    private final PrometheusText text;

    /** Creates the metrics that even an empty state has. */
    public StatusMetrics(String topology, String workspace, Optional<State> state, Instant now) {
        text = new PrometheusText("topology", topology, "workspace", workspace);
        List<ResourceState> resources =
                state.map(found -> List.copyOf(found.resources().values())).orElse(List.of());
        text.gauge("skep_status_timestamp_seconds", "When these metrics were collected.", now.getEpochSecond());
        text.gauge(
                "skep_state_serial",
                "The serial of the state, which every run increases.",
                state.map(State::serial).orElse(0L));
        text.gauge("skep_resources", "Resources in the state.", resources.size());
        text.gauge(
                "skep_resources_unfinished",
                "Resources whose change an apply has not finished.",
                resources.stream()
                        .filter(resource -> resource.status() != ResourceStatus.SETTLED)
                        .count());
        state.flatMap(found -> found.resource(Expiry.ADDRESS))
                .flatMap(Expiry::of)
                .ifPresent(expiry -> text.gauge(
                        "skep_topology_expiry_timestamp_seconds",
                        "When the topology expires.",
                        expiry.expiresAt().getEpochSecond()));
    }

    /** Adds what a refresh found, once the view has been rendered. */
    public StatusMetrics withResources(RefreshResult refresh, StatusView status) {
        text.gauge(
                "skep_problems",
                "Problems that skep status lists as needing attention.",
                status.problems().size());
        text.gauge(
                "skep_resources_unreachable",
                "Resources that could not be read, so their drift is unknown.",
                refresh.observed().values().stream()
                        .filter(Observed.Unreachable.class::isInstance)
                        .count());
        text.gauge(
                "skep_resources_drifted",
                "Resources that were changed or removed outside of skep.",
                status.drift().size());
        status.drift()
                .forEach(change -> text.flag(
                        "skep_resource_drifted",
                        "1 for each resource that has drifted.",
                        true,
                        "address",
                        change.address().toString()));
        refresh.observed().forEach((address, observed) -> addResource(address, observed, refresh));
        return this;
    }

    private void addResource(Address address, Observed observed, RefreshResult refresh) {
        String[] labels = {
            "host", address.label(), "address", address.as("host").toString()
        };
        if (address.kind().equals("host")) {
            text.flag(
                    "skep_host_up",
                    "Whether the host exists and is running.",
                    observed instanceof Observed.Present && !observed.isStopped(),
                    labels);
        } else if (address.kind().equals("engine")) {
            boolean running = observed instanceof Observed.Present engine
                    && Values.boolOf(engine.values(), "running").orElse(true)
                    && !refresh.context().observed(address.as("host")).isStopped();
            text.flag("skep_engine_up", "Whether the host's engine is running and responds.", running, labels);
        }
        if (CertificateSummary.KINDS_WITH_CERTIFICATES.contains(address.kind())) {
            Entries outputs = refresh.context().outputs(address);
            CertificateSummary.expiry(outputs)
                    .filter(expiry -> !expiry.isEmpty())
                    .map(Instant::parse)
                    .or(() -> Values.textOf(outputs, ClientType.CERTIFICATE).flatMap(CertificateExpiry::parse))
                    .ifPresent(expiry -> addCertificate(
                            address.kind().equals("tls") ? "tls_ca" : address.kind(), address.toString(), expiry));
        }
    }

    /** Records that there is a swarm, but no manager responded. */
    public StatusMetrics withUnresponsiveSwarm() {
        addSwarmUp(false);
        return this;
    }

    /** Adds what a manager reported. */
    public StatusMetrics withSwarm(SwarmStatus swarm) {
        addSwarmUp(true);
        text.gauge("skep_swarm_managers", "Managers in the swarm.", swarm.managerCount());
        text.gauge("skep_swarm_managers_reachable", "Managers that are reachable.", swarm.reachableManagerCount());
        text.gauge(
                "skep_swarm_quorum_margin",
                "How many more managers can fail before quorum is lost.",
                swarm.quorumMargin());
        swarm.caExpiry().ifPresent(expiry -> addCertificate("swarm_ca", swarm.id(), expiry));
        swarm.nodes().forEach(this::addNode);
        swarm.services().forEach(this::addService);
        for (SubnetUsage subnet : swarm.subnets()) {
            String[] labels = {"network", subnet.network(), "subnet", subnet.subnet()};
            text.gauge("skep_subnet_addresses_used", "Addresses in use.", subnet.used(), labels);
            text.gauge("skep_subnet_addresses", "Usable addresses.", subnet.capacity(), labels);
        }
        return this;
    }

    private void addSwarmUp(boolean up) {
        text.flag("skep_swarm_up", "Whether a manager reported the swarm's status, which needs quorum.", up);
    }

    private void addNode(NodeStatus node) {
        String[] labels = {"node", node.name(), "id", node.id(), "role", node.manager() ? "manager" : "worker"};
        text.flag(
                "skep_node_ready",
                "Whether the node is ready and, if it is a manager, reachable.",
                node.state().equals("ready") && node.reachable(),
                labels);
        text.flag(
                "skep_node_active",
                "Whether the node accepts new tasks.",
                node.availability().equals("active"),
                labels);
        node.certificateExpiry()
                .ifPresent(expiry -> addCertificate(
                        "node",
                        node.host().map(host -> host.as("node").toString()).orElse(node.id()),
                        expiry));
    }

    private void addService(ServiceStatus service) {
        String[] labels = {
            "service", service.name(), "mode", service.mode(), "managed", Boolean.toString(service.managed())
        };
        text.gauge(
                "skep_service_tasks_running",
                "Running tasks or, for a job, completed tasks.",
                service.running(),
                labels);
        text.gauge("skep_service_tasks_desired", "Desired tasks.", service.desired(), labels);
        text.gauge(
                "skep_service_tasks_failed",
                "Tasks that failed recently.",
                service.failures().count(),
                labels);
        text.flag(
                "skep_service_update_paused",
                "Whether an update or a rollback is paused.",
                service.updateState().endsWith("paused"),
                labels);
    }

    private void addCertificate(String kind, String name, Instant expiry) {
        text.gauge(
                "skep_certificate_expiry_timestamp_seconds",
                "When the certificate expires.",
                expiry.getEpochSecond(),
                "kind",
                kind,
                "name",
                name);
    }

    public String render() {
        return text.render();
    }
}
