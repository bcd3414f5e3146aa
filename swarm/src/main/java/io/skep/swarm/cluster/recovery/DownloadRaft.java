package io.skep.swarm.cluster.recovery;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * Downloads the archive that {@link PackRaft} has made, saves it encrypted, and verifies the file by reading it back.
 * The metadata and the encryption have keys, so they are never stored with the step. Only a command's plan has this
 * step, and such a plan is not saved.
 *
 * @param address the address of the manager's node
 * @param file the absolute path of the backup on this machine
 */
public record DownloadRaft(
        Address address,
        String file,
        @JsonIgnore BackupMetadata metadata,
        @JsonIgnore StateEncryption encryption) implements ClusterStep.OnHost, Step.Harmless {
    @Override
    public String title() {
        return "Download the archive from " + address.label() + ", and save it as "
                + Path.of(file).getFileName();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String path = RaftCommands.backupArchivePath(HostEngines.dataRoot(context, address));
        byte[] archive = context.connectReadOnly(host())
                .download(path)
                .orElseThrow(() -> new RemoteException(
                        address.label() + ": the backup archive no longer exists", /* retryable= */ false));
        BackupFile backup = new BackupFile(metadata.withArchive(archive), archive);
        backup.validate("The archive created on " + address.label());
        try {
            backup.write(Path.of(file), encryption);
        } catch (UncheckedIOException e) {
            throw new UserError(
                    "The backup was not saved: " + e.getMessage() + ".",
                    NextStep.manual("Make that directory writable, or choose another file with -out."));
        }
        BackupFile.read(Path.of(file), encryption);
        return Entries.NONE;
    }
}
