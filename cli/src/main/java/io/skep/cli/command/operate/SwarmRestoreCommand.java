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

/**
 * Implements {@code skep swarm restore}, which restores a swarm from a backup onto one host. The next apply joins the
 * other hosts to it.
 */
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
                operating.say("\nRestored the swarm from the backup, with one node. Run `" + work.skep().typed() + " apply` to join the other nodes.");
            }
            failed.ifPresent(_ -> operating.say("The archive " + RecoveryOperations.arrived(destination.root()) + " stays on " + destination.host().label() + " until the restore completes. It contains the swarm's keys."));
            return failed.orElse(ExitCode.SUCCESS);
        } catch (RemoteException silent) {
            operating.say("Nothing was restored: " + silent.getMessage());
            return ExitCode.FAILED;
        }
    }

    private boolean asked(SwarmOperationRunner operating, State state, String typed) {
        if (!disaster) {
            operating.say("\nNothing was done. To restore the swarm, run: " + typed);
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
        return "Swarm " + facts.cluster() + " will be restored from the backup taken on " + facts.host() + " (" + facts.address() + ") at " + facts.at() + ", with " + host.label() + " as its only node.\n" + "All changes made after the backup will be lost. All other nodes will be removed from the swarm: " + String.join(", ", facts.nodes()) + ".\nSurviving nodes must not keep running the old swarm. The next apply joins them to the restored one.";
    }
}
