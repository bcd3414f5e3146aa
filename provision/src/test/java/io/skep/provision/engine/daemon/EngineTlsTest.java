package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineSpecReader;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.step.ConfigureEngine;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.tls.CertificateAuthority;
import io.skep.provision.tls.CreateAuthority;
import io.skep.provision.tls.Pem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An engine with a certificate: what is written, what is seen of it, and what becomes of a change that fails. */
class EngineTlsTest {

    private static final Address ENGINE = Address.of("engine", "alpha");
    private static final Entries SPEC = spec(Map.of("listen", Values.text("10.0.0.5")));
    private static final Entries AUTHORITY =
            Entries.of(Map.of("key_type", Values.text("ec"), "certificate", Values.text("valid")));

    private final PlayedEngine engine = PlayedEngine.runs("28.5.2");

    @TempDir
    private Path folder;

    private FakeHostContext world = new FakeHostContext(Path.of(""));

    @BeforeEach
    void an_authority() throws Exception {
        world = new FakeHostContext(folder).host("alpha", engine.host);
        new CreateAuthority(CertificateAuthority.ADDRESS, AUTHORITY).run(world);
        engine.host.answers(HostNetwork.reading(2376), 0, "address 10.0.0.5\naddress fd00::5\nlistens\nhanded\n");
    }

    @Test
    void the_files_are_where_docker_machine_had_them_and_the_key_is_for_root_alone() throws Exception {
        configure(SPEC);

        assertThat(engine.host.changes())
                .containsExactly(
                        EngineFiles.KEEP.line(),
                        "write /etc/docker/daemon.json 0644",
                        "write /etc/docker/ca.pem 0444",
                        "write /etc/docker/server-key.pem 0400",
                        "write /etc/docker/server.pem 0444",
                        "write /etc/systemd/system/docker.socket.d/skep.conf 0644",
                        EngineService.VALIDATE.line(),
                        EngineService.REOPEN.line(),
                        ContainerCheck.COMMAND.line(),
                        EngineFiles.FORGET.line());
        assertThat(engine.host.file(EngineFiles.DAEMON)).hasValue("""
                {
                  "tlsverify" : true,
                  "tlscacert" : "/etc/docker/ca.pem",
                  "tlscert" : "/etc/docker/server.pem",
                  "tlskey" : "/etc/docker/server-key.pem"
                }
                """);
        assertThat(engine.host.file(TlsFiles.SOCKET)).hasValue("""
                # Written by skep; changes made here are lost.
                [Socket]
                ListenStream=10.0.0.5:2376
                FreeBind=true
                """);
        assertThat(Pem.certificates(engine.host.file(TlsFiles.CERTIFICATE).orElseThrow())
                        .getFirst()
                        .getSubjectAlternativeNames()
                        .toString())
                .contains("10.0.0.5", "fd00:0:0:0:0:0:0:5", "alpha", "localhost", "127.0.0.1");
        assertThat(engine.host.changes().toString()).doesNotContain("PRIVATE");
    }

    @Test
    void what_is_in_order_is_left_alone() throws Exception {
        configure(SPEC);
        int changes = engine.host.changes().size();

        configure(SPEC);

        assertThat(engine.host.changes()).hasSize(changes);
        assertThat(standing(SPEC)).isEqualTo("valid");
        assertThat(tls(SPEC).get("listen")).isEqualTo(Values.text("10.0.0.5"));
    }

    @Test
    void a_certificate_that_ends_or_lacks_a_name_or_is_of_another_authority_is_seen_and_mended() throws Exception {
        configure(SPEC);
        Entries more = spec(Map.of("listen", Values.text("10.0.0.5"), "sans", Values.texts(List.of("docker.example"))));
        assertThat(standing(more)).isEqualTo("without docker.example");
        configure(more);
        assertThat(standing(more)).isEqualTo("valid");

        engine.host.answers(HostNetwork.reading(2376), 0, "address 10.0.0.9\nlistens\nhanded\n");
        assertThat(standing(more)).isEqualTo("without 10.0.0.9");
        engine.host.answers(HostNetwork.reading(2376), 0, "address 10.0.0.5\nlistens\nhanded\n");

        world.pause(Duration.ofDays(340));
        assertThat(standing(more)).isEqualTo("ends on 2027-01-01");
        world.pause(Duration.ofDays(25));
        assertThat(standing(more)).isEqualTo("expired on 2027-01-01");
        configure(more);
        assertThat(standing(more)).isEqualTo("valid");

        new CreateAuthority(CertificateAuthority.ADDRESS, AUTHORITY.with("rotation", Values.text("1"))).run(world);
        assertThat(standing(more)).isEqualTo("of another authority");
        configure(more);
        assertThat(standing(more)).isEqualTo("valid");
    }

    @Test
    void while_a_former_authority_is_trusted_too_the_certificate_stays_and_only_the_trust_grows() throws Exception {
        configure(SPEC);
        String before = engine.host.file(TlsFiles.CERTIFICATE).orElseThrow();
        int changes = engine.host.changes().size();
        new CreateAuthority(
                        CertificateAuthority.ADDRESS,
                        AUTHORITY.with("rotation", Values.text("1")).with("overlap", Values.text("24h")))
                .run(world);

        assertThat(standing(SPEC)).isEqualTo("trusts other clients");
        configure(SPEC);

        assertThat(engine.host.changes().subList(changes, engine.host.changes().size()))
                .containsExactly(
                        EngineFiles.KEEP.line(),
                        "write /etc/docker/ca.pem 0444",
                        EngineService.VALIDATE.line(),
                        EngineService.RESTART.line(),
                        ContainerCheck.COMMAND.line(),
                        EngineFiles.FORGET.line());
        assertThat(engine.host.file(TlsFiles.CERTIFICATE)).hasValue(before);
        assertThat(standing(SPEC)).isEqualTo("valid");
    }

    @Test
    void what_others_changed_by_hand_is_seen() throws Exception {
        configure(SPEC);
        engine.host.file(EngineFiles.DAEMON, "{\"tlsverify\": false}");
        assertThat(standing(SPEC)).isEqualTo("not asked of clients");
        engine.host.answers(HostNetwork.reading(2376), 0, "address 10.0.0.5\nhanded\n");
        assertThat(tls(SPEC).get("listen")).isEqualTo(Value.NOTHING);
        engine.host.remove(TlsFiles.CERTIFICATE);
        assertThat(standing(SPEC)).isEqualTo("missing");
    }

    @Test
    void a_change_that_was_broken_off_gets_another_key_for_the_one_that_is_there_may_be_of_another_certificate()
            throws Exception {
        configure(SPEC);
        String before = engine.host.file(TlsFiles.CERTIFICATE).orElseThrow();
        engine.host.run(EngineFiles.KEEP);

        configure(SPEC);

        assertThat(engine.host.file(TlsFiles.CERTIFICATE)).isNotEqualTo(Optional.of(before));
        assertThat(engine.host.changes()).last().isEqualTo(EngineFiles.FORGET.line());
    }

    @Test
    void a_port_that_cannot_be_opened_puts_everything_back() {
        engine.host.answers(EngineService.REOPEN, 1, "Failed to listen on sockets: Address already in use");

        assertThatThrownBy(() -> configure(SPEC))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(
                        "alpha: Docker Engine does not work with the new settings",
                        "Address already in use",
                        "The old ones were put back");
        assertThat(engine.host.changes()).contains(EngineFiles.RESTORE.line());
    }

    @Test
    void an_address_of_another_host_is_refused_before_anything_is_touched() {
        assertThatThrownBy(() -> configure(spec(Map.of("listen", Values.text("10.0.0.6")))))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("alpha", "10.0.0.6", "the host has 10.0.0.5, fd00::5");
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void an_engine_whose_unit_opens_its_own_sockets_is_refused() {
        engine.host.answers(HostNetwork.reading(2376), 0, "address 10.0.0.5\n");

        assertThatThrownBy(() -> configure(SPEC))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("does not take its sockets from systemd");
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void what_docker_machine_made_of_the_unit_is_seen_and_taken_away_and_the_socket_is_opened_anew() throws Exception {
        configure(SPEC);
        engine.host.file(TlsFiles.MACHINE, "[Service]\nExecStart=\nExecStart=/usr/bin/dockerd -H tcp://0.0.0.0:2376\n");
        assertThat(tls(SPEC).get("listen")).isEqualTo(Value.NOTHING);
        int changes = engine.host.changes().size();

        configure(SPEC);

        assertThat(engine.host.changes().subList(changes, engine.host.changes().size()))
                .containsExactly(
                        EngineFiles.KEEP.line(),
                        "rm -f /etc/systemd/system/docker.service.d/10-machine.conf",
                        EngineService.VALIDATE.line(),
                        EngineService.REOPEN.line(),
                        ContainerCheck.COMMAND.line(),
                        EngineFiles.FORGET.line());
    }

    @Test
    void without_the_block_all_of_it_is_taken_back_and_what_was_never_ours_stays() throws Exception {
        configure(SPEC);
        new ConfigureEngine(ENGINE, Entries.NONE, SPEC).run(world);

        assertThat(engine.host.changes())
                .contains(
                        "rm -f /etc/docker/ca.pem",
                        "rm -f /etc/docker/server-key.pem",
                        "rm -f /etc/docker/server.pem",
                        "rm -f /etc/systemd/system/docker.socket.d/skep.conf",
                        EngineService.REOPEN.line());
        engine.host.file(TlsFiles.AUTHORITIES, "theirs").file(TlsFiles.MACHINE, "theirs");
        configure(Entries.of(Map.of("log_driver", Values.text("local"))));
        assertThat(engine.host.file(TlsFiles.AUTHORITIES)).hasValue("theirs");
        assertThat(engine.host.changes()).doesNotContain("rm -f " + TlsFiles.MACHINE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--data-root=/opt/docker", "--graph=/opt/docker", "--g /opt/docker"})
    void where_docker_machines_unit_had_the_data_is_not_forgotten_with_it(String root) throws Exception {
        engine.host.file(
                TlsFiles.MACHINE, "[Service]\nExecStart=/usr/bin/dockerd --storage-driver overlay2 " + root + " \n");

        configure(SPEC);

        assertThat(engine.host.changes()).contains("rm -f " + TlsFiles.MACHINE);
        assertThat(EngineFiles.text(engine.host, EngineFiles.DAEMON))
                .containsPattern("\"data-root\" ?: \"/opt/docker\"")
                .containsPattern("\"storage-driver\" ?: \"overlay2\"");
    }

    private void configure(Entries spec) throws Exception {
        new ConfigureEngine(ENGINE, spec, Entries.NONE).run(world);
    }

    private String standing(Entries spec) throws Exception {
        return Values.textOf(tls(spec), "certificate").orElse("nothing seen");
    }

    private Entries tls(Entries spec) throws Exception {
        Observed seen =
                new EngineType().look(world, new RefreshTarget(ENGINE, Optional.of(spec), Optional.of(spec), Entries.NONE));
        return seen instanceof Observed.Present(Entries values, Entries _) ? Values.entriesOf(values, "tls") : Entries.NONE;
    }

    private static Entries spec(Map<String, Value> tls) {
        return EngineSpecReader.of(Entries.of(Map.of("tls", Entries.of(tls))));
    }
}
