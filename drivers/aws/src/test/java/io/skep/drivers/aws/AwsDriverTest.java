package io.skep.drivers.aws;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.CloudFaults;
import io.skep.drivers.contract.ExampleRunner;
import io.skep.drivers.contract.PoweredContract;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.backends.remote.MotoServer;
import io.skep.plans.text.value.Value;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.TagSpecification;

/** Runs the driver contract against an EC2 emulator that enforces client tokens as AWS does. */
@Tag("lab")
class AwsDriverTest extends PoweredContract {

    private final Ec2TestAccount account = Ec2TestAccount.create();
    private final StrictEc2 ec2 = account.transport();

    @Override
    protected Driver driver() {
        return account.driver(ec2);
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return account.driver(ec2.dyingAfter(mutations));
    }

    @Override
    protected Map<String, Value> settings() {
        return Ec2TestAccount.SETTINGS;
    }

    @Override
    protected Optional<CloudFaults> faults() {
        return Optional.of(ec2.cloudFaults());
    }

    @Override
    protected int objects() {
        return account.countResources(topology);
    }

    @Override
    protected Object foreign(HostTag tag) {
        account.client()
                .runInstances(request -> request.imageId(Ec2TestAccount.DEBIAN_AMI)
                        .minCount(1)
                        .maxCount(1)
                        .tagSpecifications(TagSpecification.builder()
                                .resourceType(ResourceType.INSTANCE)
                                .tags(new Ec2Tags(Map.of(Ec2Tags.NAME, HostLabels.machineName(tag))).toSdk())
                                .build()));
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return account.client()
                .describeInstances(
                        request -> request.filters(Ec2Tags.filter(Ec2Tags.NAME, HostLabels.machineName(tag))))
                .reservations()
                .toString();
    }

    @Test
    void plans_the_example_and_creates_and_destroys_its_hosts() throws Exception {
        Map<String, String> environment = Map.of(
                "AWS_ACCESS_KEY_ID",
                "test",
                "AWS_SECRET_ACCESS_KEY",
                "test",
                "AWS_ENDPOINT_URL",
                MotoServer.shared().address().toString());
        Ec2TestAccount used = Ec2TestAccount.of(MotoServer.DEFAULT_ACCOUNT);
        new ExampleRunner("aws", folder, environment)
                .run(text -> text.replace("aws-example", topology), () -> used.countResources(topology));
    }
}
