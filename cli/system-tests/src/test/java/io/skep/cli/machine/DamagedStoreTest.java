package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.machine.MachineCliFixture.Result;
import io.skep.provision.tls.StandaloneAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how commands handle missing, unreadable or expired contents of the store. */
class DamagedStoreTest {
    @TempDir
    private Path store;

    private MachineCliFixture cli;

    @BeforeEach
    void create_machine() {
        cli = new MachineCliFixture(store);
        cli.run("create", "-d", "none", "--url", "tcp://127.0.0.1:1", "m1");
    }

    private void setDriver(String driver) throws IOException {
        Path file = store.resolve("machines/m1/config.json");
        Files.writeString(file, Files.readString(file).replace("\"none\"", "\"" + driver + "\""));
    }

    @Test
    void a_machine_with_a_missing_plugin_does_not_hide_the_others() throws IOException {
        setDriver("gone");
        cli.run("create", "-d", "none", "--url", "tcp://127.0.0.1:2", "m2");

        assertThat(cli.run("ls", "-q", "--filter", "state=running").out()).isEqualTo("m2\n");
        assertThat(cli.run("ls", "-q", "--filter", "state=error").out()).isEqualTo("m1\n");
        Result addresses = cli.run("ip", "m1", "m2");
        assertThat(addresses.exitCode()).isEqualTo(1);
        assertThat(addresses.out()).isEqualTo("127.0.0.1:2\n");
        assertThat(addresses.err()).contains("Driver \"gone\" not found");
    }

    @Test
    void names_the_file_that_cannot_be_read() throws IOException {
        setDriver("generic");
        Files.createDirectory(store.resolve("machines/m1/known_hosts"));

        Result result = cli.run("provision", "m1");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("cannot read " + store + "/machines/m1/known_hosts");
    }

    @Test
    void reports_a_url_without_a_port_as_a_connection_error() {
        cli.run("create", "-d", "none", "--url", "unix:///var/run/docker.sock", "here");

        Result result = cli.run("env", "here");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("Error checking TLS connection: ", "missing port in address");
    }

    @Test
    void replaces_the_ca_only_after_it_has_expired() throws IOException {
        Path file = store.resolve("certs/ca.pem");
        String before = Files.readString(file);
        cli.run("regenerate-certs", "-f", "--client-certs", "m1");
        assertThat(Files.readString(file)).isEqualTo(before);

        Instant issuedAt = Instant.now().minus(Duration.ofDays(9));
        StandaloneAuthority expired = StandaloneAuthority.create("somebody", Duration.ofDays(1), issuedAt);
        Files.writeString(file, expired.certificate());
        Files.writeString(store.resolve("certs/ca-key.pem"), expired.key());
        assertThat(cli.run("create", "-d", "none", "--url", "u", "m2").err())
                .contains("expired on", "regenerate-certs --client-certs");

        cli.run("regenerate-certs", "-f", "--client-certs", "m1");
        assertThat(Files.readString(file)).isNotEqualTo(expired.certificate());
        assertThat(cli.run("create", "-d", "none", "--url", "u", "m2").exitCode())
                .isZero();
    }
}
