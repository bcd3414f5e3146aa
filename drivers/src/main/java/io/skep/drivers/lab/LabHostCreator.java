package io.skep.drivers.lab;

import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.plans.remote.RemoteException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Creates one lab host: ensures the image and the network, creates the container, copies its keys in and starts it. The
 * run may be killed after any of these actions.
 */
record LabHostCreator(
        DockerCli docker,
        DockerEndpoint engine,
        HostImage images,
        CapabilityDetector capabilities,
        SharedLabResources sharedResources) {

    /** Creates and starts the host's container, and returns its ID. */
    String create(Site site, HostTag tag, LabSettings settings) throws RemoteException, InterruptedException {
        String image = images.ensure(settings, site);
        List<String> granted = capabilities.grantedBy(engine, image);
        SshKey hostKey = SshKey.make(tag.name());
        String id = sharedResources.addHost(tag, settings.subnet(), (network, publicKey) -> {
            String containerId = docker.runChecked(LabCommands.create(new LabCommands.ContainerSpec(
                    tag,
                    settings,
                    LabContainers.nameFor(tag),
                    network,
                    image,
                    hostKey.publicLine(),
                    granted,
                    !engine.isLocal())));
            docker.runChecked(LabCommands.extractTar(containerId, keysArchive(hostKey, publicKey)));
            return containerId;
        });
        docker.runChecked(LabCommands.start(id));
        return id;
    }

    /** Authorizes a public key to log in to an existing container. */
    static void authorize(DockerCli docker, String id, String publicKey) throws RemoteException, InterruptedException {
        docker.runChecked(LabCommands.extractTar(
                id, addAuthorizedKey(new TarArchive(), publicKey).toBytes()));
    }

    private static byte[] keysArchive(SshKey hostKey, String publicKey) {
        String line = hostKey.publicLine() + "\n";
        return addAuthorizedKey(new TarArchive(), publicKey)
                .addFile("etc/ssh/ssh_host_ed25519_key", 0600, hostKey.privateFile())
                .addFile("etc/ssh/ssh_host_ed25519_key.pub", 0644, line.getBytes(StandardCharsets.US_ASCII))
                .toBytes();
    }

    private static TarArchive addAuthorizedKey(TarArchive tar, String publicKey) {
        return tar.addDirectory("root/.ssh", 0700)
                .addFile("root/.ssh/authorized_keys", 0600, (publicKey + "\n").getBytes(StandardCharsets.US_ASCII));
    }
}
