package io.skep.provision.setting.kind;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.provision.bundle.LocalFile;
import io.skep.provision.bundle.ResticArchive;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.engine.installer.PackageScript;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Brings the binary of a {@code restic} block to a host. skep unpacks it, because few hosts have bzip2, and keeps it, so that
 * only the first host downloads a URL.
 */
record ResticDelivery(ApplyContext context, Address address, Address target, InstallerFile archive) {

    static final String UPLOAD = "/var/lib/skep/archives/restic";

    private static final ReentrantLock CACHE_LOCK = new ReentrantLock();

    void deliver() throws RemoteException, InterruptedException {
        Connection host = context.connect(target);
        Path binary = context.dataDirectory().resolve("restic").resolve(archive.sha256());
        CACHE_LOCK.lockInterruptibly();
        try {
            if (!Files.isRegularFile(binary)) {
                fetch(host, binary);
            }
        } catch (IOException e) {
            throw new UserError(
                    target.label() + ": cannot use " + archive.location() + ": " + e.getMessage(),
                    e,
                    NextStep.manual("Correct the archive of " + address.block() + "."));
        } finally {
            CACHE_LOCK.unlock();
        }
        context.progress("copying restic");
        host.upload(binary, UPLOAD);
    }

    private void fetch(Connection host, Path binary) throws IOException, RemoteException, InterruptedException {
        if (archive.isUrl()) {
            context.progress("fetching " + archive.location());
            CommandResult result =
                    host.run(PackageScript.of(InstallerFile.REFUSE_FUNCTION + archive.fetchAndVerifyScript(UPLOAD)));
            if (!result.isSuccess()) {
                throw new IOException((result.stdout() + result.stderr())
                        .replaceAll("(?m)^(fetching .*|E: )", "")
                        .strip());
            }
            byte[] content = host.download(UPLOAD).orElse(new byte[0]);
            if (!Sha256.hex(content).equals(archive.sha256())) {
                throw new IOException("it changed on its way from the host");
            }
            unpack(new ByteArrayInputStream(content), binary);
        } else {
            try (LocalFile local = ResticArchive.open(context.directory(), archive.location(), archive.sha256());
                    InputStream in = Files.newInputStream(local.path())) {
                unpack(in, binary);
            }
        }
    }

    private static void unpack(InputStream archive, Path binary) throws IOException {
        InputStream content = ResticArchive.binary(archive);
        Files.createDirectories(binary.resolveSibling(""));
        Path partial = binary.resolveSibling("partial");
        try (OutputStream out = Files.newOutputStream(partial)) {
            content.transferTo(out);
        }
        AtomicFile.moveIntoPlace(partial, binary);
    }
}
