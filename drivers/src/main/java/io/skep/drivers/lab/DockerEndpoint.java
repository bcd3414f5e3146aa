package io.skep.drivers.lab;

import io.skep.plans.remote.RemoteException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The endpoint of the engine that the docker CLI uses, as reported by {@code docker context inspect}.
 *
 * @param url for example {@code unix:///var/run/docker.sock}, {@code ssh://root@farm} or {@code tcp://10.0.0.5:2376}
 */
record DockerEndpoint(String url) {

    private static final String UNIX = "unix://";

    static DockerEndpoint of(DockerCli docker) throws RemoteException, InterruptedException {
        return new DockerEndpoint(docker.runChecked(LabCommands.engineEndpoint()));
    }

    /**
     * Returns whether the engine runs directly on this Linux machine, so that its containers' addresses are reachable.
     */
    boolean isLocal() {
        return url.startsWith(UNIX)
                && System.getProperty("os.name").equals("Linux")
                && !url.contains(".docker/desktop");
    }

    /** Returns the host at which this machine reaches the containers' published ports. */
    String host() {
        String host = url.startsWith(UNIX) ? null : URI.create(url).getHost();
        return host == null ? "127.0.0.1" : host;
    }

    /**
     * Returns whether the engine is local and is stopped or not installed. Call this only after a request to it has
     * failed.
     */
    boolean isStopped() {
        return isLocal() && isMissingOrWritable(Path.of(url.substring(UNIX.length())));
    }

    // A writable socket that does not respond has no engine behind it. A socket that is not writable is a permission
    // problem instead.
    private static boolean isMissingOrWritable(Path socket) {
        return !Files.exists(socket) || Files.isWritable(socket);
    }
}
