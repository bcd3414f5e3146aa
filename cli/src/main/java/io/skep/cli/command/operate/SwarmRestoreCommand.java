package io.skep.cli.command.operate;

import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.state.State;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.HostLookup;
import io.skep.swarm.recovery.BackupFile;
import io.skep.swarm.recovery.BackupMetadata;
import io.skep.swarm.recovery.RecoveryOperations;
import io.skep.swarm.recovery.RestoreTarget;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Has a swarm go on from a backup on one host; apply then joins the others. */
@Command(
        name = "restore",
        description = "Restore the swarm from a backup onto one host.",
        footer = "  skep swarm restore swarm.backup -host=manager-1 -disaster")
public final class SwarmRestoreCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Parameters(paramLabel = "FILE", description = "The backup file.")
    private @Nullable Path file;

    @Option(
            names = "--host",
            paramLabel = "NAME",
            required = true,
            description = "The host that becomes the only manager. Its engine must be running and in no swarm.")
    private @Nullable String host;

    @Option(
            names = "--disaster",
            description = "Confirm that the old swarm is lost, and that its remaining nodes must not continue it.")
    private boolean disaster;

    @Option(names = "--auto-approve", description = "Skip interactive approval. Requires -disaster.")
    private boolean approved;

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((_, project) -> restore(work, new SwarmOperationRunner(work, project))));
    }

    private ExitCode restore(CommandSession work, SwarmOperationRunner operating) throws InterruptedException {
        Path backedUp = work.skep().directory().resolve(String.valueOf(file));
        BackupFile backup = BackupFile.read(backedUp, work.keeping().sealing());
        Optional<State> state = operating.state();
        if (state.isEmpty()) {
            return ExitCode.FAILED;
        }
        backup.facts().requireRestorable(state.get());
        String typed = work.skep().typed() + " swarm restore " + file + " -host='" + host + "' -disaster";
        try {
            RefreshResult survey = operating.survey(state.get());
            backup.facts().requireSameSwarm(survey.window());
            HostLookup.among(survey.window().outputs("host").keySet(), String.valueOf(host))
                    .ifPresent(found -> SwarmBackupCommand.refuseSimulated(state.get(), found));
            RestoreTarget destination = RestoreTarget.of(
                    survey.window(), String.valueOf(host), backup.facts().sha256());
            operating.say(told(backup.facts(), destination.host()));
            if (!asked(operating, state.get(), typed)) {
                return ExitCode.REFUSED;
            }
            if (!destination.unpacked()) {
                operating
                        .courier(survey)
                        .bring(destination.host(), backup.archive(), RecoveryOperations.arrived(destination.root()));
            }
            List<Step> steps =
                    RecoveryOperations.restoration(state.get(), destination.host(), backup.facts(), operating.stamp());
            Optional<ExitCode> failed = operating.carriedOut(steps, typed);
            if (failed.isEmpty()) {
                operating.say("\nThe swarm goes on from the backup, with one node. To join the others, type: "
                        + work.skep().typed() + " apply");
            }
            failed.ifPresent(_ -> operating.say("Until it is done, " + RecoveryOperations.arrived(destination.root()) + " on "
                    + destination.host().label() + " holds the swarm's keys."));
            return failed.orElse(ExitCode.SUCCESS);
        } catch (RemoteException silent) {
            operating.say("Nothing was restored: " + silent.getMessage());
            return ExitCode.FAILED;
        }
    }

    private boolean asked(SwarmOperationRunner operating, State state, String typed) {
        if (!disaster) {
            operating.say("\nNothing was done. To have it done, type: " + typed);
            return false;
        }
        ConfirmationPrompt question = ConfirmationPrompt.name(options.skep().around(), state.topology());
        boolean agreed = approved || (options.shown().mayAsk() && question.agrees(typed + " -auto-approve"));
        if (!agreed) {
            operating.say("Nothing was done.");
        }
        return agreed;
    }

    private static String told(BackupMetadata facts, Address host) {
        return "The swarm " + facts.cluster() + " will go on from what " + facts.host() + " (" + facts.address()
                + ") held at " + facts.at() + ", on " + host.label() + " alone.\n"
                + "What came after that is lost. The entries of all other nodes go: " + String.join(", ", facts.nodes())
                + ".\nA node of the old swarm that is still there must not go on with it; apply has it join this one.";
    }
}
