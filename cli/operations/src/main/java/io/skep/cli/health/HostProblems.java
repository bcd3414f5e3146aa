package io.skep.cli.health;

import static io.skep.provision.problem.Problem.manual;

import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.provision.problem.Problem;
import io.skep.swarm.cluster.legacy.LegacyInfo;
import io.skep.swarm.cluster.legacy.LegacyStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the problems of single hosts, and adds the findings of {@code doctor} that say something new. */
record HostProblems(HealthInputs inputs, Remedies remedies) {

    List<Problem> find() {
        List<Problem> problems = new ArrayList<>();
        Map<String, HostHealth> byName = new HashMap<>();
        for (HostHealth host : remedies.hosts()) {
            byName.put(host.name(), host);
            HostCondition condition = host.condition();
            // A full disk comes first, because it may be the cause of the rest.
            diskProblems(host).forEach(problem -> problems.add(problem.withSubject(host.subject())));
            condition
                    .severity()
                    .ifPresent(severity -> problems.add(new Problem(
                            severity,
                            condition.check,
                            host.subject(),
                            condition.message,
                            host.detail(),
                            remedies.forHost(host))));
            inputs.probe(host.address())
                    .filter(_ -> condition != HostCondition.CHANGING)
                    .ifPresent(probe -> {
                        probe.networking()
                                .ifPresent(finding -> problems.add(finding.withSubject(host.subject())
                                        .withNextSteps(
                                                finding.isError()
                                                        ? remedies.beforeRestart(host, finding.nextSteps())
                                                        : finding.nextSteps())));
                        probe.legacy()
                                .forEach(container -> legacy(host, container).ifPresent(problems::add));
                    });
        }
        for (Problem finding : inputs.findings()) {
            Optional<HostHealth> host = Optional.ofNullable(byName.get(finding.host()));
            if (host.filter(known -> repeats(finding, known)).isEmpty()) {
                problems.add(
                        host.map(HostHealth::subject).map(finding::withSubject).orElse(finding));
            }
        }
        return problems;
    }

    private List<Problem> diskProblems(HostHealth host) {
        return inputs.probe(host.address())
                .map(probe -> probe.disks().problems(remedies.argument(host)))
                .orElse(List.of());
    }

    /**
     * Returns whether a finding of {@code doctor} only repeats what the host's condition reports. The condition is
     * preferred, because its next steps take the rest of the swarm into account.
     */
    private boolean repeats(Problem finding, HostHealth host) {
        return switch (finding.check()) {
            case "reach" -> host.condition().isError() || host.condition() == HostCondition.CHANGING;
            case "disk" -> diskProblems(host).stream().anyMatch(Problem::isError);
            case "swarm" ->
                HealthInputs.isCreated(inputs.state(), host.address().node());
            default -> false;
        };
    }

    private Optional<Problem> legacy(HostHealth host, LegacyStatus container) {
        String name = container.container();
        if (!container.running()) {
            return Optional.of(Problem.warning(
                    "legacy",
                    host.subject(),
                    "legacy swarm container " + name + " is not running",
                    /* detail= */ "",
                    container.managed()
                            ? remedies.apply()
                            : List.of(new NextStep.RunOnHost(
                                    host.address().label(),
                                    Command.quoteAll(List.of("sudo", "docker", "start", name))))));
        }
        return container
                .info()
                .map(LegacyInfo::error)
                .filter(error -> !error.isEmpty())
                .map(error -> Problem.warning(
                        "legacy",
                        host.subject(),
                        "legacy swarm manager " + name + " is not responding",
                        error,
                        manual("Find the cause with `docker logs " + name + "` on the host.")));
    }
}
