package io.skep.cli.scenarios.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.provision.warning.SettingWarnings;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the life cycle of the rules for the swarm's ports. {@code SwarmPortsTest} tests what they do on real hosts. */
class SwarmFirewallTest extends FleetFixture {

    private static final String RULES = "/etc/skep/swarm-firewall/rules";
    private static final String MEMBERS = "/etc/skep/swarm-firewall/members";
    private static final String TRY = "swarm-firewall/control try";
    private static final String OPT_OUT = "restrict_ports = false";
    private static final String SERVICE = "service \"web\" { image = \"nginx:1.27\" }\n";

    private volatile String failing = "nothing fails";
    private volatile Runnable onTrial = () -> {};

    @Override
    public Fate fate() {
        return new Fate() {
            @Override
            public void before(String host, String operation) throws RemoteException {
                if (operation.contains(failing)) {
                    throw new RemoteException(host + ": no packet filter", false);
                } else if (operation.contains(TRY)) {
                    onTrial.run();
                }
            }

            @Override
            public void after(String host, String operation) {}
        };
    }

    private static String manager(String more) {
        return """
                host "m1" {
                  driver "simulated" {}
                  engine {}
                  swarm {
                    role           = "manager"
                    advertise_addr = "203.0.113.1"
                  }
                  %s
                }
                """.formatted(more);
    }

    private static String worker(String name) {
        return "host \"" + name + "\" {\n driver \"simulated\" {}\n engine {}\n swarm { role = \"worker\" }\n}\n";
    }

    private void declare(String swarm, String rest) throws IOException {
        write("main.hcl", manager("") + "swarm {\n" + swarm + "\n}\n" + rest);
    }

    private String members() {
        return world.file("m1", MEMBERS).orElseThrow();
    }

    private String member(String host) {
        return "member " + world.engine(host).address() + "\n";
    }

    /** Leaves w1 in a swarm without rules, as a node that the topology does not declare. */
    private void startWithNodeJoinedByHand() throws IOException {
        declare(OPT_OUT, worker("w1"));
        apply();
        declare(OPT_OUT, "removed {\n from = host.w1\n lifecycle { destroy = false }\n}\n");
        apply();
        declare("", "");
    }

    @Test
    void a_public_node_has_the_rules_before_the_swarm_listens_and_a_private_one_has_none() throws IOException {
        declare("data_path_port = 7789", worker("w1"));

        assertThat(succeed("plan")).doesNotContain("firewall");
        assertThat(apply()).containsSubsequence("Restrict the swarm ports on m1", "Initialize");

        assertThat(world.file("m1", RULES).orElseThrow())
                .contains("port tcp 2377\n", "port tcp 7946\n", "port udp 7946\n", "port udp 7789\n");
        assertThat(members()).contains(member("w1"), "member 203.0.113.1\n");
        assertThat(world.paths("w1", "/etc/skep/swarm-firewall")).isEmpty();
        assertNoChanges();
        succeed("destroy", "-auto-approve");
    }

    @Test
    void the_members_follow_joins_replacements_and_departures() throws IOException {
        declare("", worker("w1"));
        apply();
        String departed = member("w1");

        declare("", worker("w2"));
        assertThat(apply()).containsSubsequence("Open the swarm ports to w2", "Join w2");
        assertThat(members()).contains(member("w2")).doesNotContain(departed);
        assertNoChanges();

        apply("-replace=host.w2");
        assertThat(members()).contains(member("w2"));
        assertNoChanges();
    }

    @Test
    void a_running_swarm_gets_the_rules_with_its_nodes_that_joined_by_hand() throws IOException {
        startWithNodeJoinedByHand();
        assertThat(statusText()).contains("ports on m1 may be open");

        assertThat(apply()).contains("Restrict the swarm ports on m1").doesNotContain("Restart", "Drain");

        assertThat(members()).contains(member("w1"));
        assertThat(statusText()).doesNotContain("may be open");
        assertNoChanges();
    }

    @Test
    void a_firewall_block_admits_a_node_that_joined_by_hand() throws IOException {
        startWithNodeJoinedByHand();
        write("main.hcl", manager("firewall {}"));

        apply();

        assertThat(world.file("m1", "/etc/skep/firewall/members.nft").orElseThrow())
                .contains(" " + world.engine("w1").address() + " ");
        assertNoChanges();
    }

    @Test
    void the_rules_are_undone_if_a_node_loses_contact_and_not_tried_again_unchanged() throws IOException {
        startWithNodeJoinedByHand();
        onTrial = () -> world.engine("w1").silence();

        String output = unwrappedOutput(0, "apply", "-auto-approve");

        ExpectedWarnings.assertRaised(SettingWarnings.SWARM_PORTS_OPEN, output);
        assertThat(output).contains("lost contact with w1");
        assertThat(world.paths("m1", "/etc/skep/swarm-firewall")).isEmpty();
        onTrial = () -> {};
        world.engine("w1").wake();
        assertNoChanges();
        assertThat(statusText()).contains("ports on m1 may be open", "-replace='swarm_firewall.*'");

        declare("admit = [\"198.51.100.7\"]", "");
        apply("-replace=swarm_firewall.*");
        assertThat(members()).contains("member 198.51.100.7\n");
        assertThat(statusText()).doesNotContain("may be open");
        assertNoChanges();
    }

    @Test
    void a_running_host_that_cannot_take_the_rules_blocks_no_release() throws IOException {
        declare(OPT_OUT, "");
        apply();
        declare("", SERVICE);
        failing = TRY;

        apply();

        assertThat(swarm().objects("services")).hasSize(1);
        assertThat(statusText()).contains("no packet filter", OPT_OUT);
        failing = "nothing fails";
        apply();
        assertThat(world.file("m1", RULES)).isPresent();
        assertNoChanges();
    }

    @Test
    void a_new_host_that_cannot_take_the_rules_starts_no_swarm() throws IOException {
        declare("", "");
        failing = TRY;

        assertThat(unwrappedOutput(ExitCode.PARTIAL.number(), "apply", "-auto-approve"))
                .contains(OPT_OUT);

        assertThat(world.swarms()).isEmpty();
        declare(OPT_OUT, "");
        apply();
        assertNoChanges();
    }

    @Test
    void a_silent_node_blocks_no_release_and_stays_a_member() throws IOException {
        String publicWorker = worker("w1")
                .replace("{ role = \"worker\" }", "{\nrole = \"worker\"\nadvertise_addr = \"203.0.113.2\"\n}");
        declare(OPT_OUT, publicWorker);
        apply();
        world.cut("w1", Duration.ofDays(1));
        declare("", publicWorker + SERVICE);

        assertThat(apply()).doesNotContain("eferred");

        assertThat(members()).contains(member("w1"));
        world.bringBack("w1");
        apply();
        assertThat(world.file("w1", RULES)).isPresent();
        assertNoChanges();
    }

    @Test
    void admit_opens_the_ports_to_an_address_until_it_is_removed() throws IOException {
        declare("admit = [\"2001:db8::7\"]", "");
        apply();
        assertThat(members()).contains("member 2001:db8::7\n");

        declare("", "");
        apply();
        assertThat(members()).doesNotContain("2001:db8::7");

        declare("admit = [\"example.org\"]", "");
        assertThat(unwrappedOutput(1, "validate")).contains("is not an IP address");
    }

    @Test
    void a_firewall_block_takes_over_and_hands_back_without_a_gap() throws IOException {
        declare("", "");
        apply();

        write("main.hcl", manager("firewall {}"));
        assertThat(apply()).containsSubsequence("Configure the firewall on m1", "Remove the firewall from m1");
        assertThat(world.file("m1", RULES)).isEmpty();

        declare("", "");
        assertThat(apply()).containsSubsequence("Restrict the swarm ports on m1", "Remove the firewall from m1");

        declare(OPT_OUT, "");
        apply();
        assertThat(world.paths("m1", "/etc/skep/swarm-firewall")).isEmpty();
        assertNoChanges();
    }

    private String apply(String... options) {
        return succeed(Stream.concat(Stream.of("apply", "-auto-approve"), Stream.of(options))
                .toArray(String[]::new));
    }

    private String statusText() {
        return skep.run("status").out().replaceAll("\\s+", " ");
    }
}
