package io.skep.drivers.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.CloudAccount;
import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ExternalHosts;
import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.ExternalHosts.Status;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.contract.Sites;
import io.skep.plans.backends.remote.MotoServer;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the check before a plan, and the management of instances that another tool created. */
@Tag("lab")
class AwsAccountTest {

    @TempDir
    private Path directory;

    private final Ec2TestAccount account = Ec2TestAccount.of(MotoServer.DEFAULT_ACCOUNT);
    private final StrictEc2 ec2 = account.transport();

    private Site site(String region, String zone, String type, String image) {
        return new Sites(directory, "account", "lineage-1")
                .site(Map.of(
                        "region",
                        Values.text(region),
                        "zones",
                        Values.texts(List.of(zone)),
                        "instance_type",
                        Values.text(type),
                        "image",
                        Values.text(image)));
    }

    private Site site() {
        return site(Ec2TestAccount.REGION, "a", "t3.small", Ec2TestAccount.DEBIAN_AMI);
    }

    private void assertRefused(Site site, String... words) {
        assertThatThrownBy(() -> account.driver().checkAccount(site))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(words);
    }

    @Test
    void names_the_account_and_writes_nothing() throws Exception {
        assertThat(account.driver().checkAccount(site()))
                .contains(new CloudAccount("AWS account 123456789012", List.of()));
        assertThat(ec2.mutations).isEmpty();
    }

    @Test
    void names_a_wrong_setting_and_valid_values() {
        String region = Ec2TestAccount.REGION;
        String image = Ec2TestAccount.DEBIAN_AMI;
        assertRefused(site("eu-centrl-1", "a", "t3.small", image), "region:", region);
        assertRefused(site(region, "z", "t3.small", image), "zones:", "eu-central-1a");
        assertRefused(site(region, "a", "t3.smal", image), "instance_type:", "t3.small");
        assertRefused(site(region, "a", "t4g.small", image), "image:", "x86_64");
    }

    @Test
    void a_forbidden_read_is_a_warning() throws Exception {
        ec2.failNext("DescribeInstanceTypes", "UnauthorizedOperation");
        assertThat(account.driver().checkAccount(site()).orElseThrow().warnings())
                .singleElement()
                .asString()
                .contains("ec2:DescribeInstanceTypes");
    }

    @Test
    void an_empty_reply_after_termination_means_gone() throws Exception {
        ec2.hide("DescribeInstances");
        ((ExternalHosts) account.driver()).destroyExternal(site(), "i-0123456789abcdef0", Optional.empty());
        assertThat(ec2.mutations).isEmpty();
    }

    @Test
    void missing_credentials_make_the_driver_unavailable_and_broken_ones_are_an_error() {
        String home = directory.toString();
        Driver none = new AwsDriver().withEnvironment(Map.of("HOME", home, "AWS_EC2_METADATA_DISABLED", "true"));
        Driver broken = new AwsDriver()
                .withEnvironment(Map.of("HOME", home, "AWS_EC2_METADATA_DISABLED", "true", "AWS_PROFILE", "shop"));
        Site site = new Sites(directory, "account", "lineage-1").site(Map.of());

        assertThatThrownBy(() -> none.checkAccount(site))
                .isInstanceOf(DriverUnavailableException.class)
                .hasMessageContaining("No AWS credentials");
        assertThatThrownBy(() -> broken.checkAccount(site))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("profile \"shop\"");
    }

    @Test
    void warns_of_a_region_without_a_default_subnet_and_names_the_key() throws Exception {
        ec2.hide("DescribeSubnets");
        CloudAccount checked = account.driver()
                .checkAccount(new Sites(directory, "account", "lineage-1").site(Ec2TestAccount.SETTINGS))
                .orElseThrow();

        assertThat(checked.description()).isEqualTo("the AWS account of the access key ending in test");
        assertThat(checked.warnings()).singleElement().asString().contains("create-default-vpc");
    }

    @Test
    void manages_an_untagged_instance_by_its_id() throws Exception {
        account.client().createKeyPair(request -> request.keyName("machine"));
        String id = account.client()
                .runInstances(request ->
                        request.imageId(Ec2TestAccount.DEBIAN_AMI).minCount(1).maxCount(1))
                .instances()
                .getFirst()
                .instanceId();
        ExternalHosts hosts = (ExternalHosts) account.driver();

        hosts.setExternalPower(site(), id, Power.KILLED);
        assertThat(ec2.firstMutation("StopInstances")).containsEntry("Force", "true");
        assertThat(hosts.findExternal(site(), id)).map(ExternalHost::status).contains(Status.STOPPED);
        hosts.setExternalPower(site(), id, Power.ON);
        assertThat(hosts.findExternal(site(), id)).map(ExternalHost::status).contains(Status.RUNNING);
        hosts.destroyExternal(site(), id, Optional.of("machine"));
        assertThat(hosts.findExternal(site(), id)).isEmpty();
        assertThat(account.client().describeKeyPairs().keyPairs()).isEmpty();
    }
}
