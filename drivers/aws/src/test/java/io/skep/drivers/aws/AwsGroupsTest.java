package io.skep.drivers.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.contract.CloudAccessChecks;
import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.drivers.contract.Sites;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.Jump;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.ec2.model.IpPermission;

/** Tests the rules and the lifecycle of the hosts' security groups. */
@Tag("lab")
class AwsGroupsTest {

    private static final Entries JUMP_HOST = Entries.of(Map.of("host", Values.text("gate")));

    @TempDir
    private Path directory;

    private final String topology = "groups" + Long.toString(System.nanoTime(), 36);
    private final Ec2TestAccount account = Ec2TestAccount.create();
    private final StrictEc2 ec2 = account.transport();

    private Site site(Map<String, ? extends Value> overrides) {
        return new Sites(directory, topology, "lineage-1").site(Ec2TestAccount.settings(overrides));
    }

    private HostTag tag() {
        return new Sites(directory, topology, "lineage-1").tag("alpha");
    }

    private Found create(Map<String, ? extends Value> overrides) throws Exception {
        return account.driver().create(site(overrides), tag());
    }

    @AfterEach
    void destroy_leaves_nothing_behind() throws Exception {
        account.driver().destroy(site(Map.of()), tag());
        assertThat(account.countResources(topology)).isZero();
    }

    @Test
    void allows_swarm_traffic_among_hosts_and_only_configured_ports_from_outside() throws Exception {
        create(Map.of(
                "engine_from",
                Values.texts(List.of("10.1.2.3/8")),
                "open_ports",
                Values.texts(List.of("443", "53/udp"))));

        assertThat(rules())
                .containsExactlyInAnyOrder(
                        "tcp 2377-2377 members",
                        "tcp 7946-7946 members",
                        "udp 7946-7946 members",
                        "udp 4789-4789 members",
                        "50 -1--1 members",
                        "tcp 22-22 198.51.100.7/32",
                        "tcp 2376-2376 10.0.0.0/8",
                        "tcp 443-443 0.0.0.0/0",
                        "tcp 443-443 0:0:0:0:0:0:0:0/0",
                        "udp 53-53 0.0.0.0/0",
                        "udp 53-53 0:0:0:0:0:0:0:0/0");
    }

    @Test
    void updates_rules_to_match_settings_and_keeps_manually_added_rules() throws Exception {
        create(Map.of());
        String hostGroupId = new Ec2SecurityGroups(new Ec2Region(
                        account.client(),
                        Ec2TestAccount.REGION,
                        Ec2Region.STATE_CHANGE,
                        Ec2Region.CONSISTENCY,
                        account.transport().cloudFaults().time,
                        _ -> {}))
                .findHostGroup(tag())
                .orElseThrow()
                .groupId();
        account.client()
                .authorizeSecurityGroupIngress(request -> request.groupId(hostGroupId)
                        .ipProtocol("tcp")
                        .fromPort(8080)
                        .toPort(8080)
                        .cidrIp("10.9.0.0/16"));
        create(Map.of("ssh_from", Values.texts(List.of("203.0.113.0/24"))));

        assertThat(rules())
                .filteredOn(rule -> !rule.endsWith("members"))
                .containsExactlyInAnyOrder("tcp 22-22 203.0.113.0/24", "tcp 8080-8080 10.9.0.0/16");
    }

    private List<String> rules() {
        return account
                .client()
                .describeSecurityGroups(request -> request.filters(Ec2Tags.filter(Ownership.TOPOLOGY_LABEL, topology)))
                .securityGroups()
                .stream()
                .flatMap(group -> IngressRule.of(group).stream())
                .map(rule -> rule.ports().protocol() + " " + rule.ports().first() + "-"
                        + rule.ports().last() + " " + (rule.source().startsWith("sg-") ? "members" : rule.source()))
                .toList();
    }

    @Test
    void uses_existing_groups_without_modifying_them() throws Exception {
        String vpc = account.client().describeVpcs().vpcs().getFirst().vpcId();
        String group = account.client()
                .createSecurityGroup(
                        request -> request.vpcId(vpc).groupName(topology).description("made by hand"))
                .groupId();
        create(Map.of("security_groups", Values.texts(List.of(group))));

        assertThat(ec2.mutationActions()).containsExactly("RunInstances");
        assertThat(ec2.firstMutation("RunInstances")).containsEntry("NetworkInterface.1.SecurityGroupId.1", group);
        account.driver().destroy(site(Map.of()), tag());
        assertThat(account.client()
                        .describeSecurityGroups(request -> request.groupIds(group))
                        .securityGroups()
                        .getFirst()
                        .ipPermissions())
                .isEqualTo(List.<IpPermission>of());
    }

    @Test
    void attaches_an_extra_group_by_its_name_and_creates_nothing_if_it_is_missing() throws Exception {
        Map<String, Value> settings = Map.of("extra_security_groups", Values.texts(List.of(topology)));
        assertThatThrownBy(() -> create(settings)).hasMessageContaining("has no security group named");
        assertThat(ec2.mutations).isEmpty();

        String group = account.client()
                .createSecurityGroup(request -> request.groupName(topology).description("made by hand"))
                .groupId();
        create(settings);
        assertThat(ec2.firstMutation("RunInstances"))
                .containsEntry("NetworkInterface.1.SecurityGroupId.1", group)
                .containsKey("NetworkInterface.1.SecurityGroupId.3");
    }

    @Test
    void reaches_a_private_host_through_its_jump_host() throws Exception {
        Found host = create(Map.of("public_address", Values.bool(false), "jump", JUMP_HOST));

        assertThat(host.endpoint()).hasValueSatisfying(endpoint -> {
            assertThat(endpoint.via()).contains(new Jump.OfTopology("host.gate"));
            assertThat(endpoint.address())
                    .isEqualTo(account.instances(topology).getFirst().privateIpAddress());
        });
        assertThat(ec2.firstMutation("RunInstances"))
                .containsEntry("NetworkInterface.1.AssociatePublicIpAddress", "false");
        // The jump host connects from its private address, which ssh_from does not cover.
        assertThat(rules()).contains("tcp 22-22 members", "tcp 22-22 198.51.100.7/32");
    }

    @Test
    void removing_the_jump_host_revokes_ssh_from_other_hosts() throws Exception {
        create(Map.of("jump", JUMP_HOST));
        create(Map.of());

        assertThat(rules()).contains("tcp 22-22 198.51.100.7/32").doesNotContain("tcp 22-22 members");
    }

    @Test
    void keeps_the_shared_group_until_a_partly_created_host_is_destroyed() throws Exception {
        create(Map.of());
        Site behindJumpHost = site(Map.of("jump", JUMP_HOST));
        HostTag beta = new Sites(directory, topology, "lineage-1").tag("beta");
        assertThatThrownBy(() -> account.driver(ec2.dyingAfter(2)).create(behindJumpHost, beta))
                .isInstanceOf(Killed.class);

        account.driver().destroy(site(Map.of()), tag());
        assertThat(account.countResources(topology)).isEqualTo(2);
        account.driver().destroy(behindJumpHost, beta);
        assertThat(account.countResources(topology)).isZero();
    }

    @Test
    void reaches_a_host_through_a_jump_host_on_another_port() throws Exception {
        new CloudAccessChecks(
                        account.driver(),
                        new Sites(directory, topology, "lineage-1"),
                        Ec2TestAccount.settings(Map.of()))
                .assertJumpHostAndPortChangeInPlace();
        assertThat(rules()).contains("tcp 2222-2222 members").allMatch(rule -> rule.endsWith("members"));
    }
}
