package io.skep.drivers.aws;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.ExampleRunner;
import io.skep.drivers.contract.PoweredContract;
import io.skep.plans.text.value.Value;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.TagSpecification;

/** Runs the driver contract against an EC2 emulator that enforces client tokens as AWS does. */
@Tag("lab")
class AwsDriverTest extends PoweredContract {

    private final Account account = Account.ofThisTest();
    private final StrictEc2 ec2 = account.way();

    @Override
    protected Driver driver() {
        return account.driver(ec2);
    }

    @Override
    protected Driver dyingAfter(int acts) {
        return account.driver(ec2.dyingAfter(acts));
    }

    @Override
    protected Map<String, Value> settings() {
        return Account.SETTINGS;
    }

    @Override
    protected int objects() {
        return account.objects(topology);
    }

    @Override
    protected Object foreign(HostTag tag) {
        account.plain()
                .runInstances(request -> request.imageId(Account.DEBIAN)
                        .minCount(1)
                        .maxCount(1)
                        .tagSpecifications(TagSpecification.builder()
                                .resourceType(ResourceType.INSTANCE)
                                .tags(new Ec2Tags(Map.of(Ec2Tags.NAME, Ec2Tags.nameOf(tag))).list())
                                .build()));
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return account.plain()
                .describeInstances(request -> request.filters(Ec2Tags.filter(Ec2Tags.NAME, Ec2Tags.nameOf(tag))))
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
        new ExampleRunner("aws", folder, environment).run(text -> text.replace("aws-example", topology), this::objects);
    }
}
