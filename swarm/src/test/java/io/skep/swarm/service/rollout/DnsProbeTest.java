package io.skep.swarm.service.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.service.ServiceType;
import io.skep.swarm.service.spec.ServiceDocument;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DnsProbeTest {

    private static final String ONE_ADDRESS = " 12 67 81 80 00 01 00 01 00 00 00 00 03 77 65 62\n 00 00 01 00 01\n";
    private static final String UNKNOWN = " 12 67 81 83 00 01 00 00 00 00 00 00 03 77 65 62\n 00 00 01 00 01\n";
    private static final String FAILED = " 12 67 81 82 00 01 00 00 00 00 00 00 03 77 65 62\n 00 00 01 00 01\n";

    @Test
    void queries_with_one_read_only_command_in_the_task_network_namespace() {
        assertThat(DnsProbe.command(4711, "web.shop").mutates()).isFalse();
        assertThat(DnsProbe.command(4711, "web.shop"))
                .hasToString(
                        "timeout 3 nsenter --net=/proc/4711/ns/net bash -c 'exec 3<>/dev/udp/127.0.0.11/53 && printf '\\''"
                                + "\\x12\\x67\\x01\\x00\\x00\\x01\\x00\\x00\\x00\\x00\\x00\\x00\\x03web\\x04shop\\x00\\x00\\x01\\x00\\x01"
                                + "'\\'' | dd bs=512 iflag=fullblock status=none >&3"
                                + " && dd bs=512 count=1 status=none <&3 | od -An -v -tx1'");
    }

    @Test
    void parses_a_reply() {
        assertThat(DnsProbe.parseReply(ONE_ADDRESS)).contains(new DnsProbe.DnsReply(0, 1));
        assertThat(DnsProbe.parseReply(UNKNOWN)).contains(new DnsProbe.DnsReply(3, 0));
        assertThat(DnsProbe.parseReply("")).isEmpty();
        assertThat(DnsProbe.parseReply(" 12 67 81")).isEmpty();
    }

    @Test
    void reports_a_name_that_resolves() throws Exception {
        assertThat(progressLines(Optional.of(new CommandResult(0, ONE_ADDRESS, ""))))
                .contains("the name web resolves in its task on a")
                .noneMatch(line -> line.contains("does not resolve"));
    }

    @Test
    void warns_and_suggests_a_workaround_when_the_name_server_does_not_respond() throws Exception {
        assertThat(progressLines(Optional.of(new CommandResult(1, "", "bash: connect: Connection refused\nmore"))))
                .contains("warning: service web is running, but its name does not resolve in its task on a:"
                        + " the engine's DNS server at 127.0.0.11 does not respond (bash: connect: Connection refused);"
                        + " the kernel may not support NAT in network namespaces (iptable_nat)."
                        + " As a workaround, publish a port with mode = \"host\" and use the host's address");
        assertThat(progressLines(Optional.empty())).anyMatch(line -> line.contains("does not respond; the kernel"));
    }

    @Test
    void does_not_blame_the_name_server_on_a_host_without_bash() throws Exception {
        assertThat(progressLines(Optional.of(new CommandResult(127, "", "nsenter: can't execute 'bash'"))))
                .contains("note: the name web was not looked up in its task, because a has no Bash")
                .noneMatch(line -> line.contains("does not resolve"));
    }

    @Test
    void warns_when_the_name_is_unknown_on_the_network() throws Exception {
        assertThat(progressLines(Optional.of(new CommandResult(0, UNKNOWN, ""))))
                .anyMatch(line -> line.startsWith("warning: service web is running, but its name does not resolve")
                        && line.contains("port 7946, TCP and UDP"));
        assertThat(progressLines(Optional.of(new CommandResult(0, FAILED, ""))))
                .anyMatch(line -> line.contains("the engine's DNS server failed"));
    }

    @Test
    void skips_the_query_for_a_service_without_networks() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.context.run(create(List.of()));
        assertThat(fleet.context.lines()).noneMatch(line -> line.contains("resolve"));
        assertThat(fleet.engine("a").commands()).noneMatch(line -> line.contains("nsenter"));
    }

    private static List<String> progressLines(Optional<CommandResult> result) throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.context.run(new NetworkType()
                .createSteps(
                        new Change.Create(Address.of("network", "n"), Entries.NONE, false), new FakePlanContext()));
        result.ifPresent(output -> fleet.engine("a").answers(DnsProbe.command(4711, "web"), output));
        fleet.context.run(create(List.of("n")));
        return fleet.context.lines();
    }

    private static List<Step> create(List<String> networks) {
        Entries spec = ServiceDocument.normalize(Entries.NONE
                .with("image", Values.text("web:1"))
                .with("replicas", Values.number(1))
                .with("networks", Values.texts(networks))
                .with("endpoint_mode", Values.text("dnsrr")));
        return new ServiceType()
                .createSteps(new Change.Create(Address.of("service", "web"), spec, false), new FakePlanContext());
    }
}
