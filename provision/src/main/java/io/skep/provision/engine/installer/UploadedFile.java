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
 * A file of this machine that an installer needs on the host.
 *
 * @param file relative to the topology's folder, or absolute
 * @param sha256 it must have
 * @param there where it belongs on the host
 * @param known reads whether the host has no need of it any more: succeeds if so
 */
public record UploadedFile(String file, String sha256, String there, Command known) {

    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** Copies it, unless the host has no need of it or has it already. Nothing is sent that is not what was asked for. */
    public void bring(EngineHost host) throws RemoteException, InterruptedException {
        if (host.connection().look(known).ok() || arrived(host, there, sha256)) {
            return;
        }
        try (LocalFile local = LocalFile.open(host.world().folder(), file)) {
            local.check();
            String found = FileDigest.of(local.path()).sha256();
            if (!found.equals(sha256)) {
                throw new UserError(host.name() + ": " + file + " is not the file that is asked for: its SHA-256 is "
                        + found + ", not " + sha256);
            }
            host.world().say("copying " + local.name());
            host.connection().upload(local.path(), there);
        } catch (IOException failed) {
            throw new UserError(
                    host.name() + ": cannot read " + host.world().folder().resolve(file) + ": " + failed.getMessage(),
                    failed);
        }
    }

    /** Whether a file was brought whole by an earlier run, which was broken off before it was used. */
    public static boolean arrived(EngineHost host, String there, String sha256) throws RemoteException, InterruptedException {
        Command sum = Command.reading("sha256sum", there).within(LIMIT);
        return host.connection().look(sum).out().startsWith(sha256);
    }
}
