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
 * @param remotePath the destination path on the host
 * @param skipCheck a read-only command that succeeds if the host no longer needs the file
 */
public record UploadedFile(String file, String sha256, String remotePath, Command skipCheck) {

    private static final Duration CHECKSUM_TIMEOUT = Duration.ofMinutes(10);

    /**
     * Uploads the file unless the host already has it or no longer needs it. A file with the wrong checksum is never
     * sent.
     */
    public void upload(EngineHost host) throws RemoteException, InterruptedException {
        if (host.connection().query(skipCheck).isSuccess() || isUploaded(host, remotePath, sha256)) {
            return;
        }
        try (LocalFile local = LocalFile.open(host.context().directory(), file)) {
            local.verify();
            String actualSha256 = FileDigest.of(local.path()).sha256();
            if (!actualSha256.equals(sha256)) {
                throw new UserError(host.name() + ": checksum mismatch for " + file + ": its SHA-256 is " + actualSha256
                        + ", expected " + sha256);
            }
            host.context().progress("copying " + local.name());
            host.connection().upload(local.path(), remotePath);
        } catch (IOException e) {
            throw new UserError(
                    host.name() + ": cannot read " + host.context().directory().resolve(file) + ": " + e.getMessage(),
                    e);
        }
    }

    /**
     * Returns whether the host already has the complete file, left by an earlier run that was interrupted before using
     * it.
     */
    public static boolean isUploaded(EngineHost host, String remotePath, String sha256)
            throws RemoteException, InterruptedException {
        Command checksumCommand = Command.readOnly("sha256sum", remotePath).withTimeout(CHECKSUM_TIMEOUT);
        return host.connection().query(checksumCommand).stdout().startsWith(sha256);
    }
}
