package io.skep.swarm.volume;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyResults;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.NodeEngine;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.volume.copy.OldCopy;
import io.skep.swarm.volume.copy.StrandedCopy;
import io.skep.swarm.volume.copy.VolumeCopy;
import io.skep.swarm.volume.copy.VolumeOutputs;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes a plan <em>set aside</em> each {@link StrandedCopy}: the data that a returning host still has of a volume that
 * was restored elsewhere gets the name of an {@link OldCopy}. The search is a survey, because a volume may be refreshed
 * before a host that is not in the state, such as one that returns under another name.
 */
public final class StrandedCopies implements OrderRule {
    /** Searches the hosts whose engines run. */
    public static final Survey<?> SURVEY = Survey.ofRefresh(Found.class, StrandedCopies::search);

    /** What the search found. {@code allStranded} has those to set aside, and those that an earlier apply set aside. */
    private record Found(List<StrandedCopy> toSetAside, List<OldCopy> allStranded)
            implements SurveyResults.WithDifferences {

        @Override
        public List<Difference> differences(Address address) {
            return toSetAside.stream()
                    .filter(stranded -> stranded.address().equals(address))
                    .map(StrandedCopy::copy)
                    .map(copy -> new Difference(
                            LocalVolumeSpec.STRANDED_COPY,
                            Values.text(copy.volume() + " on " + copy.host().label()),
                            Values.text(copy.name() + " on " + copy.host().label()),
                            /* forcesReplacement= */ false))
                    .toList();
        }
    }

    /**
     * The old copies on a host, and the stranded copies that it has not set aside yet.
     *
     * @param failure why the host could not be read
     */
    public record OnHost(Address host, List<OldCopy> old, List<StrandedCopy> stranded, Optional<String> failure) {

        /** Reads the copies of all volumes. Measuring them takes a while if there are many files. */
        public static OnHost read(ReadContext context, Address host, boolean measure) throws InterruptedException {
            try {
                VolumeCopy.Answer answer = VolumeCopy.on(context, host, "all").readInventory(context, measure);
                List<StrandedCopy> stranded = StrandedCopy.in(context, host, answer);
                return new OnHost(
                        host,
                        OldCopy.in(host, answer),
                        measure ? measured(context, stranded) : stranded,
                        Optional.empty());
            } catch (RemoteException e) {
                return new OnHost(host, List.of(), List.of(), Optional.of(FailureMessage.of(e)));
            }
        }

        /** Returns both kinds. A stranded copy has the name that it will get when it is set aside. */
        public Stream<OldCopy> copies() {
            return Stream.concat(old.stream(), stranded.stream().map(StrandedCopy::copy));
        }

        private static List<StrandedCopy> measured(ReadContext context, List<StrandedCopy> copies)
                throws RemoteException, InterruptedException {
            List<StrandedCopy> measured = new ArrayList<>();
            for (StrandedCopy each : copies) {
                OldCopy copy = each.copy();
                long bytes = VolumeCopy.on(context, copy.host(), copy.volume())
                        .measure(context)
                        .size();
                measured.add(new StrandedCopy(
                        each.address(), new OldCopy(copy.name(), copy.host(), bytes, copy.cause()), each.hasTimer()));
            }
            return measured;
        }
    }

    /** Returns the hosts whose engines run, or none unless a declared volume has had data. */
    public static List<Address> hostsToSearch(ReadContext context) {
        if (context.outputs(Kinds.VOLUME).values().stream()
                .allMatch(outputs -> VolumeOutputs.of(outputs).generation() == 0)) {
            return List.of();
        }
        return context.outputs(Kinds.ENGINE).keySet().stream()
                .filter(engine -> context.observed(engine) instanceof Observed.Present present
                        && NodeEngine.of(present.values()).running())
                .map(Address::host)
                .toList();
    }

    private static Optional<Found> search(ReadContext context, SurveyScope scope) throws InterruptedException {
        List<StrandedCopy> toSetAside = new ArrayList<>();
        List<OldCopy> allStranded = new ArrayList<>();
        for (OnHost found : FanOut.map(
                hostsToSearch(context),
                scope.parallelism(),
                host -> OnHost.read(context, host, /* measure= */ false))) {
            found.failure()
                    .ifPresent(failure -> context.warnNow(
                            CHECK_SKIPPED, found.host().label() + " was not searched for stranded copies: " + failure));
            toSetAside.addAll(found.stranded());
            found.copies().filter(OldCopy::isStranded).forEach(allStranded::add);
        }
        return allStranded.isEmpty() ? Optional.empty() : Optional.of(new Found(toSetAside, allStranded));
    }

    /** Returns the copies of a volume that a plan sets aside: all but those whose machine it deletes. */
    private static List<StrandedCopy> of(PlanContext context, Address volume) {
        return context.survey(Found.class).stream()
                .flatMap(found -> found.toSetAside().stream())
                .filter(stranded -> stranded.address().equals(volume))
                .filter(stranded -> !DeclaredVolumeType.losesMachine(
                        context, stranded.copy().host()))
                .toList();
    }

    /** Returns the steps that precede the other steps of a volume's change. */
    static List<Step> steps(PlanContext context, Address volume, StrandedCopy.TimerRemoval timers) {
        List<Step> steps = new ArrayList<>();
        for (StrandedCopy stranded : of(context, volume)) {
            boolean timerIsManaged =
                    isTimerInState(context, volume, stranded.copy().host());
            steps.addAll(timerIsManaged ? List.of(stranded.setAside()) : stranded.steps(timers));
        }
        return steps;
    }

    /** Returns whether the timer on a host is that of the volume's {@code backup} resource, which has steps of its own. */
    private static boolean isTimerInState(PlanContext context, Address volume, Address host) {
        return context.observed(volume.as(Kinds.BACKUP)) instanceof Observed.Present backup
                && Values.textOf(backup.values(), Kinds.HOST)
                        .map(reference -> Address.parseReference(Kinds.HOST, reference))
                        .equals(Optional.of(host));
    }

    @Override
    public Stage stage() {
        return Stage.PRECAUTIONS;
    }

    /** Sets a copy aside while its host's engine is certain to run: before a host leaves, and after it has joined. */
    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        for (Address volume : context.addresses(Kinds.VOLUME)) {
            for (Node step : graph.steps(volume)) {
                if (step.step() instanceof StrandedCopy.SetAside setAside) {
                    order(graph, context, step, setAside.target());
                }
            }
        }
        return context.survey(Found.class).stream()
                .flatMap(found -> found.allStranded().stream())
                .filter(copy -> context.change(copy.host()) instanceof Change.Delete
                        || context.change(copy.host()) instanceof Change.Forget
                        || DeclaredVolumeType.losesMachine(context, copy.host()))
                .map(copy -> leavesWithHost(context, copy))
                .toList();
    }

    private static Diagnostic leavesWithHost(PlanContext context, OldCopy copy) {
        String fate = DeclaredVolumeType.losesMachine(context, copy.host())
                ? "It is deleted with the machine."
                : "It stays on the server with its running keeper container, and skep no longer lists it.";
        Diagnostic warning = VolumeWarnings.STRANDED_COPY_LEAVES
                .about(
                        copy.host(),
                        copy.host().label() + " has the stranded copy " + copy.name()
                                + ", which may have writes that volume " + copy.volume() + " lacks. " + fate)
                .withHint("First save what you need from it, and run: skep volume erase " + copy.name());
        boolean destroysSwarm = context.desiredAddresses(Kinds.NODE).isEmpty();
        boolean isAskedFor = context.erasesVolumes() || destroysSwarm;
        return DeclaredVolumeType.losesMachine(context, copy.host()) && !isAskedFor
                ? warning
                : warning.withoutRefusal();
    }

    private static void order(StepGraph graph, PlanContext context, Node setAside, Address host) {
        for (Address resource : List.of(host, host.engine(), host.node())) {
            List<Node> own = graph.steps(resource);
            if (own.isEmpty()) {
                continue;
            }
            if (context.change(resource) instanceof Change.Delete && !resource.is(Kinds.NODE)) {
                // Without its host or engine, skep cannot reach the copy. A node's removal leaves the engine running.
                graph.require(own.getFirst(), /* earlier= */ setAside);
            } else if (VolumeFate.leaves(context, host)) {
                graph.prefer(own.getFirst(), /* earlier= */ setAside);
            } else if (!(context.change(resource) instanceof Change.Update)) {
                // The host is arriving. One that is merely updated has a running engine already.
                graph.prefer(/* later= */ setAside, own.getLast());
            }
        }
    }
}
