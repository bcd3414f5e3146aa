package io.skep.swarm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.swarm.cluster.SwarmBlock.SwarmValidator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SwarmValidatorTest {

    private static final String CA_CERTIFICATE = """
            -----BEGIN CERTIFICATE-----
            MIIBfjCCASOgAwIBAgIUTqsbuhNTlEufaz5t5hQAH7N06iswCgYIKoZIzj0EAwIw
            EzERMA8GA1UEAwwIc3dhcm0tY2EwIBcNMjYxMTIxMjIzMjA5WhgPMjEyNjEwMjgy
            MjMyMDlaMBMxETAPBgNVBAMMCHN3YXJtLWNhMFkwEwYHKoZIzj0CAQYIKoZIzj0D
            AQcDQgAEL/QdR/fkEQVv/eqwiELSgWJ2luJ/oh8jFBvbZbJe0tpui0gwneUd6blw
            wZf1AxjIcQf0QIEG6n6QwC79RBPsOqNTMFEwHQYDVR0OBBYEFAU7+7FYemmdiGsH
            XwmEQNJ4qAMzMB8GA1UdIwQYMBaAFAU7+7FYemmdiGsHXwmEQNJ4qAMzMA8GA1Ud
            EwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSQAwRgIhAKLbCGSmL9gwGMahcBPfmkmx
            XpIlfGD6/8z48Ez3tQrtAiEA9KC2qitjL+GWSk5smq8+hCZOC2hgVCElVTrZDJ+I
            qIw=
            -----END CERTIFICATE-----
            """;

    private static final String LEAF_CERTIFICATE = """
            -----BEGIN CERTIFICATE-----
            MIIBcTCCARigAwIBAgIUBcRmo3+D1m7WWbhLQvfQd+CvWl4wCgYIKoZIzj0EAwIw
            DzENMAsGA1UEAwwEbGVhZjAgFw0yNjExMjEyMjMyMDlaGA8yMTI2MTAyODIyMzIw
            OVowDzENMAsGA1UEAwwEbGVhZjBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABJlB
            A8oAmtveVEkQ3tA9HlpyDBRn7X4QHPC9wbuQuMU6yl+KIGjgpFf7hmVLiDKlQP4i
            chkr4dpOBOGu7xOwTT+jUDBOMB0GA1UdDgQWBBTOtnnBC3+uiMSr7TL2yylv1rjf
            EjAfBgNVHSMEGDAWgBTOtnnBC3+uiMSr7TL2yylv1rjfEjAMBgNVHRMBAf8EAjAA
            MAoGCCqGSM49BAMCA0cAMEQCIBBDrZ+PrDhsfAuyqat0bw6Rp68drgdt56sb60aN
            WeLTAiBUunHLq/9QSYVFAdIGCn51eGssB4gcObKOimVh+qyz8A==
            -----END CERTIFICATE-----
            """;

    private static final Value KEY = new Value.Secret(Values.text("key"), new Value.Source("var.key", Entries.NONE));

    @Test
    void accepts_settings_that_the_engine_accepts() {
        Entries body = number("data_path_port", 7777)
                .with("cert_expiry", Values.text("1h"))
                .with("subnet_size", Values.number(26))
                .with("default_addr_pool", Values.texts(List.of("10.20.0.0/16", "10.21.0.0/16")))
                .with("heartbeat_tick", Values.number(2))
                .with("election_tick", Values.number(3))
                .with("autolock", Values.bool(true))
                .with("rotate", Values.textEntries(Map.of("unlock_key", "1")))
                .with(
                        "ca",
                        Values.textEntries(Map.of("certificate", CA_CERTIFICATE))
                                .with("key", KEY));
        assertThat(validate(body)).isEmpty();
    }

    @Test
    void cert_expiry_must_be_at_least_one_hour() {
        assertThat(validate(Entries.NONE.with("cert_expiry", Values.text("59m"))))
                .containsExactly("cert_expiry: cert_expiry must be at least 1h.");
    }

    @Test
    void ports_sizes_and_counts_have_limits() {
        assertThat(validate(number("data_path_port", 80)))
                .containsExactly("data_path_port: data_path_port must be between 1024 and 49151, but it is 80.");
        assertThat(validate(number("subnet_size", 30)))
                .singleElement()
                .asString()
                .contains("between 1 and 29");
        assertThat(validate(number("snapshot_interval", 0)))
                .singleElement()
                .asString()
                .contains("at least 1");
        assertThat(validate(number("max_snapshots", -1))).hasSize(1);
        assertThat(validate(number("log_entries_for_slow_followers", 0))).hasSize(1);
    }

    @Test
    void election_tick_must_exceed_heartbeat_tick() {
        assertThat(validate(number("election_tick", 1)))
                .singleElement()
                .asString()
                .contains("election_tick (1) must be greater than heartbeat_tick (1)");
        assertThat(validate(number("heartbeat_tick", 10)))
                .singleElement()
                .asString()
                .contains("election_tick (10)");
    }

    @Test
    void pools_must_be_disjoint_subnets_that_fit_the_subnet_size() {
        assertThat(validate(pools("10.20.0.0"))).singleElement().asString().contains("not an IPv4 subnet");
        assertThat(validate(pools("10.20.0.0/33"))).hasSize(1);
        assertThat(validate(pools("10.300.0.0/16"))).hasSize(1);
        assertThat(validate(pools("10.0.0.0/8", "10.20.0.0/16")))
                .singleElement()
                .asString()
                .contains("\"10.20.0.0/16\" in default_addr_pool overlaps");
        assertThat(validate(pools("10.20.0.0/25")))
                .singleElement()
                .asString()
                .contains("size 24 do not fit into 10.20.0.0/25. subnet_size must be between 25 and 29");
    }

    @Test
    void the_key_of_a_root_certificate_must_be_sensitive() {
        Entries body =
                Entries.NONE.with("ca", Values.textEntries(Map.of("certificate", CA_CERTIFICATE, "key", "in clear")));
        assertThat(validate(body))
                .singleElement()
                .asString()
                .startsWith("ca.key: ")
                .contains("sensitive(file(")
                .doesNotContain("in clear");
    }

    @Test
    void a_root_certificate_must_be_a_single_ca_certificate_with_a_signer() {
        Entries leaf =
                Values.textEntries(Map.of("certificate", LEAF_CERTIFICATE)).with("key", KEY);
        Entries invalid = Values.textEntries(Map.of("certificate", "none")).with("key", KEY);
        Entries two = Values.textEntries(Map.of("certificate", CA_CERTIFICATE + CA_CERTIFICATE))
                .with("key", KEY);
        Entries keyless = Values.textEntries(Map.of("certificate", CA_CERTIFICATE));
        assertThat(validate(Entries.NONE.with("ca", leaf)))
                .singleElement()
                .asString()
                .contains("CA:TRUE");
        assertThat(validate(Entries.NONE.with("ca", invalid)))
                .singleElement()
                .asString()
                .contains("ca.certificate ");
        assertThat(validate(Entries.NONE.with("ca", two)))
                .singleElement()
                .asString()
                .contains("it contains 2");
        assertThat(validate(Entries.NONE.with("ca", keyless)))
                .singleElement()
                .asString()
                .contains("ca has no key");
    }

    @Test
    void an_external_ca_must_use_https() {
        Value externalCa = new Items(List.of(Values.textEntries(Map.of("url", "http://ca.example.org"))));
        assertThat(validate(Entries.NONE.with("external_ca", externalCa)))
                .singleElement()
                .asString()
                .contains("must start with https://");
    }

    @Test
    void rejects_rotations_that_cannot_be_performed() {
        Entries customCa =
                Values.textEntries(Map.of("certificate", CA_CERTIFICATE)).with("key", KEY);
        assertThat(validate(rotate("ca").with("ca", customCa)))
                .singleElement()
                .asString()
                .contains("Change the ca block instead");
        assertThat(validate(rotate("unlock_key"))).singleElement().asString().contains("requires autolock = true");
    }

    private static Entries rotate(String name) {
        return Entries.NONE.with("rotate", Values.textEntries(Map.of(name, "1")));
    }

    private static Entries number(String name, long number) {
        return Entries.NONE.with(name, Values.number(number));
    }

    private static Entries pools(String... pools) {
        return Entries.NONE.with("default_addr_pool", Values.texts(List.of(pools)));
    }

    private static List<String> validate(Entries body) {
        List<String> errors = new ArrayList<>();
        new SwarmValidator(body, (path, message) -> errors.add(path + ": " + message)).validate();
        return errors;
    }
}
