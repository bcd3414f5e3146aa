package io.skep.cli.command.operate;

import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.simulation.SimulatedEndpoint;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.recovery.BackupFile;
import io.skep.swarm.recovery.BackupSource;
import io.skep.swarm.recovery.RecoveryOperations;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Implements {@code skep swarm backup}, which takes an encrypted backup of the swarm from one manager. That manager is
 * unavailable for a few seconds.
 */
@Command(
        name = "backup",
        description = {"Take an encrypted backup of the swarm.", "One manager's engine stops for a few seconds."},
        footer = "  skep swarm backup -out=swarm.backup")
public final class SwarmBackupCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "The file to write. Default: a new file in .skep/backups.")
    private @Nullable Path out;

    @Option(
            names = "--host",
            paramLabel = "NAME",
            description = "Back up this manager. Default: one that is not the leader.")
    private @Nullable String host;

    @Option(
            names = "--without-majority",
            description = "Proceed even if the swarm loses quorum meanwhile, as it does with a single manager.")
    private boolean alone;

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((_, project) -> backUp(work, new SwarmOperationRunner(work, project))));
    }

    private ExitCode backUp(CommandSession work, SwarmOperationRunner operating) throws InterruptedException {
        StateEncryption sealing = work.keeping().sealing();
        if (!sealing.seals()) {
            throw new UserError("A backup contains the swarm's keys and secrets, so it must be encrypted. Set SKEP_STATE_PASSPHRASE," + " or configure a key in the topology. See docs/guides/state.md.");
        }
        if (out != null) {
            BackupFile.refuseExisting(work.skep().directory().resolve(out));
        }
        Optional<State> state = operating.state();
        if (state.isEmpty()) {
            return ExitCode.FAILED;
        }
        try {
            BackupSource source =
                    BackupSource.of(operating.survey(state.get()).window(), Optional.ofNullable(host), operating.now());
            source.requireSafeToStop(alone, work.skep().typed());
            refuseSimulated(state.get(), source.address().as("host"));
            String typed = typed(work);
            Optional<ExitCode> failed = operating.carriedOut(
                    RecoveryOperations.backup(source.address(), source.facts().node(), operating.stamp(), alone), typed);
            if (failed.isPresent()) {
                operating.say(mayStay(source));
                return failed.get();
            }
            return fetched(work, operating, source, sealing, typed);
        } catch (RemoteException silent) {
            operating.say("No backup was taken: " + silent.getMessage());
            return ExitCode.FAILED;
        }
    }

    /** A simulated swarm has no Raft files to archive or unpack. */
    static void refuseSimulated(State state, Address host) {
        if (state.recorded(host)
                .filter(recorded -> SimulatedEndpoint.is(recorded.outputs()))
                .isPresent()) {
            throw new UserError(
                    "Host " + host.label()
                            + " is simulated, and a simulated swarm cannot be backed up or restored. Nothing was changed. Use hosts that run a real Docker Engine.");
        }
    }

    /** Reconstructs the command line, so that messages can tell the user how to resume. */
    private String typed(CommandSession work) {
        return work.skep().typed() + " swarm backup" + (out == null ? "" : " -out=" + out)
                + (host == null ? "" : " -host='" + host + "'") + (alone ? " -without-majority" : "");
    }

    private static String mayStay(BackupSource source) {
        return "The archive " + RecoveryOperations.archive(source.root()) + " may still be on " + source.address().label() + ". It contains the swarm's keys. Delete it, or back up that manager again to remove it.";
    }

    private ExitCode fetched(CommandSession work, SwarmOperationRunner operating, BackupSource source, StateEncryption sealing, String typed)
            throws RemoteException, InterruptedException {
        State state = work.store().load().orElseThrow();
        RefreshResult survey = operating.survey(state);
        Address address = source.address();
        Path file = out == null
                ? work.ownFolder().resolve("backups").resolve(state.topology() + "-" + operating.stamp() + ".backup")
                : work.skep().directory().resolve(out);
        int bytes;
        try {
            bytes = source.download(survey.window(), file, sealing);
        } catch (RemoteException | RuntimeException failed) {
            operating.say(mayStay(source));
            throw failed;
        }
        Optional<ExitCode> failed = operating.carriedOut(RecoveryOperations.fetched(address), typed);
        failed.ifPresent(_ -> operating.say(mayStay(source)));
        operating.say("\nSaved a backup of swarm " + source.facts().cluster() + " (" + bytes / 1024 + " kB, encrypted and verified): " + work.skep().seenFromShell(file));
        if (source.facts().autolocked()) {
            operating.say(
                    "The swarm is autolocked, so `skep swarm restore` cannot restore this backup." + " See docs/guides/disaster-recovery.md.");
        }
        return failed.orElse(ExitCode.SUCCESS);
    }
}
