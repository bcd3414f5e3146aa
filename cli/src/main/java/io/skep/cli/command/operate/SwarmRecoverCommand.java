package io.skep.cli.command.operate;

import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.state.State;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.LeaderlessSwarm;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.recovery.InterruptedRecovery;
import io.skep.swarm.recovery.RecoveryOperations;
import io.skep.swarm.recovery.SurvivingManagers;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Goes on with one manager where the majority of them is lost for good. */
@Command(
        name = "recover",
        description = {
            "Continue with one manager after quorum is lost for good.",
            "Without -disaster, only shows what it would do."
        },
        footer = {"  skep swarm recover", "  skep swarm recover -disaster"})
public final class SwarmRecoverCommand implements Callable<Integer> {
    private static final String AGAIN = " swarm recover -disaster";

    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Option(
            names = "--disaster",
            description = "Confirm that the other managers are lost for good, with any changes that only they had.")
    private boolean disaster;

    @Option(names = "--auto-approve", description = "Skip interactive approval. Requires -disaster.")
    private boolean approved;

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((_, project) ->
                recover(new SwarmOperationRunner(work, project), work.skep().typed())));
    }

    private ExitCode recover(SwarmOperationRunner operating, String typed) throws InterruptedException {
        Optional<State> state = operating.state();
        if (state.isEmpty()) {
            return ExitCode.FAILED;
        }
        RefreshResult survey = operating.survey(state.get());
        try {
            return switch (Managers.find(survey.window())) {
                case Managers.Found.Reached reached -> {
                    Optional<InterruptedRecovery> unfinished = InterruptedRecovery.on(survey.window(), reached);
                    if (unfinished.isEmpty()) {
                        operating.say("The swarm has a leader and its majority: there is nothing to recover.");
                        yield ExitCode.SUCCESS;
                    }
                    operating.say("A recovery was broken off after "
                            + reached.engine().host() + " was made the only manager. What is left to do: remove the"
                            + " entries of "
                            + String.join(", ", unfinished.get().left()) + ".");
                    yield asked(operating, state.get(), typed)
                            ? carryOut(operating, state.get(), unfinished.get().host(), typed)
                            : ExitCode.REFUSED;
                }
                case Managers.Found.Gone() -> {
                    operating.say("No manager of the swarm is left, so nothing of it is. If there is a backup, make the"
                            + " hosts and type: " + typed + " swarm restore FILE -host=NAME");
                    yield ExitCode.FAILED;
                }
                case Managers.Found.Silent(String why, Optional<LeaderlessSwarm> headless) -> {
                    if (headless.filter(LeaderlessSwarm::lost).isEmpty()) {
                        operating.say(sentence(why));
                        yield ExitCode.FAILED;
                    }
                    SurvivingManagers survivors = SurvivingManagers.of(survey.window(), headless.get());
                    operating.say(told(headless.get(), survivors));
                    yield asked(operating, state.get(), typed)
                            ? carryOut(operating, state.get(), survivors.best(), typed)
                            : ExitCode.REFUSED;
                }
            };
        } catch (RemoteException silent) {
            operating.say(sentence(String.valueOf(silent.getMessage())));
            return ExitCode.FAILED;
        }
    }

    private boolean asked(SwarmOperationRunner operating, State state, String typed) {
        if (!disaster) {
            operating.say("Nothing was done. Where the others are lost for good, type: " + typed + AGAIN);
            return false;
        }
        if (approved) {
            return true;
        }
        ConfirmationPrompt question = ConfirmationPrompt.name(options.skep().around(), state.topology());
        boolean agreed = options.shown().mayAsk() && question.agrees(typed + AGAIN + " -auto-approve");
        if (!agreed) {
            operating.say("Nothing was done.");
        }
        return agreed;
    }

    private ExitCode carryOut(SwarmOperationRunner operating, State state, Address host, String typed)
            throws InterruptedException {
        List<Step> steps = RecoveryOperations.recovery(state, host, operating.stamp());
        Optional<ExitCode> failed = operating.carriedOut(steps, typed + AGAIN);
        if (failed.isEmpty()) {
            operating.say("\nThe swarm goes on with one manager. To bring the others back, type: " + typed + " apply");
        }
        return failed.orElse(ExitCode.SUCCESS);
    }

    private static String told(LeaderlessSwarm headless, SurvivingManagers survivors) {
        String best = survivors.best().label();
        return sentence(headless.words()) + "\n\n"
                + "How far the raft logs go, of those that answer:\n"
                + survivors.reasons().stream().map(each -> "  " + each + "\n").collect(Collectors.joining())
                + "\nWhat will be done:\n"
                + "  1. Keep a copy of the raft log, certificates and keys on " + best + ", beside the original.\n"
                + "  2. Make " + best + " the only manager, with what its raft log holds of services, networks, secrets"
                + " and nodes.\n"
                + "  3. Remove the entries of the other managers.\n"
                + "\nWhat is lost: changes that the others took up and " + best
                + " did not hear of before they went; the"
                + " identities of the others, so that those\nthat come back leave and join again. Tasks that run go on"
                + " running; those of lost hosts start elsewhere.";
    }

    private static String sentence(String words) {
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1) + ".";
    }
}
