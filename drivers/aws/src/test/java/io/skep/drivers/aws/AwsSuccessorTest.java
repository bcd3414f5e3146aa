package io.skep.drivers.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.CapacityReport;
import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.NewMachine;
import io.skep.drivers.Site;
import io.skep.drivers.contract.Sites;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.ec2.model.Image;
import software.amazon.awssdk.services.ec2.model.InstanceTypeInfo;

/** Tests that a plan refuses the instances that EC2 would refuse. */
@Tag("lab")
class AwsSuccessorTest {

    /** The emulator's offerings, which were recorded from AWS, have this type in the zones b and c only. */
    private static final Value NOT_IN_ZONE_A = Values.text("c7i-flex.large");

    private static final Value SMALL = Values.text("t3.small");

    @TempDir
    private Path directory;

    private final Ec2TestAccount account = Ec2TestAccount.create();
    private final StrictEc2 ec2 = account.transport();
    private final Driver driver = account.driver();

    private Site site(Map<String, Value> settings) {
        return new Sites(directory, "shop", "lineage").site(Ec2TestAccount.settings(settings));
    }

    private HostTag tag(String name) {
        return new Sites(directory, "shop", "lineage").tag(name);
    }

    private CapacityReport check(Site site, String name) throws Exception {
        return driver.checkCapacity(List.of(new NewMachine(site, tag(name), Optional.empty())));
    }

    private CapacityReport checkSmallHost() throws Exception {
        return check(site(Map.of("instance_type", SMALL)), "web");
    }

    @Test
    void an_ordinary_host_passes_and_nothing_is_created() throws Exception {
        CapacityReport report = checkSmallHost();

        assertThat(report.warnings()).isEmpty();
        assertThat(report.untestable())
                .containsExactly("eu-central-1a has capacity for t3.small", "the vCPU quota in eu-central-1 suffices");
        assertThat(ec2.allActions).contains("RunInstances");
        assertThat(ec2.mutations).isEmpty();
        assertThat(account.countResources("shop")).isZero();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void refuses_only_the_host_whose_zone_lacks_its_type() throws Exception {
        Site site = site(Map.of("instance_type", NOT_IN_ZONE_A, "zones", Values.texts(List.of("a", "b"))));

        assertThat(check(site, "web-1").warnings()).isEmpty();
        assertThatThrownBy(() -> check(site, "web-2"))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("eu-central-1a, the zone of host web-2", "eu-central-1b or eu-central-1c");
        assertThatThrownBy(() -> driver.create(site, tag("web-2")))
                .hasMessageContaining("(Unsupported)")
                .hasMessageNotContaining("later");
    }

    @Test
    void a_host_without_a_zone_avoids_those_that_lack_its_type() throws Exception {
        Site site = site(Map.of("instance_type", NOT_IN_ZONE_A));

        assertThat(check(site, "web").warnings()).isEmpty();
        driver.create(site, tag("web"));

        assertThat(account.instances("shop"))
                .extracting(instance -> instance.placement().availabilityZone())
                .containsExactly("eu-central-1b");
    }

    @Test
    void a_policy_without_the_offerings_gets_a_warning_and_still_launches() throws Exception {
        for (int request = 0; request < 3; request++) {
            ec2.failNext("DescribeInstanceTypeOfferings", "UnauthorizedOperation");
        }

        assertThat(checkSmallHost().warnings())
                .singleElement()
                .asString()
                .contains("ec2:DescribeInstanceTypeOfferings");
        assertThat(driver.create(site(Map.of()), tag("web")).ready()).isTrue();
    }

    @Test
    void a_refused_dry_run_is_an_error_unless_it_is_about_permissions() throws Exception {
        ec2.failNext("RunInstances", "InvalidParameterCombination");
        assertThatThrownBy(this::checkSmallHost).isInstanceOf(UserError.class).hasMessageContaining("Free plan");

        ec2.failNext("RunInstances", "UnauthorizedOperation");
        assertThat(checkSmallHost().warnings()).singleElement().asString().contains("ec2:RunInstances");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Invalid IAM Instance Profile name", "IAM Instance Profile shop has no associated IAM Roles"})
    void an_instance_profile_from_the_same_apply_is_awaited(String message) throws Exception {
        ec2.failNext("RunInstances", "InvalidParameterValue", message);
        assertThat(checkSmallHost().untestable()).anyMatch(phrase -> phrase.contains("instance profile"));

        ec2.failNext("RunInstances", "InvalidParameterValue", message);
        assertThat(driver.create(site(Map.of()), tag("web")).ready()).isTrue();
    }

    @Test
    void refuses_user_data_that_is_too_long() {
        Site site = site(Map.of("instance_type", SMALL, "user_data", Values.text("#!/bin/sh\n" + "#".repeat(16_000))));

        assertThatThrownBy(() -> check(site, "web"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("Shorten user_data");
    }

    @Test
    void refuses_disks_that_cannot_hold_the_image() {
        Site small = site(Map.of("instance_type", SMALL, "disk_size", Values.number(8L << 30)));

        assertThatThrownBy(() -> driver.checkAccount(small)).hasMessageContaining("Set disk_size = \"15g\"");
        assertThatThrownBy(() -> driver.create(small, tag("web"))).hasMessageContaining("smaller than snapshot");
        assertThatThrownBy(() -> driver.checkAccount(site(Map.of("disk_type", Values.text("st1")))))
                .hasMessageContaining("cannot boot from st1");
    }

    @Test
    void refuses_an_image_that_the_type_cannot_boot() {
        Image image = Image.builder().imageId("ami-1").architecture("x86_64").build();

        assertThatThrownBy(fit("t2.micro", image.toBuilder().bootMode("uefi").build())::check)
                .hasMessageContaining("is built for uefi");
        assertThatThrownBy(fit("t3.small", image.toBuilder().enaSupport(false).build())::check)
                .hasMessageContaining("Elastic Network Adapter");
        fit(
                        "t2.micro",
                        image.toBuilder()
                                .bootMode("uefi-preferred")
                                .enaSupport(false)
                                .build())
                .check();
    }

    private InstanceFit fit(String typeName, Image image) {
        InstanceTypeInfo type = account.client()
                .describeInstanceTypes(request -> request.instanceTypesWithStrings(typeName))
                .instanceTypes()
                .getFirst();
        return new InstanceFit(
                AwsSettings.of(
                        site(Map.of("instance_type", Values.text(typeName))).settings()),
                type,
                image);
    }
}
