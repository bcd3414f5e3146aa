package io.skep.cli.compatibility;

import io.skep.cli.Main;
import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.terminal.Terminal;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import io.skep.provision.tls.StandaloneAuthority;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Writes the fixture {@code machine} for {@link RecordRelease}: a machine store in {@code store}, and the certificates
 * of the mock engine in {@code engine}.
 */
final class MachineStoreFixture {
    /** TLS handshakes use the real clock, so these certificates outlast skep's default of three years. */
    private static final Duration VALIDITY = Duration.ofDays(36_500);

    private static final Instant ISSUED = Instant.parse("2020-01-01T00:00:00Z");

    private MachineStoreFixture() {}

    static void write(Path directory) throws IOException, GeneralSecurityException {
        Project project = new Project(directory);
        writeCertificates(project);
        project.setEnv("MACHINE_STORAGE_PATH", project.file("store").toString());
        try (TlsEngineServer engine = new TlsEngineServer(project.file("engine"))) {
            project.run("machine", "create", "--driver=none", "--url=" + engine.url(), "external");
            createGeneric(project, engine.port());
        }
    }

    private static void writeCertificates(Project project) throws IOException {
        StandaloneAuthority authority = StandaloneAuthority.create("fixture", VALIDITY, ISSUED);
        StandaloneAuthority.CertificateAndKey client = authority.issueClient("fixture", VALIDITY, ISSUED);
        StandaloneAuthority.CertificateAndKey server = authority.issueServer("127.0.0.1", VALIDITY, ISSUED);
        project.write("store/certs/ca.pem", authority.certificate());
        project.write("store/certs/ca-key.pem", authority.key());
        project.write("store/certs/cert.pem", client.certificate());
        project.write("store/certs/key.pem", client.key());
        project.write("engine/ca.pem", authority.certificate());
        project.write("engine/server.pem", server.certificate());
        project.write("engine/server-key.pem", server.key());
    }

    /** Provisions the machine {@code web} on a simulated host. The mock engine stands in for both of its ports. */
    private static void createGeneric(Project project, int port) {
        Path machine = project.file("store/machines/web");
        StringWriter output = new StringWriter() {
            // create flushes its output before it scans for the host key, which a simulated host does not have.
            @Override
            public void flush() {
                if (Files.isDirectory(machine) && !Files.exists(machine.resolve("known_hosts"))) {
                    writeKnownHosts(machine);
                }
            }
        };
        PrintWriter writer = new PrintWriter(output);
        FakePace clock = new FakePace();
        try (SimulatedWorld world = SimulatedWorld.inMemory(machine.resolve("skep/.skep"), clock, Fate.NONE)) {
            CommandContext commandContext = new CommandContext(
                    InputStream.nullInputStream(),
                    writer,
                    writer,
                    Map.of(
                            "MACHINE_STORAGE_PATH", project.file("store").toString(),
                            "HOME", project.directory().toString()),
                    _ -> Terminal.NONE,
                    clock,
                    () -> Components.real().simulateAllHosts(world));
            List<String> command = List.of(
                    "machine",
                    "create",
                    "--driver=generic",
                    "--generic-ip-address=127.0.0.1",
                    "--generic-ssh-user=deploy",
                    "--generic-ssh-port=" + port,
                    "--generic-engine-port=" + port,
                    "--engine-label=tier=web",
                    "--engine-storage-driver=overlay2",
                    "web");
            if (Main.run(command, commandContext) != 0) {
                throw new IllegalStateException(output.toString());
            }
        }
    }

    private static void writeKnownHosts(Path machine) {
        try {
            Files.writeString(machine.resolve("known_hosts"), "127.0.0.1 ssh-ed25519 AAAA\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
