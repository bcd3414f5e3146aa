package io.skep.cli.view;

import io.skep.cli.health.CertificateHealth;
import io.skep.cli.health.ClusterHealth;
import io.skep.cli.health.ClusterReading;
import io.skep.cli.health.TimerHealth;
import io.skep.cli.health.VolumeHealth;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.state.State;
import io.skep.plans.expiry.Expiry;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.provision.problem.Problem;
import io.skep.swarm.health.NodeStatus;
import io.skep.swarm.health.ServiceStatus;
import io.skep.swarm.health.SwarmStatus;
import io.skep.swarm.network.SubnetUsage;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds the output of {@code skep status -prometheus}. A value that could not be read has no sample.
 *
 * <p>Every sample is labeled with its topology and workspace. Users may write one file for each cluster, and the node
 * exporter's textfile collector rejects a series that appears in two files.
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
        text.gauge(
                "skep_resources",
                "Resources in the state.",
                state.map(State::resourceCount).orElse(0));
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

    /** Adds the metrics that were read from the cluster and those about its problems, and returns this object. */
    public StatusMetrics with(ClusterReading cluster, ClusterHealth health) {
        text.gauge(
                "skep_problems",
                "Problems that skep status lists as needing attention.",
                health.problems().size());
        health.problems().stream()
                .collect(Collectors.groupingBy(StatusMetrics::labels, LinkedHashMap::new, Collectors.counting()))
                .forEach((labels, count) -> text.gauge(
                        "skep_problem",
                        "Problems of one kind with one subject.",
                        count,
                        labels.toArray(String[]::new)));
        text.gauge(
                "skep_resources_unreachable",
                "Resources that could not be read, so their drift is unknown.",
                cluster.state().resources().keySet().stream()
                        .map(cluster::observed)
                        .filter(Observed.Unreachable.class::isInstance)
                        .count());
        text.gauge(
                "skep_resources_drifted",
                "Resources that were changed or removed outside of skep.",
                health.drift().size());
        health.drift()
                .forEach(drift -> text.flag(
                        "skep_resource_drifted",
                        "1 for each resource that has drifted.",
                        /* value= */ true,
                        "address",
                        drift.address().toString()));
        health.hosts().forEach(host -> addHost(host.address(), cluster));
        health.certificates().forEach(this::addCertificate);
        cluster.volumes().forEach(this::addVolume);
        if (cluster.swarm().isPresent() || cluster.swarmError().isPresent()) {
            text.flag(
                    "skep_swarm_up",
                    "Whether a manager reported the swarm's status, which needs quorum.",
                    cluster.swarm().isPresent());
        }
        cluster.swarm().ifPresent(this::addSwarm);
        return this;
    }

    private static List<String> labels(Problem problem) {
        return List.of(
                "severity",
                problem.isError() ? "error" : "warning",
                "check",
                problem.check(),
                "subject",
                problem.subject().name());
    }

    private void addHost(Address host, ClusterReading cluster) {
        String[] labels = {"host", host.label(), "address", host.toString()};
        text.flag(
                "skep_host_up",
                "Whether the host exists, is running and responds.",
                cluster.observed(host) instanceof Observed.Present
                        && !cluster.reachability(host).isStopped(),
                labels);
        if (cluster.state().resource(host.engine()).isPresent()) {
            text.flag(
                    "skep_engine_up",
                    "Whether the host's engine is running and responds.",
                    cluster.isEngineUp(host),
                    labels);
        }
    }

    private void addSwarm(SwarmStatus swarm) {
        text.gauge("skep_swarm_managers", "Managers in the swarm.", swarm.managerCount());
        text.gauge("skep_swarm_managers_reachable", "Managers that are reachable.", swarm.reachableManagerCount());
        text.gauge(
                "skep_swarm_quorum_margin",
                "How many more managers can fail before quorum is lost.",
                swarm.quorumMargin());

        swarm.nodes().forEach(this::addNode);
        swarm.services().forEach(this::addService);
        for (SubnetUsage subnet : swarm.subnets()) {
            String[] labels = {"network", subnet.network(), "subnet", subnet.subnet()};
            text.gauge("skep_subnet_addresses_used", "Addresses in use.", subnet.used(), labels);
            text.gauge("skep_subnet_addresses", "Usable addresses.", subnet.capacity(), labels);
        }
    }

    private void addNode(NodeStatus node) {
        String[] labels = {"node", node.name(), "id", node.id(), "role", node.manager() ? "manager" : "worker"};
        text.flag(
                "skep_node_ready",
                "Whether the node is ready and, if it is a manager, reachable.",
                node.isUp(),
                labels);
        text.flag(
                "skep_node_active",
                "Whether the node accepts new tasks.",
                node.availability().equals("active"),
                labels);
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
        service.schedule().ifPresent(schedule -> addSchedule(schedule, "service", service.name()));
    }

    private void addSchedule(ServiceStatus.Schedule schedule, String... labels) {
        text.flag(
                "skep_job_running",
                "Whether a scheduled run is under way.",
                schedule.job().running().isPresent(),
                labels);
        text.flag(
                "skep_job_missed",
                "Whether a scheduled run is overdue.",
                schedule.missed().isPresent(),
                labels);
        schedule.next()
                .ifPresent(next -> text.gauge(
                        "skep_job_next_run_timestamp_seconds",
                        "The next scheduled time.",
                        next.getEpochSecond(),
                        labels));
        schedule.job().last().ifPresent(last -> {
            text.gauge(
                    "skep_job_last_run_timestamp_seconds",
                    "The scheduled time of the last run that has ended.",
                    last.time().getEpochSecond(),
                    labels);
            text.flag("skep_job_last_run_success", "Whether that run completed.", last.succeeded(), labels);
        });
    }

    /**
     * Adds a volume's metrics. Those of backups and drills have no host label, so that their series continue when the
     * volume moves to another host.
     */
    private void addVolume(VolumeHealth volume) {
        String[] labels = {"volume", volume.name()};
        text.flag(
                "skep_volume_active",
                "Whether tasks can use the declared volume on its host.",
                volume.status() == LocalVolumeSpec.Status.ACTIVE,
                "volume",
                volume.name(),
                "host",
                volume.host().label());
        volume.backups().ifPresent(timer -> addTimer("backup", timer, labels));
        volume.drills().ifPresent(timer -> addTimer("drill", timer, labels));
    }

    /**
     * Adds the metrics of a volume's backups or of its restore drills. The action is {@code backup} or {@code drill}.
     */
    private void addTimer(String action, TimerHealth timer, String[] labels) {
        String prefix = "skep_" + action;
        // There is no record if the timer is missing or could not be read.
        if (timer.record().isPresent()) {
            text.flag(
                    prefix + "_failed",
                    "Whether the volume's last " + action + " failed.",
                    timer.failure().isPresent(),
                    labels);
            text.flag(
                    prefix + "_late",
                    "Whether a " + action + " is more than an hour late.",
                    timer.missed().isPresent(),
                    labels);
            text.flag(
                    prefix + "_running",
                    "Whether a " + action + " is under way.",
                    timer.runningSince().isPresent(),
                    labels);
        }
        timer.lastGood()
                .ifPresent(time -> text.gauge(
                        prefix + "_last_success_timestamp_seconds",
                        "When the last good " + action + " began.",
                        time.getEpochSecond(),
                        labels));
    }

    private void addCertificate(CertificateHealth certificate) {
        certificate
                .expires()
                .ifPresent(expiry -> text.gauge(
                        "skep_certificate_expiry_timestamp_seconds",
                        "When the certificate expires.",
                        expiry.getEpochSecond(),
                        "kind",
                        certificate.kind().name().toLowerCase(Locale.ROOT),
                        "name",
                        certificate.id()));
    }

    public String render() {
        return text.render();
    }
}
