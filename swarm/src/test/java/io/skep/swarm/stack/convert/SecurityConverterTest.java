package io.skep.swarm.stack.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.Stacked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the options of a Compose file about security become. */
class SecurityConverterTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "no-new-privileges:true | { no_new_privileges = true }",
                "no-new-privileges | { no_new_privileges = true }",
                "seccomp:unconfined | { seccomp = { mode = \"unconfined\" } }",
                "apparmor=unconfined | { apparmor = \"disabled\" }",
                "label=disable | { selinux = { disable = true } }",
                "label:level:s0:c1 | { selinux = { level = \"s0:c1\" } }",
                "no-new-privileges=false | null",
                "seccomp=builtin | null",
                "apparmor=docker-default | null"
            })
    void an_option_becomes_a_privilege_where_it_is_not_the_usual(String option, String privileges) {
        Stacked stacked = Stacked.service("security_opt: [\"" + option + "\"]");

        assertThat(stacked.web("privileges")).isEqualTo(privileges);
        assertThat(stacked.said())
                .hasSize(privileges.equals("null") ? 0 : 1)
                .allMatch(warning -> warning.contains("docker stack deploy ignores it"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"apparmor=own", "label=filetype:a", "systempaths=unconfined"})
    void what_a_swarm_does_not_know_is_told(String option) {
        Stacked stacked = Stacked.service("security_opt: [\"" + option + "\"]");

        assertThat(stacked.web("privileges")).isEqualTo("null");
        assertThat(stacked.said())
                .containsExactly(
                        "compose.yaml:4:20: Left out in a swarm; \"services.web.security_opt\": A swarm's service has no such setting as \""
                                + option + "\".");
    }

    @Test
    void a_profile_for_seccomp_is_a_file_beside_the_compose_file() {
        Stacked stacked = new Stacked().put("compose", Values.text("deploy/a.yaml"));
        stacked.beside
                .with("deploy/a.yaml", "services: { web: { image: nginx, security_opt: [\"seccomp:own.json\"] } }")
                .with("deploy/own.json", "own");

        assertThat(stacked.web("privileges")).isEqualTo("{ seccomp = { mode = \"custom\", profile = \"own\" } }");
    }

    @Test
    void a_credential_spec_may_be_a_config_of_the_file() {
        Stacked stacked = Stacked.of("""
                services: { web: { image: iis, credential_spec: { config: gmsa } } }
                configs: { gmsa: { content: own } }
                """);

        assertThat(stacked.web("privileges")).isEqualTo("{ credential_spec = { config = \"shop_gmsa\" } }");
        assertThat(stacked.resource("service.shop_web").needs()).contains(Address.of("config", "shop_gmsa"));
    }
}
