package io.skep.cli.readback;

import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.RunFinding.Happening;
import io.skep.plans.core.state.RunFinding.Thing;
import io.skep.plans.core.state.RunFinding.Verdict;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.swarm.impact.HostContents.OwnersContainer;
import io.skep.swarm.impact.HostImpact;
import io.skep.swarm.impact.HostImpact.ContainerFate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Compares a host before and after an apply that worked on it. Has no side effects. */
final class HostComparison {

    /** Anonymous volumes come and go with their containers, and skep's scratch volumes with a step. */
    private static final Pattern TRANSIENT_VOLUME = Pattern.compile("[0-9a-f]{64}|skep-.*");

    private final Expectation expected;
    private final Address host;
    private final HostInventory before;
    private final HostInventory after;
    private final HostImpact impact;

    HostComparison(Expectation expected, Address host, HostInventory before, HostInventory after) {
        this.expected = expected;
        this.host = host.withoutDeposedSuffix();
        this.before = before;
        this.after = after;
        this.impact = expected.impactOn(this.host);
    }

    /** Returns whether the engine has restarted or stopped. */
    boolean engineWentDown() {
        return before.engineStart().isPresent() && !before.engineStart().equals(after.engineStart());
    }

    private boolean engineIsDown() {
        return engineWentDown() && after.engineStart().isEmpty();
    }

    List<RunFinding> findings() {
        List<RunFinding> findings = new ArrayList<>();
        if (engineWentDown()) {
            findings.add(engine());
            before.contents().otherSwarm().stream()
                    .flatMap(swarm -> swarm.services().stream())
                    .forEach(service -> findings.add(otherSwarmsTasks(service)));
        }
        before.contents().containers().stream()
                .filter(OwnersContainer::running)
                .forEach(container -> container(container).ifPresent(findings::add));
        if (!engineIsDown()) {
            before.contents().allVolumes().stream()
                    .filter(name -> !after.contents().allVolumes().contains(name))
                    .filter(name -> !TRANSIENT_VOLUME.matcher(name).matches() && !expected.worksOnOldCopy(name))
                    .filter(name -> !wasRenamedEarlier(name))
                    .forEach(name -> findings.add(removedVolume(name)));
        }
        return findings;
    }

    private RunFinding engine() {
        String subject = "engine on " + host.label();
        if (!engineIsDown()) {
            Verdict verdict = expected.mayRestartEngine(host) ? Verdict.PLANNED : Verdict.UNPLANNED;
            return RunFinding.about(host, verdict, Thing.ENGINE, Happening.RESTARTED, subject + " restarted");
        }
        return expected.effects().has(host, Effect.StopsEngine.class)
                ? RunFinding.about(host, Verdict.PLANNED, Thing.ENGINE, Happening.STOPPED, subject + " stopped")
                : RunFinding.about(host, Verdict.UNMET, Thing.ENGINE, Happening.DOWN, subject + " is not running");
    }

    private RunFinding otherSwarmsTasks(String service) {
        boolean named = impact.otherSwarm()
                .filter(swarm -> swarm.services().contains(service))
                .isPresent();
        return new RunFinding(
                judge(named, true),
                Thing.SERVICE,
                service,
                Happening.STOPPED,
                List.of(host.label()),
                "service " + service + " of another swarm: its tasks stopped on " + host.label());
    }

    private Optional<RunFinding> container(OwnersContainer former) {
        Optional<OwnersContainer> now = after.contents().containers().stream()
                .filter(container -> container.id().equals(former.id()))
                .findFirst();
        Optional<ContainerFate> fate = impact.containers().stream()
                .filter(container -> container.name().equals(former.name()))
                .map(HostImpact.AffectedContainer::fate)
                .findFirst();
        boolean caused = engineWentDown() || (former.onOverlay() && expected.hasWorkedOn(host.node()));
        if (now.isEmpty() && !engineIsDown()) {
            Verdict verdict = judge(fate.filter(ContainerFate::isLoss).isPresent(), engineWentDown());
            return Optional.of(container(former, verdict, Happening.REMOVED, "is gone"));
        } else if (now.filter(OwnersContainer::running).isEmpty()) {
            return Optional.of(
                    fate.equals(Optional.of(ContainerFate.RESTART))
                            ? container(
                                    former,
                                    caused ? Verdict.UNMET : Verdict.UNRELATED,
                                    Happening.DOWN,
                                    "is not running again")
                            : container(
                                    former, judge(fate.isPresent(), engineWentDown()), Happening.STOPPED, "stopped"));
        } else if (former.onOverlay() && !now.orElseThrow().onOverlay()) {
            Verdict verdict = judge(fate.equals(Optional.of(ContainerFate.DISCONNECT)), caused);
            return Optional.of(container(former, verdict, Happening.DISCONNECTED, "lost its overlay networks"));
        } else if (!now.orElseThrow().startedAt().equals(former.startedAt())) {
            // With live restore, a container that restarted did so by itself.
            boolean stoppedWithEngine = engineWentDown() && !before.contents().liveRestore();
            return Optional.of(
                    container(former, judge(fate.isPresent(), stoppedWithEngine), Happening.RESTARTED, "restarted"));
        }
        return Optional.empty();
    }

    private RunFinding container(OwnersContainer container, Verdict verdict, Happening event, String predicate) {
        return finding(verdict, Thing.CONTAINER, container.name(), event, "container", predicate);
    }

    /** While a stopped container refers to a volume that has become an old copy, the engine lists its former name until it restarts. */
    private boolean wasRenamedEarlier(String name) {
        return engineWentDown()
                && !expected.wasHeldBy(name, host)
                && before.contents().allVolumes().stream().anyMatch(copy -> copy.startsWith(name + ".old-"));
    }

    private RunFinding removedVolume(String name) {
        Verdict verdict = judge(
                impact.volumes().contains(name) || expected.mayTakeVolume(name),
                engineWentDown() || expected.hasWorkedOnVolume(name));
        String predicate = after.contents().allVolumes().stream()
                .filter(copy -> copy.startsWith(name + ".old-")
                        && !before.contents().allVolumes().contains(copy))
                .findFirst()
                .map(copy -> "is now the old copy " + copy)
                .orElse("is gone");
        return finding(verdict, Thing.VOLUME, name, Happening.REMOVED, "volume", predicate);
    }

    /** An impact that could not list a host's contents has said that any of them may be affected. */
    private Verdict judge(boolean named, boolean caused) {
        if (named || (caused && !impact.read())) {
            return Verdict.PLANNED;
        }
        return caused ? Verdict.UNPLANNED : Verdict.UNRELATED;
    }

    private RunFinding finding(
            Verdict verdict, Thing kind, String name, Happening event, String noun, String predicate) {
        return new RunFinding(
                verdict,
                kind,
                name,
                event,
                List.of(host.label()),
                noun + " " + name + " on " + host.label() + " " + predicate);
    }
}
