package io.skep.drivers.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.contract.Sites;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the exact requests sent to AWS in cases where the emulator would accept anything. */
@Tag("lab")
class AwsRequestsTest {

    @TempDir
    private Path directory;

    private final String topology = "requests" + Long.toString(System.nanoTime(), 36);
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
    void creates_a_host_in_five_requests_and_tags_all_resources_at_creation() throws Exception {
        create(Map.of("tags", Values.textEntries(Map.of("team", "shop"))));

        assertThat(ec2.mutationActions())
                .containsExactly(
                        "CreateSecurityGroup",
                        "AuthorizeSecurityGroupIngress",
                        "CreateSecurityGroup",
                        "AuthorizeSecurityGroupIngress",
                        "RunInstances");
        Map<String, String> run = ec2.firstMutation("RunInstances");
        assertThat(List.of(1, 2, 3))
                .extracting(number -> run.get("TagSpecification." + number + ".ResourceType"))
                .containsExactly("instance", "volume", "network-interface");
        assertThat(run.values()).filteredOn("io.skep.lineage"::equals).hasSize(3);
        assertThat(run.values()).filteredOn("team"::equals).hasSize(3);
        assertThat(run)
                .containsEntry("ImageId", Ec2TestAccount.DEBIAN_AMI)
                .containsEntry("InstanceType", "t3.small")
                .containsEntry("MetadataOptions.HttpTokens", "required")
                .containsEntry("MetadataOptions.HttpPutResponseHopLimit", "1")
                .containsEntry("BlockDeviceMapping.1.Ebs.VolumeSize", "16")
                .containsEntry("BlockDeviceMapping.1.Ebs.Encrypted", "true")
                .containsEntry("BlockDeviceMapping.1.Ebs.DeleteOnTermination", "true");
        assertThat(run.get("ClientToken")).matches("[0-9a-f]{64}");
    }

    @Test
    void trusts_the_generated_host_key_and_sends_its_private_key_only_in_user_data() throws Exception {
        Endpoint endpoint = create(Map.of()).endpoint().orElseThrow();
        String userData = new String(
                Base64.getDecoder().decode(ec2.firstMutation("RunInstances").get("UserData")), StandardCharsets.UTF_8);

        assertThat(endpoint.trust())
                .isInstanceOfSatisfying(
                        HostTrust.PublicKey.class, key -> assertThat(userData).contains(key.line()));
        assertThat(endpoint.user()).isEqualTo("skep");
        assertThat(userData).startsWith("#cloud-config\nhostname: alpha\n").contains("OPENSSH PRIVATE KEY");
        assertThat(account.instances(topology).toString()).doesNotContain("PRIVATE");
    }

    @Test
    void a_recreated_host_uses_a_new_client_token() throws Exception {
        create(Map.of());
        account.driver().destroy(site(Map.of()), tag());
        create(Map.of());

        assertThat(ec2.mutations)
                .filteredOn(request -> "RunInstances".equals(request.get("Action")))
                .extracting(request -> request.get("ClientToken"))
                .doesNotHaveDuplicates()
                .hasSize(2);
    }

    @Test
    void requests_a_spot_instance_with_a_data_disk_as_configured() throws Exception {
        create(Map.of(
                "spot", Values.bool(true),
                "spot_price", Values.text("0.05"),
                "data_size", Values.number(100L << 30),
                "disk_type", Values.text("gp3"),
                "disk_iops", Values.number(4000),
                "zones", Values.texts(List.of("c")),
                "user_data", Values.text("#!/bin/sh\ntouch /done\n")));
        Map<String, String> run = ec2.firstMutation("RunInstances");

        assertThat(run)
                .containsEntry("InstanceMarketOptions.SpotOptions.MaxPrice", "0.05")
                .containsEntry("InstanceMarketOptions.SpotOptions.SpotInstanceType", "one-time")
                .containsEntry("BlockDeviceMapping.2.Ebs.VolumeSize", "100")
                .containsEntry("BlockDeviceMapping.2.Ebs.Iops", "4000");
        assertThat(new String(Base64.getDecoder().decode(run.get("UserData")), StandardCharsets.UTF_8))
                .contains("mkfs.ext4", "touch /done", "RequiresMountsFor=/var/lib/docker /var/lib/containerd")
                .contains("$2 == 107374182400 ");
        assertThat(account.instances(topology).getFirst().placement().availabilityZone())
                .isEqualTo("eu-central-1c");
    }

    @Test
    void reports_the_aws_message_for_a_missing_instance_profile() {
        assertThatThrownBy(() -> create(Map.of("instance_profile", Values.text("shop"))))
                .hasMessageContaining("Instance profile shop not found");
        assertThat(ec2.firstMutation("RunInstances")).containsEntry("IamInstanceProfile.Name", "shop");
    }

    @Test
    void a_stopped_host_is_not_ready_until_create_starts_it() throws Exception {
        Found host = create(Map.of());
        account.client().stopInstances(request -> request.instanceIds(host.id()));

        assertThat(account.driver().find(site(Map.of()), tag()))
                .map(Found::ready)
                .contains(false);
        Found started = create(Map.of());
        assertThat(started.id()).isEqualTo(host.id());
        assertThat(started.ready()).isTrue();
        assertThat(ec2.mutationActions()).endsWith("RunInstances", "StartInstances");
    }

    @Test
    void detects_and_reverts_tag_drift_and_keeps_unmanaged_tags() throws Exception {
        Map<String, Value> tags = Map.of("tags", Values.textEntries(Map.of("team", "shop", "stage", "test")));
        Found host = create(tags);
        account.client()
                .createTags(request -> request.resources(host.id())
                        .tags(new Ec2Tags(Map.of("team", "nobody", "cost", "low")).toSdk()));
        account.client()
                .deleteTags(request -> request.resources(host.id()).tags(new Ec2Tags(Map.of("stage", "test")).toSdk()));

        assertThat(account.driver()
                        .find(site(tags), tag())
                        .orElseThrow()
                        .settings()
                        .get("tags"))
                .isEqualTo(Values.textEntries(Map.of("team", "nobody")));
        assertThat(create(tags).settings().get("tags")).isEqualTo(tags.get("tags"));
        assertThat(Ec2Instances.tagsOf(account.instances(topology).getFirst()).get("cost"))
                .isEqualTo("low");
    }

    @Test
    void a_missing_ssh_key_error_names_the_key_and_the_next_step() throws Exception {
        create(Map.of());
        Ec2KeyPair.of(site(Map.of())).generatedKey().remove();

        assertThat(account.driver().find(site(Map.of()), tag()))
                .map(Found::ready)
                .contains(false);
        assertThatThrownBy(() -> create(Map.of()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("aws-eu-central-1_ed25519")
                .hasMessageContaining("-replace='host.alpha'");
    }

    @Test
    void lists_hosts_in_all_regions_by_their_tags() throws Exception {
        Found host = create(Map.of());
        Site withoutSettings = new Sites(directory, topology, "lineage-1").site(Map.of());

        assertThat(account.driver().listHosts(withoutSettings)).singleElement().satisfies((Tagged tagged) -> {
            assertThat(tagged.tag()).isEqualTo(tag());
            assertThat(tagged.host()).isEqualTo(host);
        });
    }

    @Test
    void uses_the_configured_endpoint() throws Exception {
        Map<String, Value> customEndpoint = Map.of("endpoint", Values.text("http://elsewhere.invalid:7000"));
        create(customEndpoint);

        assertThat(ec2.destinations).contains("elsewhere.invalid:7000");
    }
}
