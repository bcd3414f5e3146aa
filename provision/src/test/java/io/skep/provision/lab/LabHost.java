package io.skep.provision.lab;

import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.testing.HostContainer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.testcontainers.containers.Container;

/**
 * A disposable test host: a container that runs systemd and sshd, with the users root and admin (who can use sudo), and
 * a volume for a nested engine's data. Closing it removes the container and its data. Requires a Docker Engine and the
 * image that {@code ./dev full} builds.
 */
public final class LabHost implements AutoCloseable {

    /**
     * Waits for systemd to respond. On hosts with init scripts it waits for sshd, which is among the last services to
     * start.
     */
    private static final String WAIT_FOR_INIT = "for i in $(seq 300); do systemctl show >/dev/null 2>&1 && exit;"
            + " pidof sshd >/dev/null && exit; sleep 0.1; done; systemctl show";

    private static final String CREATE_USERS =
            "mkdir -p -m 700 /root/.ssh; id admin >/dev/null 2>&1 || useradd -m -s /bin/bash admin;"
                    + " mkdir -p -m 700 /home/admin/.ssh; echo 'admin ALL=(ALL) NOPASSWD:ALL' > /etc/sudoers.d/admin;"
                    + " : > /root/.ssh/authorized_keys; : > /home/admin/.ssh/authorized_keys; chown -R admin: /home/admin";

    private final HostContainer container;
    private final Path keyDirectory;

    private LabHost(HostContainer container, Path keyDirectory) {
        this.container = container;
        this.keyDirectory = keyDirectory;
    }

    /**
     * Starts a host and waits until systemd responds. The SSH server may need another second. Key files are created in
     * {@code keyDirectory}.
     */
    public static LabHost start(String name, Path keyDirectory) {
        return start(HostContainer.image(), name, keyDirectory);
    }

    /** Starts a host from a specific image, which may use init scripts instead of systemd. */
    public static LabHost start(String image, String name, Path keyDirectory) {
        HostContainer container = new HostContainer(image, name);
        container.start();
        LabHost host = new LabHost(container, keyDirectory);
        try {
            host.exec(WAIT_FOR_INIT);
            host.exec(CREATE_USERS);
        } catch (IllegalStateException e) {
            host.close();
            throw e;
        }
        return host;
    }

    /** Runs a shell command on the host with {@code docker exec}, bypassing SSH. */
    public String exec(String line) {
        try {
            Container.ExecResult result = container.execInContainer("sh", "-c", line);
            if (result.getExitCode() != 0) {
                throw new IllegalStateException(line + " failed: " + result.getStdout() + result.getStderr());
            }
            return (result.getStdout() + result.getStderr()).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Copies a local file to the host, bypassing SSH. */
    public void copy(Path file, String path) {
        LocalCommands.run(List.of("docker", "cp", file.toString(), container.getContainerId() + ":" + path));
    }

    /** Restarts the host. Its address may change. */
    public void reboot() {
        LocalCommands.run(List.of("docker", "restart", "-t", "60", container.getContainerId()));
        exec(WAIT_FOR_INIT);
    }

    /** Returns the host's IP address. */
    public String address() {
        return container.address();
    }

    /** Returns the public host key of the given type as one line, waiting until the host has generated it. */
    public String hostKey(String type) {
        return exec("for i in $(seq 100); do [ -s /etc/ssh/ssh_host_" + type + "_key.pub ] && break; sleep 0.1; done;"
                + " cut -d' ' -f1,2 /etc/ssh/ssh_host_" + type + "_key.pub");
    }

    /** Generates a key with the given ssh-keygen options and authorizes it for root and admin. */
    public Path newAuthorizedKey(String name, String... options) throws IOException {
        Path key = newKey(name, options);
        String line = Files.readString(Path.of(key + ".pub")).strip();
        exec("echo '" + line + "' | tee -a /root/.ssh/authorized_keys >> /home/admin/.ssh/authorized_keys");
        return key;
    }

    /** Generates a key without authorizing it. */
    public Path newKey(String name, String... options) {
        Path key = keyDirectory.resolve(name);
        List<String> args = new ArrayList<>(List.of("ssh-keygen", "-q", "-C", name, "-f", key.toString()));
        args.addAll(List.of(options));
        if (!args.contains("-N")) {
            args.addAll(List.of("-N", ""));
        }
        LocalCommands.run(args);
        return key;
    }

    /** Returns an SSH endpoint for the user and key, with the host key pinned. */
    public Endpoint endpoint(String user, Path key) {
        HostTrust trust = new HostTrust.PublicKey(hostKey("ed25519"));
        return new Endpoint(address(), 22, user, Optional.of(key), trust);
    }

    @Override
    public void close() {
        container.close();
    }
}
