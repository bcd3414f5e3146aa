package io.skep.provision.engine.installer;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.bundle.FileDigest;
import io.skep.provision.bundle.LocalFile;
import io.skep.provision.engine.daemon.EngineHost;
import java.io.IOException;
import java.time.Duration;

/**
 * A local file that must be uploaded to the host for an installer.
 *
 * @param file the local path, absolute or relative to the topology's directory
 * @param sha256 the expected checksum
 * @param there the destination path on the host
 * @param known a read-only command that succeeds if the host no longer needs the file
 */
public record UploadedFile(String file, String sha256, String there, Command known) {

    private static final Duration LIMIT = Duration.ofMinutes(10);

    /**
     * Uploads the file unless the host already has it or no longer needs it. A file with the wrong checksum is never
     * sent.
     */
    public void bring(EngineHost host) throws RemoteException, InterruptedException {
        if (host.connection().look(known).ok() || arrived(host, there, sha256)) {
            return;
        }
        try (LocalFile local = LocalFile.open(host.world().folder(), file)) {
            local.check();
            String found = FileDigest.of(local.path()).sha256();
            if (!found.equals(sha256)) {
                throw new UserError(host.name() + ": checksum mismatch for " + file + ": its SHA-256 is " + found + ", expected " + sha256);
            }
            host.world().say("copying " + local.name());
            host.connection().upload(local.path(), there);
        } catch (IOException failed) {
            throw new UserError(
                    host.name() + ": cannot read " + host.world().folder().resolve(file) + ": " + failed.getMessage(),
                    failed);
        }
    }

    /**
     * Returns whether the host already has the complete file, left by an earlier run that was interrupted before using
     * it.
     */
    public static boolean arrived(EngineHost host, String there, String sha256) throws RemoteException, InterruptedException {
        Command sum = Command.reading("sha256sum", there).within(LIMIT);
        return host.connection().look(sum).out().startsWith(sha256);
    }
}
