package io.skep.cli;

import io.skep.drivers.SshKey;
import io.skep.drivers.registry.BundledServices;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.provider.protocol.ProviderLauncher;
import io.skep.plans.remote.RemoteException;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import javax.crypto.KeyAgreement;

/**
 * Runs the most common commands in one JVM. The build starts this class while it creates an ahead-of-time cache, so
 * that the cache contains the classes of those commands.
 *
 * <p>The JVM loads every class in a cache at startup, needed or not. Each command that must respond immediately
 * therefore has its own cache, and all other commands share one. No real host is contacted.
 */
final class AotTrainingRun {
    private static final String SIMULATED_TOPOLOGY = """
            host "manager" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
              firewall {}
            }

            host "worker" {
              count = 1
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
              depends_on = [host.manager]
            }

            host "bare" {
              for_each = toset([for number in range(1) : "n${number}"])
              driver "simulated" {}
            }

            swarm {}
        network "front" {}
        service "web" {
          image    = "web:1"
          env      = { RELEASE = var.release }
          networks = [network.front]
          port { target = 80 }
              update { order = "start-first" }
              mount {
                type   = "bind"
                source = "/var/log"
                target = "/log"
              }
        }
        variable "release" { default = "1" }
        """;

    private static final PrintWriter NULL_WRITER =
            new PrintWriter(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);

    private static final Pattern SSH_CLASS = Pattern.compile(
            "(io/skep/provision/ssh|net/schmizz/(concurrent|sshj/(common|transport|connection/channel/direct|signature|userauth)))/.*\\.class");

    /**
     * The readers of rare key formats, which refer to BouncyCastle. Its jars are signed, so the JVM would verify a signature at
     * every start in order to link one of these classes.
     */
    private static final Pattern RARE_KEY_READER = Pattern.compile("/keyprovider/.*(PEM|PuTTY|PKCS8)");

    private AotTrainingRun() {}

    /**
     * Runs the commands for one cache.
     *
     * @param arguments the cache name ({@code version}, {@code validate} or {@code skep}), skep's home directory, which
     *     contains the examples, and an empty working directory
     */
    public static void main(String[] arguments)
            throws IOException, InterruptedException, GeneralSecurityException, ClassNotFoundException {
        Path home = Path.of(arguments[1]);
        Path workDirectory = Path.of(arguments[2]);
        List<List<String>> commands = switch (arguments[0]) {
            case "version" -> List.of(List.of("version"));
            case "validate" -> validateCommands(home);
            default -> allCommands(home, workDirectory);
        };
        commands.forEach(command -> Main.run(command, NULL_WRITER, NULL_WRITER));
        if (arguments[0].equals("skep")) {
            callProvider(workDirectory);
            useSsh(Files.createDirectory(workDirectory.resolve("ssh")));
        }
        System.exit(0); // Exit explicitly, as Main does.
    }

    /**
     * Makes a gRPC call that a socket accepts and never answers. Classes of another loader stay in the cache until they are needed,
     * and are then neither parsed nor verified.
     */
    private static void callProvider(Path directory) throws IOException, InterruptedException {
        Path socket = directory.resolve("s");
        Path program = Files.writeString(
                directory.resolve("provider"), "#!/bin/sh\necho '1|5|unix|" + socket + "|grpc'\nexec sleep 60\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        try (ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket))) {
            // An empty SETTINGS frame completes the handshake of HTTP/2.
            var _ = FanOut.start(() -> {
                try {
                    return server.accept().write(ByteBuffer.wrap(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0}));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            Duration wait = Duration.ofSeconds(1);
            BundledServices.LIBRARIES
                    .load("providers", ProviderLauncher.class)
                    .open(new ProviderLauncher.Program(
                            "training",
                            "1",
                            program,
                            directory,
                            Map.of(),
                            directory.resolve("schema"),
                            wait,
                            wait,
                            _ -> {},
                            text -> text));
        } catch (RemoteException _) {
            // The call timed out, as intended.
        }
    }

    /** Plans a host whose SSH port hangs up, and loads what a login would have needed next. */
    private static void useSsh(Path directory) throws IOException, GeneralSecurityException, ClassNotFoundException {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            var _ = FanOut.start(() -> {
                try {
                    while (true) {
                        server.accept().close();
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            Files.write(directory.resolve("key"), SshKey.generate("training").privateFile());
            Files.writeString(directory.resolve("topology.hcl"), """
    host "real" {
      driver "generic" {
        address = "%s"
        port    = %d
        key     = "key"
      }
      engine {}
    }
    """.formatted(
                            server.getInetAddress().getHostAddress(), server.getLocalPort()));
            Main.run(List.of("-chdir=" + directory, "plan"), NULL_WRITER, NULL_WRITER);
        }
        KeyPair exchange = KeyPairGenerator.getInstance("X25519").generateKeyPair();
        KeyAgreement agreement = KeyAgreement.getInstance("X25519");
        agreement.init(exchange.getPrivate());
        agreement.doPhase(exchange.getPublic(), true);
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(
                KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate());
        signature.sign();
        for (String jar : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            try (JarFile classes = new JarFile(jar, false)) {
                for (String name : classes.stream()
                        .map(JarEntry::getName)
                        .filter(SSH_CLASS.asMatchPredicate())
                        .filter(RARE_KEY_READER.asPredicate().negate())
                        .toList()) {
                    Class.forName(
                            name.replace(".class", "").replace('/', '.'), false, AotTrainingRun.class.getClassLoader());
                }
            }
        }
    }

    private static List<List<String>> validateCommands(Path home) {
        Path example = home.resolve("examples/docker-full-stack");
        return List.of(
                List.of("-chdir=" + home.resolve("bin/warm-up"), "validate"),
                List.of("-chdir=" + example, "validate"),
                List.of("-chdir=" + example, "validate", "-json"));
    }

    private static List<List<String>> allCommands(Path home, Path workDirectory) throws IOException {
        Files.writeString(workDirectory.resolve("topology.hcl"), SIMULATED_TOPOLOGY);
        List<List<String>> commands = new ArrayList<>(validateCommands(home));
        commands.addAll(List.of(
                List.of("version"),
                List.of("--help"),
                List.of("plan", "--help"),
                List.of("-chdir=" + workDirectory, "validate", "-no-color"),
                List.of("-chdir=" + home.resolve("examples/stack"), "validate", "-no-color"),
                List.of("-chdir=" + workDirectory, "plan"),
                List.of("-chdir=" + workDirectory, "apply", "-auto-approve"),
                List.of("-chdir=" + workDirectory, "plan", "-json"),
                List.of("-chdir=" + workDirectory, "apply", "-auto-approve", "-var=release=2"),
                List.of("-chdir=" + workDirectory, "rollback", "-auto-approve", "web"),
                List.of("-chdir=" + workDirectory, "status"),
                List.of("-chdir=" + workDirectory, "show"),
                List.of("-chdir=" + workDirectory, "destroy", "-auto-approve"),
                List.of("no-such-command")));
        return commands;
    }
}
